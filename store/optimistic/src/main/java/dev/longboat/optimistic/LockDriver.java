package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A lock that has been taken, with the thread that notices its loss. The thread watches the key.
/// While the watch fails, it reads the key instead; while that fails too, the lease decides. Safe
/// for concurrent use.
final class LockDriver implements FencedLock {
    private static final String KEY_CHANGED = "is lost: its key has expired, or was changed or deleted";

    private final StorePort port;
    private final String name;
    private final byte[] key;
    private final LeaseDriver.Held lease;
    private final long token;
    private final Consumer<LockDriver> onEnd;
    private final Thread taker = Thread.currentThread();
    private final Thread watcher =
            Thread.ofPlatform().daemon().name("lock-guard").unstarted(this::watch);
    private final CompletableFuture<LockLostException> lost = new CompletableFuture<>();

    /// Completes when the holder has closed the lock, or its actions on the loss have run.
    private final CompletableFuture<Void> noticed = new CompletableFuture<>();

    /// The sentence that says how the lock has ended; null while it is held.
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();

    private final CountDownLatch ended = new CountDownLatch(1);

    /// The attempt that has closed the lock, whose release waits for the end of the transaction.
    private volatile @Nullable Attempt closer;

    LockDriver(
            StorePort port, String name, byte[] key, LeaseDriver.Held lease, long token, Consumer<LockDriver> onEnd) {
        this.port = port;
        this.name = name;
        this.key = key;
        this.lease = lease;
        this.token = token;
        this.onEnd = onEnd;
    }

    void start() {
        watcher.start();
        var unused = lease.lost().thenAccept(reason -> lose("is lost: " + reason.getMessage()));
    }

    String name() {
        return name;
    }

    boolean wasTakenByThisThread(String wanted) {
        return name.equals(wanted) && taker.equals(Thread.currentThread());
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
        return Condition.on(Key.ofStored(key)).revision(Condition.Is.EQUAL, token);
    }

    @Override
    public void requireHeld() {
        if (isClosedByThisAttempt()) {
            throw new LockLostException("the lock " + name + " is closed");
        }
        if (end.get() == null && !port.transact(attempt -> attempt.holds(key, token, lease.id()))) {
            lose(KEY_CHANGED);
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

    private void watch() {
        Countdown endless = new Countdown(Countdown.ENDLESS);
        long heldAt = token;
        try {
            while (end.get() == null) {
                try {
                    if (port.awaitChange(Span.only(key), heldAt, endless)) {
                        lose(KEY_CHANGED);
                    }
                } catch (RuntimeException e) {
                    endless.pause();
                    heldAt = confirm().orElse(heldAt);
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

    /// The notice has its own thread, because this one may be interrupted, or in a transaction.
    private void lose(String how) {
        if (finish(how)) {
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
            watcher.interrupt();
            onEnd.accept(this);
        }
        return isFirst;
    }

    /// A release before the commit would fail a fence, or let the next holder miss the writes.
    @Override
    public void close() {
        Attempt attempt = port.transactor().current();
        if (attempt != null
                && end.get() == null
                && (attempt.isFencedBy(key) || !attempt.writes().isEmpty())) {
            closer = attempt;
            attempt.atEnd(() -> release(lease::abandon));
        } else {
            port.transactor().beforeUse();
            release(lease::revoke);
        }
    }

    private void release(Runnable revocation) {
        finish("is closed");
        closer = null;
        noticed.complete(null);
        port.transactor().overlaps.removeLock(lease.id());
        revocation.run();
    }
}
