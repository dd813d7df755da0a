package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A lock that has been taken. If it is held for more than a moment, a thread guards it by watching
/// its key. While the watch fails, the guard reads the key instead; while that fails too, the lease
/// decides. Safe for concurrent use.
final class LockDriver implements FencedLock {
    private final Locks locks;
    private final StorePort port;
    private final String name;
    private final Key key;
    private final LeaseDriver.Held lease;
    private final long token;
    private final Thread taker = Thread.currentThread();
    private final CompletableFuture<LockLostException> lost = new CompletableFuture<>();

    /// Completes when the holder has closed the lock, or its actions on the loss have run.
    private final CompletableFuture<Void> noticed = new CompletableFuture<>();

    /// The sentence that says how the lock has ended; null while it is held.
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();

    private final CountDownLatch ended = new CountDownLatch(1);

    /// Opens when the lock is lost, or its release is answered.
    private final CountDownLatch gone = new CountDownLatch(1);

    /// Whoever sets this disposes of the lease, which may then serve another lock.
    private final AtomicBoolean isReleased = new AtomicBoolean();

    /// The attempt that has closed the lock, whose release waits for the end of the transaction.
    private volatile @Nullable Attempt closer;

    private volatile boolean wasVisited;
    private volatile @Nullable Thread guard;

    LockDriver(Locks locks, String name, Key key, LeaseDriver.Held lease, long token) {
        this.locks = locks;
        this.port = locks.port;
        this.name = name;
        this.key = key;
        this.lease = lease;
        this.token = token;
    }

    LockDriver begin() {
        locks.held.add(this);
        lease.onLoss(() -> lose("is lost: " + lease.loss().orElseThrow()));
        return this;
    }

    /// Is called in each round of [HeldLocksDriver]. Returns whether it needs no further one.
    boolean visit() {
        boolean isDue = wasVisited;
        wasVisited = true;
        if (isDue && guard == null && !hasEnded()) {
            Thread thread = Thread.ofPlatform().daemon().name("lock-guard").unstarted(this::watch);
            guard = thread;
            thread.start();
        }
        return isDue;
    }

    String name() {
        return name;
    }

    Key key() {
        return key;
    }

    boolean hasEnded() {
        return end.get() != null;
    }

    boolean isHeldByThisThread() {
        return taker.equals(Thread.currentThread()) && !hasEnded();
    }

    void awaitGone(Countdown timeout) throws InterruptedException {
        var unused = gone.await(timeout.leftNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public boolean isHeld() {
        return end.get() == null && !isClosedByThisAttempt() && lease.isHeld();
    }

    /// A function that runs again finds the lock held, as its first run did.
    private boolean isClosedByThisAttempt() {
        return closer != null && Objects.equals(closer, port.transactor().current());
    }

    @Override
    public boolean isHeldAfter(Duration wait) throws InterruptedException {
        return !ended.await(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS) && isHeld();
    }

    @Override
    public Condition condition() {
        return Condition.on(key).revision(Condition.Is.EQUAL, token);
    }

    @Override
    public void requireHeld() {
        if (isClosedByThisAttempt()) {
            throw new LockLostException("the lock " + name + " is closed");
        }
        if (end.get() == null && !port.transact(attempt -> attempt.holds(key.stored(), token, lease.id()))) {
            loseKey();
        }
        String sentence = end.get();
        if (sentence != null) {
            throw new LockLostException(sentence);
        }
    }

    @Override
    public CompletableFuture<LockLostException> lost() {
        return lost.copy();
    }

    /// It reads first, because the store may have forgotten a change since the lock was taken.
    private void watch() {
        Countdown endless = new Countdown(Countdown.ENDLESS);
        long heldAt = token;
        try {
            while (end.get() == null) {
                heldAt = confirm().orElse(heldAt);
                try {
                    if (end.get() == null && port.awaitChange(Span.only(key.stored()), heldAt, endless)) {
                        loseKey();
                    }
                } catch (RuntimeException e) {
                    endless.pause();
                }
            }
        } catch (InterruptedException e) {
            // The lock has ended.
        }
    }

    /// Returns a revision at which the lock is held; empty if it is lost or the store does not say.
    private Optional<Long> confirm() {
        try {
            return port.transact(attempt -> {
                requireHeld();
                return Optional.of(attempt.backend().revision());
            });
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    void loseKey() {
        lose("is lost: its key has expired, or was changed or deleted");
    }

    /// The notice has its own thread, because this one may be interrupted, or in a transaction.
    private void lose(String how) {
        if (finish(how)) {
            leave();
            LockLostException notice = new LockLostException(requireNonNull(end.get()));
            Thread.ofPlatform().daemon().name("lock-lost").start(() -> {
                lost.complete(notice);
                noticed.complete(null);
            });
        }
    }

    CompletableFuture<Void> noticed() {
        return noticed;
    }

    private boolean finish(String how) {
        boolean isFirst = end.compareAndSet(null, "the lock " + name + " " + how);
        if (isFirst) {
            ended.countDown();
            Thread thread = guard;
            if (thread != null) {
                thread.interrupt();
            }
        }
        return isFirst;
    }

    /// A release before the commit would fail a fence, or let the next holder miss the writes.
    @Override
    public void close() {
        Attempt attempt = port.transactor().current();
        if (attempt != null
                && end.get() == null
                && (attempt.isFencedBy(key.stored()) || !attempt.writes().isEmpty())) {
            closer = attempt;
            attempt.atEnd(this::releaseQuietly);
        } else {
            port.transactor().beforeUse();
            release();
        }
    }

    private void releaseQuietly() {
        try {
            release();
        } catch (RuntimeException e) {
            // The lease is no longer renewed, and so ends by itself.
        }
    }

    /// The lease is kept for the next lock only if it certainly has no key.
    private void release() {
        if (isReleased.getAndSet(true)) {
            return;
        }
        boolean wasHeld = finish("is closed") && lease.isHeld();
        closer = null;
        noticed.complete(null);
        port.transactor().overlaps.removeLock(lease.id());
        try {
            if (wasHeld && delete()) {
                lease.recycle();
            } else {
                lease.revoke();
            }
        } catch (RuntimeException | Error e) {
            var unused = lease.abandonInBackground();
            throw e;
        } finally {
            leave();
        }
    }

    /// Returns false if the key may still exist. An earlier interrupt is put off.
    private boolean delete() {
        Countdown clock = new Countdown(Countdown.ENDLESS);
        Part delete = Part.ending(key.stored(), token, lease.id(), List.of(new Write.Delete(key.stored())));
        boolean wasInterrupted = Thread.interrupted();
        try {
            locks.commits.commit(true, List.of(delete.asRelease()));
            if (wasVisited) {
                locks.held.giveHeadStart(key, clock.elapsed());
            }
            return delete.succeeded();
        } catch (RuntimeException e) {
            if (port.kindOf(e) == StorePort.FailureKind.UNAVAILABLE
                    && !Thread.currentThread().isInterrupted()
                    && lease.isHeld()) {
                throw e; // A revocation would only wait as long again.
            }
            return false;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void leave() {
        locks.held.remove(this);
        gone.countDown();
    }
}
