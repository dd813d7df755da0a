package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.manifest.Totals;
import java.util.concurrent.TimeUnit;

/// Tells whether keys are changed so fast that merges should wait for the end of the *burst*. Runs
/// that pile up cost a writer little, because filters rule them out, and one wide merge writes each
/// row once where several narrow ones would write it again and again.
///
/// Confined to the store-compaction thread.
public final class WriteBursts {
    /// The changes are counted over at least this long. In a burst, they are counted this often.
    static final long SAMPLE_MILLIS = 200;

    private static final long CHANGES_PER_SECOND_MIN = 20_000;

    private final Clock clock;
    private final boolean mayDelay;
    private long sampledNanos;
    private long sampledChanges;
    private boolean isOn;

    /// @param mayDelay false if the program has said when runs are merged; then nothing is a burst
    public WriteBursts(Clock clock, Totals now, boolean mayDelay) {
        this.mayDelay = mayDelay;
        this.clock = clock;
        this.sampledNanos = clock.monotonicNanos();
        this.sampledChanges = now.puts() + now.deletes();
    }

    void observe(Totals now) {
        long nanos = clock.monotonicNanos();
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos - sampledNanos);
        if (millis >= SAMPLE_MILLIS) {
            long changes = now.puts() + now.deletes();
            isOn = mayDelay && (changes - sampledChanges) * 1000 / millis >= CHANGES_PER_SECOND_MIN;
            sampledNanos = nanos;
            sampledChanges = changes;
        }
    }

    boolean isOn() {
        return isOn;
    }
}
