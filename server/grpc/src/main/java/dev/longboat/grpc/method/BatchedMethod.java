package dev.longboat.grpc.method;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.access.GuardedStore;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Reply;
import dev.longboat.calls.SlowCalls;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A method with a stream of requests and a stream of answers. Requests are carried out in batches,
/// one after another, so that the answers keep their order. Safe for concurrent use.
///
/// @param <Q> the request
public final class BatchedMethod<Q> implements ServerCallHandler<Received<Q>, Reply> {
    /// The bytes of requests that fill a batch.
    private static final int BATCH_BYTES_MAX = 1 << 20;

    /// The most bytes of requests that a call may gather.
    private static final int WHOLE_BYTES_MAX = 64 << 20;

    /// How long a caller must be silent before [BatchPolicy.Start#AFTER_A_PAUSE] begins a batch.
    private static final int PAUSE_MS = 100;

    private final CallResources resources;
    private final BatchPolicy batchPolicy;
    private final Batches<Q> batches;
    private final FailureReply failures;
    private final Executor afterAPause =
            CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS, Runnable::run);

    /// @param failures chooses a last message to send instead of an error
    public BatchedMethod(CallResources resources, BatchPolicy batchPolicy, Batches<Q> batches, FailureReply failures) {
        this.resources = resources;
        this.batchPolicy = batchPolicy;
        this.batches = batches;
        this.failures = failures;
    }

    /// Carries out the batches of a method.
    ///
    /// @param <Q> the request
    @FunctionalInterface
    public interface Batches<Q> {
        /// Begins to carry out a batch, and must not wait. The next batch begins when the answers
        /// of this one have been sent.
        ///
        /// @param store the store as the caller may use it
        /// @param budget that of the connection, for which writes are committed
        /// @return completes on any thread with the source of the answers
        CompletableFuture<ReplySource> begin(List<Q> batch, GuardedStore store, ConnectionBudget budget);
    }

    @Override
    public ServerCall.Listener<Received<Q>> startCall(ServerCall<Received<Q>, Reply> call, Metadata headers) {
        return Admission.begin(resources, call, headers, admission -> {
            BatchedCall listener = new BatchedCall(call, admission);
            CallMeter.begun(call, listener);
            resources.draining().add(listener.whenDraining);
            call.request(1);
            return listener;
        });
    }

    /// One call. Requests are read one at a time, and only while the batch that is being gathered
    /// has room. So no more requests are read from a caller that does not read its answers. The
    /// listener's methods run on the call's event loop, and batches end on any thread. Guarded by
    /// itself.
    private final class BatchedCall extends PumpedCall<Q> {
        private final Admission admission;
        private final Runnable whenDraining = this::advance;

        @GuardedBy("this")
        private List<Q> gathered = new ArrayList<>();

        /// The bytes of the gathered requests, taken from the connection's budget.
        @GuardedBy("this")
        private int gatheredBytes;

        /// The bytes of the batch under way, which are given back when it has been answered.
        @GuardedBy("this")
        private int batchBytes;

        /// The number of requests that have arrived.
        @GuardedBy("this")
        private long arrived = 0;

        /// Whether a batch is under way.
        @GuardedBy("this")
        private boolean busy;

        /// The store with which the batch under way began, and from which its answers are read.
        @GuardedBy("this")
        private @Nullable GuardedStore batchStore;

        /// Where the time of the batch under way goes.
        @GuardedBy("this")
        private SlowCalls.@Nullable Course course;

        /// Whether a request was asked for and has not arrived yet.
        @GuardedBy("this")
        private boolean asked = true;

        /// Whether a check is scheduled that sees, after a pause, if more requests have arrived.
        @GuardedBy("this")
        private boolean watched;

        /// Whether no request arrived during the last pause.
        @GuardedBy("this")
        private boolean quiet;

        @GuardedBy("this")
        private boolean halfClosed;

        @GuardedBy("this")
        private boolean ended;

        /// Why the call ends when the batch under way has been answered.
        @GuardedBy("this")
        private @Nullable Failure failure;

        BatchedCall(ServerCall<Received<Q>, Reply> call, Admission admission) {
            super(call, resources);
            this.admission = admission;
        }

        @Override
        public void onMessage(Received<Q> received) {
            switch (received) {
                case Received.Message<Q>(Q message, int bytes) -> take(message, bytes + batchPolicy.itemBytes());
                case Received.Unreadable<Q>(Failure unreadable) -> fail(unreadable);
            }
            advance();
        }

        private synchronized void take(Q message, int bytes) {
            asked = false;
            if (ended || failure != null) {
                return;
            }
            if (gatheredBytes + bytes > WHOLE_BYTES_MAX) {
                fail(Failure.of(
                        ErrorReason.VALUE_TOO_LARGE,
                        "the requests of one call may take at most " + WHOLE_BYTES_MAX + " bytes: use several calls",
                        "bytes_max",
                        WHOLE_BYTES_MAX));
            } else if (!budget.tryTake(bytes)) {
                boolean isOneBatch = batchPolicy.start() == BatchPolicy.Start.AT_THE_END;
                fail(budget.refusalOfRequest(isOneBatch ? gatheredBytes + bytes : bytes));
            } else {
                gathered.add(message);
                gatheredBytes += bytes;
                arrived++;
                quiet = false;
            }
        }

        @Override
        public void onHalfClose() {
            synchronized (this) {
                halfClosed = true;
            }
            advance();
        }

        @Override
        public void onComplete() {
            synchronized (this) {
                end();
            }
            pump.end();
        }

        @GuardedBy("this")
        private void end() {
            ended = true;
            resources.draining().remove(whenDraining);
            dropGathered();
        }

        @GuardedBy("this")
        private void dropGathered() {
            budget.give(gatheredBytes);
            gatheredBytes = 0;
            gathered = new ArrayList<>();
        }

        /// Does what can be done next: begins a batch, asks for a request, ends the call.
        private void advance() {
            List<Q> batch = List.of();
            boolean ask = false;
            boolean watch = false;
            boolean close = false;
            synchronized (this) {
                if (ended) {
                    return;
                }
                if (!busy && failure == null && isDue()) {
                    batch = gathered;
                    batchBytes = gatheredBytes;
                    gathered = new ArrayList<>();
                    gatheredBytes = 0;
                    busy = true;
                    quiet = false;
                } else if (!busy && gathered.isEmpty() && resources.draining().begun() && !halfClosed) {
                    fail(Failure.of(ErrorReason.SERVER_STOPPING, "the server is stopping"));
                }
                if (!busy && (failure != null || (halfClosed && gathered.isEmpty()))) {
                    close = true;
                    end();
                } else if (!asked && !halfClosed && failure == null && !isFull()) {
                    asked = true;
                    ask = true;
                }
                if (!close
                        && !watched
                        && !quiet
                        && batchPolicy.start() == BatchPolicy.Start.AFTER_A_PAUSE
                        && !gathered.isEmpty()) {
                    watched = true;
                    watch = true;
                }
            }
            if (!batch.isEmpty()) {
                begin(batch);
            }
            if (ask) {
                CallMeter.askForMore(call, 1);
            }
            if (watch) {
                watch();
            }
            if (close) {
                close();
            }
        }

        @GuardedBy("this")
        private boolean isDue() {
            return !gathered.isEmpty()
                    && (halfClosed || isFull() || quiet || batchPolicy.start() == BatchPolicy.Start.AT_ONCE);
        }

        @GuardedBy("this")
        private boolean isFull() {
            return gathered.size() >= batchPolicy.itemsMax()
                    || (batchPolicy.start() != BatchPolicy.Start.AT_THE_END && gatheredBytes >= BATCH_BYTES_MAX);
        }

        private void watch() {
            long before;
            synchronized (this) {
                before = arrived;
            }
            afterAPause.execute(() -> {
                synchronized (this) {
                    watched = false;
                    quiet = arrived == before;
                }
                advance();
            });
        }

        private void begin(List<Q> batch) {
            SlowCalls.Course begun = resources.slowCalls().course();
            begun.begin(batch.size());
            GuardedStore store = admission.store();
            synchronized (this) {
                course = begun;
                batchStore = store;
            }
            try {
                var _ = batches.begin(batch, store, budget).whenComplete((source, thrown) -> {
                    if (thrown != null) {
                        sourceFailed(Failures.ofWrite(thrown));
                    } else {
                        if (source.reportsDoneWork()) {
                            begun.told(SlowCalls.Outcome.WRITTEN);
                        } else {
                            begun.taken();
                        }
                        pump.start(source).ifPresent(this::sourceFailed);
                    }
                });
            } catch (RuntimeException e) {
                sourceFailed(Failures.ofWrite(e));
            }
        }

        /// Ends the call with the failure of a batch, even if it has another reason to end: only
        /// this one says whether the batch may have been applied.
        @Override
        void sourceFailed(Failure why) {
            synchronized (this) {
                failure = null;
                fail(why);
            }
            sourceSent();
        }

        @Override
        void sourceSent() {
            SlowCalls.Course ended;
            boolean failed;
            synchronized (this) {
                busy = false;
                batchStore = null;
                budget.give(batchBytes);
                batchBytes = 0;
                ended = course;
                course = null;
                failed = failure != null;
            }
            if (ended != null) {
                ended.told(failed ? SlowCalls.Outcome.FAILED : SlowCalls.Outcome.READ);
                if (ended.end()) {
                    ended.list("batch", admission.store().principal().name());
                }
            }
            advance();
        }

        /// Returns a position that only the caller can change if gathered requests wait for more,
        /// or if answers wait to be read.
        @Override
        public synchronized long position() {
            if (ended) {
                return LEAVING;
            }
            return busy ? pump.position() : gathered.isEmpty() || halfClosed ? AT_REST : arrived;
        }

        @Override
        public Optional<Failure> reasonToEnd() {
            GuardedStore begun;
            synchronized (this) {
                begun = batchStore;
            }
            return begun == null ? admission.renew() : admission.renewWhole(begun);
        }

        @Override
        public void giveWay(Failure why) {
            pump.cutOff(why);
        }

        /// Ends the call. If a batch is being carried out, the caller gets its answers first,
        /// unless it does not read them.
        @Override
        public void cutOff(Failure why) {
            boolean answering;
            synchronized (this) {
                answering = busy && pump.position() != AT_REST;
                if (!answering) {
                    dropGathered();
                    fail(busy ? why : why.notApplied());
                }
            }
            if (answering) {
                pump.cutOff(why);
            } else {
                advance();
            }
        }

        private synchronized void fail(Failure why) {
            asked = false;
            failure = failure == null ? why : failure;
        }

        /// Closes the call. No batch is under way, and no other thread sends.
        private void close() {
            Failure why;
            synchronized (this) {
                why = failure;
            }
            if (why == null) {
                call.close(Status.OK, new Metadata());
            } else {
                refuse(why, failures);
            }
        }
    }
}
