package dev.longboat.etcd;

import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.proto.v1.NodeState;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Serves callers who send the header `hasleader: true` only while this node knows a leader. A
/// client uses it to leave a node that is cut off, whose watches would just stay silent. Safe for
/// concurrent use.
final class LeaderPresence implements ServerInterceptor {
    private static final Metadata.Key<String> HEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final int LOOK_MILLIS = 100;

    /// Streams are cut after this many looks without a leader, so that they outlast an election.
    static final int LOOKS_MAX = 30;

    private final Supplier<NodeState> node;

    /// How many looks in a row have found no leader.
    private final AtomicInteger looksWithout = new AtomicInteger();

    LeaderPresence(Supplier<NodeState> node) {
        this.node = node;
    }

    /// Returns one that follows the node until the timer of the resources ends.
    static LeaderPresence following(CallResources resources) {
        LeaderPresence presence = new LeaderPresence(resources.membership()::here);
        if (resources.node().getRole() != NodeState.Role.ALONE) {
            var _ = resources.timer().scheduleWithFixedDelay(presence::look, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
        return presence;
    }

    /// Notes whether the node knows a leader now.
    void look() {
        boolean isKnown = !node.get().getLeader().isEmpty();
        looksWithout.updateAndGet(looks -> isKnown ? 0 : Math.min(looks + 1, LOOKS_MAX));
    }

    /// Whether a call with these headers wants to be served only while there is a leader.
    static boolean isRequired(Metadata headers) {
        return "true".equals(headers.get(HEADER));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (looksWithout.get() > 0
                && isRequired(headers)
                && node.get().getLeader().isEmpty()) {
            call.close(EtcdError.NO_LEADER.status(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return next.startCall(call, headers);
    }

    /// Returns what tells whether a stream that began with these headers must end.
    Supplier<Optional<Failure>> reasonToEnd(Metadata headers) {
        boolean isRequired = isRequired(headers);
        return () -> isRequired && looksWithout.get() == LOOKS_MAX
                ? Optional.of(EtcdError.NO_LEADER.failure())
                : Optional.empty();
    }
}
