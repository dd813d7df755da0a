package dev.longboat.classic;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.Scan;
import java.util.Optional;

/// The answers to Snapshot of the counter interface: the version of each key that a view sees, all
/// at one moment. If there is none, there is one blank answer. Confined to one thread at a time.
final class CounterSnapshot extends Scan implements ReplySource {
    private boolean begun;

    CounterSnapshot(GuardedStore store, View view) {
        super(() -> store.snapshot(view), now -> now.range(KeyRange.all(), Order.ASCENDING));
    }

    @Override
    public Optional<Reply> next() {
        boolean isFirst = !begun;
        begun = true;
        if (cursor().next()) {
            return Optional.of(CounterReplies.of(cursor().current()));
        }
        return isFirst ? Optional.of(CounterReplies.blank()) : Optional.empty();
    }
}
