package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.UnaryMethod.Handler.reading;
import static dev.longboat.grpc.method.UnaryMethod.Handler.writing;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.Pulse;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.SlowCalls;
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
import dev.longboat.proto.v1.CompactRequest;
import dev.longboat.proto.v1.CompactResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.FilesResponse;
import dev.longboat.proto.v1.PulseRequest;
import dev.longboat.proto.v1.PulseResponse;
import dev.longboat.proto.v1.PulseSample;
import dev.longboat.proto.v1.ScrubFinding;
import dev.longboat.proto.v1.ScrubRequest;
import dev.longboat.proto.v1.ScrubResponse;
import dev.longboat.proto.v1.SlowCall;
import dev.longboat.proto.v1.SlowCallsRequest;
import dev.longboat.proto.v1.SlowCallsResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

/// Implements the service `longboat.v1.Admin`. Its handlers never block. SlowCalls and Pulse are
/// answered from memory at once, because they are needed most when reads have to wait. Safe for
/// concurrent use.
public record AdminService(CallResources resources) implements BindableService {
    private static final int CALLS_USUAL = 100;
    private static final int CALLS_MAX = 1000;

    @Override
    public ServerServiceDefinition bindService() {
        ReaderPool turns = OneByOne.pool(resources.readers());
        return new ServiceAssembly(AdminGrpc.getServiceDescriptor())
                .method(
                        AdminGrpc.getBackupMethod(),
                        new StreamedMethod<>(
                                resources,
                                (request, store, _, signal) ->
                                        new VacuumedSource(store, signal, new BackupReplies(store, request))))
                .method(AdminGrpc.getScrubMethod(), new UnaryMethod<>(resources, AdminService::scrub))
                .method(AdminGrpc.getSlowCallsMethod(), new UnaryMethod<>(resources, this::slowCalls))
                .method(AdminGrpc.getPulseMethod(), new UnaryMethod<>(resources, this::pulse))
                .method(
                        AdminGrpc.getFilesMethod(),
                        new UnaryMethod<>(resources, reading(turns, (_, store) -> files(store))))
                .method(
                        AdminGrpc.getAdvanceRevisionMethod(),
                        new UnaryMethod<>(resources, writing(resources.readers(), AdminService::advanceRevision)))
                .method(AdminGrpc.getCompactMethod(), new UnaryMethod<>(resources, AdminService::compact))
                .build();
    }

    private static Reply advanceRevision(AdvanceRevisionRequest request, GuardedStore store) {
        long revision = Numbers.notNegative("revision", request.getRevision());
        if (revision > Store.ADVANCE_MAX) {
            throw Numbers.outOfRange(
                    "revision", revision, "the revision moves up to " + Store.ADVANCE_MAX + ", not to " + revision);
        }
        store.advanceRevision(revision);
        return Reply.of(AdvanceRevisionResponse.newBuilder().setRevision(store.revision()));
    }

    private static void compact(CompactRequest request, Responder responder) {
        Writing.start(
                responder,
                () -> responder
                        .store()
                        .compactAsync(Numbers.notNegative("revision", request.getRevision()), responder.caller()),
                _ -> responder.done(Reply.of(CompactResponse.getDefaultInstance())));
    }

    private static void scrub(ScrubRequest request, Responder responder) {
        Scrub scrub = responder.store().scrub();
        long rate = request.getBytesPerSecond();
        if (rate < 0) {
            throw Numbers.outOfRange("bytes_per_second", rate, "bytes_per_second is " + rate);
        }
        if (rate > 0) {
            scrub.bytesPerSecond(rate);
        }
        switch (request.getAction()) {
            case START -> scrub.start();
            case PAUSE -> scrub.pause();
            case STATUS -> {}
            case UNRECOGNIZED ->
                throw new RefusedException(ErrorReason.OPERATION_MISSING, "an action that this server does not know");
        }
        responder.answer(Reply.of(response(scrub.status())));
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

    private void slowCalls(SlowCallsRequest request, Responder responder) {
        responder.store().requireReadingAll();
        int limit = Numbers.limit(request.getLimit(), CALLS_USUAL, CALLS_MAX);
        SlowCallsResponse.Builder response = SlowCallsResponse.newBuilder();
        resources.slowCalls().longerThan(request.getOverMs(), limit).forEach(call -> response.addCalls(message(call)));
        responder.answer(Reply.of(response));
    }

    private static SlowCall message(SlowCalls.Call call) {
        SlowCall.Builder message = SlowCall.newBuilder()
                .setOperation(call.operation())
                .setKey(call.key())
                .setUser(call.user())
                .setStartedMs(call.startedMillis())
                .setTotalMs(call.totalMillis());
        call.stages()
                .forEach((name, millis) ->
                        message.addStagesBuilder().setName(name).setMs(millis));
        return message.build();
    }

    private void pulse(PulseRequest request, Responder responder) {
        responder.store().requireReadingAll();
        long after = Numbers.notNegative("after_ms", request.getAfterMs());
        responder.answer(Reply.of(PulseResponse.newBuilder()
                .addAllSamples(resources.pulse().samples().stream()
                        .filter(sample -> sample.timeMillis() > after)
                        .map(AdminService::message)
                        .toList())));
    }

    private static PulseSample message(Pulse.Sample sample) {
        return PulseSample.newBuilder()
                .setTimeMs(sample.timeMillis())
                .setReads(sample.reads())
                .setWrites(sample.writes())
                .setReadP50Ms(sample.readP50Millis())
                .setReadP99Ms(sample.readP99Millis())
                .setWriteP50Ms(sample.writeP50Millis())
                .setWriteP99Ms(sample.writeP99Millis())
                .build();
    }

    private static Reply files(GuardedStore store) {
        FilesResponse.Builder response = FilesResponse.newBuilder();
        store.files()
                .forEach(file -> response.addFilesBuilder()
                        .setName(file.name())
                        .setBytes(file.bytes())
                        .setLiveBytes(file.liveBytes())
                        .setHistoryBytes(file.historyBytes())
                        .setGarbageBytes(file.garbageBytes())
                        .setMerging(file.isMerging()));
        return Reply.of(response);
    }
}
