package dev.longboat.grpc.method;

import dev.longboat.access.Authenticator;
import dev.longboat.access.Authorization;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.DamagedReads;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.SlowCalls;
import dev.longboat.calls.StreamControl;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A method with one request and one answer. Safe for concurrent use.
///
/// @param <Q> the request
public final class UnaryMethod<Q> implements ServerCallHandler<Received<Q>, Reply> {
    /// The bit in `state` that is set when the request has been answered or has failed.
    private static final int TOLD = 1;

    /// The bit in `state` that is set when the call has ended and nothing of it is left in the
    /// transport.
    private static final int ENDED = 2;

    /// The bit in `state` that is set when the request has arrived completely and is being handled.
    private static final int BEGUN = 4;

    /// The longest answer that waits for a turn of its connection.
    private static final int IN_TURN_BYTES_MAX = 1 << 10;

    private final CallResources resources;
    private final Handler<Q> handler;
    private final FailureReply failures;

    private final Callers callers;
    private final Authenticator authenticator;
    private final boolean waitsForMemory;

    /// Whom a method serves.
    private enum Callers {
        /// Callers who may do something to the store.
        WITH_RIGHTS,
        /// Also callers who may do nothing to the store.
        ANYBODY,
        /// Anybody, even while the node admits nobody. It goes by the users last known.
        OBSERVERS,
        /// Everybody, whatever credentials they show. Nobody looks at them.
        STRANGERS
    }

    public UnaryMethod(CallResources resources, Handler<Q> handler) {
        this(resources, handler, FailureReply.NONE);
    }

    /// @param failures chooses what is answered instead of an error
    public UnaryMethod(CallResources resources, Handler<Q> handler, FailureReply failures) {
        this(resources, handler, failures, Callers.WITH_RIGHTS, false);
    }

    private UnaryMethod(
            CallResources resources,
            Handler<Q> handler,
            FailureReply failures,
            Callers callers,
            boolean waitsForMemory) {
        this.waitsForMemory = waitsForMemory;
        this.resources = resources;
        this.handler = handler;
        this.failures = failures;
        this.callers = callers;
        this.authenticator = callers == Callers.OBSERVERS ? resources.access().lastKnown() : resources.access();
    }

