package dev.longboat.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Outcome;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The unanswered operations of a [Session], and the stream that carries them. Safe for concurrent
/// use: sending is guarded by `sendLock`, and an ordinary answer takes no lock.
///
/// With a single server, the pipeline ends with its stream. In a cluster it has one stream after
/// another, each called a leg. A leg is left when its node refuses an operation or is no longer the
/// chosen one. New operations are then held back until the leg has ended, and go out on the next
/// leg behind those that are sent again. So writes keep their order (K13). Between two legs, the
/// cluster is asked for the outcome of the writes whose answers were lost.
final class Pipeline {
    /// An operation that has not been answered yet. What changes in it is guarded by `sendLock`.
    private static final class Pending<T> {
        private final SessionRequest request;
        private final Effect effect;
        private final long bytes;
        private final Function<SessionResponse, T> decoder;
        private final CompletableFuture<T> future = new CompletableFuture<>();

        /// Until when it may be sent again; null if it never is.
        private @Nullable Deadline deadline;

        /// Why the node of the present leg has failed it; null if it has not said so.
        private @Nullable LongboatException refusal;

        /// Its last attempt; null if it is no write to a cluster, or has not left yet.
        private volatile @Nullable WriteAttempt write;

        private boolean isOnLeg;
        private int attempts;

        Pending(SessionRequest request, Effect effect, long bytes, Function<SessionResponse, T> decoder) {
            this.request = request;
            this.effect = effect;
            this.bytes = bytes;
            this.decoder = decoder;
        }

        /// Takes a failure, and returns whether the cluster may know better.
        boolean isResolvable(LongboatException failure) {
            WriteAttempt attempt = write;
            return attempt != null && attempt.failed(failure);
        }

        void complete(SessionResponse response, @Nullable LongboatException failure) {
            if (failure == null) {
                CallDriver.complete(future, decoder, response);
            } else {
                future.completeExceptionally(failure);
            }
        }
    }

    private final CallDriver calls;
    private final InFlightLimit limit;
    private final ConcurrentHashMap<Long, Pending<?>> pending = new ConcurrentHashMap<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Object sendLock = new Object();

    @GuardedBy("sendLock")
    private long lastId;

    /// The present stream; null between two of them.
    @GuardedBy("sendLock")
    private @Nullable Leg leg;

    /// Whether the next leg will be opened after a pause.
    @GuardedBy("sendLock")
    private boolean pausing;

    @GuardedBy("sendLock")
    private boolean closed;

    /// Why no further leg is opened.
    @GuardedBy("sendLock")
    private @Nullable LongboatException broken;

    private volatile long answers;

    Pipeline(CallDriver calls, InFlightLimit limit) {
        this.calls = calls;
        this.limit = limit;
        synchronized (sendLock) {
            openLeg();
        }
        watch(-1, 0);
    }

    /// Sends an operation that the [InFlightLimit] has admitted.
    <T> CompletableFuture<T> send(
            SessionRequest.Builder request, Effect effect, long bytes, Function<SessionResponse, T> decoder) {
        String why;
        synchronized (sendLock) {
            if (!closed && broken == null) {
                Pending<T> operation = new Pending<>(request.setId(++lastId).build(), effect, bytes, decoder);
                operation.deadline = calls.hasSeveralNodes() ? calls.deadline() : null;
                pending.put(lastId, operation);
                dispatch(operation);
                return operation.future;
            }
            why = closed || broken == null ? "the session is closed" : "the session has ended: " + broken.getMessage();
        }
        limit.leave(bytes);
        return CompletableFuture.failedFuture(Failures.local(Code.UNAVAILABLE, why));
    }

    @GuardedBy("sendLock")
    private void dispatch(Pending<?> operation) {
        if (leg == null) {
            if (!pausing) {
                openLeg();
            }
        } else if (leg.isLeft || calls.isMisplaced(leg.call)) {
            leg.leave();
        } else {
            leg.send(operation);
        }
    }

    /// Opens a stream, and sends everything that is pending in the order in which it was given.
    @GuardedBy("sendLock")
    private void openLeg() {
        Leg next = new Leg();
        leg = next;
        new TreeMap<>(pending).values().forEach(next::send);
        if (closed) {
            next.leave();
        }
    }

    /// Refuses all later operations, and ends the stream when everything has been answered.
    void close() {
        synchronized (sendLock) {
            closed = true;
            if (leg != null) {
                leg.leave();
            } else if (!pausing) {
                ended.countDown();
            }
        }
    }

    void awaitEnd() throws InterruptedException {
        ended.await();
    }

