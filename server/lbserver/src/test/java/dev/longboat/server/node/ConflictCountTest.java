package dev.longboat.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.disk.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tries how often the conflicts are counted, on a clock that the test moves.
final class ConflictCountTest implements Clock {
    private final ConflictCount conflicts = new ConflictCount(this::count, this);
    private Runnable meanwhile = () -> {};
    private long millis;
    private int counts;

    private int count() {
        meanwhile.run();
        return ++counts;
    }

    @Test
    void quickCount_isMadeOnceForEachRevision() {
        assertThat(conflicts.at(1)).isEqualTo(1);
        assertThat(conflicts.at(1)).isEqualTo(1);
        assertThat(conflicts.at(2)).isEqualTo(2);
    }

    @Test
    void slowCount_standsForAWhile() {
        meanwhile = () -> millis += 1000;
        assertThat(conflicts.at(1)).isEqualTo(1);
        assertThat(conflicts.at(2)).isEqualTo(1);
        millis += 20_000;
        assertThat(conflicts.at(2)).isEqualTo(2);
    }

    @Test
    void secondCaller_getsTheLastCount() {
        meanwhile = () -> assertThat(
                        CompletableFuture.supplyAsync(() -> conflicts.at(2)).join())
                .isZero();
        assertThat(conflicts.at(1)).isEqualTo(1);
    }

    @Override
    public long wallMillis() {
        return millis;
    }

    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
