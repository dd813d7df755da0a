package dev.longboat.grpc.method;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.api.View;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Reply;
import dev.longboat.calls.SlowCalls;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.ReadView;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A method with one request and a stream of answers, sent as fast as the caller takes them and not
/// faster (G3). Safe for concurrent use.
///
/// @param <Q> the request
public final class StreamedMethod<Q> implements ServerCallHandler<Received<Q>, Reply> {
    /// How many times a request counts. Its call keeps it, and a source makes the two ends of a
    /// range from one prefix of any length.
    private static final int REQUEST_COPIES = 3;

    /// Makes the source of the answers to a request.
    ///
    /// @param <Q> the request
    @FunctionalInterface
    public interface Opener<Q> {
        /// Checks the request and opens the source of its answers.
        ///
        /// @param store the store as the caller may use it
        /// @param budget that of the caller's connection
        /// @param signal to be called when a source that waited has something to send; never blocks
        ReplySource open(Q request, GuardedStore store, ConnectionBudget budget, Runnable signal);
    }

    private final CallResources resources;
    private final Opener<Q> opener;
    private final FailureReply failures;

    /// Returns what a request must pass before its source is opened.
    private final BiFunction<Q, Admission, CompletableFuture<?>> barrier;

    /// @param opener checks a request and makes the source of its answers, which may wait and
    ///     signal
    public StreamedMethod(CallResources resources, Opener<Q> opener) {
        this(resources, opener, FailureReply.NONE);
    }

    /// @param opener checks a request and makes the source of its answers; must not wait for the
    ///     disk
    /// @param failures chooses a last message to send instead of an error
    public StreamedMethod(CallResources resources, Opener<Q> opener, FailureReply failures) {
        this(resources, opener, failures, (_, admission) -> admission.store().barrier());
    }

    private StreamedMethod(
            CallResources resources,
            Opener<Q> opener,
            FailureReply failures,
            BiFunction<Q, Admission, CompletableFuture<?>> barrier) {
        this.resources = resources;
        this.opener = opener;
        this.failures = failures;
        this.barrier = barrier;
    }

    /// Returns a method that reads keys in a view, and is only as fresh as its caller wants (G10).
    public static <Q> StreamedMethod<Q> ofView(CallResources resources, Function<Q, ReadView> view, Opener<Q> opener) {
        return new StreamedMethod<>(
                resources,
                opener,
                FailureReply.NONE,
                (request, admission) ->
                        admission.store().barrier(Views.of(view.apply(request)), admission.freshness()));
    }

    /// Returns a method whose requests say themselves how fresh their reads must be.
    public static <Q> StreamedMethod<Q> ofFreshness(
            CallResources resources, Function<Q, Freshness> freshness, Opener<Q> opener) {
        return new StreamedMethod<>(
                resources,
                opener,
                FailureReply.NONE,
                (request, admission) -> admission.store().barrier(View.NEWEST, freshness.apply(request)));
    }

    @Override
    public ServerCall.Listener<Received<Q>> startCall(ServerCall<Received<Q>, Reply> call, Metadata headers) {
        return Admission.begin(resources, call, headers, admission -> {
            StreamedCall listener = new StreamedCall(call, admission);
            CallMeter.begun(call, listener);
            call.request(2);
            return listener;
        });
    }

    /// One call. Safe for concurrent use.
    private final class StreamedCall extends PumpedCall<Q> {
        private final Admission admission;
        private volatile boolean ended;
        private @Nullable Received<Q> request;

        /// The bytes that the request takes from the connection's budget while the call or its
        /// source is open.
        private long requestBytes;

        /// Is complete unless a source is open or about to be. That keeps what it has made of the
        /// request until a reader closes it, which may be long after the call has ended.
        private CompletableFuture<Boolean> sourceGone = CompletableFuture.completedFuture(true);

        /// Whether the request has arrived completely, or was cut off before. Whoever sets it
        /// decides how the call goes on, so that only one thread closes it.
        private final AtomicBoolean begun = new AtomicBoolean();

        /// Whether everything has been sent.
        private volatile boolean closed;

        // The next fields are confined to one thread at a time, like the source.

