package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Spliterators;
import java.util.function.Consumer;

/// Merges the stored keys of a span with what an attempt had written when the scan began. It reads
/// in pages, so it holds no cursor that would have to be closed. Confined to the attempt's thread.
final class RangeScan extends Spliterators.AbstractSpliterator<KeyValue> {
    private final Attempt attempt;
    private final Backend backend;
    private final Span span;
    private final boolean reverse;
    private final Pager pager;
    private final Deque<Write> own;
    private final Deque<KeyValue> page = new ArrayDeque<>();
    private Optional<Span> covered = Optional.empty();
    private long keysLeft;

    RangeScan(Attempt attempt, Span span, boolean reverse, boolean keysOnly, long limit) {
        super(Long.MAX_VALUE, ORDERED | NONNULL);
        this.attempt = attempt;
        this.backend = attempt.backend();
        this.span = span;
        this.reverse = reverse;
        this.keysLeft = limit;
        this.pager = new Pager(span, reverse, keysOnly);
        NavigableMap<byte[], Write> written = attempt.buffered(span);
        this.own = new ArrayDeque<>((reverse ? written.descendingMap() : written).values());
    }

    /// The part of the span on which the keys that were given out depend.
    Optional<Span> covered() {
        return covered;
    }

    @Override
    public boolean tryAdvance(Consumer<? super KeyValue> action) {
        attempt.checkUsable();
        while (keysLeft > 0) {
            if (page.isEmpty() && pager.hasMore()) {
                page.addAll(attempt.read(() -> pager.next(backend, keysLeft, own.size())));
            }
            if (page.isEmpty() && own.isEmpty()) {
                covered = Optional.of(span);
                return false;
            }
            Optional<KeyValue> next = take();
            if (next.isPresent()) {
                keysLeft--;
                covered = Optional.of(span.through(next.get().key().stored(), reverse));
                action.accept(next.get());
                return true;
            }
        }
        return false;
    }

    /// Passes the next key, and returns it unless the attempt has deleted it.
    private Optional<KeyValue> take() {
        if (!page.isEmpty()) {
            KeyVersion stored = page.getFirst().version();
            int order = own.isEmpty()
                    ? -1
                    : compare(stored.key().stored(), own.getFirst().key());
            if (order < 0) {
                attempt.reads().add(stored.key().stored(), stored.revision());
                return Optional.of(page.removeFirst());
            }
            if (order == 0) {
                page.removeFirst();
            }
        }
        return attempt.shown(own.removeFirst());
    }

    private int compare(byte[] one, byte[] other) {
        return reverse ? Arrays.compareUnsigned(other, one) : Arrays.compareUnsigned(one, other);
    }
}
