package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.etcdproto.LeaderResponse;
import dev.longboat.grpc.method.ReplySource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One call of `Observe`: it sends the leader of an election, and then each new leader and each
/// value that a leader proclaims, in order. Confined to one thread at a time, except that signals
/// may come from any thread.
final class Observation implements ReplySource {
    private final EtcdContext context;
    private final Candidates candidates;
    private final GuardedStore store;
    private final Runnable signal;
    private final StoreWatch watch;

    /// The revision at which the leader was last looked up, or is to be at first.
    private long known;

    private boolean begun;
    private @Nullable Key leader;

    /// @param store one that has passed a barrier
    Observation(EtcdContext context, Candidates candidates, GuardedStore store, Runnable signal) {
        this.context = context;
        this.candidates = candidates;
        this.store = store;
        this.signal = signal;
        this.known = store.revision();
        this.watch =
                store.watch(WatchQuery.of(candidates.keys()).from(known + 1).skippingForgotten(), signal);
        context.resources().draining().add(signal);
    }

    /// Returns the response that names a leader.
    static Reply response(EtcdContext context, KeyValue leader, long revision) {
        return Reply.of(LeaderResponse.newBuilder()
                .setHeader(context.headers().at(revision))
                .setKv(KeyValues.message(leader)));
    }

    @Override
    public Optional<Reply> next() {
        context.requireRunning();
        if (!begun) {
            begun = true;
            signal.run();
            return lookUp(known);
        }
        // So small a part has the events of one revision at most.
        try (PinnedBatch batch = watch.pollPart(1)) {
            if (batch.more()) {
                signal.run();
            }
            return batch.events().stream()
                    .filter(event -> event.revision() > known
                            && (leader == null || event.key().equals(leader)))
                    .map(WatchEvent::revision)
                    .findFirst()
                    .flatMap(this::lookUp);
        }
    }

    private Optional<Reply> lookUp(long revision) {
        known = revision;
        try (GuardedSnapshot then = store.snapshot(View.at(revision))) {
            Optional<KeyValue> found = candidates.leader(then);
            leader = found.map(KeyValue::key).orElse(null);
            return found.map(first -> response(context, first, revision));
        }
    }

    @Override
    public boolean isWaiting() {
        return true;
    }

    @Override
    public int reservedBytes() {
        return Limits.OUTCOME_BYTES;
    }

    @Override
    public boolean isInTheWay() {
        return watch.isInTheWay();
    }

    @Override
    public void close() {
        context.resources().draining().remove(signal);
        watch.close();
    }
}
