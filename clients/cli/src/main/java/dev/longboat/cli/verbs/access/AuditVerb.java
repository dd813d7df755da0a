package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.AccessCalls.AuditEvent;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Implements `lbclient audit`. Confined to the main thread.
@Command(
        name = "audit",
        description = {
            "List what happened at the server, newest first: logins, refusals, changes of users, backups.",
            "Changes of keys are not among it; lbclient history KEY shows who made them."
        },
        footer = {"", "Examples:", "  lbclient audit", "  lbclient audit --limit 10000 -o ndjson > audit.ndjson"})
public final class AuditVerb implements Verb {
    private static final int PAGE = 1000;

    @Option(names = "--limit", paramLabel = "N", description = "The most events; default 100.")
    private int limit = 100;

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(limit < 1, "--limit: at least one event, not %d", limit);
        Records rows = new Records("events", "id", "time", "user", "address", "what", "detail");
        long before = 0;
        for (int left = limit; left > 0; left -= PAGE) {
            int asked = Math.min(left, PAGE);
            List<AuditEvent> events = call.client().access().audit(before, asked);
            for (AuditEvent event : events) {
                rows.row(
                        event.id(),
                        Instant.ofEpochMilli(event.timeMillis()),
                        event.user(),
                        event.address(),
                        event.what(),
                        event.detail());
            }
            if (events.size() < asked) {
                break;
            }
            before = events.getLast().id();
        }
        return call.succeed(rows);
    }
}
