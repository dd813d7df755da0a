package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads a span in pages that grow, and holds no cursor between them. Confined to one thread.
final class Pager {
    private static final int KEYS_FIRST = 128;
    private static final int KEYS_MAX = 4096;
    private static final int GROWTH = 4;
    private static final int BYTES_ENOUGH = 4 << 20;

    private final boolean reverse;
    private final boolean keysOnly;
    private Span rest;
    private boolean hasMore;
    private int pageKeys = KEYS_FIRST;

    Pager(Span span, boolean reverse, boolean keysOnly) {
        this.rest = span;
        this.hasMore = !span.isEmpty();
        this.reverse = reverse;
        this.keysOnly = keysOnly;
    }

    boolean hasMore() {
        return hasMore;
    }

    /// The keys that have not been read yet.
    Span rest() {
        return rest;
    }

    /// Reads the next page, which is empty only at the end.
    ///
    /// @param wanted the most keys that the caller will still use
    /// @param hidden the most keys that it will skip
    List<KeyValue> next(Backend backend, long wanted, int hidden) {
        return next(backend, wanted, hidden, Function.identity());
    }

    /// Like [#next(Backend, long, int)], and keeps only what a function makes of each pair.
    <R> List<R> next(Backend backend, long wanted, int hidden, Function<KeyValue, R> mapping) {
        int limit = (int) Math.min(wanted, pageKeys) + Math.min(hidden, pageKeys);
        List<R> page = new ArrayList<>();
        long bytes = 0;
        byte[] last = rest.from();
        try (Stream<KeyValue> stream = backend.range(rest, reverse, keysOnly, limit)) {
            Iterator<KeyValue> pairs = stream.iterator();
            while (bytes < BYTES_ENOUGH && pairs.hasNext()) {
                KeyValue pair = pairs.next();
                KeyVersion version = pair.version();
                last = version.key().stored();
                bytes += last.length + (keysOnly ? 0 : version.valueBytes());
                page.add(mapping.apply(pair));
            }
        }
        boolean full = bytes >= BYTES_ENOUGH;
        pageKeys = full ? page.size() : Math.min(pageKeys * GROWTH, KEYS_MAX);
        if (!page.isEmpty()) {
            rest = rest.beyond(last, reverse);
        }
        hasMore = (full || page.size() == limit) && !rest.isEmpty();
        return page;
    }
}
