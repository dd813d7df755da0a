package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A cursor over the rows of a table set. Confined to one thread at a time. Lifetime: its
/// creator holds the set until the cursor is closed.
public final class ScanCursor implements SteppingCursor {
    /// The number of rows of one key that are stepped over before the cursor seeks the next key.
    private static final int STEPS_MAX = 16;

    private final RowCursor rows;
    private final SkipAhead skipAhead;
    private final VersionReader reader;
    private final Choice choice;
    private final ValueReader values;
    private final byte[] from;
    private final byte[] to;
    private final Order order;
    private byte @Nullable [] key;
    private Optional<Change.Put> found = Optional.empty();

    /// The pair at the cursor, made when it is first asked for. A caller who only counts needs
    /// none.
    private @Nullable KeyValue current;

    private boolean ended;

    /// How many keys in a row have shown nothing.
    private long hidden;

    /// Whether a descending cursor has already stepped to the row before those of [#key].
    private boolean isBeforeKey;

    /// Why a read has failed, if one has. The rows then have no position, as at their end.
    private @Nullable StoreException failure;

    /// What the cursor shows of each key.
    ///
    /// @param interest the rows that are needed for this
    /// @param maySkipAhead whether nothing is shown of keys that have no row up to the read's
    ///     revision
    private record Choice(Interest interest, boolean maySkipAhead, Chooser chooser) {}

    /// Chooses which version of a key the cursor shows. It shows no key of which none is chosen.
    @FunctionalInterface
    private interface Chooser {
        /// @param rows stands on the first row of the key that is not above the read's beginning
        Optional<Change.Put> of(RowCursor rows, byte[] storedKey) throws IOException;
    }

    /// Returns a cursor over the keys that the reader sees alive.
    public static ScanCursor live(RowSource set, VersionReader reader, ValueReader values, KeyRange range, Order order)
            throws IOException {
        Choice choice = new Choice(reader.living(), reader.isSilent(), reader::decide);
        return new ScanCursor(set, reader, choice, values, range, order);
    }

    /// Returns a cursor like [#live] that leaves out keys of which the reader cannot know whether
    /// they existed.
    public static ScanCursor liveUnlessForgotten(
            RowSource set, VersionReader reader, ValueReader values, KeyRange range, Order order) throws IOException {
        Choice choice = new Choice(reader.living(), true, reader::seen);
        return new ScanCursor(set, reader, choice, values, range, order);
    }

    /// Returns a cursor like [#liveUnlessForgotten] whose [#look()] stops at every key that has a
    /// row.
    public static ScanCursor allKeys(
            RowSource set, VersionReader reader, ValueReader values, KeyRange range, Order order) throws IOException {
        return new ScanCursor(set, reader, new Choice(Interest.ALL, false, reader::seen), values, range, order);
    }

    /// Returns a cursor over the keys of which any version can be seen, whether they are alive or
    /// deleted. It stands on the newest version of each.
    static ScanCursor liveOrDeleted(RowSource set, VersionReader reader, ValueReader values, KeyRange range)
            throws IOException {
        Choice choice = new Choice(Interest.ALL, false, reader::newestVersion);
        return new ScanCursor(set, reader, choice, values, range, Order.ASCENDING);
    }

    private ScanCursor(
            RowSource set, VersionReader reader, Choice choice, ValueReader values, KeyRange range, Order order)
            throws IOException {
        this.rows = set.cursor(choice.interest());
        this.reader = reader;
        this.choice = choice;
        this.values = values;
        this.from = range.storedFrom();
        this.to = range.storedTo();
        this.order = order;
        this.skipAhead = new SkipAhead(set, reader, choice.interest(), to);
    }

    @Override
    public boolean look() {
        found = Optional.empty();
        current = null;
        if (failure != null) {
            throw failure;
        }
        try {
            ended = ended || !moveToKey();
            if (!ended) {
                isBeforeKey = order == Order.DESCENDING && hidden >= STEPS_MAX && stepsBackOverEnded();
                found = isBeforeKey ? Optional.empty() : decide();
                hidden = found.isEmpty() ? hidden + 1 : 0;
                skipAhead.looked(choice.maySkipAhead() && found.isEmpty());
            }
            return !ended;
        } catch (IOException e) {
            failure = Failures.ofRead(e);
            throw failure;
        }
    }

    @Override
    public boolean isShown() {
        return found.isPresent();
    }

    @Override
    public long valueBytes() {
        return found.orElseThrow().value().length();
    }

    @Override
    public KeyValue current() {
        if (current == null) {
            current = values.pair(
                    place(), found.orElseThrow(() -> new IllegalStateException("the cursor stands on no key")));
        }
        return current;
    }

    @Override
    public Key key() {
        return Key.ofStored(place());
    }

    @Override
    public void close() {
        rows.close();
        skipAhead.close();
    }

    /// Moves to the rows of the next key in order.
    ///
    /// @return false when there is no further key in the range
    private boolean moveToKey() throws IOException {
        return switch (order) {
            case ASCENDING -> {
                if (key == null) {
                    rows.seek(from, Long.MAX_VALUE);
                } else {
                    skipRowsOf(key, rows);
                }
                skipAhead.from(rows);
                key = rows.valid() ? rows.key() : null;
                yield key != null && Arrays.compareUnsigned(key, to) < 0;
            }
            case DESCENDING -> {
                if (!isBeforeKey) {
                    rows.seekBefore(key == null ? to : key, Long.MAX_VALUE);
                }
                key = rows.valid() ? rows.key() : null;
                yield key != null && Arrays.compareUnsigned(key, from) >= 0;
            }
        };
    }

    /// Moves a cursor to the rows of the next key.
    public static void skipRowsOf(byte[] past, RowCursor rows) throws IOException {
        for (int steps = 0; rows.valid() && Arrays.equals(rows.key(), past); steps++) {
            if (steps == STEPS_MAX) {
                rows.seek(Arrays.copyOf(past, past.length + 1), Long.MAX_VALUE);
                return;
            }
            rows.next();
        }
    }

    /// Steps back over the rows of the key, and returns whether they are few and it has ended.
    /// Among many such keys, this spares a descending cursor two seeks for each.
    private boolean stepsBackOverEnded() throws IOException {
        for (int steps = 0; steps < STEPS_MAX && reader.seesOneRevision(); steps++) {
            Change change = VersionReader.changeAt(rows);
            rows.previous();
            if (!rows.valid() || !Arrays.equals(rows.key(), key)) {
                return change instanceof Change.Delete
                        && change.at().revision() <= reader.revisionMax()
                        && reader.isDecidedByFirst(change);
            }
        }
        return false;
    }

    private Optional<Change.Put> decide() throws IOException {
        byte[] at = place();
        if (order == Order.DESCENDING || rows.revision() > reader.began()) {
            rows.seek(at, reader.began());
        }
        return choice.chooser().of(rows, at);
    }

    private byte[] place() {
        if (key == null) {
            throw new IllegalStateException("the cursor stands on no key");
        }
        return key;
    }
}
