package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.proto.internal.LiveCopyGrpc;
import dev.longboat.proto.internal.RecordingState;
import dev.longboat.proto.internal.WriteBackGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;

/// Makes the calls of the write-back over a client's connection. Safe for concurrent use.
record FollowedEtcdCalls(CallDriver calls) implements WriteBackCalls {
    private static final Duration RECORDING_WAIT_MAX = Duration.ofSeconds(5);

    @Override
    public boolean isWritable() {
        return askIfOffered(WriteBackGrpc.getProbeMethod()).isPresent();
    }

    @Override
    public RecordingState recording() {
        UnaryCall<BytesValue, BytesValue, RecordingState> call = new UnaryCall<>(
                LiveCopyGrpc.getRecordingMethod(),
                Effect.READ,
                BytesValue.getDefaultInstance(),
                response -> RecordingState.valueOf(response.getValue().toStringUtf8()));
        return calls.startOnce(call, RECORDING_WAIT_MAX)
                .exceptionally(failure -> RecordingState.NONE)
                .join();
    }

    @Override
    public Optional<byte[]> prefix() {
        return askIfOffered(WriteBackGrpc.getPrefixMethod());
    }

    /// A server without `--follow-write` lacks the service.
    private Optional<byte[]> askIfOffered(MethodDescriptor<BytesValue, BytesValue> method) {
        try {
            return Optional.of(call(method, Effect.READ, new byte[0]));
        } catch (LongboatException fault) {
            if (Status.fromThrowable(fault).getCode() != Status.Code.UNIMPLEMENTED) {
                throw fault;
            }
            return Optional.empty();
        }
    }

    @Override
    public void requireCurrent(byte[] prefix) {
        call(WriteBackGrpc.getCheckMethod(), Effect.READ, prefix);
    }

    @Override
    public byte[] transact(byte[] request) {
        calls.refuseInTransaction("a write to etcd");
        return call(WriteBackGrpc.getTxnMethod(), Effect.WRITE, request);
    }

    private byte[] call(MethodDescriptor<BytesValue, BytesValue> method, Effect effect, byte[] request) {
        BytesValue response = calls.run(method, effect, BytesValue.of(ByteString.copyFrom(request)));
        return response.getValue().toByteArray();
    }
}
