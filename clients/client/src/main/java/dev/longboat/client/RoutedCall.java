package dev.longboat.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.proto.internal.AdviceGrpc;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A call to a cluster. It goes to the node that [Nodes] has chosen. While there is none it waits,
/// and keeps what the caller does with it until it can pass that on. It tells the [NodeLink] what
/// it learns of the node. Safe for concurrent use by its caller and the monitor.
final class RoutedCall<Q, R> extends ClientCall<Q, R> {
    /// Completes each request once its node is known, and keeps its type.
    static final CallOptions.Key<UnaryOperator<Object>> BEFORE_SENDING =
            CallOptions.Key.createWithDefault("before sending", UnaryOperator.identity());

    private final Nodes nodes;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final Context context = Context.current();

    /// These are set by `start`, before another thread knows of the call.
    private @Nullable Listener<R> listener;

    private @Nullable Metadata headers;

    @GuardedBy("this")
    private final Queue<Consumer<ClientCall<Q, R>>> backlog = new ArrayDeque<>(0);

    /// Whether the call has been given to a node, or has failed without one.
    @GuardedBy("this")
    private boolean settled;

    @GuardedBy("this")
    private boolean cancelled;

    private volatile @Nullable NodeLink link;

    /// The call at the node, once it has been started.
    private volatile @Nullable ClientCall<Q, R> started;

    /// The same, once it has been given the whole backlog.
    private volatile @Nullable ClientCall<Q, R> direct;

    RoutedCall(Nodes nodes, MethodDescriptor<Q, R> method, CallOptions options) {
        this.nodes = nodes;
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
        this.listener = listener;
        this.headers = headers;
        nodes.place(this, options.getOption(Nodes.ENDPOINT));
    }

    /// Starts the call at this node, whichever is the chosen one.
    void startAt(NodeLink node, Listener<R> listener, Metadata headers) {
        this.listener = listener;
        this.headers = headers;
        sendTo(node);
    }

    /// Returns until when the call may wait for a node, if that is to be no later than `latest`.
    Deadline patience(Deadline latest) {
        Deadline own = options.getDeadline();
        return own == null ? latest : own.minimum(latest);
    }

    /// Returns whether a node that is not ready answers this call too.
    boolean needsNoLeader() {
        return method.equals(ClusterGrpc.getStatusMethod())
                || method.equals(ClusterGrpc.getListConditionsMethod())
                || AdviceGrpc.SERVICE_NAME.equals(method.getServiceName())
                || method.equals(ClusterGrpc.getDescribeMethod())
                || method.equals(LongboatGrpc.getStatMethod());
    }

    /// Returns whether the call is at a node to which new calls no longer go.
    boolean isMisplaced() {
        NodeLink at = link;
        return at != null && !nodes.prefers(at);
    }

    /// Sends the call to a node, unless it has ended meanwhile.
    void sendTo(NodeLink node) {
        if (!settle()) {
            return;
        }
        link = node;
        node.begun(this);
        ManagedChannel channel = node.channel();
        ClientCall<Q, R> call;
        Context outer = context.attach();
        try {
            boolean isStream = method.getType() != MethodDescriptor.MethodType.UNARY;
            call = channel.newCall(method, isStream ? options.withStreamTracerFactory(new Stay(node)) : options);
        } finally {
            context.detach(outer);
        }
        call.start(new Answers(node, channel, call), Objects.requireNonNull(headers));
        started = call;
        for (var step = nextStep(call); step != null; step = nextStep(call)) {
            step.accept(call);
        }
    }

    private synchronized boolean settle() {
        boolean first = !settled;
        settled = true;
        return first;
    }

    private synchronized @Nullable Consumer<ClientCall<Q, R>> nextStep(ClientCall<Q, R> call) {
        if (backlog.isEmpty()) {
            direct = call;
        }
        return backlog.poll();
    }

    /// Ends the call, unless it has been given to a node.
    void fail(Status status) {
        Listener<R> caller = listener;
        if (caller != null && settle()) {
            Executor executor = Objects.requireNonNullElse(options.getExecutor(), Runnable::run);
            executor.execute(() -> caller.onClose(status, new Metadata()));
        }
    }

    /// Ends the call if it is a watch, in such a way that the watch is resumed.
    void endIfWatch(String why) {
        if (method.equals(LongboatGrpc.getWatchMethod())) {
            cancel(why, Failures.local(Status.Code.UNAVAILABLE, why));
        }
    }

    private void pass(Consumer<ClientCall<Q, R>> step) {
        ClientCall<Q, R> call = direct;
        if (call == null) {
            synchronized (this) {
                call = direct;
                if (call == null) {
                    if (!cancelled) {
                        backlog.add(step);
                    }
                    return;
                }
            }
        }
        step.accept(call);
    }

    @Override
    public void request(int messages) {
        pass(call -> call.request(messages));
    }

    @Override
    @SuppressWarnings("unchecked") // The operator keeps the type.
    public void sendMessage(Q message) {
        pass(call -> call.sendMessage((Q) options.getOption(BEFORE_SENDING).apply(message)));
    }

    @Override
    public void halfClose() {
        pass(ClientCall::halfClose);
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        fail(Status.CANCELLED.withDescription(message).withCause(cause));
        pass(call -> call.cancel(message, cause));
        synchronized (this) {
            cancelled = true;
        }
    }

    @Override
    public boolean isReady() {
        ClientCall<Q, R> call = started;
        return call != null && call.isReady();
    }

    /// Tells the node when a stream has ended on the wire. [Answers] may never hear of that,
    /// because it runs only while the caller reads. Safe for concurrent use.
    private final class Stay extends ClientStreamTracer.Factory {
        private final NodeLink node;

        Stay(NodeLink node) {
            this.node = node;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata sent) {
            node.begun(RoutedCall.this); // The transport may try a second stream.
            return new ClientStreamTracer() {
                @Override
                public void streamClosed(Status status) {
                    node.ended(RoutedCall.this);
                }
            };
        }
    }

    /// Passes the answers of the node on to the caller. Confined to the call's executor.
    private final class Answers extends Listener<R> {
        private final Listener<R> caller = Objects.requireNonNull(listener);
        private final NodeLink node;
        private final ManagedChannel channel;
        private final ClientCall<Q, R> call;
        private boolean wasReady;

        Answers(NodeLink node, ManagedChannel channel, ClientCall<Q, R> call) {
            this.node = node;
            this.channel = channel;
            this.call = call;
        }

        @Override
        public void onHeaders(Metadata received) {
            caller.onHeaders(received);
        }

        @Override
        public void onMessage(R message) {
            node.heard();
            caller.onMessage(message);
        }

        @Override
        public void onReady() {
            if (wasReady) {
                node.heard(); // The node has taken what was sent.
            }
            wasReady = true;
            started = call; // This may come before `start` has returned.
            caller.onReady();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            node.ended(RoutedCall.this);
            if (status.isOk()) {
                caller.onClose(status, trailers);
                return;
            }
            boolean unavailable = status.getCode() == Status.Code.UNAVAILABLE;
            boolean givenUp =
                    unavailable && channel.isShutdown() && trailers.keys().isEmpty();
            if (unavailable && !channel.isShutdown() && !Failures.isVoidAttempt(status, trailers)) {
                node.doubt();
            }
            trailers.put(Failures.NODE, channel.authority());
            caller.onClose(givenUp ? status.withDescription("the node has gone silent") : status, trailers);
        }
    }
}
