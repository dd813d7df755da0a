package dev.longboat.grpc.method;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.KeyCursor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An answer that is read from one cursor of one snapshot. Both are opened when they are first
/// needed, and closed with it. Confined to one thread at a time, except [#isInTheWay()].
public abstract class Scan implements AutoCloseable {
    private final Supplier<GuardedSnapshot> pin;
    private final Function<GuardedSnapshot, KeyCursor> open;
    private volatile @Nullable GuardedSnapshot snapshot;
    private @Nullable KeyCursor cursor;

    protected Scan(Supplier<GuardedSnapshot> pin, Function<GuardedSnapshot, KeyCursor> open) {
        this.pin = pin;
        this.open = open;
    }

    protected final GuardedSnapshot snapshot() {
        GuardedSnapshot pinned = snapshot;
        if (pinned == null) {
            pinned = pin.get();
            snapshot = pinned;
        }
        return pinned;
    }

    protected final KeyCursor cursor() {
        if (cursor == null) {
            cursor = open.apply(snapshot());
        }
        return cursor;
    }

    /// The bytes that have been read ahead.
    public int heldBytes() {
        return cursor == null ? 0 : cursor.bytesAhead();
    }

    /// Drops what has been read ahead.
    public void release() {
        if (cursor != null) {
            cursor.dropAhead();
        }
    }

    /// Returns whether it keeps files whose room the store needs.
    public boolean isInTheWay() {
        GuardedSnapshot held = snapshot;
        return held != null && held.isInTheWay();
    }

    @Override
    public void close() {
        try (GuardedSnapshot _ = snapshot) {
            if (cursor != null) {
                cursor.close();
            }
        }
    }
}
