package dev.longboat.calls;

import dev.longboat.api.FileUse;
import dev.longboat.api.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Knows what the files of the store hold. To find out, all rows must be read, which takes seconds.
/// So nobody waits for it, it is done only while somebody asks, never twice at a time, and it takes
/// at most a hundredth of the time. Safe for concurrent use.
public final class Measurement {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.console.Measurement");
    private static final long PAUSE_MILLIS_MIN = 5_000;
    private static final long PAUSE_SHARE = 100;

    private final Supplier<List<FileUse>> walk;
    private final LongSupplier nowMillis;
    private final Executor threads;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    /// Before this time nothing is measured again, in milliseconds since 1970.
    private final AtomicLong dueMillis = new AtomicLong();

    private volatile Optional<Measured> newest = Optional.empty();

    /// What was found.
    ///
    /// @param millis when, in milliseconds since 1970
    public record Measured(List<FileUse> files, long millis) {
        /// Returns the bytes in all files that nobody can read any more.
        public long garbageBytes() {
            return files.stream().mapToLong(FileUse::garbageBytes).sum();
        }

        public long liveBytes() {
            return files.stream().mapToLong(FileUse::liveBytes).sum();
        }

        public long historyBytes() {
            return files.stream().mapToLong(FileUse::historyBytes).sum();
        }
    }

    /// @param walk reads all rows of the store
    /// @param threads runs one measurement at a time
    public Measurement(Supplier<List<FileUse>> walk, LongSupplier nowMillis, Executor threads) {
        this.walk = walk;
        this.nowMillis = nowMillis;
        this.threads = threads;
    }

    /// Returns the newest figures, and begins to find out newer ones if these are old. Empty while
    /// there are none yet.
    public Optional<Measured> newest() {
        if (nowMillis.getAsLong() >= dueMillis.get() && isBusy.compareAndSet(false, true)) {
            threads.execute(this::measure);
        }
        return newest;
    }

    private void measure() {
        long begun = nowMillis.getAsLong();
        try {
            newest = Optional.of(new Measured(walk.get(), begun));
        } catch (StoreException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "what the files hold could not be measured", e);
        } finally {
            long ended = nowMillis.getAsLong();
            dueMillis.set(ended + Math.max(PAUSE_MILLIS_MIN, PAUSE_SHARE * (ended - begun)));
            isBusy.set(false);
        }
    }
}
