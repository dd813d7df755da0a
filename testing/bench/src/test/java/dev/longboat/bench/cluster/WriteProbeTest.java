package dev.longboat.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The time that a fault has cost is the sum of the pauses between acknowledgements.
final class WriteProbeTest {
    private static final long MS = 1_000_000;

    @Test
    void loss_countsLongGapsWithinTheWindow_alsoAtItsEnds() {
        List<Long> acknowledged = Stream.of(0, 1310, 1300, 1320, 1720, 1730, 9000)
                .map(millis -> millis * MS)
                .toList();

        assertThat(WriteProbe.Loss.of(acknowledged, 1000 * MS, 1830 * MS, 2))
                .isEqualTo(new WriteProbe.Loss((300 + 400 + 100) * MS, 400 * MS, 2));
    }

    @Test
    void failures_areCounted_andOneIsDescribed() throws InterruptedException {
        CountDownLatch tried = new CountDownLatch(3);
        WriteProbe probe = new WriteProbe(
                key -> {
                    tried.countDown();
                    if (key.equals("probe/2")) {
                        throw new IllegalStateException("refused");
                    }
                },
                () -> {});
        tried.await();

        assertThat(probe.finish(System.nanoTime()).failed()).isOne();
        assertThat(probe.failures().orElseThrow())
                .matches("1 of \\d+ puts failed, the quickest after \\d+\\.\\d\\d s: .*refused");
    }
}
