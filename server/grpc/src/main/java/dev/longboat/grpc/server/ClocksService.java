package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.UnaryMethod.Handler.reading;
import static dev.longboat.grpc.method.UnaryMethod.Handler.writing;

import dev.longboat.access.GuardedStore;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.ClockState;
import dev.longboat.proto.v1.ClocksGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.time.Duration;

/// Implements the service `longboat.v1.Clocks`. Its handlers never block. Safe for concurrent use.
public final class ClocksService implements BindableService {
    private final CallResources resources;
    private final ReaderPool turns;

    public ClocksService(CallResources resources) {
        this.resources = resources;
        this.turns = OneByOne.pool(resources.readers());
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(ClocksGrpc.getServiceDescriptor())
                .method(
                        ClocksGrpc.getReadClockMethod(),
                        new UnaryMethod<>(
                                resources,
                                reading(
                                        resources.readers(),
                                        (_, store) -> state(store, store.clock().ahead()))))
                .method(
                        ClocksGrpc.getCorrectClockMethod(),
                        new UnaryMethod<>(resources, writing(turns, (_, store) -> state(store, store.correctClock()))))
                .build();
    }

    private static Reply state(GuardedStore store, Duration ahead) {
        return Reply.of(ClockState.newBuilder()
                .setTimeMs(store.clock().now().toEpochMilli())
                .setAheadMs(ahead.toMillis()));
    }
}
