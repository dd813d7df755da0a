package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.actor.TargetServer;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/// Keeps a number of expensive calls under way, and reads their answers. Confined to one thread at
/// a time.
///
/// @param <Q> the type of the requests
/// @param <A> the type of the answers
final class HeavyCalls<Q, A> implements Actor {
    private static final int PATIENCE_SECONDS = 5;
    private static final int PAUSE_AFTER_REFUSAL_MILLIS = 10;

    private final ManagedChannel channel;
    private final Semaphore free;
    private final MethodDescriptor<Q, A> method;
    private final IntFunction<Q> requests;
    private volatile boolean refused;
    private int asked;

    /// @param count how many calls it keeps under way
    /// @param requests returns the request of the call with a given number, from 0
    HeavyCalls(TargetServer server, int count, MethodDescriptor<Q, A> method, IntFunction<Q> requests) {
        this.channel = server.openChannel();
        this.free = new Semaphore(count);
        this.method = method;
        this.requests = requests;
    }

    @Override
    public void act() throws InterruptedException {
        if (refused) {
            refused = false;
            TimeUnit.MILLISECONDS.sleep(PAUSE_AFTER_REFUSAL_MILLIS);
        }
        if (free.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS);
            ClientCalls.asyncServerStreamingCall(
                    channel.newCall(method, options), requests.apply(asked++), new Reader());
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /// Lets another call begin when one has ended. Safe for concurrent use.
    private final class Reader implements StreamObserver<A> {
        @Override
        public void onNext(A answer) {}

        @Override
        public void onError(Throwable why) {
            refused = true;
            free.release();
        }

        @Override
        public void onCompleted() {
            free.release();
        }
    }
}
