package dev.longboat.quorum;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.View;
import dev.longboat.engine.Store;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// A range that goes on at its revision in the next store, if its own is exchanged. Confined to one
/// thread at a time.
final class MemberCursor implements RangeCursor {
    private final MemberStores stores;
    private final RangeQuery query;
    private final long revision;
    private Source source;
    private KeyRange rest;
    private long pairsGiven;
    private boolean isExhausted;
    private boolean isClosed;

    private record Source(Store store, RangeCursor cursor) {}

    MemberCursor(MemberStores stores, RangeQuery query) {
        this.stores = stores;
        this.query = query;
        this.rest = query.selector();
        this.source = stores.call(store -> new Source(store, store.range(query)));
        this.revision = source.cursor().revision();
    }

    private boolean isAtLimit() {
        return query.limit() != 0 && pairsGiven == query.limit();
    }

    private RangeCursor in(Store store) {
        if (!store.equals(source.store())) {
            long limit = query.limit() == 0 ? 0 : query.limit() - pairsGiven;
            View view = query.view().withRevision(revision);
            RangeCursor next = store.range(
                    new RangeQuery(rest, view, limit, query.reverse(), query.keysOnly(), query.valueBytesMax()));
            source.cursor().close();
            source = new Source(store, next);
        }
        return source.cursor();
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public boolean hasNext() {
        if (isExhausted || isAtLimit()) {
            return false;
        } else if (isClosed) {
            throw new StoreClosedException("the cursor is closed");
        }
        isExhausted = !stores.call(store -> in(store).hasNext());
        return !isExhausted;
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the range has given all its pairs");
        }
        KeyValue pair = stores.call(store -> in(store).next());
        pairsGiven++;
        rest = query.reverse() ? rest.before(pair.key()) : rest.after(pair.key());
        return stores.lasting(source.store(), pair);
    }

    /// At the limit, this reads the rest anew, and so also works after the close.
    @Override
    public boolean more() {
        if (hasNext()) {
            throw new IllegalStateException("the range has not ended yet");
        }
        View view = query.view().withRevision(revision);
        return isAtLimit()
                && stores.call(store -> {
                    try (RangeCursor beyond = store.range(new RangeQuery(rest, view, 1, query.reverse(), true, 0))) {
                        return beyond.hasNext();
                    }
                });
    }

    @Override
    public Stream<KeyValue> stream() {
        Spliterator<KeyValue> pairs = new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, Spliterator.ORDERED) {
            @Override
            public boolean tryAdvance(Consumer<? super KeyValue> action) {
                if (!hasNext()) {
                    close();
                    return false;
                }
                action.accept(next());
                return true;
            }
        };
        return StreamSupport.stream(pairs, false).onClose(this::close);
    }

    @Override
    public void close() {
        isClosed = true;
        source.cursor().close();
    }
}
