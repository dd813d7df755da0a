package dev.longboat.proto.internal;

import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import dev.longboat.proto.v1.ListConditionsResponse;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;

/// The calls that tell what is worth knowing although a server is healthy. Their requests are
/// empty. Immutable.
public final class AdviceMethods {
    public static final String SERVICE = "longboat.internal.Advice";

    /// The name of the condition that is only advice.
    public static final String OPTIONS_DIFFER = "options_differ";

    /// Returns all conditions. The public call leaves out those that are only advice, because its
    /// callers take any condition for a failure.
    public static final MethodDescriptor<BytesValue, ListConditionsResponse> CONDITIONS =
            method("Conditions", ListConditionsResponse.getDefaultInstance());

    /// Returns each [WaitingRule].
    public static final MethodDescriptor<BytesValue, BytesValue> WAITING_RULES =
            method("WaitingRules", BytesValue.getDefaultInstance());

    private AdviceMethods() {}

    private static <R extends Message> MethodDescriptor<BytesValue, R> method(String name, R response) {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(BytesValue.getDefaultInstance()), ProtoUtils.marshaller(response))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }
}
