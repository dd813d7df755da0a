package dev.longboat.engine.internal.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Lease;
import dev.longboat.engine.internal.base.RealTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/// Tells the [Lessor] when the leases of puts are due. Their deadlines are in the [RealTime], and
/// every renewal is stored, so each start and each leader knows them exactly. Safe for concurrent
/// use.
final class Expiries {
    private static final Comparator<Expiry> ORDER =
            Comparator.<Expiry>comparingLong(it -> it.lookMillis).thenComparingLong(it -> it.lease.id());

    /// Guarded by its [Expiries].
    private static final class Expiry {
        private final Lease lease;
        private long deadlineMillis;

        /// When it is revoked: at its deadline, or later if that has failed.
        private long lookMillis;

        /// Whether it was found to be due. It can no longer be renewed.
        private boolean ending;

        Expiry(Lease lease) {
            this.lease = lease;
        }
    }

    private final RealTime time;

    @GuardedBy("this")
    private final Map<Long, Expiry> byId = new HashMap<>();

    /// All that are not being revoked.
    @GuardedBy("this")
    private final NavigableSet<Expiry> waiting = new TreeSet<>(ORDER);

    @GuardedBy("this")
    private final NavigableSet<Expiry> taken = new TreeSet<>(ORDER);

    /// When the store was started, or began to lead.
    @GuardedBy("this")
    private long restartMillis;

    Expiries(RealTime time) {
        this.time = time;
    }

    /// Takes a stored deadline. A lease whose deadline is unknown has its whole time to live.
    ///
    /// @return whether no other lease is due before it
    synchronized boolean set(Lease lease, OptionalLong deadlineMillis) {
        Expiry expiry = byId.computeIfAbsent(lease.id(), _ -> new Expiry(lease));
        expiry.deadlineMillis =
                deadlineMillis.orElseGet(() -> time.millis() + lease.ttl().toMillis());
        if (!taken.contains(expiry)) {
            expiry.ending = false;
            look(expiry, expiry.deadlineMillis);
        }
        return !waiting.isEmpty() && waiting.first() == expiry;
    }

    @GuardedBy("this")
    private void look(Expiry expiry, long millis) {
        waiting.remove(expiry);
        expiry.lookMillis = millis;
        waiting.add(expiry);
    }

    synchronized void remove(long id) {
        Expiry expiry = byId.remove(id);
        if (expiry != null && !waiting.remove(expiry)) {
            taken.remove(expiry);
        }
    }

    synchronized boolean isEmpty() {
        return byId.isEmpty();
    }

    /// Notes a start or an election. No revocation may be under way.
    synchronized void restart() {
        restartMillis = time.millis();
    }

    /// Whether a lease that was due at the last start or election has still to be revoked. One
    /// whose revocation has failed does not count.
    synchronized boolean hasOverdue() {
        return isOverdue(waiting) || isOverdue(taken);
    }

    @GuardedBy("this")
    private boolean isOverdue(NavigableSet<Expiry> expiries) {
        return !expiries.isEmpty() && expiries.first().lookMillis <= restartMillis;
    }

    /// Keeps a lease from ending while its renewal is stored.
    ///
    /// @return empty if the lease has ended or is due
    synchronized Optional<Lease> extend(long id) {
        Expiry expiry = byId.get(id);
        if (expiry == null || remainingMillis(id) == 0) {
            return Optional.empty();
        }
        expiry.deadlineMillis = time.millis() + expiry.lease.ttl().toMillis();
        look(expiry, expiry.deadlineMillis);
        return Optional.of(expiry.lease);
    }

    /// Whether a lease exists, and has not been found to be due.
    synchronized boolean goesOn(Lease lease) {
        Expiry expiry = byId.get(lease.id());
        return expiry != null && expiry.lease.equals(lease) && !expiry.ending;
    }

    synchronized long remainingMillis(long id) {
        Expiry expiry = byId.get(id);
        return expiry == null || expiry.ending ? 0 : Math.max(0, expiry.deadlineMillis - time.millis());
    }

    /// How many nanoseconds are left until a lease is due; empty when none will be.
    synchronized OptionalLong untilNextNanos() {
        return waiting.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        TimeUnit.MILLISECONDS.toNanos(Math.max(0, waiting.first().lookMillis - time.millis())));
    }

    /// Returns leases that are due. Each must end, or be given back by [#retry].
    synchronized List<Lease> takeDue(int countMax) {
        List<Lease> due = new ArrayList<>();
        long now = time.millis();
        while (due.size() < countMax && !waiting.isEmpty() && waiting.first().lookMillis <= now) {
            Expiry expiry = waiting.removeFirst();
            expiry.ending = true;
            taken.add(expiry);
            due.add(expiry.lease);
        }
        return due;
    }

    /// Gives back a lease whose revocation is to go on after a pause, which depends on how long it
    /// has been due.
    synchronized void retry(Lease lease, LongUnaryOperator pauseNanos) {
        Expiry expiry = byId.get(lease.id());
        if (expiry != null && expiry.lease.equals(lease) && taken.remove(expiry)) {
            long now = time.millis();
            long pauseMillis = TimeUnit.NANOSECONDS.toMillis(
                    pauseNanos.applyAsLong(TimeUnit.MILLISECONDS.toNanos(now - expiry.deadlineMillis)));
            expiry.ending = expiry.deadlineMillis <= now; // A renewal may have been stored meanwhile.
            look(expiry, Math.max(expiry.deadlineMillis, pauseMillis == 0 ? 0 : now + pauseMillis));
        }
    }
}
