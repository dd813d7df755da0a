package dev.longboat.server.health;

import com.google.protobuf.BytesValue;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.engine.Store;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.internal.AdviceMethods;
import dev.longboat.proto.internal.WaitingRule;
import dev.longboat.proto.v1.ListConditionsResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.List;

/// Tells `lbclient` what is worth knowing although the server is healthy. Safe for concurrent use.
public record AdviceService(CallResources resources, Store store) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        ReceivedMarshaller<BytesValue> request =
                new ReceivedMarshaller<>(ReceivedMarshaller.Decoder.of(BytesValue.parser()), Limits.REQUEST_BYTES_MAX);
        return new ServiceAssembly(new ServiceDescriptor(AdviceMethods.SERVICE))
                .method(AdviceMethods.CONDITIONS, request, UnaryMethod.forObservers(resources, (_, responder) -> {
                    responder.store().requireReadingAll();
                    Reading.when(
                            resources.statistics().conditions(),
                            responder,
                            report -> responder.answer(Reply.of(ListConditionsResponse.newBuilder()
                                    .addAllConditions(report.conditions())
                                    .build())));
                }))
                .method(AdviceMethods.WAITING_RULES, request, UnaryMethod.forObservers(resources, (_, responder) -> {
                    responder.store().requireAnyRight();
                    responder.answer(Reply.of(WaitingRule.encode(waitingRules())));
                }))
                .build();
    }

    private List<WaitingRule> waitingRules() {
        return store.space().ruleWaits().stream()
                .map(it -> new WaitingRule(it.rule().prefix().bytes(), it.compactedRevision(), it.until()))
                .toList();
    }
}
