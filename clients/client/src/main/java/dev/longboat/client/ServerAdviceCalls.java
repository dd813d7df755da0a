package dev.longboat.client;

import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import dev.longboat.client.internal.AdviceCalls;
import dev.longboat.proto.internal.AdviceMethods;
import dev.longboat.proto.internal.WaitingRule;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;

/// Asks for advice over a client's connection. Safe for concurrent use.
record ServerAdviceCalls(CallDriver calls, ClusterCalls cluster) implements AdviceCalls {
    @Override
    public List<HealthCondition> conditions() {
        return askIfOffered(AdviceMethods.CONDITIONS)
                .map(ClusterCalls::conditions)
                .orElseGet(cluster::health);
    }

    @Override
    public List<WaitingRule> waitingRules() {
        return askIfOffered(AdviceMethods.WAITING_RULES)
                .map(WaitingRule::decode)
                .orElse(List.of());
    }

    private <R extends Message> Optional<R> askIfOffered(MethodDescriptor<BytesValue, R> method) {
        try {
            return Optional.of(
                    calls.run(new UnaryCall<>(method, Effect.READ, BytesValue.getDefaultInstance(), wire -> wire)));
        } catch (LongboatException.ServerFault fault) {
            if (Status.fromThrowable(fault).getCode() != Status.Code.UNIMPLEMENTED) {
                throw fault;
            }
            return Optional.empty();
        }
    }
}
