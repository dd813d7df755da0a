package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.proto.internal.WriteBackMethods;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/// Makes the calls of the write-back over a client's connection. Safe for concurrent use.
final class FollowedEtcdCalls implements WriteBackCalls {
    private final CallDriver calls;

    FollowedEtcdCalls(CallDriver calls) {
        this.calls = calls;
    }

    @Override
    public boolean isWritable() {
        try {
            call(WriteBackMethods.PROBE, Effect.READ, new byte[0]);
            return true;
        } catch (LongboatException.ServerFault fault) {
            if (Status.fromThrowable(fault).getCode() != Status.Code.UNIMPLEMENTED) {
                throw fault;
            }
            return false;
        }
    }

    @Override
    public void requireCurrent(Key prefix) {
        call(WriteBackMethods.CHECK, Effect.READ, prefix.bytes());
    }

    @Override
    public byte[] transact(byte[] request) {
        return call(WriteBackMethods.TXN, Effect.WRITE, request);
    }

    private byte[] call(MethodDescriptor<BytesValue, BytesValue> method, Effect effect, byte[] request) {
        return calls.run(new UnaryCall<>(
                method,
                effect,
                BytesValue.of(ByteString.copyFrom(request)),
                response -> response.getValue().toByteArray()));
    }
}
