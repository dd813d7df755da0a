package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.DamagedReads;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.SessionHeader;
import dev.longboat.calls.SlowCalls;
import dev.longboat.grpc.method.Admission;
import dev.longboat.grpc.method.CallMeter;
import dev.longboat.grpc.method.Outbox;
import dev.longboat.grpc.method.Received;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.SessionResponse;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Serves sessions, each with many operations in flight on one stream. Safe for concurrent use.
///
/// In a *multiplexed* session ([SessionHeader]) each request stands for a unary call (G11). If it
/// has *bundles*, a message may carry many of them, or many answers.
final class SessionMethod implements ServerCallHandler<Received<SessionItem>, Reply> {
    /// The most requests of one session that are under way or have answers that wait to be sent.
    private static final int IN_FLIGHT_MAX = 1024;

    /// The bytes of requests and answers in flight from which no further request is taken. The
    /// store writes some values in pieces before their commit, and they are all longer than this.
    /// So nothing that follows such a value is taken before it is committed, and writes keep their
    /// order (G2).
    private static final int IN_FLIGHT_BYTES_MAX = 1 << 20;

    /// The longest value that a get of a multiplexed session returns.
    private static final int MULTIPLEXED_VALUE_BYTES_MAX = 16 << 10;

    private final CallResources resources;
    private final NativeOperations operations;

    SessionMethod(CallResources resources, NativeOperations operations) {
        this.resources = resources;
        this.operations = operations;
    }

    @Override
    public ServerCall.Listener<Received<SessionItem>> startCall(
            ServerCall<Received<SessionItem>, Reply> call, Metadata headers) {
        return Admission.begin(resources, call, headers, admission -> {
            boolean multiplexed = SessionHeader.isMultiplexed(headers);
            boolean bundles = SessionHeader.hasBundles(headers);
            call.sendHeaders(
                    bundles ? SessionHeader.bundled() : multiplexed ? SessionHeader.multiplexed() : new Metadata());
            Session session = new Session(call, admission, multiplexed, bundles);
            CallMeter.begun(call, session);
            resources.draining().add(session.whenDraining);
            call.request(1);
            return session;
        });
    }

    /// One session. Requests arrive and start on its event loop, one after another, so that writes
    /// reach the store in the order of arrival (G2). Answers come from any thread into a queue, and
    /// one thread at a time sends them. A request stays in flight until its answer is sent, and the
    /// next request is read only while there is room. So no more requests are read from a caller
    /// that does not read its answers. Safe for concurrent use.
    private final class Session extends ServerCall.Listener<Received<SessionItem>> implements ActiveCall {
        private final ServerCall<Received<SessionItem>, Reply> call;
        private final Admission admission;
        private final boolean multiplexed;
        private final boolean bundles;
        private final ConnectionBudget budget;
        private final Outbox outbox;
        private final Queue<SessionAnswer> answers = new ConcurrentLinkedQueue<>();
        /// How often sending was requested since the sending thread last looked, or 0 if no thread
        /// is sending.
        private final AtomicInteger signals = new AtomicInteger();
        /// Whether the event loop has been asked to send, and has not begun.
        private final AtomicBoolean isSendDue = new AtomicBoolean();

        /// Runs when the server stops. The session then takes no more requests, and ends when the
        /// last one is answered.
        private final Runnable whenDraining = this::send;
        /// The requests in flight by their ids. Its monitor guards this field and the next six.
        private final Map<Long, RequestTimer> ids = new HashMap<>();

        private long bytesInFlight;
        private boolean pausing;
        private boolean halfClosed;
        private boolean ended;

        /// The failure with which the session ended, until the caller has been told.
        private @Nullable Failure failure;

        /// Why the caller is no longer admitted. The session then ends after its last answer.
        private @Nullable Failure refusal;

        Session(
                ServerCall<Received<SessionItem>, Reply> call,
                Admission admission,
                boolean multiplexed,
                boolean bundles) {
            this.bundles = bundles;
            this.multiplexed = multiplexed;
            this.call = call;
            this.admission = admission;
            this.budget = CallMeter.connectionBudget(call);
            this.outbox = new Outbox(call, budget, Limits.CHUNK_BYTES);
        }

