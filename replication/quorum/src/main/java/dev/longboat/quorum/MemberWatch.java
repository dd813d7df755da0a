package dev.longboat.quorum;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.optimistic.AbstractWatch;
import dev.longboat.optimistic.Transactor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A watch that goes on in the next store, if its own is exchanged. While that store has no leader,
/// it reports nothing. Confined to one thread at a time, but any thread may close it.
final class MemberWatch extends AbstractWatch {
    private final MemberStores stores;
    private final Transactor transactor;
    private final WatchQuery query;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Source source;

    private record Source(Store store, StoreWatch watch) {}

    MemberWatch(MemberStores stores, Transactor transactor, WatchQuery query) {
        Source first = stores.call(store -> new Source(store, store.core().watch(query)));
        super(first.watch().revision());
        this.stores = stores;
        this.transactor = transactor;
        this.query = query;
        this.source = first;
    }

    @Override
    protected WatchBatch await(Duration patience) {
        try {
            return stores.call(store -> next(store, patience)).orElseThrow(MemberWatch::ended);
        } catch (NotLeadingException _) {
            pause(patience);
            return new WatchBatch(List.of(), revision());
        }
    }

    /// Returns nothing if the caller has ended the wait, which is not the close of the store.
    private Optional<WatchBatch> next(Store store, Duration patience) {
        if (!store.equals(source.store()) && !isClosed()) {
            WatchQuery rest = query.from(Math.max(query.fromRevision(), revision() + 1));
            source.watch().close();
            source = new Source(store, transactor.outside(() -> store.core().watch(rest)));
        }
        try {
            if (isClosed()) {
                source.watch().close();
            }
            WatchBatch batch = source.watch().next(patience);
            List<WatchEvent> events = batch.events().stream()
                    .map(event -> event.map(pair -> stores.lasting(store, pair)))
                    .toList();
            return Optional.of(new WatchBatch(events, Math.max(revision(), batch.revision())));
        } catch (StoreClosedException e) {
            if (isClosed() || Thread.currentThread().isInterrupted()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static StoreClosedException ended() {
        return new StoreClosedException("the watch is closed, or its wait was interrupted");
    }

    private void pause(Duration patience) {
        long nanos = Math.min(TimeUnit.NANOSECONDS.convert(patience), QuorumDriver.RETRY_PAUSE.toNanos());
        try {
            if (closed.await(nanos, TimeUnit.NANOSECONDS)) {
                throw ended();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String positionOf(long revision) {
        return source.watch().positionOf(revision);
    }

    @Override
    protected boolean isClosed() {
        return closed.getCount() == 0;
    }

    @Override
    public void close() {
        closed.countDown();
        source.watch().close();
    }
}
