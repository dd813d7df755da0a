package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Takes locks. A lock is a key that is put on a lease of its own if it does not exist (OC6). With
/// a lease that an earlier lock has left, that is one commit and no read. Safe for concurrent use.
final class Locks {
    final StorePort port;
    final HeldLocksDriver held = new HeldLocksDriver();
    final GroupCommitDriver commits;

    private final Waiters waiters;
    private final LeaseDriver leases;
    private final Overlaps overlaps;

    Locks(StorePort port, Waiters waiters, LeaseDriver leases) {
        this.leases = leases;
        this.overlaps = port.transactor().overlaps;
        this.port = port;
        this.waiters = waiters;
        this.commits = new GroupCommitDriver(port);
    }

    FencedLock lock(String name, Duration ttl) throws InterruptedException {
        byte[] bytes = Codec.TEXT.encode(name);
        LockDriver holder = held.get(Key.of(bytes));
        if (holder != null && holder.isHeldByThisThread()) {
            throw new IllegalStateException("this thread has the lock " + name
                    + " already, and locks are not reentrant; if another thread will close it, wait with tryLock");
        }
        return take(bytes, Countdown.ENDLESS, ttl, true).orElseThrow();
    }

    Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException {
        return take(name, timeout, ttl, false);
    }

    /// @param refusesData whether a key without a lease is a mistake, and not a holder
    private Optional<FencedLock> take(byte[] name, Duration timeout, Duration ttl, boolean refusesData)
            throws InterruptedException {
        String shown = new String(name, UTF_8);
        Key key = Key.of(name);
        overlaps.checkLock(shown);
        Countdown countdown = new Countdown(timeout);
        return waiters.await(Span.only(key.stored()), countdown, () -> {
            held.awaitTurn(key, countdown);
            Waiters.Try<FencedLock> tried = settle(shown, key, ttl, countdown);
            if (refusesData && tried.result().isEmpty() && holdsData(key.stored())) {
                throw new IllegalStateException("the key " + shown
                        + " holds data and no lock, so the wait would not end. Name the lock otherwise, such as lock/"
                        + shown);
            }
            return tried;
        });
    }

    private boolean holdsData(byte[] key) {
        return port.at(0, backend -> backend.get(key))
                .filter(pair -> pair.version().lease() == 0)
                .isPresent();
    }

    /// Claims a lock until it is known who has it. A claim with an unknown outcome can be made
    /// anew, because its lease is given up. That happens once even after the timeout.
    private Waiters.Try<FencedLock> settle(String name, Key key, Duration ttl, Countdown countdown) {
        for (boolean hasFailed = false; ; hasFailed = true) {
            try {
                return claim(name, key, ttl);
            } catch (RuntimeException e) {
                if (port.kindOf(e) != StorePort.FailureKind.OUTCOME_UNKNOWN || (hasFailed && countdown.isOver())) {
                    throw e;
                } else if (Thread.currentThread().isInterrupted()) {
                    throw port.failure(StorePort.Reason.INTERRUPTED, "interrupted while taking the lock " + name);
                }
            }
        }
    }

    /// Without a spare lease it reads first, so that a wait alone writes nothing.
    private Waiters.Try<FencedLock> claim(String name, Key key, Duration ttl) {
        Optional<LeaseDriver.Held> spare = leases.takeSpare(ttl);
        if (spare.isPresent()) {
            try {
                return put(name, key, spare.get());
            } catch (RuntimeException e) {
                if (!port.isRefusal(e) || Thread.currentThread().isInterrupted()) {
                    throw e;
                } // The lease may have been revoked.
            }
        }
        long heldAt = port.at(0, backend -> backend.get(key.stored()).isPresent() ? backend.revision() : 0);
        return heldAt == 0 ? put(name, key, leases.grant(ttl)) : Waiters.Try.missedAt(heldAt);
    }

    private Waiters.Try<FencedLock> put(String name, Key key, LeaseDriver.Held lease) {
        Part put = new Part(
                key.stored(),
                List.of(Condition.on(key).revision(Condition.Is.EQUAL, 0)),
                List.of(new Write.Put(key.stored(), port.holder().getBytes(UTF_8), lease.id(), 0)));
        try {
            overlaps.addLock(lease.id(), name);
            commits.commit(true, List.of(put));
            if (!put.succeeded()) {
                overlaps.removeLock(lease.id());
                lease.recycle();
                return Waiters.Try.missedAt(put.revision());
            }
        } catch (RuntimeException | Error e) {
            overlaps.removeLock(lease.id());
            lease.abandon();
            throw e;
        }
        return Waiters.Try.got(new LockDriver(this, name, key, lease, put.revision()).begin());
    }
}
