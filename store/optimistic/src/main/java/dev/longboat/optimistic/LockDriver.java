package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A lock that has been taken, with the thread that notices its loss. The thread watches the key.
/// While the watch fails, it reads the key instead; while that fails too, the lease decides. Safe
/// for concurrent use.
final class LockDriver<P> implements FencedLock {
    private static final String KEY_CHANGED = "is lost: its key has expired, or was changed or deleted";

    private final StorePort<P> port;
    private final String name;
    private final byte[] key;
    private final StorePort.RenewedLease lease;
    private final long token;
    private final Consumer<LockDriver<P>> onEnd;
    private final Thread taker = Thread.currentThread();
    private final Thread watcher =
            Thread.ofPlatform().daemon().name("lock-guard").unstarted(this::watch);
    private final CompletableFuture<LockLostException> lost = new CompletableFuture<>();

    /// Completes when the holder has closed the lock, or its actions on the loss have run.
    private final CompletableFuture<Void> noticed = new CompletableFuture<>();

    /// The sentence that says how the lock has ended; null while it is held.
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();

    LockDriver(
            StorePort<P> port,
            String name,
            byte[] key,
            StorePort.RenewedLease lease,
            long token,
            Consumer<LockDriver<P>> onEnd) {
        this.port = port;
        this.name = name;
        this.key = key;
        this.lease = lease;
        this.token = token;
        this.onEnd = onEnd;
    }

    void start() {
        port.transactor().lockLeases.put(lease.id(), name);
        watcher.start();
        var unused = lease.lost().thenAccept(reason -> lose("is lost: " + reason));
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
        return end.get() == null && lease.isHeld();
    }

    @Override
    public void requireHeld() {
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
            watcher.interrupt();
            onEnd.accept(this);
        }
        return isFirst;
    }

    @Override
    public void close() {
        if (end.get() == null) {
            port.transactor().beforeWrite();
        }
        finish("is closed");
        noticed.complete(null);
        port.transactor().lockLeases.remove(lease.id());
        lease.close();
    }
}
