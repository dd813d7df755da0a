package dev.longboat.table;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The heap that the tables of a [BlockCache] may take for one purpose. Nothing is evicted: a table
/// keeps what it has got until it is closed. Safe for concurrent use.
final class HeapShare {
    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();

    HeapShare(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    long bytes() {
        return taken.get();
    }

    long bytesMax() {
        return bytesMax;
    }

    boolean hasRoom(long bytes) {
        return bytes() + bytes <= bytesMax;
    }

    private record Kept<T>(T value, long bytes) {}

    /// The place for what one table keeps in this share. Safe for concurrent use.
    final class Slot<T> {
        private final AtomicReference<@Nullable Kept<T>> kept = new AtomicReference<>();

        /// Returns what is kept; null if nothing is.
        @Nullable
        T get() {
            Kept<T> now = kept.get();
            return now == null ? null : now.value();
        }

        /// Keeps a value, if there is still room and the slot is empty.
        void keep(T value, long bytes) {
            if (taken.addAndGet(bytes) > bytesMax || !kept.compareAndSet(null, new Kept<>(value, bytes))) {
                taken.addAndGet(-bytes);
            }
        }

        /// Gives the room back. Call this when no thread reads the table any more.
        void release() {
            Kept<T> last = kept.getAndSet(null);
            if (last != null) {
                taken.addAndGet(-last.bytes());
            }
        }
    }
}
