package dev.longboat.client;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Lease;
import dev.longboat.api.StoreException;
import dev.longboat.client.LeaseTimer.Moment;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A lease at a server, with the thread that keeps it. It is renewed three times in its time to
/// live, and more often while renewals fail. Actions that depend on [#lost] run on that thread, and
/// may block it. Safe for concurrent use.
///
/// The thread never waits for an answer, so it notices the end of the lease on time, whatever
/// happens to its requests. It is a platform thread, because a virtual thread would be late when
/// other virtual threads keep the processors busy.
final class RenewalDriver implements KeptLease {
    private enum State {
        KEPT,
        LOST,
        CLOSED
    }

    private final CallDriver calls;
    private final Lease lease;
    private final LeaseTimer timer;
    private final Supplier<Moment> clock;
    private final Thread thread;
    private final AtomicReference<State> state = new AtomicReference<>(State.KEPT);
    private final CompletableFuture<LongboatException> lost = new CompletableFuture<>();

    /// The reason why the most recently answered request failed, or null if it succeeded.
    private volatile @Nullable LongboatException failure;

    /// Whether the newest request has not been answered yet.
    private volatile boolean waiting;

    /// @param asked a moment just before the lease was requested
    RenewalDriver(CallDriver calls, Lease lease, Moment asked, Supplier<Moment> clock) {
        this.clock = clock;
        this.calls = calls;
        this.lease = lease;
        this.timer = new LeaseTimer(lease.ttl(), asked);
        this.thread =
                Thread.ofPlatform().daemon().name("lb-lease-" + lease.id()).unstarted(this::keep);
    }

    /// Grants a lease, and begins to keep it.
    static RenewalDriver begin(CallDriver calls, Duration ttl, Supplier<Moment> clock) {
        RenewalDriver kept = twiceIfUnknown(calls, () -> {
            Moment asked = clock.get();
            return new RenewalDriver(calls, LeaseCalls.grant(calls, 0, ttl), asked, clock);
        });
        kept.start();
        return kept;
    }

    /// Asks a cluster again if an outcome is unknown (K1). If a first grant has made a lease, that
    /// has no keys and ends by itself. And a lease can end only once.
    private static <T> T twiceIfUnknown(CallDriver calls, Supplier<T> step) {
        try {
            return step.get();
        } catch (LongboatException.OutcomeUnknown unknown) {
            if (!calls.hasCluster()) {
                throw unknown;
            }
            return step.get();
        }
    }

    void start() {
        thread.start();
    }

    static Moment now() {
        return new Moment(System.nanoTime(), System.currentTimeMillis());
    }

    @Override
    public Lease lease() {
        return lease;
    }

    @Override
    public boolean isHeld() {
        return isHeld(clock.get());
    }

    boolean isHeld(Moment at) {
        return state.get() == State.KEPT && timer.isHeld(at);
    }

    @Override
    public CompletableFuture<StoreException> lost() {
        return lost.thenApply(why -> why);
    }

    @Override
    public boolean hasEnded() {
        return lost.isDone() && isGone(lost.resultNow());
    }

    /// Does nothing if the lease is already lost. An interrupt does not keep it from revoking the
    /// lease, and stays set.
    @Override
    public void close() {
        if (stop()) {
            twiceIfUnknown(calls, this::revoke);
        }
    }

    /// Returns how many keys have ended.
    private long revoke() {
        boolean interrupted = Thread.interrupted();
        try {
            return LeaseCalls.revokeAll(calls, lease.id(), unused -> {});
        } catch (LongboatException e) {
            if (Thread.currentThread().isInterrupted()) {
                return revoke(); // A new interrupt has cancelled the call.
            } else if (isGone(e)) {
                return 0;
            }
            throw e;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Ends the thread.
    ///
    /// @return false if it was ended before or the lease is already lost
    boolean stop() {
        boolean kept = state.compareAndSet(State.KEPT, State.CLOSED);
        LockSupport.unpark(thread);
        return kept;
    }

    private void keep() {
        while (state.get() == State.KEPT) {
            Moment now = clock.get();
            LongboatException failed = failure;
            if (failed != null && isGone(failed)) {
                lose(failed);
            } else if (timer.isOver(now)) {
                lose(notRenewed(failed));
            } else if (timer.isDue(now)) {
                renew(now);
            } else {
                LockSupport.parkNanos(this, timer.idleNanos(now));
            }
        }
    }

    /// Sends a renewal. If the previous one is still unanswered, its connection may be dead without
    /// having failed yet, so this one uses a new connection.
    private void renew(Moment now) {
        timer.asked(now);
        if (waiting) {
            calls.leaveConnection();
        }
        waiting = true;
        CompletableFuture<Duration> answer =
                calls.startOnce(LeaseCalls.renew(lease.id()), Duration.ofNanos(timer.leftNanos(now)));
        CompletableFuture<?> unused = answer.whenComplete((ignored, thrown) -> {
            waiting = false;
            if (thrown instanceof LongboatException failed) {
                failure = failed;
                timer.failed(now, clock.get());
                LockSupport.unpark(thread);
            } else {
                failure = null;
                timer.renewed(now);
            }
        });
    }

    private LongboatException notRenewed(@Nullable LongboatException failed) {
        String why = failed == null ? "" : ": " + failed.getMessage();
        return Failures.local(
                Code.DEADLINE_EXCEEDED, "lease " + lease.id() + " was not renewed for " + lease.ttl() + why);
    }

    /// Returns whether the server says that the lease no longer exists.
    static boolean isGone(LongboatException failure) {
        return failure.reason().equals(ErrorReason.LEASE_NOT_FOUND.name());
    }

    private void lose(LongboatException why) {
        if (state.compareAndSet(State.KEPT, State.LOST)) {
            lost.complete(why);
        }
    }
}
