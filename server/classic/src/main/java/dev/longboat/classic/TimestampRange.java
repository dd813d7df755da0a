package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The answers to GetRange of the timestamp interface: every key of the range at one moment, with
/// its newest version within a bound. A key that exists but has no such version is listed without
/// one. Confined to one thread at a time.
final class TimestampRange implements ReplySource {
    private final GuardedStore store;
    private final KeyRange range;
    private final View.Bound bound;

    /// Null until the first answer is asked for.
    private volatile @Nullable GuardedSnapshot moment;

    private @Nullable GuardedSnapshot within;

    /// Walks the keys that have a version within the bound. Null until the first answer is asked
    /// for.
    private @Nullable KeyCursor withinBound;

    /// Walks the keys that exist, whatever their versions. Null if there is no bound.
    private @Nullable KeyCursor existing;

    // The pairs at which these two stand.
    private Optional<KeyValue> nextVersion = Optional.empty();
    private Optional<KeyValue> nextKey = Optional.empty();

    /// @param bound the bound of the versions; [View.Unbounded] for the newest ones
    TimestampRange(GuardedStore store, KeyRange range, View.Bound bound) {
        this.store = store;
        this.range = range;
        this.bound = bound;
    }

    @Override
    public Optional<Reply> next() {
        if (withinBound == null) {
            open();
        }
        Optional<KeyValue> version = nextVersion;
        Optional<KeyValue> key = nextKey;
        if (version.isEmpty() && key.isEmpty()) {
            return Optional.empty();
        }
        int order = version.isEmpty()
                ? 1
                : key.isEmpty() ? -1 : version.get().key().compareTo(key.get().key());
        if (order <= 0) {
            nextVersion = advance(withinBound);
        }
        if (order >= 0) {
            nextKey = advance(existing);
        }
        return Optional.of(
                order <= 0
                        ? TimestampReplies.of(version.get())
                        : TimestampReplies.blank(key.get().key()));
    }

    private void open() {
        GuardedSnapshot now = store.snapshot(View.NEWEST.skippingForgotten());
        moment = now;
        within = now.within(bound);
        withinBound = within.range(range, Order.ASCENDING);
        nextVersion = advance(withinBound);
        if (!bound.equals(new View.Unbounded())) {
            existing = now.keys(range, Order.ASCENDING);
            nextKey = advance(existing);
        }
    }

    private static Optional<KeyValue> advance(@Nullable KeyCursor cursor) {
        return cursor != null && cursor.next() ? Optional.of(cursor.current()) : Optional.empty();
    }

    @Override
    public int heldBytes() {
        return withinBound == null ? 0 : withinBound.bytesAhead();
    }

    @Override
    public void release() {
        if (withinBound != null) {
            withinBound.dropAhead();
        }
    }

    @Override
    public boolean isInTheWay() {
        GuardedSnapshot held = moment;
        return held != null && held.isInTheWay();
    }

    @Override
    public void close() {
        try (GuardedSnapshot _ = moment;
                GuardedSnapshot _ = within;
                KeyCursor _ = withinBound) {
            if (existing != null) {
                existing.close();
            }
        }
    }
}
