package dev.longboat.grpc.method;

import com.google.protobuf.MessageLite;
import dev.longboat.access.Authenticator;
import dev.longboat.access.GuardedStore;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Wraps services that we did not write, such as health and reflection. Like our own calls, theirs
/// are refused when there is no room and cut off when their callers are silent (G3, G8). Callers
/// who may do nothing to the store are refused as well. Immutable.
public final class ForeignCalls {
    /// The longest request. These services are asked for names, and what they keep of a request is
    /// in no budget.
    private static final int REQUEST_BYTES_MAX = 1 << 10;

    private final CallResources resources;
    private final Authenticator authenticator;
    private final Consumer<GuardedStore> check;
    private final boolean mayWait;

    /// @param authenticator finds out who a caller is
    /// @param check throws if a caller may not use these services, given the store as they may use
    ///     it
    public ForeignCalls(CallResources resources, Authenticator authenticator, Consumer<GuardedStore> check) {
        this(resources, authenticator, check, false);
    }

    private ForeignCalls(
            CallResources resources, Authenticator authenticator, Consumer<GuardedStore> check, boolean mayWait) {
        this.resources = resources;
        this.authenticator = authenticator;
        this.check = check;
        this.mayWait = mayWait;
    }

    /// Returns a wrapper for a service that waits while it answers, and whose methods take one
    /// request each. It answers on the threads of the readers, because an event loop must not wait.
    public ForeignCalls waiting() {
        return new ForeignCalls(resources, authenticator, check, true);
    }

    /// Returns a generated service with all its methods wrapped.
    public ServerServiceDefinition around(BindableService foreign) {
        ServerServiceDefinition service = foreign.bindService();
        List<ServerMethodDefinition<?, ?>> methods = service.getMethods().stream()
                .<ServerMethodDefinition<?, ?>>map(this::around)
                .toList();
        ServiceDescriptor generated = service.getServiceDescriptor();
        ServiceDescriptor.Builder descriptor =
                ServiceDescriptor.newBuilder(generated.getName()).setSchemaDescriptor(generated.getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder wrapped = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(wrapped::addMethod);
        return wrapped.build();
    }

    private <Q, A> ServerMethodDefinition<Received<Q>, A> around(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> generated = method.getMethodDescriptor();
        ReceivedMarshaller<Q> requests =
                new ReceivedMarshaller<>(ReceivedMarshaller.Decoder.of(generated), REQUEST_BYTES_MAX);
        return ServerMethodDefinition.create(
                generated.toBuilder(requests, generated.getResponseMarshaller())
                        .setType(ServiceAssembly.registeredType(generated))
                        .build(),
                (call, headers) -> Admission.begin(resources, authenticator, call, headers, admission -> {
                    check.accept(admission.store());
                    ForeignCall<Q, A> guarded = new ForeignCall<>(call, generated, admission);
                    CallMeter.begun(call, guarded);
                    return new Requests<>(method.getServerCallHandler().startCall(guarded, headers), guarded);
                }));
    }

    /// Passes on the requests that could be read, and ends the call at any other. Confined to the
    /// call's event loop, except that a reader may answer the last request.
    private final class Requests<Q> extends ServerCall.Listener<Received<Q>> {
        private final ServerCall.Listener<Q> service;
        private final ForeignCall<Q, ?> call;

        Requests(ServerCall.Listener<Q> service, ForeignCall<Q, ?> call) {
            this.service = service;
            this.call = call;
        }

        @Override
        public void onMessage(Received<Q> received) {
            switch (received) {
                case Received.Message<Q>(Q message, int _) -> service.onMessage(message);
                case Received.Unreadable<Q>(Failure failure) -> call.cutOff(failure);
            }
        }

        @Override
        public void onHalfClose() {
            if (!mayWait) {
                service.onHalfClose();
            } else if (!resources.readers().tryExecute(call.budget, this::answer)) {
                call.cutOff(resources.readers().refusal());
            }
        }

        private void answer() {
            try {
                service.onHalfClose();
            } catch (RuntimeException e) {
                call.cutOff(Failures.ofRead(e));
            }
        }

        @Override
        public void onReady() {
            call.giveBack();
            service.onReady();
        }

        @Override
        public void onCancel() {
            call.end();
            service.onCancel();
        }

        @Override
        public void onComplete() {
            call.end();
            service.onComplete();
        }
    }

    /// A call that can be closed from outside its service. The service is not told, and what it
    /// sends afterwards is dropped. Safe for concurrent use.
    private static final class ForeignCall<Q, A> extends ServerCall<Q, A> implements ActiveCall {
        private final ServerCall<?, A> call;
        private final MethodDescriptor<Q, A> method;
        private final Admission admission;
        private final AtomicBoolean closed = new AtomicBoolean();
        private final AtomicBoolean hasAsked = new AtomicBoolean();
        private final ConnectionBudget budget;

        /// The bytes of answers that have not left yet, taken from the connection's budget.
        private final AtomicLong bytesLeaving = new AtomicLong();

        ForeignCall(ServerCall<?, A> call, MethodDescriptor<Q, A> method, Admission admission) {
            this.call = call;
            this.method = method;
            this.admission = admission;
            this.budget = CallMeter.connectionBudget(call);
            call.setOnReadyThreshold(1); // So the call is ready when everything has left.
        }

        void giveBack() {
            budget.give(bytesLeaving.getAndSet(0));
        }

        void end() {
            closed.set(true);
            giveBack();
        }

        @Override
        public MethodDescriptor<Q, A> getMethodDescriptor() {
            return method;
        }

        @Override
        public void request(int count) {
            if (hasAsked.getAndSet(true)) {
                CallMeter.askForMore(call, count);
            } else {
                call.request(count); // An admitted call takes its first request at once.
            }
        }

        @Override
        public boolean isReady() {
            return call.isReady();
        }

        @Override
        public boolean isCancelled() {
            return call.isCancelled();
        }

        @Override
        public void sendHeaders(Metadata headers) {
            if (!closed.get()) {
                call.sendHeaders(headers);
            }
        }

        @Override
        public void sendMessage(A message) {
            int bytes = ((MessageLite) message).getSerializedSize();
            if (!budget.tryTake(bytes)) {
                cutOff(budget.refusal());
                return;
            }
            bytesLeaving.addAndGet(bytes);
            if (closed.get()) {
                giveBack();
            } else {
                call.sendMessage(message);
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (closed.compareAndSet(false, true)) {
                call.close(status, trailers);
            }
        }

        @Override
        public long position() {
            return closed.get() ? LEAVING : bytesLeaving.get() > 0 ? UNREAD : AT_REST;
        }

        @Override
        public Optional<Failure> reasonToEnd() {
            return admission.renewWhole();
        }

        @Override
        public void cutOff(Failure why) {
            close(why.status(), why.trailers());
        }
    }
}