        @Override
        public void onMessage(Received<SessionItem> received) {
            switch (received) {
                case Received.Message<SessionItem>(SessionItem item, int bytes)
                when item.more().isEmpty() -> take(item, bytes, SessionMethod::nothing);
                case Received.Message<SessionItem>(SessionItem item, int bytes) -> takeBundle(item, bytes);
                case Received.Unreadable<SessionItem>(Failure failure) -> abort(failure);
            }
            synchronized (ids) {
                pausing = true;
            }
            askForMore();
        }

        /// The bytes of a bundle stay counted until its last request is answered.
        private void takeBundle(SessionItem first, int bytes) {
            if (!bundles || bytes >= IN_FLIGHT_BYTES_MAX) {
                abort(Failure.of(ErrorReason.MESSAGE_MALFORMED, "a bundle must have been granted, and be short"));
                return;
            }
            budget.take(bytes);
            AtomicInteger open = new AtomicInteger(1 + first.more().size());
            Runnable answered = () -> {
                if (open.decrementAndGet() == 0) {
                    budget.give(bytes);
                }
            };
            take(first, 0, answered);
            first.more().forEach(item -> take(item, 0, answered));
        }

        private void cancel(long id) {
            RequestTimer timer;
            synchronized (ids) {
                timer = ids.get(id);
            }
            if (timer != null) {
                timer.cancel();
            }
        }

        /// Returns the bytes in flight that a request counts as. Only the connection's budget
        /// limits the short requests of a multiplexed session, so that slow ones hold up no others.
        private int counted(SessionItem item, int bytes) {
            return multiplexed && bytes < IN_FLIGHT_BYTES_MAX ? 0 : item.counted(bytes);
        }

        /// @param answered runs when the request needs its memory no longer
        private void take(SessionItem item, int bytes, Runnable answered) {
            if (item.cancel()) {
                cancel(item.id());
                answered.run();
                return;
            }
            int counted = counted(item, bytes);
            Answering answering = new Answering(item, bytes + ConnectionBudget.WRITE_BYTES, counted, answered);
            if (!enter(item.id(), answering.timer, counted)) {
                answered.run();
                abort(Failure.of(
                        ErrorReason.SESSION_ID_INVALID,
                        "the id " + Long.toUnsignedString(item.id()) + " is 0 or that of a request in flight",
                        "id",
                        Long.toUnsignedString(item.id())));
                return;
            }
            answering.start();
        }

        private boolean enter(long id, RequestTimer timer, int bytes) {
            synchronized (ids) {
                // If another thread has ended the session, the caller was told that this request
                // was not begun.
                if (ended || id == 0 || ids.putIfAbsent(id, timer) != null) {
                    return false;
                }
                bytesInFlight += bytes;
                return true;
            }
        }

        /// Whether the connection has used up its share. Refusals take memory too, so the session
        /// then makes the next one only when the last has left.
        private boolean isOutOfRoom() {
            return budget.bytesHeld() >= ConnectionBudget.OWN_BYTES && budget.room() == 0;
        }

        private boolean isDraining() {
            return refusal != null || resources.draining().begun();
        }

        /// Reads one more request if the last one was taken and there is room.
        private void askForMore() {
            synchronized (ids) {
                if (!pausing
                        || ended
                        || isDraining()
                        || ids.size() >= IN_FLIGHT_MAX
                        || bytesInFlight >= IN_FLIGHT_BYTES_MAX
                        || (!answers.isEmpty() && isOutOfRoom())) {
                    return;
                }
                pausing = false;
            }
            CallMeter.askForMore(call, 1);
        }

        @Override
        public void onHalfClose() {
            synchronized (ids) {
                halfClosed = true;
            }
            send();
        }

        @Override
        public void onReady() {
            send();
        }

        @Override
        public void onCancel() {
            List<RequestTimer> inFlight;
            synchronized (ids) {
                end();
                inFlight = multiplexed ? List.copyOf(ids.values()) : List.of();
            }
            inFlight.forEach(RequestTimer::cancel);
            outbox.end();
            send();
        }

        @Override
        public void onComplete() {
            outbox.end();
        }

        /// Sends the waiting answers that can leave. Only one thread sends at a time, and other
        /// threads only leave a signal for it.
        private void send() {
            if (signals.getAndIncrement() != 0) {
                return;
            }
            int seen;
            do {
                seen = signals.get();
                sendWaiting();
            } while (signals.addAndGet(-seen) != 0);
        }

