package dev.longboat.grpc.server;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.calls.StreamControl;
import dev.longboat.grpc.method.CallMeter;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ReplyMarshaller;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A call without a transport, which records what it is told to send. Safe for concurrent use, once
/// the test has set it up.
public final class RecordedCall<Q> extends ServerCall<Received<Q>, Reply> {
    public final List<String> events = new CopyOnWriteArrayList<>();

    /// Runs while a message is being sent.
    public Runnable whileSending = () -> {};

    /// Whether the transport accepts more.
    public volatile boolean ready = true;

    /// Whether messages wait in the transport until the test sets [#queuedBytes] back.
    public boolean queues;

    public int queuedBytes;
    private int threshold = Integer.MAX_VALUE;

    /// How many requests were asked for.
    int requested;

    private final Attributes attributes;

    public RecordedCall(ConnectionBudget budget) {
        this(budget, StreamControl.NONE);
    }

    public RecordedCall(ConnectionBudget budget, StreamControl streams) {
        this.attributes = CallMeter.connected(Attributes.EMPTY, budget, streams);
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    @Override
    public void request(int count) {
        requested += count;
    }

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(Reply reply) {
        events.add("sending");
        queuedBytes += queues ? reply.bytes() : 0;
        whileSending.run();
        events.add("sent");
    }

    @Override
    public void close(Status status, Metadata trailers) {
        events.add(status.isOk() ? "OK" : OpenService.reason(new StatusRuntimeException(status, trailers)));
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        threshold = bytes;
    }

    @Override
    public boolean isReady() {
        return ready && queuedBytes < threshold;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public MethodDescriptor<Received<Q>, Reply> getMethodDescriptor() {
        ReceivedMarshaller<Q> unused = new ReceivedMarshaller<>(
                _ -> {
                    throw new UnsupportedOperationException();
                },
                Limits.REQUEST_BYTES_MAX);
        return LongboatGrpc.getGetMethod().toBuilder(unused, ReplyMarshaller.INSTANCE)
                .build();
    }
}
