package dev.longboat.engine;

import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Closes the cursors that a program has forgotten, so that their memtables and files are freed.
/// The next range does that, because a thread of its own could come after the store's close. Safe
/// for concurrent use.
final class OpenCursors {
    private final ReferenceQueue<SnapshotCursor> unreachable = new ReferenceQueue<>();
    private final Map<Reference<?>, Runnable> closings = new ConcurrentHashMap<>();

    SnapshotCursor track(SnapshotCursor cursor) {
        Reference<SnapshotCursor> reference = new PhantomReference<>(cursor, unreachable);
        cursor.wrapClosing(closing -> {
            closings.put(reference, closing);
            return () -> close(reference);
        });
        for (Reference<?> gone = unreachable.poll(); gone != null; gone = unreachable.poll()) {
            close(gone);
        }
        return cursor;
    }

    private void close(Reference<?> reference) {
        Runnable closing = closings.remove(reference);
        if (closing != null) {
            closing.run();
        }
    }
}
