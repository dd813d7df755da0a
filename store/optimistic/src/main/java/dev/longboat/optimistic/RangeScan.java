package dev.longboat.optimistic;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Merges the stored keys of a span with what an attempt had written when the scan began. It reads
/// in pages, so it holds no cursor that would have to be closed. Confined to the attempt's thread.
final class RangeScan<P> extends Spliterators.AbstractSpliterator<P> {
    private static final int PAGE_KEYS_FIRST = 128;
    private static final int PAGE_KEYS_MAX = 4096;
    private static final int PAGE_GROWTH = 4;
    private static final int PAGE_BYTES_ENOUGH = 4 << 20;

    private final Attempt<P> attempt;
    private final Backend<P> backend;
    private final Span span;
    private final boolean reverse;
    private final boolean keysOnly;
    private final Deque<Write> own;
    private final Deque<P> page = new ArrayDeque<>();
    private Optional<Span> unfetched;
    private Optional<Span> covered = Optional.empty();
    private int pageKeys = PAGE_KEYS_FIRST;
    private long keysLeft;

    RangeScan(Attempt<P> attempt, Span span, boolean reverse, boolean keysOnly, long limit) {
        super(Long.MAX_VALUE, ORDERED | NONNULL);
        this.attempt = attempt;
        this.backend = attempt.backend();
        this.span = span;
        this.reverse = reverse;
        this.keysOnly = keysOnly;
        this.keysLeft = limit;
        this.unfetched = Optional.of(span);
        NavigableMap<byte[], Write> written = span.slice(attempt.writes());
        this.own = new ArrayDeque<>((reverse ? written.descendingMap() : written).values());
    }

    /// The part of the span on which the keys that were given out depend.
    Optional<Span> covered() {
        return covered;
    }

    @Override
    public boolean tryAdvance(Consumer<? super P> action) {
        attempt.checkUsable();
        while (keysLeft > 0) {
            if (page.isEmpty()) {
                unfetched = unfetched.flatMap(rest -> attempt.read(() -> fetch(rest)));
            }
            if (page.isEmpty() && own.isEmpty()) {
                covered = Optional.of(span);
                return false;
            }
            Optional<P> next = take();
            if (next.isPresent()) {
                keysLeft--;
                covered = Optional.of(span.through(backend.version(next.get()).key(), reverse));
                action.accept(next.get());
                return true;
            }
        }
        return false;
    }

    /// Passes the next key, and returns it unless the attempt has deleted it.
    private Optional<P> take() {
        if (!page.isEmpty()) {
            Backend.Version stored = backend.version(page.getFirst());
            int order =
                    own.isEmpty() ? -1 : compare(stored.key(), own.getFirst().key());
            if (order < 0) {
                attempt.reads().add(stored.key(), stored.revision());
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

    /// Fills the page, and returns what is left to fetch after it.
    private Optional<Span> fetch(Span rest) {
        int limit = (int) Math.min(keysLeft, pageKeys) + Math.min(own.size(), pageKeys);
        List<P> fetched = new ArrayList<>();
        long bytes = 0;
        try (Stream<P> stream = backend.range(rest, reverse, keysOnly, limit)) {
            Iterator<P> pairs = stream.iterator();
            while (bytes < PAGE_BYTES_ENOUGH && pairs.hasNext()) {
                fetched.add(pairs.next());
                bytes += keysOnly ? 0 : backend.version(fetched.getLast()).valueBytes();
            }
        }
        page.addAll(fetched);
        boolean full = bytes >= PAGE_BYTES_ENOUGH;
        pageKeys = full ? page.size() : Math.min(pageKeys * PAGE_GROWTH, PAGE_KEYS_MAX);
        return full || page.size() == limit
                ? Optional.of(rest.beyond(backend.version(page.getLast()).key(), reverse))
                        .filter(left -> !left.isEmpty())
                : Optional.empty();
    }
}
