package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the versions of keys that the index has listed. Where their rows lie close together it
/// steps from one to the next. Where many dead rows lie between them it looks each key up, which
/// costs the same however many there are. It tries to step now and then, with exponential backoff.
///
/// Confined to one thread at a time. Lifetime: its creator holds the set until this is closed.
final class ListedCursor implements SteppingCursor {
    /// A lookup costs about as much as this many steps.
    private static final int STEPS_MAX = 8;

    private static final int LOOKUPS_MIN = 4;

    private final RowSource set;
    private final VersionReader reader;
    private final ValueReader values;
    private final Iterator<byte[]> keys;

    private @Nullable RowCursor rows;

    /// Whether the last key was read through [#rows].
    private boolean isStepping;

    private int lookupsLeft;
    private int backoff = LOOKUPS_MIN;
    private byte[] key = {};
    private Optional<Change.Put> found = Optional.empty();
    private @Nullable KeyValue current;

    ListedCursor(RowSource set, VersionReader reader, ValueReader values, List<byte[]> keys, Order order) {
        this.set = set;
        this.reader = reader;
        this.values = values;
        this.keys = keys.iterator();
        this.lookupsLeft = order == Order.ASCENDING ? LOOKUPS_MIN : keys.size();
    }

    @Override
    public boolean look() {
        found = Optional.empty();
        current = null;
        if (!keys.hasNext()) {
            return false;
        }
        key = keys.next();
        try {
            found = lookupsLeft-- > 0 ? reader.find(key) : step();
            return true;
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private Optional<Change.Put> step() throws IOException {
        RowCursor cursor = rows == null ? set.cursor() : rows;
        rows = cursor;
        if (!isStepping) {
            cursor.seek(key, reader.began());
        }
        for (int steps = 0; isBeforeKey(cursor); steps++) {
            if (steps == STEPS_MAX) {
                isStepping = false;
                backoff *= 4;
                lookupsLeft = backoff;
                return reader.find(key);
            }
            cursor.next();
        }
        backoff = isStepping ? Math.max(LOOKUPS_MIN, backoff - 1) : backoff;
        isStepping = true;
        return reader.seen(cursor, key);
    }

    private boolean isBeforeKey(RowCursor cursor) {
        if (!cursor.valid()) {
            return false;
        }
        int order = Arrays.compareUnsigned(cursor.key(), key);
        return order < 0 || (order == 0 && cursor.revision() > reader.began());
    }

    @Override
    public boolean isShown() {
        return found.isPresent();
    }

    @Override
    public Key key() {
        return Key.ofStored(key);
    }

    @Override
    public long valueBytes() {
        return found.orElseThrow().value().length();
    }

    @Override
    public KeyValue current() {
        if (current == null) {
            current =
                    values.pair(key, found.orElseThrow(() -> new IllegalStateException("the cursor stands on no key")));
        }
        return current;
    }

    @Override
    public void close() {
        if (rows != null) {
            rows.close();
        }
    }
}