    /// Ends the pipeline without waiting for answers.
    void abort(Code code, String why) {
        synchronized (sendLock) {
            closed = true;
            broken = broken == null ? Failures.local(code, why) : broken;
            if (leg != null) {
                leg.isLeft = true;
                leg.call.cancel(why, null);
            }
        }
    }

    /// Checks four times within the idle deadline whether any answer has come. If operations are in
    /// flight and none of them was answered during that time, the session is given up.
    private void watch(long answersSeen, int still) {
        CallDriver.later(Math.max(1, calls.idleMs() / 4), () -> {
            if (ended.getCount() == 0 || (calls.isClosed() && pending.isEmpty())) {
                return;
            }
            boolean waiting = !pending.isEmpty() && answers == answersSeen;
            if (waiting && still == 3) {
                abort(Code.DEADLINE_EXCEEDED, "the session stood still for " + calls.idleMs() + " ms");
            } else {
                watch(answers, waiting ? still + 1 : 0);
            }
        });
    }

    /// Keeps an operation that a node has refused for the next leg, and returns false if it cannot
    /// be sent again.
    private boolean holdBack(Leg from, Pending<?> operation, LongboatException refusal) {
        synchronized (sendLock) {
            if (!operation.isResolvable(refusal)
                    && !(refusal instanceof LongboatException.Unavailable && mayRepeat(operation, refusal))) {
                return false;
            }
            operation.refusal = refusal;
            from.leave();
            return true;
        }
    }

    private boolean mayRepeat(Pending<?> operation, LongboatException failure) {
        return operation.deadline != null
                && !operation.deadline.isExpired()
                && calls.mayRepeat(failure, operation.attempts);
    }

    /// Asks for the outcomes that a leg has left unknown. New operations are held back meanwhile.
    private void resolveAfter(Leg ended, LongboatException cause) {
        boolean sent = ended.tracer.sent();
        Map<Pending<?>, LongboatException> unknown = new LinkedHashMap<>();
        synchronized (sendLock) {
            ended.isLeft = true;
            // Newest first, so that no write is applied after an earlier one was declared void.
            for (Pending<?> operation : new TreeMap<>(pending).descendingMap().values()) {
                if (broken == null && operation.isOnLeg && operation.write != null) {
                    unknown.put(operation, failure(operation, cause, sent));
                }
            }
        }
        CompletableFuture<?>[] questions = unknown.entrySet().stream()
                .filter(each -> each.getKey().isResolvable(each.getValue()))
                .map(each -> resolve(ended, each.getKey(), each.getValue()))
                .toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(questions)
                .whenComplete((none, thrown) -> afterLeg(cause, sent, ended.lastWriteId.get()));
    }

    private CompletableFuture<?> resolve(Leg ended, Pending<?> operation, LongboatException unknown) {
        return Objects.requireNonNull(operation.write)
                .resolve(unknown, Objects.requireNonNull(operation.deadline))
                .whenComplete((answer, thrown) -> {
                    if (thrown instanceof LongboatException failure) {
                        synchronized (sendLock) {
                            operation.refusal = failure;
                        }
                    } else {
                        ended.finish(operation, SessionWire.wrapAnswer(answer), null);
                    }
                });
    }

    /// Fails the operations that cannot go on after a leg, and sees to the next leg for the others.
    ///
    /// @param sent whether the leg has reached a node
    /// @param lastWriteId the newest write that the node has answered
    private void afterLeg(LongboatException cause, boolean sent, long lastWriteId) {
        List<Runnable> failures = new ArrayList<>();
        boolean isLast;
        synchronized (sendLock) {
            leg = null;
            if (broken == null && !(calls.hasSeveralNodes() && cause instanceof LongboatException.Unavailable)) {
                broken = cause;
            }
            int attempts = sortOut(broken == null ? cause : broken, sent, lastWriteId, failures);
            isLast = pending.isEmpty() && (closed || broken != null);
            if (attempts > 0) {
                pausing = true;
                CallDriver.later(calls.delayMs(attempts), this::resume);
            } else if (!pending.isEmpty()) {
                openLeg();
            }
        }
        if (isLast) {
            limit.close();
        }
        Delivery.run(() -> failures.reversed().forEach(Runnable::run));
        if (isLast) {
            ended.countDown();
        }
    }

