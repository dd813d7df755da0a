package dev.longboat.optimistic;

import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Makes a [Watch] of a source of batches. Confined to one thread at a time, but any thread may
/// close it.
public abstract class AbstractWatch implements Watch {
    /// The batch that [#hasNext] has found.
    private @Nullable WatchBatch found;

    private long revision;

    /// @param revision that up to which there is nothing to report
    protected AbstractWatch(long revision) {
        this.revision = revision;
    }

    /// Returns the next batch after at most this time. It may come earlier, and have no events.
    ///
    /// @throws StoreClosedException once the watch is closed
    protected abstract WatchBatch await(Duration patience);

    protected abstract boolean isClosed();

    /// Returns the [#position] behind a revision.
    public abstract String positionOf(long revision);

    @Override
    public final String position() {
        return positionOf(revision);
    }

    @Override
    public final boolean hasNext() {
        try {
            if (found == null) {
                found = events(Countdown.ENDLESS);
            }
        } catch (StoreClosedException e) {
            if (!isClosed()) {
                throw e;
            }
        }
        return !isClosed();
    }

    @Override
    public final WatchBatch next() {
        if (!hasNext() && found == null) {
            throw new NoSuchElementException("the watch is closed");
        }
        return handOut(Objects.requireNonNull(found));
    }

    @Override
    public final WatchBatch next(Duration timeout) {
        return handOut(found == null || isClosed() ? events(timeout) : found);
    }

    private WatchBatch handOut(WatchBatch batch) {
        found = null;
        noteReturned(batch.revision());
        return batch;
    }

    private WatchBatch events(Duration timeout) {
        Countdown countdown = new Countdown(timeout);
        WatchBatch batch = await(timeout);
        while (batch.events().isEmpty() && !countdown.isOver()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new StoreClosedException("the wait for the watch was interrupted");
            }
            batch = await(Duration.ofNanos(countdown.leftNanos()));
        }
        return batch;
    }

    /// Is told that the caller has got all changes up to a revision.
    protected final void noteReturned(long through) {
        revision = through;
    }

    @Override
    public final long revision() {
        return revision;
    }
}
