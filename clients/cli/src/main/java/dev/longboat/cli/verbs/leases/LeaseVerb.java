package dev.longboat.cli.verbs.leases;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.required;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.LifetimeOptions;
import dev.longboat.client.LongboatClient.LeaseKeys;
import dev.longboat.client.LongboatClient.LeasePage;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient lease`. Confined to the main thread.
@Command(
        name = "lease",
        description = {
            "Grant, renew, revoke, show or list leases.",
            "A lease is a time to live that keys may share: they end with it. It ends when it is revoked, or when",
            "nobody renews it in time. A restart of the server renews only the leases of up to 10s."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient lease grant 30s              (says the id)",
            "  lbclient set service/a 10.0.0.7 --lease 4711",
            "  lbclient lease renew 4711",
            "  lbclient lease show 4711              (what is left, and the keys)",
            "  lbclient lease list",
            "  lbclient lease revoke 4711"
        })
public final class LeaseVerb implements Verb {
    private static final int PAGE = 1000;

    /// The actions as they are written on the command line.
    enum Action {
        grant,
        renew,
        revoke,
        show,
        list
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "grant, renew, revoke, show or list.")
    private Action action = Action.list;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TIME|ID",
            description = "To grant, the time to live, such as 30s or 5m; else the id. list takes none.")
    private @Nullable String subject;

    @Option(names = "--id", paramLabel = "ID", description = "grant: the id, from 1; default one that is drawn.")
    private long id;

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(id != 0 && action != Action.grant, "--id belongs to grant");
        switch (action) {
            case grant -> grant(call);
            case renew -> call.report().facts(new Facts().milliseconds("ttl_ms", renew(call, lease())));
            case revoke -> call.report().facts(new Facts().number("keys_deleted", revoke(call, lease())));
            case show -> show(call, lease());
            case list -> list(call);
        }
        return ExitCode.OK;
    }

    private void grant(Call call) throws IOException {
        Lease lease = call.client().grant(id, TimeoutConverter.time("TIME", required(subject, "TIME")));
        call.report().facts(facts(lease));
    }

    private static Duration renew(Call call, long id) {
        return call.client().renew(id).orElseThrow(() -> LifetimeOptions.missingLease(id));
    }

    private static LeaseKeys page(Call call, long id, Optional<Key> after) {
        return call.client().lease(id, after, PAGE).orElseThrow(() -> LifetimeOptions.missingLease(id));
    }

    private static long revoke(Call call, long id) {
        AtomicLong ended = new AtomicLong();
        try {
            return call.client().revoke(id, ended::set);
        } catch (LongboatException e) {
            throw SweepStoppedException.after(ended.get(), e);
        }
    }

    private static Facts facts(Lease lease) {
        return new Facts()
                .number("lease", lease.id())
                .milliseconds("ttl_ms", lease.ttl())
                .number("revision", lease.revision());
    }

    private static void show(Call call, long id) throws IOException {
        LeaseKeys page = page(call, id, Optional.empty());
        LeaseStatus status = page.status();
        Facts head = facts(status.lease()).milliseconds("remaining_ms", status.remaining());
        Records keys = new Records("keys", "key");
        page.keys().forEach(keys::row);
        while (page.more()) {
            page = page(call, id, Optional.of(page.keys().getLast()));
            page.keys().forEach(keys::row);
        }
        call.report().records(head, keys);
    }

    private void list(Call call) throws IOException {
        refuseIf(subject != null, "list takes no %s", subject);
        Records leases = new Records("leases", "lease", "ttl_ms", "remaining_ms", "revision");
        long after = 0;
        LeasePage page;
        do {
            page = call.client().leases(after, PAGE);
            for (LeaseStatus each : page.leases()) {
                Lease lease = each.lease();
                leases.row(lease.id(), lease.ttl().toMillis(), each.remaining().toMillis(), lease.revision());
                after = lease.id();
            }
        } while (page.more());
        call.report().records(leases);
    }

    private long lease() {
        String text = required(subject, "ID");
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw new UsageException("%s: '%s' is not a whole number", "ID", text);
        }
    }
}
