package dev.longboat.optimistic;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Lease;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// The leases under which one store or client holds its locks and jobs. Each serves one of them at
/// a time, so giving it up frees just that one, even if the store cannot be told. Safe for
/// concurrent use.
final class LeaseDriver {
    static final String CLOSED = "the store is closed";

    /// Each spare lease takes a thread and renewals. So further ones end when no lock or job has
    /// needed them for a second.
    private static final int SPARES_KEPT = 64;

    private static final Executor IN_A_SECOND = CompletableFuture.delayedExecutor(
            1, TimeUnit.SECONDS, Thread.ofVirtual().name("lock-release")::start);

    private final StorePort port;
    private final Map<Long, Held> open = new ConcurrentHashMap<>();

    /// Leases whose locks and jobs have ended, the latest last. To use them again saves a grant and
    /// a revocation. This and the next two fields are guarded by this deque's monitor.
    private final Deque<Held> spares = new ArrayDeque<>();

    /// The fewest spares that there have been since a trim became due.
    private int unneeded;

    private boolean isTrimDue;
    private volatile boolean isClosed;

    LeaseDriver(StorePort port) {
        this.port = port;
    }

    Held grant(Duration ttl) {
        Held lease = new Held(port.transactor().changes().apart(() -> port.keepLease(ttl)), ttl);
        open.put(lease.id(), lease);
        var unused = lease.kept.lost().thenAccept(reason -> {
            lease.lose(reason);
            lease.forget();
        });
        if (isClosed) {
            lease.abandon();
            throw port.failure(StorePort.Reason.CLOSED, CLOSED);
        }
        return lease;
    }

    Optional<Held> takeSpare(Duration ttl) {
        synchronized (spares) {
            for (Iterator<Held> each = spares.descendingIterator(); each.hasNext() && !isClosed; ) {
                Held spare = each.next();
                if (spare.ttl.equals(ttl) && spare.isHeld()) {
                    each.remove();
                    unneeded = Math.min(unneeded, spares.size());
                    return Optional.of(spare);
                }
            }
            return Optional.empty();
        }
    }

    private void trimSoon() {
        synchronized (spares) {
            if (spares.size() > SPARES_KEPT && !isTrimDue) {
                isTrimDue = true;
                unneeded = spares.size();
                IN_A_SECOND.execute(this::trim);
            }
        }
    }

    private void trim() {
        List<Held> oldest = new ArrayList<>();
        synchronized (spares) {
            for (int left = Math.min(unneeded, spares.size()); left > SPARES_KEPT; left--) {
                oldest.add(spares.removeFirst());
            }
            isTrimDue = false;
        }
        trimSoon();
        oldest.forEach(Held::abandon);
    }

    boolean has(long lease) {
        return open.containsKey(lease);
    }

    /// Reports all leases as lost, and refuses new ones.
    void loseAll() {
        isClosed = true;
        open.values().forEach(lease -> lease.lose(new StoreClosedException(CLOSED)));
    }

    /// Revokes all leases at once, on threads of their own, because the store may not answer.
    List<CompletableFuture<Void>> revokeAll() {
        return open.values().stream().map(Held::abandonInBackground).toList();
    }

    /// One of the leases. Safe for concurrent use.
    final class Held implements KeptLease {
        private final KeptLease kept;
        private final Duration ttl;
        private final CompletableFuture<StoreException> lost = new CompletableFuture<>();

        /// Lets the store's close wait for a revocation that the holder has begun.
        private final ReentrantLock closing = new ReentrantLock();

        private volatile Runnable onLoss = () -> {};

        private Held(KeptLease kept, Duration ttl) {
            this.kept = kept;
            this.ttl = ttl;
        }

        @Override
        public Lease lease() {
            return kept.lease();
        }

        long id() {
            return kept.lease().id();
        }

        /// Returns why it is lost; empty if it is not.
        Optional<String> loss() {
            return lost.isDone() ? Optional.of(String.valueOf(lost.resultNow().getMessage())) : Optional.empty();
        }

        @Override
        public boolean isHeld() {
            return !lost.isDone() && kept.isHeld();
        }

        @Override
        public CompletableFuture<StoreException> lost() {
            return lost.copy();
        }

        @Override
        public boolean hasEnded() {
            return kept.hasEnded();
        }

        /// Sets what the present claim does at the loss, which may run twice. Actions on [#lost]
        /// would pile up, because a lease serves any number of claims.
        void onLoss(Runnable action) {
            onLoss = action;
            if (lost.isDone()) {
                action.run();
            }
        }

        private void lose(StoreException reason) {
            lost.complete(reason);
            onLoss.run();
        }

        /// Offers a lease that certainly has no key to the next lock or claim.
        void recycle() {
            onLoss = () -> {};
            synchronized (spares) {
                if (!lost.isDone()) {
                    spares.add(this);
                    trimSoon();
                }
            }
        }

        CompletableFuture<Void> abandonInBackground() {
            return CompletableFuture.runAsync(this::abandon, Thread.ofVirtual().name("lock-release")::start);
        }

        /// Like [#revoke], for a caller who can do nothing about a failure.
        void abandon() {
            try {
                revoke();
            } catch (RuntimeException e) {
                // It is no longer renewed, and so ends by itself.
            }
        }

        /// The lease outlives the writes that the thread's transaction has made under it.
        @Override
        public void close() {
            Attempt attempt = port.transactor().current();
            if (attempt == null || attempt.writes().isEmpty()) {
                revoke();
            } else {
                attempt.atEnd(this::abandon);
            }
        }

        /// Ends the lease at once, also inside a transaction.
        void revoke() {
            closing.lock();
            try {
                port.transactor().outside(() -> {
                    kept.close();
                    return true;
                });
            } finally {
                forget();
                closing.unlock();
            }
        }

        private void forget() {
            open.remove(id(), this);
            synchronized (spares) {
                spares.remove(this);
            }
        }
    }
}
