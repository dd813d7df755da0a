package dev.longboat.proto.internal;

import com.google.protobuf.BytesValue;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;

/// The calls that a server with `--follow-write` has. They carry bytes, so that the client needs no
/// classes of etcd. Immutable.
public final class WriteBackMethods {
    public static final String SERVICE = "longboat.internal.WriteBack";

    /// Does nothing, and so tells whether the service is there.
    public static final MethodDescriptor<BytesValue, BytesValue> PROBE = method("Probe");

    /// Takes a prefix, and fails unless the copy has all that etcd has below it.
    public static final MethodDescriptor<BytesValue, BytesValue> CHECK = method("Check");

    /// Takes a `TxnRequest` of etcd, and returns its `TxnResponse`.
    public static final MethodDescriptor<BytesValue, BytesValue> TXN = method("Txn");

    private WriteBackMethods() {}

    private static MethodDescriptor<BytesValue, BytesValue> method(String name) {
        MethodDescriptor.Marshaller<BytesValue> bytes = ProtoUtils.marshaller(BytesValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }
}
