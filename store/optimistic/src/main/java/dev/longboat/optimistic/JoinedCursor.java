package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// A range as an [Attempt] sees it. It holds nothing that would have to be closed. Confined to the
/// attempt's thread.
final class JoinedCursor implements RangeCursor {
    private final Attempt attempt;

    /// Goes one pair beyond the limit, which only [#more] reads.
    private final Iterator<KeyValue> pairs;

    private long pairsLeft;

    JoinedCursor(Attempt attempt, RangeQuery query) {
        boolean isLimited = query.limit() != 0 && query.limit() != Long.MAX_VALUE;
        this.attempt = attempt;
        this.pairsLeft = isLimited ? query.limit() : Long.MAX_VALUE;
        this.pairs = new JoinedCalls(attempt)
                .range(query.limit(isLimited ? query.limit() + 1 : 0))
                .iterator();
    }

    @Override
    public long revision() {
        return attempt.revision();
    }

    @Override
    public boolean hasNext() {
        return pairsLeft > 0 && pairs.hasNext();
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the range has given all its pairs");
        }
        pairsLeft--;
        return pairs.next();
    }

    @Override
    public boolean more() {
        if (hasNext()) {
            throw new IllegalStateException("the range has not ended yet");
        }
        return pairs.hasNext();
    }

    @Override
    public Stream<KeyValue> stream() {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(this, Spliterator.ORDERED), false);
    }

    @Override
    public void close() {}
}
