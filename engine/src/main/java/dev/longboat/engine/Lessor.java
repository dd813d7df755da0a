package dev.longboat.engine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Knows when leases are due, and revokes those that are. It uses only the monotonic clock, and
/// keeps no times on disk: after each start of the store, every lease has its whole time to live
/// again. So a lease may end late, but never early.
///
/// Safe for concurrent use; [#step()] belongs to the store-leases thread.
final class Lessor implements Leases.Listener {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long RETRY_NANOS = 500 * NANOS_PER_MILLI;
    private static final long RETRY_NANOS_MAX = 3_600_000 * NANOS_PER_MILLI;

    /// While no renewal can be taken, at most this much time counts against the leases. Some must
    /// count, or no lease would end while one long batch follows another.
    private static final long DEAF_NANOS_MAX = 500 * NANOS_PER_MILLI;

    /// The most leases that are revoked at once.
    private static final int BATCH = 256;

    /// The most leases that are looked at at once, because the thread that commits may do it.
    private static final int LOOKS_MAX = 4 * BATCH;

    private final Clock clock;
    private final Writer writer;

    /// The time that a lease has left. Guarded by its lessor.
    private static final class Countdown {
        private final Lease lease;
        private long dueNanos;

        /// When the lease is looked at next. This may be before it is due, because a renewal does
        /// not change it.
        private long lookNanos;

        /// Whether the lease was found to be due. It can no longer be renewed.
        private boolean ending;

        /// How many restarts it knows of.
        private int restarts;

        Countdown(Lease lease) {
            this.lease = lease;
        }

        static int inOrder(Countdown one, Countdown other) {
            int order = Long.signum(one.lookNanos - other.lookNanos); // The numbers may wrap around.
            return order != 0 ? order : Long.compare(one.lease.id(), other.lease.id());
        }
    }

    @GuardedBy("this")
    private final Map<Long, Countdown> countdowns = new HashMap<>();

    /// The countdowns in the order in which they are looked at, without those that are being
    /// revoked.
    @GuardedBy("this")
    private final NavigableSet<Countdown> looks = new TreeSet<>(Countdown::inOrder);

    /// Runs when a new lease must be looked at before all others.
    @GuardedBy("this")
    private Runnable signal = () -> {};

    /// How often all leases were given their whole time again.
    @GuardedBy("this")
    private int restarts;

    /// When that was last done, by [#nanos()].
    @GuardedBy("this")
    private long restartNanos;

    /// How much time has not counted for the leases.
    @GuardedBy("this")
    private long excusedNanos;

    Lessor(Clock clock, Writer writer) {
        this.clock = clock;
        this.writer = writer;
    }

    /// The time by which leases are counted down.
    private synchronized long nanos() {
        return clock.monotonicNanos() - excusedNanos;
    }

    /// Does work during which no lease can be renewed. If it takes long, the leases get most of
    /// that time back.
    <T> T withoutRenewals(Supplier<T> work) {
        long begunNanos = clock.monotonicNanos();
        T result = work.get();
        excuse(clock.monotonicNanos() - begunNanos - DEAF_NANOS_MAX);
        return result;
    }

    private synchronized void excuse(long moreNanos) {
        excusedNanos += Math.max(0, moreNanos);
    }

    /// Sets what runs when a new lease must be looked at before all others.
    synchronized void onEarlier(Runnable called) {
        signal = called;
    }

    @Override
    public void granted(Lease lease) {
        Runnable called = null;
        synchronized (this) {
            ended(lease.id());
            Countdown countdown = new Countdown(lease);
            countdown.dueNanos = nanos() + lease.ttl().toNanos();
            countdown.restarts = restarts;
            countdowns.put(lease.id(), countdown);
            look(countdown, countdown.dueNanos);
            if (looks.first() == countdown) {
                called = signal;
            }
        }
        if (called != null) {
            called.run();
        }
    }

    @Override
    public synchronized void ended(long id) {
        Countdown countdown = countdowns.remove(id);
        if (countdown != null) {
            looks.remove(countdown);
        }
    }

    @GuardedBy("this")
    private void look(Countdown countdown, long nanos) {
        countdown.lookNanos = nanos;
        looks.add(countdown);
    }

    /// Gives every lease its whole time to live again, also those that were found to be due. No
    /// revocation may be under way. This takes no longer for many leases than for one: each learns
    /// of it when it is next used.
    synchronized void restart() {
        restarts++;
        restartNanos = nanos();
    }

