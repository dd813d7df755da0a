package dev.longboat.cli.verbs.leases;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.client.SiteCalls.KeySharing;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient ttl`. Confined to the main thread.
@Command(
        name = "ttl",
        description = {
            "Show how long a key has left, or give it another time to live.",
            "A new time to live is a new version with the same value. If somebody changes the key meanwhile,",
            "nothing is changed, and the exit code is 5."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient ttl session/7",
            "  lbclient ttl session/7 30m",
            "  lbclient ttl session/7 --none         (it stays until somebody deletes it)"
        })
public final class TtlVerb implements Verb {
    /// The longest value that fits in a transaction together with everything else.
    private static final long VALUE_BYTES_MAX = 8_000_000;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TIME",
            description = "How long it lives from now on, such as 500ms, 30s, 5m, 2h or 7d.")
    private @Nullable String time;

    @Option(names = "--none", description = "Take the time to live away.")
    private boolean none;

    @Mixin
    private NoteOptions note = new NoteOptions();

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(time != null && none, "give either a TIME or --none, not both");
        if (time == null && !none) {
            note.refuse("ttl KEY");
        }
        Key asked = call.key(key);
        Optional<KeyVersion> now = call.client().version(asked, View.NEWEST);
        if (now.isEmpty()) {
            return call.notFound(asked);
        }
        if (time != null) {
            return change(call, now.get(), Lifetime.of(TimeoutConverter.time("TIME", time)));
        }
        return none ? change(call, now.get(), Lifetime.UNLIMITED) : show(call, now.get());
    }

    private static ExitCode show(Call call, KeyVersion now) throws IOException {
        // Another lease may have the id of one that has ended.
        Optional<LeaseStatus> lease = now.lease() == 0
                ? Optional.empty()
                : call.client().lease(now.lease()).filter(found -> found.lease().holds(now));
        if (lease.isEmpty() && now.lease() != 0) { // The key may have ended meanwhile.
            Optional<KeyVersion> again = call.client().version(now.key(), View.NEWEST);
            if (!again.equals(Optional.of(now))) {
                return again.isEmpty() ? call.notFound(now.key()) : show(call, again.get());
            }
        }
        Facts facts = new Facts();
        if (lease.isPresent()) {
            facts.milliseconds("remaining_ms", lease.get().remaining())
                    .milliseconds("ttl_ms", lease.get().lease().ttl())
                    .number("lease", now.lease());
        } else {
            KeySharing sharing = call.client().sites().describe(now.key());
            Optional<Duration> left = sharing.leaseDeadline()
                    .map(deadline -> Duration.between(Instant.now(), deadline))
                    .filter(Duration::isPositive);
            if (left.isPresent()) {
                facts.milliseconds("remaining_ms", left.get());
            } else if (sharing.leaseSite().isPresent()) {
                facts.said("remaining", Phrase.of("until its lease at another site ends"));
            } else {
                facts.said("remaining", Phrase.of("unlimited"));
            }
            sharing.leaseSite()
                    .ifPresent(site ->
                            facts.milliseconds("ttl_ms", sharing.leaseTtl()).text("site", site));
        }
        return call.succeed(facts);
    }

    private static ExitCode change(Call call, KeyVersion now, Lifetime lifetime) throws IOException {
        if (now.valueBytes() > VALUE_BYTES_MAX) {
            throw new UsageException(
                    "the value has %d bytes, and only one of up to %d can be kept: set it again with --ttl",
                    now.valueBytes(), VALUE_BYTES_MAX);
        }
        Optional<KeyValue> seen = call.client().get(now.key());
        if (seen.isEmpty()) {
            return changedMeanwhile(call);
        }
        long revision = seen.get().version().revision();
        Transaction swap = Transaction.when(Condition.on(now.key()).revision(Is.EQUAL, revision))
                .then(Operation.put(now.key(), seen.get().value()).living(lifetime));
        Commit result = call.change().whole(() -> call.client().commit(swap));
        if (!result.succeeded()) {
            return changedMeanwhile(call);
        }
        if (result.results().getFirst() instanceof OperationResult.Put set) {
            call.report().written(set.written());
        }
        return ExitCode.OK;
    }

    private static ExitCode changedMeanwhile(Call call) {
        return call.fail(ExitCode.EXHAUSTED, "somebody changed the key meanwhile; nothing was changed");
    }
}
