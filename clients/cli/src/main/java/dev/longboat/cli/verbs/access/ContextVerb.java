package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.required;

import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Implements `lbclient context`. Confined to the main thread.
@Command(
        name = "context",
        description = {
            "List, choose or remove contexts: a server, and who you are there. lbclient login makes them.",
            "They are in ~/.config/longboat/contexts.yaml, which only you may read."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient context list",
            "  lbclient context use production       (for all later commands)",
            "  lbclient get a --context production   (for this one)",
            "  lbclient context remove production"
        })
public final class ContextVerb implements LocalVerb {
    /// The actions as they are written on the command line.
    enum Action {
        list,
        use,
        remove
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "list, use or remove.")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The name of the context.")
    private @Nullable String name;

    @Override
    public ExitCode run(Call call) throws IOException {
        Contexts contexts = Contexts.of(call.here().env());
        if (action == Action.list) {
            list(call, contexts);
            return ExitCode.OK;
        }
        if (action == Action.use) {
            contexts.use(required(name, "NAME"));
        } else {
            contexts.remove(required(name, "NAME"));
        }
        contexts.save();
        return ExitCode.OK;
    }

    private void list(Call call, Contexts contexts) throws IOException {
        refuseIf(name != null, "list takes no %s", name);
        Records rows = new Records("contexts", "context", "in_use", "server", "user", "expires");
        for (LoginContext each : contexts.all()) {
            Object expires = each.token().isEmpty()
                    ? ""
                    : Instant.ofEpochMilli(each.login().expiresMillis());
            rows.row(each.name(), contexts.isCurrent(each), each.servers().toString(), each.user(), expires);
        }
        call.report().records(rows);
    }
}