    /// Removes the operations that must fail, newest first. A write is not sent again if a later
    /// one may have taken effect.
    ///
    /// @return the most attempts that an operation which stays has had
    @GuardedBy("sendLock")
    private int sortOut(LongboatException cause, boolean sent, long answeredWriteId, List<Runnable> failures) {
        long lastWriteId = answeredWriteId;
        int attempts = 0;
        for (Pending<?> operation : new TreeMap<>(pending).descendingMap().values()) {
            if (!operation.isOnLeg && broken == null) {
                continue;
            }
            long id = operation.request.getId();
            LongboatException failure = failure(operation, cause, operation.isOnLeg && sent);
            boolean overtaken = operation.effect == Effect.WRITE && id < lastWriteId;
            operation.isOnLeg = false;
            operation.refusal = null;
            if (broken == null && !overtaken && mayRepeat(operation, failure)) {
                attempts = Math.max(attempts, operation.attempts);
                continue;
            }
            if (failure.outcome() != Outcome.NOT_APPLIED) {
                lastWriteId = Math.max(lastWriteId, id);
            }
            pending.remove(id);
            limit.leave(operation.bytes);
            failures.add(() -> operation.future.completeExceptionally(failure));
        }
        return attempts;
    }

    private LongboatException failure(Pending<?> operation, LongboatException cause, boolean sent) {
        if (operation.refusal != null) {
            return operation.refusal;
        }
        return sent && cause.getCause() != null ? calls.failure(cause.getCause(), operation.effect, true) : cause;
    }

    private void resume() {
        LongboatException cause;
        synchronized (sendLock) {
            pausing = false;
            cause = broken;
            if (cause == null) {
                openLeg();
                return;
            }
        }
        afterLeg(cause, false, 0);
    }

    /// One stream. Sending is guarded by `sendLock`, and answers arrive on the network's thread.
    private final class Leg implements StreamObserver<SessionResponse> {
        private final SendTracer tracer = new SendTracer();
        private final ClientCall<SessionRequest, SessionResponse> call = calls.channel()
                .newCall(
                        LongboatGrpc.getSessionMethod(),
                        CallDriver.streamOptions(tracer).withOption(RoutedCall.BEFORE_SENDING, this::identify));
        private final StreamObserver<SessionRequest> requests;
        private boolean isLeft;

        /// The highest id of a write that has been answered, other than by a refusal of the node.
        private final AtomicLong lastWriteId = new AtomicLong();

        /// The term of all ids on this leg, so that no write is applied after an earlier one was
        /// refused for its term; 0 while there has been no id.
        private volatile long term;

        Leg() {
            requests = ClientCalls.asyncBidiStreamingCall(call, this);
        }

        private Object identify(Object request) {
            Pending<?> operation = pending.get(((SessionRequest) request).getId());
            if (operation == null || operation.effect != Effect.WRITE) {
                return request;
            }
            if (term == 0) {
                term = calls.writeIds().term();
            }
            WriteAttempt write = new WriteAttempt(calls);
            operation.write = write;
            return write.identify(request, term);
        }

        void send(Pending<?> operation) {
            operation.write = null;
            operation.isOnLeg = true;
            operation.attempts++;
            requests.onNext(operation.request);
        }

        /// Sends no more, so that the server ends the stream after its last answer.
        void leave() {
            if (isLeft) {
                return;
            }
            isLeft = true;
            try {
                requests.onCompleted();
            } catch (IllegalStateException e) {
                // The client has been closed meanwhile, which has cancelled the call.
            }
        }

        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate") // only the network's thread writes it
        public void onNext(SessionResponse response) {
            answers++;
            Pending<?> operation = pending.get(response.getId());
            if (operation == null) {
                return;
            }
            LongboatException failure = response.hasError() ? Failures.of(response.getError(), operation.effect) : null;
            if (failure == null || !holdBack(this, operation, failure)) {
                finish(operation, response, failure);
            }
        }

        void finish(Pending<?> operation, SessionResponse response, @Nullable LongboatException failure) {
            long id = operation.request.getId();
            if (operation.effect == Effect.WRITE && !(failure instanceof LongboatException.Unavailable)) {
                lastWriteId.accumulateAndGet(id, Math::max);
            }
            if (operation.write != null) {
                calls.writeIds().noteAnswer(response);
            }
            pending.remove(id);
            limit.leave(operation.bytes);
            Delivery.run(() -> operation.complete(response, failure));
        }

        @Override
        public void onError(Throwable thrown) {
            end(calls.failure(thrown, Effect.READ, true));
        }

        @Override
        public void onCompleted() {
            end(Failures.local(Code.UNAVAILABLE, "the server ended the session"));
        }

        /// A stream can fail on the thread that sends. Actions of the caller must not run there,
        /// under the lock.
        private void end(LongboatException cause) {
            if (Thread.holdsLock(sendLock)) {
                CallDriver.later(0, () -> end(cause));
            } else {
                resolveAfter(this, cause);
            }
        }
    }
}
