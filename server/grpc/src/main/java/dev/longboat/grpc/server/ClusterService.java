package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.ReceivedMarshaller.received;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ClusterChanges;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reading;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Vacuums;
import dev.longboat.calls.Writing;
import dev.longboat.engine.StoreSpace;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.ClusterStatusRequest;
import dev.longboat.proto.v1.CompareReplicasRequest;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.ListConditionsRequest;
import dev.longboat.proto.v1.ListConditionsResponse;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.VacuumRequest;
import dev.longboat.proto.v1.VacuumResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.concurrent.Executor;

/// Implements the service `longboat.v1.Cluster`: it checks rights, and asks the [Membership]. Its
/// handlers never block. Safe for concurrent use.
public record ClusterService(CallResources resources) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(ClusterGrpc.getServiceDescriptor())
                .method(
                        ClusterGrpc.getDescribeMethod(),
                        received(DescribeNodeRequest.parser()),
                        UnaryMethod.forObservers(
                                resources, (_, responder) -> responder.answer(Reply.of(describe(responder.store())))))
                .method(
                        ClusterGrpc.getStatusMethod(),
                        received(ClusterStatusRequest.parser()),
                        UnaryMethod.forObservers(resources, (_, responder) -> status(responder)))
                .method(
                        ClusterGrpc.getListConditionsMethod(),
                        received(ListConditionsRequest.parser()),
                        UnaryMethod.forObservers(resources, (_, responder) -> listConditions(responder)))
                .method(
                        ClusterGrpc.getChangeMethod(),
                        received(ClusterChange.parser()),
                        UnaryMethod.<ClusterChange>forAnybody(
                                resources,
                                (change, responder) -> Writing.start(
                                        responder,
                                        () -> ClusterChanges.change(
                                                resources, responder.store().principal(), change),
                                        changed -> responder.done(Reply.of(changed)))))
                .method(
                        ClusterGrpc.getVacuumMethod(),
                        received(VacuumRequest.parser()),
                        new UnaryMethod<>(resources, this::vacuum))
                .method(
                        ClusterGrpc.getCompareReplicasMethod(),
                        received(CompareReplicasRequest.parser()),
                        new UnaryMethod<>(resources, this::compare))
                .method(
                        ClusterGrpc.getRotateCaMethod(),
                        received(RotateCaRequest.parser()),
                        new UnaryMethod<>(resources, this::rotateCa))
                .build();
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
            responder.answer(Reply.of(response.build()));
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
            throw new RefusedException(Failure.of(
                    ErrorReason.NUMBER_OUT_OF_RANGE, work + " needs a random id, not 0", "field", "id", "value", 0));
        }
    }

    private NodeState describe(GuardedStore store) {
        NodeState node = resources.node();
        return store.principal().rights().allowSomewhere(Right.READ)
                ? node
                : NodeState.newBuilder()
                        .setRole(node.getRole())
                        .setReady(node.getReady())
                        .build();
    }

    private void status(Responder responder) {
        responder.store().requireReadingAll();
        Reading.when(resources.membership().status(), responder, status -> responder.answer(Reply.of(status)));
    }

    private void listConditions(Responder responder) {
        responder.store().requireReadingAll();
        Reading.when(
                resources.statistics().conditions(),
                responder,
                report -> responder.answer(Reply.of(ListConditionsResponse.newBuilder()
                        .addAllConditions(report.troubles())
                        .build())));
    }
}
