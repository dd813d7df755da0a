package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.proto.internal.WriteBackMethods;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/// The calls with which `lbclient kube` writes to the etcd that a server follows. All but the first
/// need a login with the right `ADMIN` on all keys. Safe for concurrent use.
public final class FollowedEtcdCalls {
    private final CallDriver calls;

    FollowedEtcdCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Whether the server runs with `--follow-write`.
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

    /// Fails unless the copy has all that etcd has below a prefix, within a few seconds.
    public void requireCurrent(Key prefix) {
        call(WriteBackMethods.CHECK, Effect.READ, prefix.bytes());
    }

    /// Passes an encoded `TxnRequest` on to etcd, and returns the encoded `TxnResponse`. It may
    /// compare and put copied keys, and read up to 32 of them.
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
