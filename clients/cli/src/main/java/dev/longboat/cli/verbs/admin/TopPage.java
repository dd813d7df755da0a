package dev.longboat.cli.verbs.admin;

import dev.longboat.api.internal.LargeChange;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.output.Bars;
import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.LargeChanges;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.output.TableReport;
import dev.longboat.cli.output.ValueView;
import dev.longboat.cli.run.Call;
import dev.longboat.client.MonitorCalls.PulseSample;
import dev.longboat.client.ServerStat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// What `lbclient top` shows at one moment. Immutable.
///
/// @param samples what the server did in the last seconds, oldest first; empty in its first second
/// @param changes the newest revisions that changed many keys, newest first
record TopPage(ServerStat stat, List<PulseSample> samples, List<LargeChange> changes) {
    /// The time over which the bars go.
    private static final int SECONDS = 60;

    private static final PulseSample.Rate NOTHING = new PulseSample.Rate(0, Duration.ZERO, Duration.ZERO);

    /// Returns the lines of the page.
    List<String> lines(Call call) throws IOException {
        Words words = call.here().words();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        StandardOutput stdout = new StandardOutput(text);
        Report report = new TableReport(
                stdout,
                call.here().zones(),
                words,
                ValueView.of(false, call.here().env()));
        stdout.line(words.told(
                "%s  revision %d  keys %d  %s on disk  (%s)",
                call.target(),
                stat.revision(),
                stat.keys(),
                ByteCount.of(stat.diskBytes()),
                Phrase.of(call.inShell() ? "Ctrl-C ends" : "q ends")));
        stdout.line("");
        report.records(new Records("rates", "calls", "a_second", "p50_ms", "p99_ms", "last_minute")
                .row(cells(Phrase.of("reads"), PulseSample::reads))
                .row(cells(Phrase.of("writes"), PulseSample::writes)));
        if (!changes.isEmpty()) {
            stdout.line("").line(words.told("Large changes; lbclient undo REVISION undoes one"));
            report.records(LargeChanges.rows(changes));
        }
        stdout.flush();
        return text.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private Object[] cells(Phrase calls, Function<PulseSample, PulseSample.Rate> kind) {
        PulseSample.Rate now = samples.isEmpty() ? NOTHING : kind.apply(samples.getLast());
        List<Long> counts = samples.subList(Math.max(0, samples.size() - SECONDS), samples.size()).stream()
                .map(sample -> kind.apply(sample).count())
                .toList();
        return new Object[] {calls, now.count(), now.p50(), now.p99(), Bars.standing(counts)};
    }
}