        /// With bundles, the answers that come before the event loop is free share a message.
        private void sendSoon() {
            if (!bundles) {
                send();
            } else if (!isSendDue.getAndSet(true)) {
                CallMeter.streams(call).soon(() -> {
                    isSendDue.set(false);
                    send();
                });
            }
        }

        private void sendWaiting() {
            boolean sent = false;
            while (true) {
                boolean over;
                synchronized (ids) {
                    over = ended;
                }
                if (!over && !(isOutOfRoom() ? outbox.isEmpty() : outbox.isReady())) {
                    break;
                }
                List<SessionAnswer> next = SessionAnswer.take(answers, bundles ? SessionItem.BUNDLE_ITEMS_MAX : 1);
                if (next.isEmpty()) {
                    // Between its calls, a client must have its own bytes of the budget back.
                    boolean _ = multiplexed ? outbox.isEmpty() : outbox.signalWhenEmpty();
                    break;
                }
                long bytesTaken = 0;
                for (SessionAnswer answer : next) {
                    bytesTaken += answer.reply().bytes();
                }
                if (over) {
                    budget.give(bytesTaken);
                } else {
                    Reply message = SessionAnswer.bundle(next);
                    budget.take(message.bytes() - bytesTaken);
                    outbox.send(message);
                }
                next.forEach(this::leave);
                sent = true;
            }
            if (sent) {
                askForMore();
            }
            closeWhenDone();
        }

        private void leave(SessionAnswer answer) {
            answer.afterwards().run();
            synchronized (ids) {
                ids.remove(answer.id());
                bytesInFlight -= answer.bytesCounted();
            }
            answer.end(admission.store().principal().name());
        }

        /// Closes the call if everything is answered or the session has failed. Only the thread
        /// that sends does this, because gRPC does not accept calls from two threads at once.
        private void closeWhenDone() {
            Failure told;
            synchronized (ids) {
                told = failure;
                failure = null;
                if (told == null) {
                    if (ended || !ids.isEmpty() || !(halfClosed || isDraining())) {
                        return;
                    }
                    end();
                    told = halfClosed ? null : refusal == null ? stopping() : refusal.notApplied();
                }
            }
            if (told == null) {
                call.close(Status.OK, new Metadata());
            } else {
                call.close(told.status(), told.trailers());
            }
        }

        private static Failure stopping() {
            return Failure.of(
                            ErrorReason.SERVER_STOPPING,
                            "the server is stopping; requests without an answer were not begun")
                    .notApplied();
        }

        private void end() {
            if (!ended) {
                ended = true;
                resources.draining().remove(whenDraining);
            }
        }

        /// Ends the session before everything is answered. Requests that are under way and answers
        /// that wait get no answer, so writes among them may have been applied.
        private void abort(Failure why) {
            synchronized (ids) {
                if (ended) {
                    return;
                }
                failure = ids.isEmpty() ? why.notApplied() : why.perhapsApplied();
                end();
            }
            resources.statistics().errors().increment();
            send();
        }

        /// Returns [ActiveCall#UNREAD] while answers wait. A session without waiting answers may be
        /// silent for as long as it likes.
        @Override
        public long position() {
            synchronized (ids) {
                if (ended) {
                    return LEAVING;
                }
            }
            return answers.isEmpty() ? AT_REST : UNREAD;
        }

        /// Returns true while the session is open, because other requests get their answers and the
        /// session goes on.
        @Override
        public boolean refusesAlone() {
            synchronized (ids) {
                return !ended;
            }
        }

        /// A multiplexed session is drained instead of cut off, so that no outcome is lost.
        @Override
        public Optional<Failure> reasonToEnd() {
            Optional<Failure> reason = admission.renew();
            if (!multiplexed || reason.isEmpty()) {
                return reason;
            }
            synchronized (ids) {
                refusal = reason.get();
            }
            send();
            return Optional.empty();
        }

        @Override
        public void cutOff(Failure why) {
            abort(why);
        }

        /// The responder of one request of the session. Safe for concurrent use.
        private final class Answering implements Responder, SlowCalls.Measured {
            private final SessionItem item;
            private final int requestBytes;
            private final int bytesCounted;
            private final Runnable answered;
            private final RequestTimer timer;
            private volatile GuardedStore store = admission.store();
            private Freshness freshness = admission.freshness();

            /// Its number is 1 once the request is answered.
            private final SlowCalls.Course course = resources.slowCalls().course();

