package dev.longboat.optimistic;

import static dev.longboat.optimistic.QueueLayout.JOB;
import static dev.longboat.optimistic.QueueLayout.OPEN;

import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.optimistic.QueueLayout.State;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A job with its claim. Each way to end it is a transaction that checks and deletes the claim's
/// key (OC7). Safe for concurrent use.
final class LeasedJob<P, T> implements ClaimedJob<T> {
    private final PrefixQueue<P, T> queue;
    private final QueueLayout layout;
    private final String id;
    private final T value;
    private final int tries;
    private final LeaseDriver.Held lease;
    private final long token;

    /// Whoever sets this disposes of the lease.
    private final AtomicBoolean ended = new AtomicBoolean();

    private volatile boolean wasEndTried;
    private volatile boolean isFinished;

    /// @param token the revision of the claim
    LeasedJob(PrefixQueue<P, T> queue, String id, T value, int tries, LeaseDriver.Held lease, long token) {
        this.queue = queue;
        this.layout = queue.layout();
        this.id = id;
        this.value = value;
        this.tries = tries;
        this.lease = lease;
        this.token = token;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public T value() {
        return value;
    }

    @Override
    public int tries() {
        return tries;
    }

    @Override
    public boolean isHeld() {
        return !ended.get() && lease.isHeld();
    }

    /// Finishes the job for a handler that has returned, unless that has tried to end it. If it
    /// has tried in vain, the job would be gone without its results.
    void conclude() {
        if (!wasEndTried) {
            finish();
        }
    }

    boolean isFinished() {
        return isFinished;
    }

    /// Sleeps, but not beyond the loss of the lease or the store's close.
    void pause(long millis) throws InterruptedException {
        try {
            lease.lost().get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The pause is over.
        }
    }

    @Override
    public void finish(Runnable results) {
        end(attempt -> {
            attempt.write(layout.delete(OPEN, id));
            attempt.write(layout.delete(JOB, id));
            attempt.afterCommit(() -> isFinished = true);
            results.run();
        });
    }

    @Override
    public void fail(String reason) {
        if (Thread.currentThread().isInterrupted()) {
            undoClaim();
            return;
        }
        State state = new State(tries, Objects.requireNonNullElse(reason, "no reason was given"));
        end(attempt -> {
            if (tries < queue.triesMax()) {
                attempt.write(layout.put(OPEN, id, state.encode()));
            } else {
                layout.setAside(id, state).forEach(attempt::write);
                attempt.afterCommit(() -> queue.logSetAside(id));
            }
        });
    }

    private void undoClaim() {
        end(attempt -> attempt.write(layout.put(OPEN, id, new State(tries - 1, "").encode())));
    }

    /// An earlier interrupt is put off, so that a worker who is told to stop keeps its result.
    private void end(Consumer<Attempt<P>> writing) {
        wasEndTried = true;
        boolean wasInterrupted = Thread.interrupted();
        try {
            queue.port().transact(attempt -> {
                requireHeld(attempt);
                attempt.write(new Write.Delete(layout.claimKey(id)));
                attempt.afterCommit(() -> dispose(lease::recycle));
                writing.accept(attempt);
                return true;
            });
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void requireHeld(Attempt<P> attempt) {
        if (ended.get() || attempt.writes().containsKey(layout.claimKey(id))) {
            throw new JobLostException(this + " was finished, failed or closed before");
        } else if (lease.lost().isDone() || !attempt.holds(layout.claimKey(id), token, lease.id())) {
            throw new JobLostException(this + " is lost, and another worker may have it: "
                    + lease.lost().getNow("its claim has expired, or was deleted"));
        }
    }

    private void dispose(Runnable ofLease) {
        if (ended.compareAndSet(false, true)) {
            ofLease.run();
        }
    }

    @Override
    public void close() {
        close("its worker has closed it without finishing it");
    }

    void close(String reason) {
        closeBy(() -> fail(reason));
    }

    /// Like [#close()], but this try does not count.
    void release() {
        closeBy(this::undoClaim);
    }

    private void closeBy(Runnable ending) {
        if (ended.get()) {
            return;
        } else if (queue.port().transactor().isRunning()) {
            throw new IllegalStateException("a transaction may run again, so close " + this + " after it");
        }
        try {
            ending.run();
        } catch (RuntimeException e) { // The end of the lease gives the job back too.
            dispose(lease::abandon);
        }
    }

    @Override
    public String toString() {
        return queue.shown(id);
    }
}
