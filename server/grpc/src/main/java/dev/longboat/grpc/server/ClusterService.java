package dev.longboat.grpc.server;

import dev.longboat.access.Right;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ClusterChanges;
import dev.longboat.calls.ConditionReport;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Vacuums;
import dev.longboat.calls.Writing;
import dev.longboat.engine.StoreSpace;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.CompareReplicasRequest;
import dev.longboat.proto.v1.ListConditionsResponse;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.VacuumRequest;
import dev.longboat.proto.v1.VacuumResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// Implements the service `longboat.v1.Cluster`: it checks rights, and asks the [Membership]. Its
/// handlers never block. Safe for concurrent use.
public record ClusterService(CallResources resources) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(ClusterGrpc.getServiceDescriptor())
                .method(
                        ClusterGrpc.getDescribeMethod(),
                        UnaryMethod.forObservers(resources, (_, responder) -> describe(responder)))
                .method(
                        ClusterGrpc.getStatusMethod(),
                        UnaryMethod.forObservers(resources, (_, responder) -> status(responder)))
                .method(
                        ClusterGrpc.getListConditionsMethod(),
                        UnaryMethod.forObservers(resources, listing(resources, ConditionReport::troubles)))
                .method(ClusterGrpc.getChangeMethod(), UnaryMethod.forAnybody(resources, this::change))
                .method(ClusterGrpc.getVacuumMethod(), new UnaryMethod<>(resources, this::vacuum))
                .method(ClusterGrpc.getCompareReplicasMethod(), new UnaryMethod<>(resources, this::compare))
                .method(ClusterGrpc.getRotateCaMethod(), new UnaryMethod<>(resources, this::rotateCa))
                .build();
    }

    private void change(ClusterChange change, Responder responder) {
        Writing.start(
                responder,
                () -> ClusterChanges.change(resources, responder.store().principal(), change),
                changed -> responder.done(Reply.of(changed)));
    }

    private void vacuum(VacuumRequest request, Responder responder) {
        StoreSpace space = responder.store().space();
        requireId(request.getId(), "a vacuum");
        Reading.when(resources.membership().vacuum(request.getId()), responder, nodes -> {
            VacuumResponse.Builder response = VacuumResponse.newBuilder().addAllNodes(nodes);
            if (nodes.isEmpty()) {
                response.addNodes(Vacuums.poll(space, request.getId()).toBuilder()
                        .setName(resources.node().getName()));
            }
            responder.answer(Reply.of(response));
        });
    }

    private void compare(CompareReplicasRequest request, Responder responder) {
        resources.access().requireAdmin(responder.store().principal(), "compare the replicas");
        requireId(request.getId(), "a comparison");
        responder.answer(Reply.of(resources.membership().compareReplicas(request.getId())));
    }

    private void rotateCa(RotateCaRequest request, Responder responder) {
        Executor readers = resources.readers().steps(responder.connectionBudget());
        Reading.when(
                ClusterChanges.rotateCa(resources, responder.store().principal(), request, readers),
                responder,
                response -> responder.answer(Reply.of(response)));
    }

    private static void requireId(long id, String work) {
        if (id == 0) {
            throw Numbers.outOfRange("id", 0, work + " needs a random id, not 0");
        }
    }

    private void describe(Responder responder) {
        NodeState node = resources.node();
        NodeState.Builder least = NodeState.newBuilder().setRole(node.getRole()).setReady(node.getReady());
        boolean mayRead = responder.store().principal().rights().allowSomewhere(Right.READ);
        responder.answer(Reply.of(mayRead ? node : least.build()));
    }

    private void status(Responder responder) {
        responder.store().requireReadingAll();
        Reading.when(resources.membership().status(), responder, status -> responder.answer(Reply.of(status)));
    }

    /// Returns a handler that answers with some of the conditions.
    static <Q> UnaryMethod.Handler<Q> listing(
            CallResources resources, Function<ConditionReport, List<ReportedCondition>> shown) {
        return (_, responder) -> {
            responder.store().requireReadingAll();
            Reading.when(
                    resources.statistics().conditions(),
                    responder,
                    report -> responder.answer(
                            Reply.of(ListConditionsResponse.newBuilder().addAllConditions(shown.apply(report)))));
        };
    }
}
