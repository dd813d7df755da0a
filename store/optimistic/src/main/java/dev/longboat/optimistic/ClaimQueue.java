package dev.longboat.optimistic;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Lets the transactions of one store or client take turns if they would conflict, first come,
/// first served. Safe for concurrent use; its monitor guards it and its claims.
///
/// A claim waits for those that came earlier, and for those that have their turn. The latter wait
/// for nobody, so there is no deadlock. A claim only saves commits that would fail; it is always
/// the store that decides. So a claim that keeps others waiting for too long is dropped.
final class ClaimQueue {
    /// A claim is dropped when it has had its turn for a whole period in which another has waited.
    private static final long PERIOD_SECONDS = 2;

    /// After so many periods without any commit a claim waits no more, or an outage would fail a
    /// long queue one by one.
    private static final int PERIODS_MAX = 15;

    /// The keys of so many commits are remembered, but of none that has more keys than this.
    private static final int RECENT_MAX = 128;

    private static final long[] NOT_REMEMBERED = {};

    /// While so many claims have begun and wait for further keys, a new transaction would only add
    /// to the jam. It waits at the gate until that has eased, but not for longer than this.
    private static final int PAUSED_MAX = 12;

    private static final long GATE_MILLIS = 200;

    private final Semaphore gate = new Semaphore(0, true);

    /// How many claims have had their turn, and wait again.
    private final AtomicInteger paused = new AtomicInteger();

    private final SequencedSet<Claim> reading = new LinkedHashSet<>();

    /// The claims without reads, which never wait for each other.
    private final SequencedSet<Claim> writing = new LinkedHashSet<>();

    /// A ring with the [Footprint#written] of the last commits.
    private final long[][] recent = new long[RECENT_MAX][];

    private volatile long commits;
    private long tickets;

    /// Returns a claim of the calling thread. It joins the queue when it first awaits its turn.
    Claim claim() {
        return new Claim();
    }

    boolean isJammed() {
        return paused.get() >= PAUSED_MAX;
    }

    /// Returns how many claims have ended with a commit.
    long commits() {
        return commits;
    }

    /// Whether a recent commit, after the first `count`, has written a key of a reader.
    synchronized boolean hasWrittenAfter(long count, Footprint reader) {
        for (long i = Math.max(count, commits - RECENT_MAX); i < commits; i++) {
            if (reader.readsAny(recent[(int) (i % RECENT_MAX)])) {
                return true;
            }
        }
        return false;
    }

    /// A place in the queue. Safe for concurrent use.
    final class Claim {
        private final Thread owner = Thread.currentThread();
        private final CountDownLatch released = new CountDownLatch(1);

        /// Opens when the present turn ends; null while no earlier claim waits for that.
        private @Nullable CountDownLatch turnEnded;

        private @Nullable Footprint footprint;
        private long ticket;
        private volatile boolean hasTurn;
        private boolean isPaused;

        /// Is set before the turn ends, so that whoever has waited for that sees it.
        private volatile boolean hasLeft;

        /// This field and the next belong to the owner.
        private int periodsLeft = PERIODS_MAX;

        private boolean hasCommitted;

        /// Claims these keys from now on, and waits until no other claim is in the way.
        ///
        /// @return whether one of those was to write what this one reads
        boolean awaitTurn(Footprint wanted) throws InterruptedException {
            if (footprint == null && wanted.hasReads() && (isJammed() || gate.hasQueuedThreads())) {
                var unused = gate.tryAcquire(GATE_MILLIS, TimeUnit.MILLISECONDS);
            }
            boolean invalidated = false;
            while (true) {
                Claim other;
                CountDownLatch change;
                boolean invalidates;
                synchronized (ClaimQueue.this) {
                    other = tryTurn(wanted);
                    if (other == null) {
                        return invalidated;
                    }
                    change = other.ticket < ticket ? other.released : other.turnEnded();
                    invalidates = other.footprint != null && other.footprint.invalidates(wanted);
                }
                await(other, change);
                invalidated |= invalidates && other.hasLeft;
            }
        }

