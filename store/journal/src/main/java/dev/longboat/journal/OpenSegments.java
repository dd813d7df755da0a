package dev.longboat.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Keeps the most recently used segments open for reading. Safe for concurrent use.
///
/// **Concurrency.** Finding and pinning an open file takes no lock. The map is changed under this
/// object's lock, which is never held over I/O. The map has one pin of each of its files, and a
/// file is closed with its last pin.
///
/// Lifetime: owns its files until closed.
final class OpenSegments implements Closeable {
    /// Stands for the generation of a segment whose header is damaged.
    static final int UNKNOWN = 0;

    private final Disk disk;
    private final UUID store;
    private final int openMax;
    private final Map<Source, Handle> handles = new ConcurrentHashMap<>();

    /// How often a segment was forgotten. A file that was being opened then may be a deleted one.
    @GuardedBy("this")
    private long forgotten;

    @GuardedBy("this")
    private boolean closed;

    /// The clock for evictions. It moves only when a file is added, so reads seldom write a time.
    private final AtomicLong additions = new AtomicLong();

    private record Source(int segment, boolean isCached) {}

    OpenSegments(Disk disk, UUID store, int openMax) {
        this.disk = disk;
        this.store = store;
        this.openMax = openMax;
    }

    /// Returns the open file of a segment. The caller must release it.
    ///
    /// @param isCached whether its reads go through the page cache
    Handle pin(int segment, boolean isCached) throws IOException {
        Source source = new Source(segment, isCached);
        Handle known = handles.get(source);
        if (known != null && known.tryPin(additions.get())) {
            return known;
        }
        long forgottenBefore;
        synchronized (this) {
            if (closed) {
                throw new IOException("the journal is closed");
            }
            forgottenBefore = forgotten;
        }
        Handle opened = open(source);
        try {
            releaseAll(add(source, opened, forgottenBefore));
            return opened;
        } catch (IOException e) {
            opened.release();
            throw e;
        }
    }

    /// Adds a file to the map, and returns those that it evicts. The file serves only one read if
    /// another thread was faster, or a segment was forgotten since its opening began.
    private synchronized List<Handle> add(Source source, Handle opened, long forgottenBefore) {
        if (closed || forgotten != forgottenBefore || handles.containsKey(source)) {
            return List.of();
        }
        List<Handle> evicted = List.of();
        if (handles.size() >= openMax) {
            Source eldest = Collections.min(
                            handles.entrySet(), Comparator.comparingLong(entry -> entry.getValue().usedAt))
                    .getKey();
            evicted = remove(eldest::equals);
        }
        opened.tryPin(additions.getAndIncrement());
        handles.put(source, opened);
        return evicted;
    }

    @GuardedBy("this")
    private List<Handle> remove(Predicate<Source> unwanted) {
        List<Handle> removed = new ArrayList<>();
        handles.forEach((source, handle) -> {
            if (unwanted.test(source)) {
                handles.remove(source);
                removed.add(handle);
            }
        });
        return removed;
    }

    private Handle open(Source source) throws IOException {
        DiskFile file = JournalFiles.open(disk, source.segment(), source.isCached());
        try {
            return new Handle(file, generationOf(file, source.segment()));
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// Returns the generation of a segment, or [#UNKNOWN]. Values can be read without a header,
    /// because each pointer has the checksum of its bytes.
    private int generationOf(DiskFile file, int segment) throws IOException {
        try {
            return SegmentHeader.read(file, store, segment).generation();
        } catch (DamagedFileException e) {
            if (SegmentHeader.isWhole(file)) {
                throw e;
            }
            return UNKNOWN;
        }
    }

    /// Closes the files of a segment once their reads have ended.
    void forget(int segment) throws IOException {
        List<Handle> removed;
        synchronized (this) {
            forgotten++;
            removed = remove(source -> source.segment() == segment);
        }
        releaseAll(removed);
    }

    @Override
    public void close() throws IOException {
        List<Handle> removed;
        synchronized (this) {
            closed = true;
            removed = remove(_ -> true);
        }
        releaseAll(removed);
    }

    private static void releaseAll(List<Handle> handles) throws IOException {
        @Nullable IOException first = null;
        for (Handle handle : handles) {
            try {
                handle.release();
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /// One open file. It begins with the pin of the thread that opened it.
    static final class Handle {
        final DiskFile file;
        final int generation;
        private final AtomicInteger pins = new AtomicInteger(1);
        private volatile long usedAt;

        private Handle(DiskFile file, int generation) {
            this.file = file;
            this.generation = generation;
        }

        /// Returns false if the file is closed.
        private boolean tryPin(long now) {
            if (usedAt != now) {
                usedAt = now;
            }
            return pins.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
        }

        void release() throws IOException {
            if (pins.decrementAndGet() == 0) {
                file.close();
            }
        }
    }
}
