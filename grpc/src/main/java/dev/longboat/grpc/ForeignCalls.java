package dev.longboat.grpc;

import dev.longboat.access.GuardedStore;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Wraps services that we did not write, such as health and reflection. Like our own calls, theirs
/// are refused when there is no room and cut off when their callers are silent (G3, G8). Callers
/// who may do nothing to the store are refused as well. Immutable.
public final class ForeignCalls implements ServerInterceptor {
    private final DoorResources resources;
    private final Consumer<GuardedStore> check;

    /// @param check throws if a caller may not use these services, given the store as they may use
    ///     it
    public ForeignCalls(DoorResources resources, Consumer<GuardedStore> check) {
        this.resources = resources;
        this.check = check;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return Admission.begin(resources, call, headers, admission -> {
            check.accept(admission.store());
            ForeignCall<Q, A> guarded = new ForeignCall<>(call, admission);
            CallMeter.begun(call, guarded);
            return next.startCall(guarded, headers);
        });
    }

    /// A call that can be closed from outside its service. The service is not told, and what it
    /// sends afterwards is dropped. Safe for concurrent use.
    private static final class ForeignCall<Q, A> extends SimpleForwardingServerCall<Q, A> implements UnderWay {
        private final Admission admission;
        private final AtomicBoolean closed = new AtomicBoolean();

        ForeignCall(ServerCall<Q, A> call, Admission admission) {
            super(call);
            this.admission = admission;
        }

        @Override
        public void sendHeaders(Metadata headers) {
            if (!closed.get()) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public void sendMessage(A message) {
            if (!closed.get()) {
                super.sendMessage(message);
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (closed.compareAndSet(false, true)) {
                super.close(status, trailers);
            }
        }

        @Override
        public long position() {
            return closed.get() ? LEAVING : AT_REST;
        }

        @Override
        public Optional<Failure> forbidden() {
            return admission.renewWhole();
        }

        @Override
        public void cutOff(Failure why) {
            close(why.status(), why.trailers());
        }
    }
}
