package dev.longboat.etcd;

import dev.longboat.access.GuardedStore;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.LeaseKeepAliveRequest;
import dev.longboat.etcdproto.LeaseKeepAliveResponse;
import dev.longboat.grpc.method.DuplexSource;
import dev.longboat.grpc.method.Requests;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// One call of `LeaseKeepAlive`. Renewals overlap, because a client renews all its leases on one
/// stream and each may wait for the leader. They are answered in their order. Confined to one
/// thread at a time, except [#reasonToEnd()].
final class KeepAlives implements DuplexSource {
    private static final int UNDER_WAY_MAX = 128;

    /// The heap that a renewal takes until it is answered.
    private static final int RENEWAL_BYTES = 256;

    private final EtcdContext context;
    private final Requests<LeaseKeepAliveRequest> requests;
    private final Supplier<Optional<Failure>> leaderLoss;
    private final Queue<CompletableFuture<LeaseKeepAliveResponse>> underWay = new ArrayDeque<>();

    /// @param leaderLoss tells whether the stream must end because the node has no leader
    KeepAlives(EtcdContext context, Requests<LeaseKeepAliveRequest> requests, Supplier<Optional<Failure>> leaderLoss) {
        this.context = context;
        this.requests = requests;
        this.leaderLoss = leaderLoss;
    }

    @Override
    public Optional<Reply> next() {
        context.requireRunning();
        while (underWay.size() < UNDER_WAY_MAX && requests.size() > 0) {
            requests.peek().ifPresent(this::renew);
        }
        return underWay.isEmpty() || !underWay.element().isDone()
                ? Optional.empty()
                : Optional.of(Reply.of(underWay.remove().join()));
    }

    private void renew(LeaseKeepAliveRequest request) {
        requests.remove();
        GuardedStore store = requests.store();
        // A later revision might be one at which the lease had ended.
        LeaseKeepAliveResponse.Builder response = LeaseKeepAliveResponse.newBuilder()
                .setHeader(context.headers().at(store.revision()))
                .setID(request.getID());
        Executor readers = context.resources().readers().furtherSteps(requests.budget());
        CompletableFuture<Optional<Duration>> ttl = request.getID() > 0
                ? store.withWriteOnly().sharedLeases().renew(request.getID(), readers)
                : CompletableFuture.completedFuture(Optional.empty());
        CompletableFuture<LeaseKeepAliveResponse> renewed = ttl.thenApply(found ->
                response.setTTL(found.map(LeaseService::seconds).orElse(0L)).build());
        underWay.add(renewed);
        if (!renewed.isDone()) {
            var _ = renewed.whenComplete((_, _) -> requests.signal());
        }
    }

    @Override
    public boolean isWaiting() {
        return !underWay.isEmpty() || !requests.isExhausted();
    }

    @Override
    public int reservedBytes() {
        return Limits.OUTCOME_BYTES;
    }

    @Override
    public long keptBytes() {
        return (long) underWay.size() * RENEWAL_BYTES;
    }

    @Override
    public Optional<Failure> reasonToEnd() {
        return leaderLoss.get();
    }

    @Override
    public void close() {
        underWay.clear();
    }
}