    /// Whether the time of a lease is up. If the countdown has missed a restart, it is first given
    /// its whole time from that restart on.
    @GuardedBy("this")
    private boolean isUp(Countdown countdown, long now) {
        if (countdown.restarts != restarts) {
            countdown.restarts = restarts;
            countdown.dueNanos = restartNanos + countdown.lease.ttl().toNanos();
            countdown.ending = false;
        }
        return countdown.ending || countdown.dueNanos - now <= 0;
    }

    /// Gives a lease its whole time to live again.
    ///
    /// @return the time to live in milliseconds; empty when the lease has ended or is due
    synchronized OptionalLong renew(long id) {
        Countdown countdown = countdowns.get(id);
        long now = nanos();
        if (countdown == null || isUp(countdown, now)) {
            return OptionalLong.empty();
        }
        countdown.dueNanos = now + countdown.lease.ttl().toNanos();
        return OptionalLong.of(countdown.lease.ttl().toMillis());
    }

    /// How many milliseconds a lease has left; 0 when it is due.
    synchronized long remainingMillis(Lease lease) {
        Countdown countdown = countdowns.get(lease.id());
        long now = nanos();
        return countdown == null || isUp(countdown, now) ? 0 : (countdown.dueNanos - now) / NANOS_PER_MILLI;
    }

    /// How many nanoseconds are left until a lease must be looked at; empty when there is none.
    synchronized OptionalLong untilNextNanos() {
        return looks.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Math.max(0, looks.first().lookNanos - nanos()));
    }

    /// Revokes leases that are due.
    ///
    /// @return whether more leases may be due
    boolean step() {
        List<Countdown> due = takeDue();
        List<CompletableFuture<Commit>> revocations = new ArrayList<>(due.size());
        for (Countdown countdown : due) {
            revocations.add(revoke(countdown));
        }
        for (int i = 0; i < due.size(); i++) {
            settle(due.get(i), revocations.get(i));
        }
        return !due.isEmpty() || mustLook();
    }

    private boolean mustLook() {
        return untilNextNanos().orElse(1) == 0;
    }

    /// Like [#step()], for the thread that commits, which cannot wait for the revocations.
    ///
    /// @return whether more leases must be looked at now
    boolean stepWithoutWaiting() {
        for (Countdown countdown : takeDue()) {
            CompletableFuture<Commit> revocation = revoke(countdown);
            var _ = revocation.whenComplete((_, _) -> settle(countdown, revocation));
        }
        return mustLook();
    }

    private CompletableFuture<Commit> revoke(Countdown countdown) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        Transaction revocation = Transaction.of(
                new Operation.Revoke(countdown.lease.id(), Operation.Revoke.KEYS_MAX, countdown.lease.revision()));
        writer.proposeOwn(new Proposal.Transact(revocation, new Caller(), 0, done));
        return done;
    }

    private synchronized List<Countdown> takeDue() {
        List<Countdown> due = new ArrayList<>();
        long now = nanos();
        int left = LOOKS_MAX;
        while (left > 0 && due.size() < BATCH && !looks.isEmpty() && looks.first().lookNanos - now <= 0) {
            left--;
            Countdown countdown = looks.removeFirst();
            if (!isUp(countdown, now)) {
                look(countdown, countdown.dueNanos);
            } else {
                countdown.ending = true;
                due.add(countdown);
            }
        }
        return due;
    }

    /// Waits for a revocation. If it failed, it is tried again after a pause. If keys are left, it
    /// goes on at once.
    private void settle(Countdown countdown, CompletableFuture<Commit> revocation) {
        long pauseNanos = 0;
        try {
            if (((OperationResult.Revoke) revocation.join().results().getFirst()).ended()) {
                return;
            }
        } catch (CompletionException e) {
            if (isGone(e.getCause())) {
                return;
            }
            pauseNanos = e.getCause() instanceof CorruptionException ? pauseAfterDamage(countdown) : RETRY_NANOS;
        }
        synchronized (this) {
            if (countdowns.get(countdown.lease.id()) == countdown) {
                look(countdown, nanos() + pauseNanos);
            }
        }
    }

    /// Returns a pause that doubles each time, because damage seldom passes, and each attempt costs
    /// the writers something.
    private synchronized long pauseAfterDamage(Countdown countdown) {
        return Math.clamp(nanos() - countdown.dueNanos, RETRY_NANOS, RETRY_NANOS_MAX);
    }

    /// Whether a revocation failed because the lease no longer exists.
    private static boolean isGone(@Nullable Throwable failure) {
        return failure instanceof InvalidRequestException refused
                && refused.reason() == InvalidRequestException.Reason.LEASE_NOT_FOUND;
    }
}
