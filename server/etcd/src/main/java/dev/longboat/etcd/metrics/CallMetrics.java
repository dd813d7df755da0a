package dev.longboat.etcd.metrics;

import com.google.protobuf.MessageLite;
import dev.longboat.calls.Reply;
import dev.longboat.disk.Clock;
import dev.longboat.grpc.method.Received;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/// Measures the calls of the etcd API, with the codes that clients get. Safe for concurrent use.
public final class CallMetrics {
    /// The methods that etcd proposes to its log.
    private static final Set<String> PROPOSALS =
            Set.of("Put", "DeleteRange", "Txn", "Compact", "LeaseGrant", "LeaseRevoke");

    private final Clock clock;
    private final List<MethodMetrics> methods = new CopyOnWriteArrayList<>();
    private final List<MethodMetrics> proposals = new CopyOnWriteArrayList<>();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();

    CallMetrics(Clock clock) {
        this.clock = clock;
    }

    /// Returns a service whose calls are measured.
    public ServerServiceDefinition around(ServerServiceDefinition service) {
        ServerServiceDefinition.Builder measured = ServerServiceDefinition.builder(service.getServiceDescriptor());
        service.getMethods().forEach(method -> measured.addMethod(around(method)));
        return measured.build();
    }

    private <Q, A> ServerMethodDefinition<Q, A> around(ServerMethodDefinition<Q, A> method) {
        MethodMetrics metrics = new MethodMetrics(method.getMethodDescriptor());
        methods.add(metrics);
        if (PROPOSALS.contains(method.getMethodDescriptor().getBareMethodName())) {
            proposals.add(metrics);
        }
        return method.withServerCallHandler(
                (call, headers) -> new MeasuredCall<>(call, metrics).start(method.getServerCallHandler(), headers));
    }

    /// Counts a response that does not go through its call, because it is paced.
    public void countSent(Reply reply) {
        sentBytes.add(reply.bytes());
    }

    void writeTo(Exposition out) {
        methods.forEach(method -> method.writeTo(out));
        out.counter("etcd_network_client_grpc_received_bytes_total", receivedBytes.sum());
        out.counter("etcd_network_client_grpc_sent_bytes_total", sentBytes.sum());
        out.gauge(
                "etcd_server_proposals_pending",
                proposals.stream().mapToLong(MethodMetrics::pending).sum());
        out.counter(
                "etcd_server_proposals_failed_total",
                proposals.stream()
                        .mapToLong(each -> each.handled(Code.UNAVAILABLE)
                                + each.handled(Code.DEADLINE_EXCEEDED)
                                + each.handled(Code.CANCELLED))
                        .sum());
    }

    /// A call that ends once: with its status, or when its client gives up. Safe for concurrent
    /// use.
    private final class MeasuredCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final MethodMetrics metrics;
        private final long begunNanos = clock.monotonicNanos();
        private final AtomicBoolean ended = new AtomicBoolean();

        MeasuredCall(ServerCall<Q, A> call, MethodMetrics metrics) {
            super(call);
            this.metrics = metrics;
        }

        ServerCall.Listener<Q> start(ServerCallHandler<Q, A> handler, Metadata headers) {
            metrics.start();
            return new SimpleForwardingServerCallListener<>(handler.startCall(this, headers)) {
                @Override
                public void onMessage(Q request) {
                    if (request instanceof Received.Message<?>(MessageLite fields, int _)) {
                        receivedBytes.add(fields.getSerializedSize());
                    }
                    super.onMessage(request);
                }

                @Override
                public void onCancel() {
                    Deadline deadline = Context.current().getDeadline();
                    end(deadline != null && deadline.isExpired() ? Code.DEADLINE_EXCEEDED : Code.CANCELLED);
                    super.onCancel();
                }
            };
        }

        @Override
        public void sendMessage(A reply) {
            countSent((Reply) reply);
            super.sendMessage(reply);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(status.getCode());
            super.close(status, trailers);
        }

        private void end(Code code) {
            if (ended.compareAndSet(false, true)) {
                metrics.end(code, clock.monotonicNanos() - begunNanos);
            }
        }
    }
}
