package dev.longboat.engine.internal.read;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Difference;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.View;
import dev.longboat.engine.internal.lsm.RangeCost;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes one page of a diff. Keys that were written again with the same value are left out.
/// Confined to one thread. Lifetime: borrows the read.
public final class Differences {
    private final ReadState read;
    private final ValueReader values;
    private final DiffQuery query;
    private final List<Difference> found = new ArrayList<>();

    public Differences(ReadState read, ValueReader values, DiffQuery query) {
        this.read = read;
        this.values = values;
        this.query = query;
    }

    /// Returns what differs in some parts of the query's keys between its first revision and `to`.
    public DiffPage between(List<KeyRange> parts, long to) throws IOException {
        parts.forEach(keys -> read.reach().checkKept(keys, Math.min(query.from(), to)));
        for (KeyRange keys : parts) {
            try (KeyCursor before = cursor(keys, query.from());
                    KeyCursor after = cursor(keys, to)) {
                compare(before, after);
            }
        }
        return page(to);
    }

    private KeyCursor cursor(KeyRange keys, long revision) throws IOException {
        return new RangeReader(read.owner().liveIndex(), read.set(), read.reader(View.at(revision)), values)
                .live(keys, Order.ASCENDING, RangeCost.FREE);
    }

    private void compare(KeyCursor befores, KeyCursor afters) throws IOException {
        Optional<KeyValue> before = next(befores);
        Optional<KeyValue> after = next(afters);
        while (!isFull() && (before.isPresent() || after.isPresent())) {
            int order = before.isEmpty()
                    ? 1
                    : after.isEmpty()
                            ? -1
                            : before.get().key().compareTo(after.get().key());
            add(order <= 0 ? before : Optional.empty(), order >= 0 ? after : Optional.empty());
            before = order <= 0 ? next(befores) : before;
            after = order >= 0 ? next(afters) : after;
        }
    }

    private static Optional<KeyValue> next(KeyCursor cursor) {
        return cursor.next() ? Optional.of(cursor.current()) : Optional.empty();
    }

    /// Returns what the revisions of a change have done in some parts of the query's keys.
    public DiffPage of(Revisions change, List<KeyRange> parts) throws IOException {
        for (KeyRange keys : parts) {
            WrittenKeys written =
                    new WrittenKeys(read, Undo.of(change).within(keys).skippingConflicts(), Long.MAX_VALUE);
            for (var key = written.next(); key.isPresent() && !isFull(); key = written.next()) {
                byte[] storedKey = key.get().storedKey();
                long before = change.spanOf(key.get().first()).orElseThrow().first() - 1;
                add(at(storedKey, before), at(storedKey, key.get().last()));
            }
        }
        return page(change.last());
    }

    private Optional<KeyValue> at(byte[] storedKey, long revision) throws IOException {
        VersionReader reader = read.reader(View.at(revision));
        Optional<KeyValue> pair = reader.find(storedKey).map(put -> values.pair(storedKey, put));
        if (pair.isEmpty()) {
            reader.checkRemembered(storedKey);
        }
        return pair;
    }

    private void add(Optional<KeyValue> before, Optional<KeyValue> after) throws IOException {
        Cancellation.check();
        boolean isSame = (before.isPresent() && after.isPresent())
                ? before.get().version().revision() == after.get().version().revision()
                        || StoredValue.haveSameBytes(StoredValue.of(before.get()), StoredValue.of(after.get()))
                : before.isEmpty() && after.isEmpty();
        if (!isSame) {
            found.add(new Difference(before, after));
        }
    }

    private boolean isFull() {
        return found.size() > query.limit();
    }

    private DiffPage page(long revision) {
        Optional<Key> next = isFull() ? Optional.of(found.removeLast().key()) : Optional.empty();
        return new DiffPage(found, revision, next.map(key -> query.startingAt(key, revision)));
    }
}
