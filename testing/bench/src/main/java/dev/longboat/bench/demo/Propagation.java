package dev.longboat.bench.demo;

import dev.longboat.bench.checking.Findings;
import dev.longboat.rig.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/// Waits for a write to show at sites. Holds no state.
final class Propagation {
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private Propagation() {}

    /// Asks each site until it gives the expected answer.
    ///
    /// @return how long it took until the last one did
    /// @throws IOException when a site does not come to give it
    static <T> Duration await(List<Node> sites, Function<Node, T> question, T expected) throws IOException {
        long begun = System.nanoTime();
        for (Node site : sites) {
            for (T answer = question.apply(site); !answer.equals(expected); answer = question.apply(site)) {
                if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                    throw new IOException("%s answers '%s' in place of '%s', even after %s"
                            .formatted(site, answer, expected, Findings.seconds(PATIENCE)));
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
        return Duration.ofNanos(System.nanoTime() - begun);
    }
}
