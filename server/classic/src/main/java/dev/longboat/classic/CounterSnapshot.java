package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The answers to Snapshot of the counter interface: the version of each key that a view sees, all
/// at one moment. If there is none, there is one blank answer. Confined to one thread at a time.
final class CounterSnapshot implements ReplySource {
    private final GuardedStore store;
    private final View view;
    private volatile @Nullable GuardedSnapshot moment;
    private @Nullable KeyCursor cursor;
    private boolean begun;

    CounterSnapshot(GuardedStore store, View view) {
        this.store = store;
        this.view = view;
    }

    @Override
    public Optional<Reply> next() {
        KeyCursor keys = cursor();
        if (keys.next()) {
            begun = true;
            return Optional.of(CounterReplies.of(keys.current()));
        }
        boolean nothing = !begun;
        begun = true;
        return nothing ? Optional.of(CounterReplies.blank()) : Optional.empty();
    }

    private KeyCursor cursor() {
        KeyCursor opened = cursor;
        if (opened == null) {
            GuardedSnapshot now = store.snapshot(view);
            moment = now;
            opened = now.range(KeyRange.all(), Order.ASCENDING);
            cursor = opened;
        }
        return opened;
    }

    @Override
    public int heldBytes() {
        return cursor == null ? 0 : cursor.bytesAhead();
    }

    @Override
    public void release() {
        if (cursor != null) {
            cursor.dropAhead();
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
                KeyCursor _ = cursor) {
            begun = true;
        }
    }
}
