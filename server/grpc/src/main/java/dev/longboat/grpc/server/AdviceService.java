package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConditionReport;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.engine.internal.shared.RuleWait;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.internal.AdviceGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;

/// Tells `lbclient` what is worth knowing although the server is healthy. Safe for concurrent use.
public record AdviceService(CallResources resources, Supplier<List<RuleWait>> waits) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(AdviceGrpc.getServiceDescriptor())
                .method(
                        AdviceGrpc.getConditionsMethod(),
                        UnaryMethod.forObservers(
                                resources, ClusterService.listing(resources, ConditionReport::conditions)))
                .method(
                        AdviceGrpc.getWaitingRulesMethod(),
                        UnaryMethod.forObservers(resources, (_, responder) -> waitingRules(responder)))
                .build();
    }

    private void waitingRules(Responder responder) {
        responder.store().requireAnyRight();
        ByteString rules = ByteString.EMPTY;
        for (RuleWait it : waits.get()) {
            byte[] prefix = it.rule().prefix().bytes();
            rules = rules.concat(ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + prefix.length)
                    .putLong(it.compactedRevision())
                    .putLong(it.until().toEpochMilli())
                    .putInt(prefix.length)
                    .put(prefix)
                    .array()));
        }
        responder.answer(Reply.of(BytesValue.of(rules)));
    }
}
