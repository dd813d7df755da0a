package dev.longboat.engine.internal.salvage;

import dev.longboat.disk.Clock;
import java.time.Duration;
import java.util.function.Consumer;

/// Reports each step of a salvage, and every few seconds how far it has come. Confined to one
/// thread.
public final class SalvageProgress {
    private static final long PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    private final Clock clock;
    private final Consumer<String> out;
    private long bytes;
    private long rows;
    private long reportedNanos;

    public SalvageProgress(Clock clock, Consumer<String> out) {
        this.clock = clock;
        this.out = out;
        this.reportedNanos = clock.monotonicNanos();
    }

    public void begin(String step) {
        out.accept(step);
        bytes = 0;
        rows = 0;
        reportedNanos = clock.monotonicNanos();
    }

    /// Counts bytes that are read.
    public void read(int more) {
        bytes += more;
        if (clock.monotonicNanos() - reportedNanos >= PAUSE_NANOS) {
            reportedNanos = clock.monotonicNanos();
            out.accept("  " + (rows > 0 ? rows + " versions" : (bytes >> 20) + " MiB read") + " so far");
        }
    }

    void row() {
        rows++;
        read(0);
    }
}
