package dev.longboat.optimistic;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A search may skip the jobs before its shortcut, but not one that the program has just freed.
final class SearchHintsTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final MemoryPort port = new MemoryPort();
    private final TypedStore store = port.store();
    private final PrefixQueue<String> queue = (PrefixQueue<String>) store.queue("jobs/", Codec.TEXT);
    private final String first = queue.add("first");
    private final String second = queue.add("second");

    private List<String> drain() throws InterruptedException {
        List<String> runs = new ArrayList<>();
        while (queue.runNext(ZERO, job -> runs.add(job.value()))) {}
        return runs;
    }

    private void pauseFirst() {
        byte[] pause = new JobPause(JobOrderDriver.nowMillis() + DAY.toMillis(), JobOrderDriver.PROCESS, 0).encode();
        port.transact(attempt -> {
            attempt.write(new Write.Put(queue.layout().claimKey(first), pause, Long.MAX_VALUE, 0));
            return true;
        });
    }

    @Test
    void jobBeforeTheShortcut_runsLast() throws InterruptedException {
        queue.hints().openShortcut(second, DAY);
        assertThat(drain()).containsExactly("second", "first");
    }

    @Test
    void resumedJob_hasItsPlaceAtOnce() throws InterruptedException {
        pauseFirst();
        queue.hints().openShortcut(second, DAY);
        assertThat(queue.resume(first)).isTrue();
        assertThat(drain()).containsExactly("first", "second");
    }

    @Test
    void jobResumedInATransaction_hasItsPlaceAfterTheCommit() throws InterruptedException {
        pauseFirst();
        store.atomically(() -> {
            queue.resume(first);
            queue.hints().openShortcut(second, DAY); // As a worker does, who still sees the pause.
        });
        assertThat(drain()).containsExactly("first", "second");
    }

    @Test
    void retriedJob_hasItsPlaceAtOnce() throws InterruptedException {
        try (ClaimedJob<String> job = queue.withTries(1).claim(ZERO).orElseThrow()) {
            job.fail("down");
        }
        queue.hints().openShortcut(second, DAY);
        assertThat(queue.retry(first)).isTrue();
        assertThat(drain()).containsExactly("first", "second");
    }
}
