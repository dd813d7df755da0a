package dev.longboat.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.transport.PacedOutput;
import io.grpc.Attributes;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Runs a method of gRPC for a request by HTTP, and treats its handler as gRPC does. Safe for
/// concurrent use: the handler may call it on any thread, and hears from it on the event loop.
///
/// @param <Q> the request
/// @param <A> the reply
final class GatewayCall<Q, A> extends ServerCall<Q, A> {

    private static final int READY_BYTES = 32 << 10;

    private final ServerMethodDefinition<Q, A> method;
    private final Descriptor replyType;
    private final boolean isStream;
    private final Origin origin;
    private final Response response;

    /// The bytes of replies that have not left yet, which are counted in the budget.
    private final AtomicLong unsentBytes = new AtomicLong();

    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile int readyBytes = READY_BYTES;
    private volatile boolean isCancelled;

    // The rest is confined to the event loop.
    private final Queue<byte[]> requests = new ArrayDeque<>();
    private Listener<Q> listener = new Listener<>() {};
    private LongConsumer queued = _ -> {};
    private long queuedBytes;
    private long demand;
    private boolean isHalfClosed;

    /// The reply of a method that has only one, until its status is known.
    private byte @Nullable [] reply;

    /// The connection of a call. Immutable.
    ///
    /// @param loop its event loop
    record Origin(Attributes attributes, ConnectionBudget budget, Executor loop) {}

    /// A request as gRPC hands it to a marshaller. Confined to one thread.
    private static final class Encoded extends ByteArrayInputStream implements KnownLength {
        Encoded(byte[] message) {
            super(message);
        }
    }

    GatewayCall(ServerMethodDefinition<Q, A> method, Descriptor replyType, Origin origin, Response response) {
        this.method = method;
        this.replyType = replyType;
        this.isStream = !method.getMethodDescriptor().getType().serverSendsOneMessage();
        this.origin = origin;
        this.response = response;
    }

    /// Hands the call to its handler. Called on the event loop.
    ///
    /// @param queued is told how many bytes of the messages are left whenever the handler takes
    ///     one, which it then counts itself
    void start(Metadata headers, List<byte[]> messages, LongConsumer queued) {
        this.queued = queued;
        queuedBytes = messages.stream().mapToLong(message -> message.length).sum();
        requests.addAll(messages);
        Runnable metered = GrpcSetup.begin(this);
        notifyHandler(() -> listener = method.getServerCallHandler().startCall(this, headers));
        var _ = response.over().thenAccept(hasLeft -> end(hasLeft, metered));
        onLoop(() -> {
            notifyIfReady();
            deliver();
        });
    }

    private void end(boolean hasLeft, Runnable metered) {
        isClosed.set(true);
        isCancelled = isCancelled || !hasLeft;
        requests.clear();
        origin.budget().give(unsentBytes.getAndSet(0));
        metered.run();
        notifyHandler(isCancelled ? listener::onCancel : listener::onComplete);
    }

    @Override
    public void request(int count) {
        onLoop(() -> {
            demand += count;
            deliver();
        });
    }

    private void deliver() {
        while (demand > 0 && !requests.isEmpty() && !isClosed.get()) {
            demand--;
            Encoded next = new Encoded(requests.remove());
            queuedBytes -= next.available();
            queued.accept(queuedBytes);
            notifyHandler(() -> listener.onMessage(getMethodDescriptor().parseRequest(next)));
        }
        if (requests.isEmpty() && !isHalfClosed && !isClosed.get()) {
            isHalfClosed = true;
            notifyHandler(listener::onHalfClose);
        }
    }

    private void notifyIfReady() {
        if (isReady()) {
            notifyHandler(listener::onReady);
        }
    }

    private void notifyHandler(Runnable event) {
        try {
            event.run();
        } catch (RuntimeException e) {
            cancel(Failures.ofWrite(e).status());
        }
    }

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(A message) {
        if (isClosed.get()) {
            return;
        }
        try {
            send(JsonReplies.message((Reply) message, replyType, isStream));
        } catch (IOException | RuntimeException e) {
            cancel(Failures.ofRead(e).status());
        }
    }

    /// Does what [dev.longboat.calls.StreamControl#sendPaced] says.
    void sendPaced(Reply message, Channel connection) throws IOException {
        if (isClosed.getAndSet(true)) {
            throw new IOException("the call has ended");
        }
        try (PacedOutput body = new PacedOutput(connection, chunk -> {
            response.beginStream(HttpResponseStatus.OK);
            return response.sendChunk(ByteBufUtil.getBytes(chunk));
        })) {
            JsonMessage.write(message, replyType, body);
            body.finish(() -> {
                response.endStream();
                return connection.newSucceededFuture();
            });
        }
    }

    private void send(byte[] json) {
        origin.budget().take(json.length);
        unsentBytes.addAndGet(json.length);
        onLoop(() -> {
            if (response.over().isDone()) {
                origin.budget().give(unsentBytes.getAndSet(0));
            } else if (isStream) {
                response.beginStream(HttpResponseStatus.OK);
                var _ = response.sendChunk(json).addListener(_ -> left(json.length));
            } else {
                reply = json;
            }
        });
    }

    private void left(int bytes) {
        if (!response.over().isDone()) {
            origin.budget().give(bytes);
            if (unsentBytes.getAndAdd(-bytes) >= readyBytes) {
                notifyIfReady();
            }
        }
    }

    /// Ends the call behind the back of its handler.
    private void cancel(Status why) {
        isCancelled = true;
        close(why, new Metadata());
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (isClosed.compareAndSet(false, true)) {
            onLoop(() -> finish(status));
        }
    }

    private void finish(Status status) {
        if (isStream) {
            response.beginStream(JsonReplies.http(status));
            if (!status.isOk()) {
                var _ = response.sendChunk(JsonReplies.streamError(status));
            }
            response.endStream();
        } else if (status.isOk() && reply != null) {
            response.send(HttpResponseStatus.OK, Response.JSON, reply);
        } else {
            response.send(status.isOk() ? Status.INTERNAL.withDescription("the call has no reply") : status);
        }
        reply = null;
    }

    /// Runs work later, even on the event loop, so that everything happens in the order of the
    /// calls and the handler is never entered twice.
    private void onLoop(Runnable work) {
        try {
            origin.loop().execute(work);
        } catch (RejectedExecutionException _) {
            // The server has stopped, and with it the connection.
        }
    }

    @Override
    public boolean isReady() {
        return !isClosed.get() && unsentBytes.get() < readyBytes;
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        readyBytes = bytes;
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public Attributes getAttributes() {
        return origin.attributes();
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
