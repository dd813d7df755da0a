package dev.longboat.cli.verbs.imports;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.internal.Update;
import dev.longboat.cli.source.KeySource;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The pairs of an export, and the ends that leases of other sites give them. It reads ahead, so
/// that one call asks for the ends of many. Confined to one thread.
final class EndingPairs implements Iterator<KeyValue> {
    private static final int AHEAD_MAX = 1000;
    private static final int AHEAD_BYTES_MAX = 256 << 10;

    private final KeySource source;
    private final Iterator<KeyValue> pairs;
    private final Deque<KeyValue> ahead = new ArrayDeque<>();
    private Map<KeyVersion, Instant> ends = Map.of();

    EndingPairs(KeySource source, Iterator<KeyValue> pairs) {
        this.source = source;
        this.pairs = pairs;
    }

    @Override
    public boolean hasNext() {
        return !ahead.isEmpty() || pairs.hasNext();
    }

    @Override
    public KeyValue next() {
        if (ahead.isEmpty()) {
            KeyValue first = pairs.next();
            if (!Update.mayHaveBrought(first.version())) {
                return first;
            }
            readAhead(first);
        }
        return ahead.removeFirst();
    }

    private void readAhead(KeyValue first) {
        ahead.add(first);
        for (long bytes = bytes(first); bytes < AHEAD_BYTES_MAX && ahead.size() < AHEAD_MAX && pairs.hasNext(); ) {
            ahead.add(pairs.next());
            bytes += bytes(ahead.getLast());
        }
        List<KeyVersion> versions = ahead.stream().map(KeyValue::version).toList();
        ends = source.endsElsewhere(versions);
    }

    private static long bytes(KeyValue pair) {
        return pair.key().size() + (pair.value().isLoaded() ? pair.value().size() : 0);
    }

    /// Returns the end of the version that came last, if a lease of another site holds it.
    Optional<Instant> endElsewhere(KeyVersion version) {
        return Optional.ofNullable(ends.get(version));
    }
}
