package dev.longboat.console;

import dev.longboat.api.KeyRange;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Pulse;
import dev.longboat.web.Answer;
import java.util.List;

/// Answers how much is read and written each second, and how long that takes: for the last minutes
/// at once, or from now on as a stream. Safe for concurrent use.
record PulseCalls(CallResources resources) {
    private static final long PAUSE_MILLIS = 500;

    /// The samples of the last minutes, oldest first.
    private record Samples(List<Sample> samples) {}

    /// What happened in one second.
    ///
    /// @param readP50Ms how long the middle read took
    /// @param readP99Ms what 99 of 100 reads took at most
    private record Sample(
            long stampMs,
            long reads,
            long writes,
            double readP50Ms,
            double readP99Ms,
            double writeP50Ms,
            double writeP99Ms) {
        static Sample of(Pulse.Sample sample) {
            return new Sample(
                    sample.timeMillis(),
                    sample.reads(),
                    sample.writes(),
                    sample.readP50Millis(),
                    sample.readP99Millis(),
                    sample.writeP50Millis(),
                    sample.writeP99Millis());
        }
    }

    Answer pulse(Question question) {
        question.store().requireReadingAll();
        if (question.request().header("accept").orElse("").contains("text/event-stream")) {
            long told = question.lastEventId().map(PulseCalls::millis).orElseGet(this::newestMillis);
            return new Answer.Events(sink -> follow(question, told, sink));
        }
        return Answers.document(
                new Samples(resources.pulse().samples().stream().map(Sample::of).toList()));
    }

    private static long millis(String id) {
        try {
            return Long.parseLong(id);
        } catch (NumberFormatException _) {
            throw Json.malformed("Last-Event-ID is not the id of an event of this stream");
        }
    }

    /// Tells each new sample until the client leaves or may not see them any more.
    ///
    /// @param begin the time of the last sample that the client had before
    private void follow(Question question, long begin, Answer.Sink sink) {
        long told = begin;
        do {
            for (Pulse.Sample sample : resources.pulse().samples()) {
                if (sample.timeMillis() > told) {
                    told = sample.timeMillis();
                    if (!sink.send(String.valueOf(told), Json.line(Sample.of(sample)))) {
                        return;
                    }
                }
            }
        } while (sink.pause(PAUSE_MILLIS) && question.mayStillRead(List.of(KeyRange.all())));
    }

    private long newestMillis() {
        List<Pulse.Sample> samples = resources.pulse().samples();
        return samples.isEmpty() ? 0 : samples.getLast().timeMillis();
    }
}
