package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.ReceivedMarshaller.received;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.Scrub;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.StreamedMethod;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.grpc.method.VacuumedSource;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.AdvanceRevisionRequest;
import dev.longboat.proto.v1.AdvanceRevisionResponse;
import dev.longboat.proto.v1.BackupRequest;
import dev.longboat.proto.v1.CompactRequest;
import dev.longboat.proto.v1.CompactResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.FilesRequest;
import dev.longboat.proto.v1.PulseRequest;
import dev.longboat.proto.v1.ScrubFinding;
import dev.longboat.proto.v1.ScrubRequest;
import dev.longboat.proto.v1.ScrubResponse;
import dev.longboat.proto.v1.SlowCallsRequest;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

/// Implements the service `longboat.v1.Admin`. Its handlers never block. Safe for concurrent use.
public record AdminService(CallResources resources) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        MonitorOperations monitor = new MonitorOperations(resources);
        return new ServiceAssembly(AdminGrpc.getServiceDescriptor())
                .method(
                        AdminGrpc.getBackupMethod(),
                        received(BackupRequest.parser()),
                        new StreamedMethod<>(
                                resources,
                                (request, store, _, signal) ->
                                        new VacuumedSource(store, signal, new BackupReplies(store, request))))
                .method(
                        AdminGrpc.getScrubMethod(),
                        received(ScrubRequest.parser()),
                        new UnaryMethod<>(
                                resources,
                                (request, responder) -> responder.answer(Reply.of(scrub(responder.store(), request)))))
                .method(
                        AdminGrpc.getSlowCallsMethod(),
                        received(SlowCallsRequest.parser()),
                        new UnaryMethod<>(resources, monitor::slowCalls))
                .method(
                        AdminGrpc.getPulseMethod(),
                        received(PulseRequest.parser()),
                        new UnaryMethod<>(resources, monitor::pulse))
                .method(
                        AdminGrpc.getFilesMethod(),
                        received(FilesRequest.parser()),
                        new UnaryMethod<>(resources, monitor::files))
                .method(
                        AdminGrpc.getAdvanceRevisionMethod(),
                        received(AdvanceRevisionRequest.parser()),
                        new UnaryMethod<>(resources, this::advanceRevision))
                .method(
                        AdminGrpc.getCompactMethod(),
                        received(CompactRequest.parser()),
                        new UnaryMethod<>(resources, AdminService::compact))
                .build();
    }

    private void advanceRevision(AdvanceRevisionRequest request, Responder responder) {
        resources.readers().write(responder, () -> {
            long revision = Numbers.notNegative("revision", request.getRevision());
            if (revision > Store.ADVANCE_MAX) {
                throw new RefusedException(Failure.of(
                        ErrorReason.NUMBER_OUT_OF_RANGE,
                        "the revision moves up to " + Store.ADVANCE_MAX + ", not to " + revision,
                        "field",
                        "revision",
                        "value",
                        revision));
            }
            responder.store().advanceRevision(revision);
            responder.done(Reply.of(AdvanceRevisionResponse.newBuilder()
                    .setRevision(responder.store().revision())
                    .build()));
        });
    }

    private static void compact(CompactRequest request, Responder responder) {
        Writing.start(
                responder,
                () -> responder
                        .store()
                        .compactAsync(
                                Numbers.notNegative("revision", request.getRevision()),
                                responder.connectionBudget().caller()),
                _ -> responder.done(Reply.of(CompactResponse.getDefaultInstance())));
    }

    private static ScrubResponse scrub(GuardedStore store, ScrubRequest request) {
        Scrub scrub = store.scrub();
        if (request.getBytesPerSecond() < 0) {
            throw new RefusedException(Failure.of(
                    ErrorReason.NUMBER_OUT_OF_RANGE,
                    "bytes_per_second is " + request.getBytesPerSecond(),
                    "field",
                    "bytes_per_second",
                    "value",
                    request.getBytesPerSecond()));
        }
        if (request.getBytesPerSecond() > 0) {
            scrub.bytesPerSecond(request.getBytesPerSecond());
        }
        switch (request.getAction()) {
            case START -> scrub.start();
            case PAUSE -> scrub.pause();
            case STATUS -> {}
            case UNRECOGNIZED ->
                throw new RefusedException(
                        Failure.of(ErrorReason.OPERATION_MISSING, "an action that this server does not know"));
        }
        return response(scrub.status());
    }

    private static ScrubResponse response(ScrubStatus status) {
        ScrubResponse.Builder message = ScrubResponse.newBuilder()
                .setState(
                        switch (status.state()) {
                            case IDLE -> ScrubResponse.State.IDLE;
                            case RUNNING -> ScrubResponse.State.RUNNING;
                            case PAUSED -> ScrubResponse.State.PAUSED;
                        })
                .setPasses(status.passes())
                .setFile(status.file())
                .setPassBytes(status.passBytes())
                .setPassBytesTotal(status.passBytesTotal())
                .setLastPassMs(status.lastPassMillis())
                .setBytesPerSecond(status.bytesPerSecond())
                .setHealed(status.healed());
        status.findings().forEach(finding -> message.addFindings(finding(finding)));
        return message.build();
    }

    static ScrubFinding finding(dev.longboat.api.internal.ScrubFinding finding) {
        return ScrubFinding.newBuilder()
                .setFile(finding.file())
                .setOffset(finding.offset())
                .setProblem(finding.problem())
                .setKeys(finding.keys())
                .setFoundMs(finding.foundMillis())
                .build();
    }
}