    /// Returns a method that also serves callers who may do nothing to the store. Its handler
    /// decides what they are told.
    public static <Q> UnaryMethod<Q> forAnybody(CallResources resources, Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler, FailureReply.NONE, Callers.ANYBODY, false);
    }

    /// Like [#forAnybody], for a method that tells how the node is. It answers even while the node
    /// admits nobody.
    public static <Q> UnaryMethod<Q> forObservers(CallResources resources, Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler, FailureReply.NONE, Callers.OBSERVERS, false);
    }

    /// Returns a method that takes every caller for a stranger. For logins: what has expired must
    /// not prevent them.
    static <Q> UnaryMethod<Q> forStrangers(CallResources resources, Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler, FailureReply.NONE, Callers.STRANGERS, false);
    }

    /// Returns this method with long requests that wait for memory instead of being refused.
    public UnaryMethod<Q> waitingForMemory() {
        return new UnaryMethod<>(resources, handler, failures, callers, true);
    }

    /// Handles the requests of a method. Runs on an event loop and must not block.
    ///
    /// @param <Q> the request
    @FunctionalInterface
    public interface Handler<Q> {
        /// Handles one request.
        void handle(Q request, Responder responder);

        /// Returns a handler that makes its answer by [ReaderPool#read].
        static <Q> Handler<Q> reading(ReaderPool pool, BiFunction<Q, GuardedStore, Reply> read) {
            return (request, responder) ->
                    pool.read(responder, () -> responder.answer(read.apply(request, responder.store())));
        }

        /// Returns a handler that does its work by [ReaderPool#write].
        static <Q> Handler<Q> writing(ReaderPool pool, BiFunction<Q, GuardedStore, Reply> write) {
            return (request, responder) ->
                    pool.write(responder, () -> responder.done(write.apply(request, responder.store())));
        }
    }

    @Override
    public ServerCall.Listener<Received<Q>> startCall(ServerCall<Received<Q>, Reply> call, Metadata headers) {
        UnaryCall listener;
        try {
            Authorization shown = Admission.shown(authenticator, call, headers);
            GuardedStore store = admitted(call, shown);
            listener = new UnaryCall(call, shown, store, FreshnessHeader.of(headers, store));
            if (waitsForMemory) {
                CallMeter.begunWaiting(call, listener, resources.timer(), listener::read);
                return listener;
            }
            CallMeter.begun(call, listener);
        } catch (RuntimeException e) {
            return Admission.refuse(resources, call, e);
        }
        call.request(2);
        return listener;
    }

    /// Returns the store as the caller may use it now, or throws if they may not call this method.
    private GuardedStore admitted(ServerCall<Received<Q>, Reply> call, @Nullable Authorization shown) {
        if (callers == Callers.STRANGERS) {
            return authenticator.withoutCredentials();
        }
        GuardedStore store = Admission.store(authenticator, call, shown);
        if (callers == Callers.WITH_RIGHTS) {
            store.requireAnyRight();
        }
        return store;
    }

    /// A long wait of a request. Immutable.
    private record Wait(Runnable end, BooleanSupplier isInTheWay) {}

    /// One call. The listener's methods run on the call's event loop, and those of the responder on
    /// any thread. Safe for concurrent use.
    private final class UnaryCall extends ServerCall.Listener<Received<Q>>
            implements Responder, SlowCalls.Measured, ActiveCall {
        private final ServerCall<Received<Q>, Reply> call;
        private final @Nullable Authorization shown;
        private final Freshness freshness;
        private final int stream;
        private final ConnectionBudget budget;

        /// Times the stages of the call. It is also the atomic integer that holds the bits `TOLD`,
        /// `ENDED` and `BEGUN`.
        private final SlowCalls.Course state = resources.slowCalls().course();

        /// Forgotten when its bytes are given back, because a call stays while its status cannot
        /// leave.
        private volatile @Nullable Received<Q> request;

        /// The store as the caller may use it. It is asked for again before the request is handled,
        /// and whenever its work has waited.
        private volatile GuardedStore store;

        /// The thread that works for this call now, if the work may take long.
        private volatile @Nullable Thread worker;

        /// Forgotten with the request, which it keeps.
        private volatile @Nullable Wait wait;

        /// How to end a paced response; null unless one is being sent.
        private volatile @Nullable Wait pacing;

        /// Whether others wait for the memory of a very large answer.
        private volatile @Nullable BooleanSupplier holdsUp;

        /// The bytes that the request takes from the connection's budget until it is answered or
        /// fails.
        private int requestBytes;

        /// The bytes of the request for which it has waited, and which are not refused any more.
        private long grantedBytes;

        /// The bytes that the answer takes from the connection's budget until it has left. Written
        /// before the answer is sent.
        private int answerBytes;

        private @Nullable Runnable afterwards;

        UnaryCall(
                ServerCall<Received<Q>, Reply> call,
                @Nullable Authorization shown,
                GuardedStore store,
                Freshness freshness) {
            this.call = call;
            this.shown = shown;
            this.store = store;
            this.freshness = freshness;
            this.stream = CallMeter.streams(call).beginning();
            this.budget = CallMeter.connectionBudget(call);
            this.grantedBytes = CallMeter.streams(call).reservedBytes(stream);
        }

        private void read(int granted) {
            grantedBytes += granted;
            call.request(2);
        }

        /// Excludes [#cutOff], which would miss the bytes that are being taken.
        @Override
        public synchronized void onMessage(Received<Q> message) {
            if ((state.get() & TOLD) != 0) {
                return;
            }
            if (request != null) {
                fail(Failure.of(ErrorReason.STREAM_OUT_OF_ORDER, "a second request in a call that takes one")
                        .notApplied());
                return;
            }
            if (message instanceof Received.Message<Q>(Q _, int bytes)) {
                if (bytes < 2 * grantedBytes) { // Its objects take a little more than its bytes.
                    budget.take(bytes + ConnectionBudget.WRITE_BYTES);
                } else if (!budget.tryTake(bytes + ConnectionBudget.WRITE_BYTES)) {
                    fail(budget.refusalOfRequest(bytes).notApplied());
                    return;
                }
                requestBytes = bytes + ConnectionBudget.WRITE_BYTES;
            }
            request = message;
        }

        @Override
        public void onHalfClose() {
            Received<Q> received = request;
            request = null;
            if ((state.getAndUpdate(now -> now | BEGUN) & TOLD) != 0) {
                return;
            }
            if (callers == Callers.WITH_RIGHTS) {
                state.begin(1);
            }
            try {
                // A request can take long to arrive. Its caller may have lost their rights
                // meanwhile.
                store = admitted(call, shown);
            } catch (RuntimeException e) {
                fail(Failures.ofWrite(e));
                return;
            }
            try {
                switch (received) {
                    case Received.Message<Q>(Q message, int _) -> {
                        state.about(RequestKeys.of(message));
                        handler.handle(message, this);
                    }
                    case Received.Unreadable<Q>(Failure failure) -> fail(failure);
                    case null -> fail(Failure.of(ErrorReason.STREAM_OUT_OF_ORDER, "a call without a request"));
                }
            } catch (RuntimeException e) {
                fail(Failures.ofRead(e));
            }
        }

        @Override
        public void answer(Reply reply) {
            if (budget.tryTake(reply.bytes())) {
                state.told(SlowCalls.Outcome.READ);
                tell(reply, reply.bytes(), null);
            } else {
                fail(budget.refusalOfAnswer(requestBytes + reply.bytes()).notApplied());
            }
        }

        @Override
        public void done(Reply reply) {
            budget.take(reply.bytes());
            state.told(SlowCalls.Outcome.WRITTEN);
            tell(reply, reply.bytes(), null);
        }

        @Override
        public void answer(Reply reply, Runnable then, BooleanSupplier holdsUpOthers) {
            holdsUp = holdsUpOthers;
            state.told(SlowCalls.Outcome.READ);
            tell(reply, 0, then);
        }

        @Override
        public void sendPaced(Reply reply, BooleanSupplier holdsUpOthers, BooleanSupplier isInTheWay) {
            holdsUp = holdsUpOthers;
            state.told(SlowCalls.Outcome.READ);
            if (!settle()) {
                giveBack();
                return;
            }
            StreamControl streams = CallMeter.streams(call);
            pacing = new Wait(() -> streams.drop(stream), isInTheWay);
            try {
                // gRPC and the interceptors must see the call end, even if its stream is gone.
                send(streams.sendPaced(stream, reply) ? Reply.of() : reply);
            } catch (IOException _) {
                call.close(Status.CANCELLED, new Metadata());
            } catch (RuntimeException e) {
                Failure failure = Failures.ofRead(e);
                streams.abortPaced(stream, DamagedReads.status(resources.membership(), failure.status()));
                refuse(failure);
            } finally {
                pacing = null;
            }
        }

        @Override
        public ConnectionBudget connectionBudget() {
            return budget;
        }

        @Override
        public GuardedStore store() {
            return store;
        }

        @Override
        public Freshness freshness() {
            return freshness;
        }

        @Override
        public void work(Runnable work) {
            worker = Thread.currentThread();
            try {
                if ((state.get() & ENDED) != 0) {
                    throw new CancellationException("the caller has given up");
                }
                store = admitted(call, shown);
                work.run();
            } finally {
                synchronized (this) {
                    worker = null;
                }
                var _ = Thread.interrupted();
            }
        }

        @Override
        public void whenGivenUp(Runnable action, BooleanSupplier isInTheWay) {
            wait = new Wait(action, isInTheWay);
            int now = state.get();
            if ((now & TOLD) != 0) {
                wait = null;
            } else if ((now & ENDED) != 0) {
                action.run();
            }
        }

        /// Interrupts the thread that works for this call, if there is one.
        private void interruptWork() {
            if (worker != null) {
                synchronized (this) {
                    if (worker != null) {
                        worker.interrupt();
                    }
                }
            }
        }

        @Override
        public SlowCalls.Course course() {
            return state;
        }

        private void tell(Reply reply, int bytes, @Nullable Runnable then) {
            answerBytes = bytes;
            afterwards = then;
            if (!settle()) {
                giveBack();
            } else if (CallMeter.isCrowded(call) && reply.bytes() <= IN_TURN_BYTES_MAX && reply.isInMemory()) {
                // All its calls may be answered at once, and gRPC would write them without a pause.
                CallMeter.streams(call).inTurn(() -> send(reply));
            } else {
                send(reply);
            }
        }

        @Override
        public void fail(Failure failure) {
            state.told(SlowCalls.Outcome.FAILED);
            if (settle()) {
                refuse(failure);
            }
        }

        private void refuse(Failure failure) {
            resources.statistics().errors().increment();
            Optional<Reply> instead = failures.inPlaceOf(failure);
            if (instead.isPresent()) {
                send(instead.get());
            } else {
                call.close(failure.status(), failure.trailers());
            }
        }

        /// Marks the request as answered or failed, and gives back its bytes.
        ///
        /// @return whether the caller can still be answered
        private boolean settle() {
            int before = state.getAndUpdate(now -> now | TOLD);
            if ((before & TOLD) == 0) {
                giveRequestBack();
            }
            return (before & (TOLD | ENDED)) == 0;
        }

        private void giveRequestBack() {
            if (request != null) {
                request = null;
            }
            if (wait != null) {
                wait = null;
            }
            budget.give(requestBytes);
        }

        private void send(Reply reply) {
            call.sendHeaders(new Metadata());
            call.sendMessage(reply);
            call.close(Status.OK, new Metadata());
        }

        @Override
        public void onComplete() {
            end();
        }

        @Override
        public void onCancel() {
            end();
        }

        private void end() {
            int before = state.getAndUpdate(now -> now | ENDED);
            if ((before & (TOLD | ENDED)) == TOLD) {
                giveBack();
            } else if (before == 0) {
                settle(); // No handler will see it.
            } else {
                interruptWork();
                endWait();
            }
        }

        private void endWait() {
            Optional.ofNullable(wait).map(Wait::end).ifPresent(Runnable::run);
        }

        private void giveBack() {
            budget.give(answerBytes);
            answerBytes = 0;
            if (afterwards != null) {
                afterwards.run();
            }
            if (state.end()) {
                state.list(call, store.principal().name());
            }
        }

        @Override
        public long position() {
            int now = state.get();
            return (now & TOLD) != 0 ? LEAVING : (now & BEGUN) != 0 ? AT_REST : 0;
        }

        @Override
        public boolean holdsUpOthers() {
            BooleanSupplier asked = holdsUp;
            return asked != null && asked.getAsBoolean();
        }

        @Override
        public boolean isInTheWay() {
            Wait begun = pacing != null ? pacing : wait;
            return begun != null && begun.isInTheWay().getAsBoolean();
        }

        @Override
        public void giveWay(Failure why) {
            Optional.ofNullable(pacing).map(Wait::end).ifPresent(Runnable::run);
            endWait();
        }

        @Override
        public synchronized void cutOff(Failure why) {
            if (state.compareAndSet(0, TOLD)) { // Once begun, it gets its own responder.
                giveRequestBack();
                refuse(why.notApplied());
            }
        }
    }
}
