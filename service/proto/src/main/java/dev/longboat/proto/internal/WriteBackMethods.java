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

    /// Returns the prefix of the copied keys. A server that has this call passes deletes on too.
    public static final MethodDescriptor<BytesValue, BytesValue> PREFIX = method("Prefix");

    /// The service of [#RECORDING], which a server has even without `--follow`.
    public static final String COPY_SERVICE = "longboat.internal.LiveCopy";

    /// Returns the name of a [RecordingState].
    public static final MethodDescriptor<BytesValue, BytesValue> RECORDING = method(COPY_SERVICE, "Recording");

    private WriteBackMethods() {}

    private static MethodDescriptor<BytesValue, BytesValue> method(String name) {
        return method(SERVICE, name);
    }

    private static MethodDescriptor<BytesValue, BytesValue> method(String service, String name) {
        MethodDescriptor.Marshaller<BytesValue> bytes = ProtoUtils.marshaller(BytesValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(bytes, bytes)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name))
                .build();
    }
}
