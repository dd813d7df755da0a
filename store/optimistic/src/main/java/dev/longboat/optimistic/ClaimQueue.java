package dev.longboat.optimistic;

import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Lets the transactions of one store or client take turns if they would conflict, first come,
/// first served. Safe for concurrent use.
///
/// A claim only saves commits that would fail; it is always the store that decides. So a race here
/// does no harm, and a claim that keeps others waiting for too long is dropped.
final class ClaimQueue {
    /// A claim is dropped when it has had its turn for a whole period in which another has waited.
    private static final long PERIOD_SECONDS = 2;

    /// After so many periods without any commit a claim waits no more, or an outage would fail a
    /// long queue one by one.
    private static final int PERIODS_MAX = 15;

    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong tickets = new AtomicLong();
    private final NavigableMap<Long, Claim> claims = new ConcurrentSkipListMap<>();

    /// Adds a claim of the calling thread at the end.
    Claim add(Footprint footprint) {
        Claim claim = new Claim(footprint);
        claims.put(claim.ticket, claim);
        return claim;
    }

    /// Notes that a transaction has committed, so that waiting is worth it.
    void noteCommit() {
        commits.incrementAndGet();
    }

    /// A place in the queue. Safe for concurrent use.
    final class Claim {
        private final long ticket = tickets.incrementAndGet();
        private final Thread owner = Thread.currentThread();
        private final CountDownLatch released = new CountDownLatch(1);
        private volatile Footprint footprint;
        private volatile boolean waiting = true;
        private int periodsLeft = PERIODS_MAX;

        private Claim(Footprint footprint) {
            this.footprint = footprint;
        }

        /// Claims these keys from now on, and waits for the earlier claims that overlap them.
        ///
        /// @return whether one of those was to write what this one reads
        boolean awaitTurn(Footprint wanted) throws InterruptedException {
            footprint = wanted;
            waiting = true;
            boolean invalidated = false;
            // The nearest comes first, so that a release wakes one thread and not the whole queue.
            for (Claim earlier : claims.headMap(ticket, false).descendingMap().values()) {
                Footprint other = earlier.footprint;
                if (!earlier.owner.equals(owner) && (other.invalidates(wanted) || wanted.invalidates(other))) {
                    invalidated |= awaitRelease(earlier) && other.invalidates(wanted);
                }
            }
            waiting = false;
            return invalidated;
        }

        /// Returns false if the other claim has not been released in time.
        private boolean awaitRelease(Claim earlier) throws InterruptedException {
            while (periodsLeft > 0) {
                long commitsBefore = commits.get();
                boolean hadTurn = !earlier.waiting;
                if (earlier.released.await(PERIOD_SECONDS, TimeUnit.SECONDS)) {
                    return true;
                }
                if (commits.get() == commitsBefore) {
                    periodsLeft--;
                }
                if (hadTurn) {
                    earlier.release();
                }
            }
            return false;
        }

        void release() {
            claims.remove(ticket);
            released.countDown();
        }
    }
}