        /// Takes the turn, or returns a claim that is in the way.
        private @Nullable Claim tryTurn(Footprint wanted) {
            Footprint held = hasTurn ? footprint : null;
            enter(wanted);
            Claim other = periodsLeft == 0 ? null : inTheWay(reading, wanted, held);
            if (other == null && periodsLeft > 0 && wanted.hasReads()) {
                other = inTheWay(writing, wanted, held);
            }
            pause(other != null && (hasTurn || isPaused));
            if (other == null) {
                hasTurn = true;
            } else {
                endTurn();
            }
            return other;
        }

        private void pause(boolean pauses) {
            if (pauses != isPaused) {
                isPaused = pauses;
                paused.addAndGet(pauses ? 1 : -1);
            }
        }

        private void enter(Footprint wanted) {
            Footprint before = footprint;
            footprint = wanted;
            if (before == null) {
                ticket = ++tickets;
            } else if (before.hasReads() == wanted.hasReads() || !peers(before).remove(this)) {
                return;
            }
            peers(wanted).add(this);
        }

        private SequencedSet<Claim> peers(Footprint like) {
            return like.hasReads() ? reading : writing;
        }

        /// The nearest comes first, so that a release wakes one thread and not the whole queue.
        ///
        /// @param held the keys for which this claim has its turn. Those who wait for them go on
        ///     waiting
        private @Nullable Claim inTheWay(SequencedSet<Claim> others, Footprint wanted, @Nullable Footprint held) {
            if (others.isEmpty()) {
                return null;
            }
            for (Claim other : others.reversed()) {
                Footprint theirs = other.footprint;
                if ((other.hasTurn || other.ticket < ticket)
                        && theirs != null
                        && theirs.conflictsWith(wanted)
                        && !other.owner.equals(owner)
                        && (other.hasTurn || held == null || !theirs.conflictsWith(held))) {
                    return other;
                }
            }
            return null;
        }

        private CountDownLatch turnEnded() {
            if (turnEnded == null) {
                turnEnded = new CountDownLatch(1);
            }
            return turnEnded;
        }

        private void endTurn() {
            hasTurn = false;
            if (turnEnded != null) {
                turnEnded.countDown();
                turnEnded = null;
            }
        }

        /// Waits for one period at most.
        private void await(Claim other, CountDownLatch change) throws InterruptedException {
            long commitsBefore = commits;
            boolean hadTurn = other.hasTurn;
            if (!change.await(PERIOD_SECONDS, TimeUnit.SECONDS)) {
                periodsLeft -= commits == commitsBefore ? 1 : 0;
                if (hadTurn) {
                    other.drop();
                }
            }
        }

        /// Notes that the claimed keys have been written.
        void noteCommit() {
            hasCommitted = true;
        }

        /// Leaves the queue. Only the owner calls it, and only once.
        @SuppressWarnings("NonAtomicVolatileUpdate") // Its writers hold the monitor.
        void release() {
            synchronized (ClaimQueue.this) {
                if (hasCommitted && footprint != null) {
                    long[] written = footprint.written();
                    recent[(int) (commits % RECENT_MAX)] = written.length > RECENT_MAX ? NOT_REMEMBERED : written;
                    commits++;
                }
                leave();
            }
            released.countDown();
            if (!isJammed() && gate.hasQueuedThreads()) {
                gate.release(paused.get() <= PAUSED_MAX * 2 / 3 ? 2 : 1);
            }
        }

        private void drop() {
            synchronized (ClaimQueue.this) {
                leave();
            }
            released.countDown();
        }

        private void leave() {
            hasLeft = true;
            if (footprint != null) {
                peers(footprint).remove(this);
            }
            pause(false);
            endTurn();
        }
    }
}
