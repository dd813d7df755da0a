package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Key;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Takes locks. A lock is a key that is put on a lease of its own if it does not exist (OC6). Safe
/// for concurrent use.
final class Locks {
    private final StorePort port;
    private final Waiters waiters;
    private final LeaseDriver leases;
    private final Overlaps overlaps;

    /// The locks of this store or client that are neither lost nor closed.
    private final Set<LockDriver> held = ConcurrentHashMap.newKeySet();

    Locks(StorePort port, Waiters waiters, LeaseDriver leases, Overlaps overlaps) {
        this.leases = leases;
        this.overlaps = overlaps;
        this.port = port;
        this.waiters = waiters;
    }

    List<LockDriver> held() {
        return List.copyOf(held);
    }

    FencedLock lock(String name, Duration ttl) throws InterruptedException {
        if (held.stream().anyMatch(lock -> lock.wasTakenByThisThread(name))) {
            throw new IllegalStateException("this thread has the lock " + name
                    + " already, and locks are not reentrant; if another thread will close it, wait with tryLock");
        }
        return take(Codec.TEXT.encode(name), Countdown.ENDLESS, ttl, true).orElseThrow();
    }

    Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException {
        return take(name, timeout, ttl, false);
    }

    /// @param refusesData whether a key without a lease is a mistake, and not a holder
    private Optional<FencedLock> take(byte[] name, Duration timeout, Duration ttl, boolean refusesData)
            throws InterruptedException {
        String shown = new String(name, UTF_8);
        byte[] key = Key.of(name).stored();
        overlaps.checkLock(shown);
        Countdown countdown = new Countdown(timeout);
        return waiters.await(Span.only(key), timeout, () -> {
            Waiters.Try<FencedLock> tried = settle(shown, key, ttl, countdown);
            if (refusesData && tried.result().isEmpty() && holdsData(key)) {
                throw new IllegalStateException("the key " + shown
                        + " holds data and no lock, so the wait would not end. Name the lock otherwise, such as lock/"
                        + shown);
            }
            return tried;
        });
    }

    private boolean holdsData(byte[] key) {
        return port.at(
                        0,
                        backend ->
                                backend.get(key).filter(pair -> pair.version().lease() == 0))
                .isPresent();
    }

    /// Claims a lock until it is known who has it. A claim with an unknown outcome can be made
    /// anew, because its lease is given up. That happens once even after the timeout.
    private Waiters.Try<FencedLock> settle(String name, byte[] key, Duration ttl, Countdown countdown) {
        Optional<Waiters.Try<FencedLock>> tried = Optional.empty();
        boolean hasFailed = false;
        while (tried.isEmpty()) {
            Backend backend = port.backend(0);
            try {
                tried = claim(backend, name, key, ttl);
            } catch (RuntimeException e) {
                if (port.kindOf(e) != StorePort.FailureKind.OUTCOME_UNKNOWN || (hasFailed && countdown.isOver())) {
                    throw e;
                } else if (Thread.currentThread().isInterrupted()) {
                    throw port.failure(StorePort.Reason.INTERRUPTED, "interrupted while taking the lock " + name);
                }
                hasFailed = true;
            } finally {
                backend.release();
            }
        }
        return tried.get();
    }

    /// Returns nothing if a rival has come between the read and the put.
    private Optional<Waiters.Try<FencedLock>> claim(Backend backend, String name, byte[] key, Duration ttl) {
        if (backend.get(key).isPresent()) {
            return Optional.of(Waiters.Try.missedAt(backend.revision()));
        }
        LeaseDriver.Held lease = leases.grant(ttl);
        return putOrRevoke(name, key, lease).map(token -> {
            LockDriver lock = new LockDriver(port, name, key, lease, token, held::remove);
            held.add(lock);
            lock.start();
            return Waiters.Try.got(lock);
        });
    }

    private Optional<Long> putOrRevoke(String name, byte[] key, LeaseDriver.Held lease) {
        ReadSet absent = new ReadSet();
        absent.add(key, 0);
        Optional<Long> token = Optional.empty();
        try {
            overlaps.addLock(lease.id(), name);
            Write put = new Write.Put(key, port.holder().getBytes(UTF_8), lease.id(), 0);
            token = port.transactor().changes().apart(() -> port.commit(absent, 0, List.of(put), true));
            return token;
        } finally {
            if (token.isEmpty()) {
                overlaps.removeLock(lease.id());
                lease.close();
            }
        }
    }
}