            /// @param bytesCounted the bytes in flight that the request counts as
            Answering(SessionItem item, int requestBytes, int bytesCounted, Runnable answered) {
                this.answered = answered;
                this.item = item;
                this.timer = new RequestTimer(resources.statistics(), item, multiplexed);
                this.requestBytes = requestBytes;
                this.bytesCounted = bytesCounted;
            }

            void start() {
                course.begin(1);
                course.about(item.key());
                if (!budget.tryTake(requestBytes)) {
                    budget.take(requestBytes);
                    fail(budget.refusalOfRequest(requestBytes).notApplied());
                    return;
                }
                try {
                    authorize();
                    freshness = admission.freshness(item.freshness());
                } catch (RuntimeException e) {
                    fail(Failures.ofWrite(e));
                    return;
                }
                try {
                    operations.start(item, this);
                } catch (RuntimeException e) {
                    fail(Failures.ofRead(e));
                }
            }

            private void authorize() {
                store = multiplexed ? admission.authorize() : admission.store();
            }

            @Override
            public boolean declineIfLong(long valueBytes) {
                if (!multiplexed || valueBytes <= MULTIPLEXED_VALUE_BYTES_MAX) {
                    return false;
                }
                Reply declined =
                        Reply.of(SessionResponse.newBuilder().setId(item.id()).setDeclined(true));
                budget.take(declined.bytes());
                queue(declined, SessionMethod::nothing, SlowCalls.Outcome.FAILED);
                return true;
            }

            @Override
            public void answer(Reply reply) {
                Reply whole = whole(reply);
                if (budget.tryTake(whole.bytes())) {
                    queue(whole, SessionMethod::nothing, SlowCalls.Outcome.READ);
                } else {
                    fail(budget.refusalOfAnswer(requestBytes + whole.bytes()).notApplied());
                }
            }

            @Override
            public void done(Reply reply) {
                queue(taken(reply), SessionMethod::nothing, SlowCalls.Outcome.WRITTEN);
            }

            @Override
            public void answer(Reply reply, Runnable afterwards, BooleanSupplier holdsUpOthers) {
                queue(taken(reply), afterwards, SlowCalls.Outcome.READ);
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
                synchronized (ids) {
                    if (ended) {
                        throw new CancellationException("the session has ended");
                    }
                }
                if (timer.isGivenUp()) {
                    throw new CancellationException("the caller has given up");
                }
                authorize();
                work.run();
            }

            @Override
            public void fail(Failure failure) {
                if (!timer.isGivenUp()) {
                    resources.statistics().errors().increment();
                }
                timer.stop(failure.code());
                Reply details = Reply.of(DamagedReads.details(resources.membership(), failure));
                Reply error = Reply.of(head(), new Reply.Nested(SessionResponse.ERROR_FIELD_NUMBER, details));
                budget.take(error.bytes());
                queue(error, SessionMethod::nothing, SlowCalls.Outcome.FAILED);
            }

            @Override
            public SlowCalls.Course course() {
                return course;
            }

            /// Returns the whole answer, and takes its bytes from the connection's budget.
            private Reply taken(Reply reply) {
                Reply whole = whole(reply);
                budget.take(whole.bytes());
                return whole;
            }

            private Reply whole(Reply reply) {
                return Reply.of(head(), new Reply.Nested(item.request().resultField(), reply));
            }

            private Reply.Part head() {
                return new Reply.Fields(SessionResponse.newBuilder().setId(item.id()));
            }

            /// Queues the answer, whose bytes have been taken, and gives back those of the request.
            private void queue(Reply reply, Runnable afterwards, SlowCalls.Outcome outcome) {
                course.told(outcome);
                if (!course.compareAndSet(0, 1)) {
                    budget.give(reply.bytes());
                    afterwards.run();
                    return;
                }
                if (outcome != SlowCalls.Outcome.FAILED) {
                    timer.stop(Status.Code.OK);
                }
                budget.give(requestBytes);
                answered.run();
                synchronized (ids) {
                    bytesInFlight += reply.bytes();
                }
                answers.add(new SessionAnswer(
                        item.id(),
                        item.request().resultField(),
                        reply,
                        bytesCounted + reply.bytes(),
                        afterwards,
                        course));
                sendSoon();
            }
        }
    }

    private static void nothing() {}
}