        /// The store with which the source was opened.
        private GuardedStore store;

        /// The time until the first message is there.
        private final SlowCalls.Course course = resources.slowCalls().course();

        private boolean asked;
        private boolean answered;

        StreamedCall(ServerCall<Received<Q>, Reply> call, Admission admission) {
            super(call, resources);
            this.admission = admission;
            this.store = admission.store();
        }

        @Override
        public void onMessage(Received<Q> message) {
            request = request == null
                    ? held(message)
                    : new Received.Unreadable<>(
                            Failure.of(ErrorReason.STREAM_OUT_OF_ORDER, "a second request in a call that takes one"));
        }

        private Received<Q> held(Received<Q> message) {
            if (message instanceof Received.Message<Q>(Q _, int bytes)) {
                if (!budget.tryTake((long) REQUEST_COPIES * bytes)) {
                    return new Received.Unreadable<>(
                            budget.refusal(ErrorReason.VALUE_TOO_LARGE, "the request", bytes, REQUEST_COPIES));
                }
                requestBytes = (long) REQUEST_COPIES * bytes;
            }
            return message;
        }

        @Override
        public void onHalfClose() {
            if (begun.getAndSet(true) || ended) {
                return;
            }
            try {
                switch (request) {
                    case Received.Message<Q>(Q message, int _) -> {
                        course.begin(1);
                        course.about(RequestKeys.of(message));
                        open(message);
                    }
                    case Received.Unreadable<Q>(Failure failure) -> sourceFailed(failure);
                    case null -> sourceFailed(Failure.of(ErrorReason.STREAM_OUT_OF_ORDER, "a call without a request"));
                }
            } catch (RuntimeException e) {
                sourceFailed(Failures.ofRead(e));
            }
        }

        /// Opens the source and starts it, as soon as this node has everything that the request
        /// must see.
        private void open(Q message) {
            store = admission.store();
            CompletableFuture<?> passed = barrier.apply(message, admission);
            sourceGone = new CompletableFuture<>();
            var _ = passed.thenApply(_ -> store.locally(() -> opener.open(message, store, budget, pump::signal)))
                    .thenAccept(this::start)
                    .whenComplete((_, thrown) -> {
                        if (thrown != null) {
                            sourceGone.complete(true);
                            sourceFailed(Failures.ofRead(thrown));
                        }
                    });
        }

        private void start(ReplySource opened) {
            if (!resources.readers().hasRoom(budget)) {
                closeSource(opened);
                budget.refused();
                sourceFailed(resources.readers().refusal());
            } else {
                pump.start(opened).ifPresent(this::sourceFailed);
            }
        }

        @Override
        Optional<Reply> next(ReplySource source) {
            if (!asked) {
                asked = true;
                course.taken();
            }
            // A source that also writes must see what others have done to its keys meanwhile.
            Optional<Reply> next = source.reportsDoneWork() ? source.next() : store.locally(source::next);
            if (!answered && next.isPresent()) {
                answered = true;
                course.told(SlowCalls.Outcome.READ);
                if (course.end()) {
                    course.list(call, admission.store().principal().name());
                }
            }
            return next;
        }

        @Override
        void closeSource(ReplySource source) {
            sourceGone.complete(true);
            source.close();
        }

        @Override
        public void onComplete() {
            ended = true;
            pump.end();
            long bytes = requestBytes;
            var _ = sourceGone.thenRun(() -> budget.give(bytes));
            requestBytes = 0;
            request = null;
        }

        @Override
        public long position() {
            return closed ? LEAVING : begun.get() ? pump.position() : 0;
        }

        @Override
        public Optional<Failure> reasonToEnd() {
            return admission.renewWhole();
        }

        @Override
        public void cutOff(Failure why) {
            if (begun.getAndSet(true)) {
                pump.cutOff(why);
            } else if (!ended) {
                sourceFailed(why);
            }
        }

        @Override
        void sourceSent() {
            closed = true;
            if (!ended) {
                call.close(Status.OK, new Metadata());
            }
        }

        @Override
        void sourceFailed(Failure why) {
            closed = true;
            refuse(why, failures);
        }
    }
}
