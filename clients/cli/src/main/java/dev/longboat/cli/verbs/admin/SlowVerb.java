package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.requireLimit;

import dev.longboat.api.Value;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.MonitorCalls.SlowCall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Implements `lbclient slow`. Confined to the main thread.
@Command(
        name = "slow",
        description = {
            "List the newest calls that took the server long, and where their time went.",
            "queue: they waited for their turn. commit: their change became durable. read: values and rows were",
            "read. send: the caller took the answer. The server remembers calls of 10 ms and more."
        },
        footer = {"", "Examples:", "  lbclient slow", "  lbclient slow --over 100ms -o json"})
public final class SlowVerb implements Verb {
    @Option(names = "--over", paramLabel = "TIME", description = "Only calls that took this long, such as 20ms or 1s.")
    private @Nullable String over;

    @Option(names = "--limit", paramLabel = "N", description = "The most calls; default 100.")
    private int limit = 100;

    @Override
    public ExitCode run(Call call) throws IOException {
        requireLimit(limit);
        Duration least = over == null ? Duration.ZERO : TimeoutConverter.time("--over", over);
        List<SlowCall> calls = call.client().monitor().slowCalls(least, limit);
        Records rows = new Records(
                "calls", "time", "operation", "key", "user", "total_ms", "queue_ms", "commit_ms", "read_ms", "send_ms");
        for (SlowCall each : calls) {
            rows.row(
                    each.started(),
                    each.operation(),
                    each.key().isEmpty() ? "" : Value.of(each.key()),
                    each.user(),
                    each.total(),
                    stage(each, "queue"),
                    stage(each, "commit"),
                    stage(each, "read"),
                    stage(each, "send"));
        }
        call.report().records(rows);
        if (calls.isEmpty()) {
            call.say("no call took that long");
        }
        return ExitCode.OK;
    }

    private static Object stage(SlowCall call, String name) {
        Duration time = call.stages().get(name);
        return time == null ? "" : time;
    }
}
