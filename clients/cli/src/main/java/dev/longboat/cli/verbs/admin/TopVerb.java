package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.LongboatException;
import dev.longboat.client.MonitorCalls.PulseSample;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Implements `lbclient top`. Confined to the main thread.
@Command(
        name = "top",
        description = {
            "Show what the server does now: reads and writes a second, how long they take, and large changes.",
            "On a terminal it is a page that changes each second, until q or Ctrl-C; otherwise a line each second.",
            "Half of the calls take no longer than P50, and 99 of 100 no longer than P99."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient top",
            "  lbclient top --count 60 -o csv > minute.csv  (a line each second)"
        })
public final class TopVerb implements Verb {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int SAMPLES_MAX = 900;
    private static final int CHANGES_SHOWN = 10;

    @Option(names = "--count", paramLabel = "N", description = "End after this many seconds; default: never.")
    private long count;

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(count < 0, "--count: a number of seconds is never negative: %d", count);
        boolean isPage = call.here().outIsTerminal()
                && (call.format() == null || call.isTable())
                && !"dumb".equals(call.here().env().get("TERM"));
        try (ShutdownGuard _ = new ShutdownGuard()) {
            if (isPage) {
                page(call);
            } else {
                lines(call);
            }
        } catch (LongboatException.Cancelled e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
            // The user pressed Ctrl-C, which is the normal way to end.
        }
        return ExitCode.OK;
    }

    /// Draws the page again each second. The first answers come before it, so that a refusal is not
    /// hidden behind it.
    private void page(Call call) throws IOException {
        List<PulseSample> samples = new ArrayList<>(call.client().monitor().pulse(Instant.EPOCH));
        TopPage page = page(call, samples);
        try (LiveScreen screen = new LiveScreen(call)) {
            for (long seconds = 1; ; seconds++) {
                screen.show(page.lines(call));
                if (seconds == count || screen.isEndedWithin(SECOND)) {
                    return;
                }
                Instant last =
                        samples.isEmpty() ? Instant.EPOCH : samples.getLast().time();
                samples.addAll(call.client().monitor().pulse(last));
                samples.subList(0, Math.max(0, samples.size() - SAMPLES_MAX)).clear();
                page = page(call, samples);
            }
        }
    }

    private static TopPage page(Call call, List<PulseSample> samples) {
        return new TopPage(call.client().stat(), samples, call.client().survey().largeChanges(CHANGES_SHOWN));
    }

    /// Writes a line for each second, beginning with the last one.
    private void lines(Call call) throws IOException {
        Instant last = Instant.EPOCH;
        long left = count == 0 ? Long.MAX_VALUE : count;
        while (true) {
            List<PulseSample> samples = call.client().monitor().pulse(last);
            int first = last.equals(Instant.EPOCH) ? Math.max(0, samples.size() - 1) : 0;
            for (PulseSample sample : samples.subList(first, samples.size())) {
                if (left > 0) {
                    call.report().more(row(sample));
                    left--;
                }
                last = sample.time();
            }
            call.stdout().flush();
            if (left == 0 || Polling.isInterruptedWithin(SECOND)) {
                return;
            }
        }
    }

    private static Records row(PulseSample sample) {
        PulseSample.Rate reads = sample.reads();
        PulseSample.Rate writes = sample.writes();
        Records row = new Records(
                "seconds", "time", "reads", "read_p50_ms", "read_p99_ms", "writes", "write_p50_ms", "write_p99_ms");
        return row.row(
                sample.time(), reads.count(), reads.p50(), reads.p99(), writes.count(), writes.p50(), writes.p99());
    }
}
