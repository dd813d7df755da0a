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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The answers to GetRange of the timestamp interface: every key of the range at one moment, with
/// its newest version within a bound. A key that exists but has no such version is listed without
/// one. Confined to one thread at a time.
final class TimestampRange implements ReplySource {
    private final GuardedStore store;
    private final KeyRange range;
    private final View.Bound bound;

    /// The snapshots and cursors that [#close()] closes, the newest first.
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /// Null until the first answer is asked for.
    private volatile @Nullable GuardedSnapshot moment;

    /// Stands at the next key that has a version within the bound. Null until the first answer is
    /// asked for.
    private @Nullable Walk withinBound;

    /// Stands at the next key that exists, whatever its versions. Null if there is no bound.
    private @Nullable Walk existing;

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
        Optional<KeyValue> version = head(withinBound);
        Optional<KeyValue> key = head(existing);
        if (version.isEmpty() && key.isEmpty()) {
            return Optional.empty();
        }
        int order = version.isEmpty()
                ? 1
                : key.isEmpty() ? -1 : version.get().key().compareTo(key.get().key());
        if (order <= 0) {
            advance(withinBound);
        }
        if (order >= 0) {
            advance(existing);
        }
        return Optional.of(
                order <= 0
                        ? TimestampReplies.of(version.get())
                        : TimestampReplies.blank(key.get().key()));
    }

    private void open() {
        GuardedSnapshot now = pinned(store.snapshot(View.NEWEST.skippingForgotten()));
        moment = now;
        GuardedSnapshot within = pinned(now.within(bound));
        withinBound = new Walk(pinned(within.range(range, Order.ASCENDING)));
        if (!bound.equals(new View.Unbounded())) {
            existing = new Walk(pinned(now.keys(range, Order.ASCENDING)));
        }
    }

    private <T extends AutoCloseable> T pinned(T resource) {
        opened.push(resource);
        return resource;
    }

    private static Optional<KeyValue> head(@Nullable Walk walk) {
        return walk == null ? Optional.empty() : walk.head;
    }

    private static void advance(@Nullable Walk walk) {
        if (walk != null) {
            walk.advance();
        }
    }

    @Override
    public int heldBytes() {
        return withinBound == null ? 0 : withinBound.cursor.bytesAhead();
    }

    @Override
    public void release() {
        if (withinBound != null) {
            withinBound.cursor.dropAhead();
        }
    }

    @Override
    public boolean isInTheWay() {
        GuardedSnapshot held = moment;
        return held != null && held.isInTheWay();
    }

    @Override
    public void close() {
        for (AutoCloseable resource : opened) {
            switch (resource) {
                case KeyCursor cursor -> cursor.close();
                case GuardedSnapshot snapshot -> snapshot.close();
                default -> throw new IllegalStateException("unknown: " + resource);
            }
        }
        opened.clear();
    }

    /// A cursor and the pair at which it stands.
    private static final class Walk {
        private final KeyCursor cursor;
        private Optional<KeyValue> head = Optional.empty();

        Walk(KeyCursor cursor) {
            this.cursor = cursor;
            advance();
        }

        void advance() {
            head = cursor.next() ? Optional.of(cursor.current()) : Optional.empty();
        }
    }
}
