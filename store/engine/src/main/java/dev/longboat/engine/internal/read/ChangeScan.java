package dev.longboat.engine.internal.read;

import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Finds the changes of some revisions among the rows of a range, in the order of their keys.
///
/// The rows of visible revisions never change. So the scan may pause between two rows, and continue
/// with the table set that is current by then. Tables without a row that is new enough are not
/// opened. Confined to one thread at a time.
public final class ChangeScan {
    /// Takes changes, in any order.
    interface Sink {
        /// Returns the last revision whose changes are wanted. It may fall, but never rises.
        long through();

        /// Takes a change.
        ///
        /// @param storedKey in an array that must not be changed
        /// @param row a [RowCopy]
        void add(long revision, int subRevision, byte[] storedKey, byte[] row);
    }

    /// Is shown each key that the scan comes to, or goes on with after a pause.
    @FunctionalInterface
    public interface Check {
        Check NONE = (_, _) -> {};

        /// Throws if the key ends the scan.
        ///
        /// @param newest the newest change of the key; null after a pause
        void key(byte[] storedKey, @Nullable Change newest) throws IOException;
    }

    private final byte[] to;
    private final long from;
    private final boolean copiesRows;

    /// The key at which the scan continues.
    private byte[] key;

    private long revision = Long.MAX_VALUE;

    /// Whether the next row is the newest one of [#key].
    private boolean isAtNewest = true;

    /// Whether the rows of [#key] are copied, which its newest row decides.
    private boolean copiesKey;

    /// @param from the first revision whose changes are wanted
    /// @param copiesRows whether changes come with their rows, for data that never had a removal
    ChangeScan(Watcher watcher, long from, boolean copiesRows) {
        this.copiesRows = copiesRows;
        this.key = watcher.from();
        this.to = watcher.to();
        this.from = from;
    }

    /// Returns the memory that the scan keeps while it pauses.
    int bytes() {
        return key.length;
    }

    /// Looks at up to `rowsMax` more rows.
    ///
    /// @return whether the scan is done
    boolean step(RowSource set, int rowsMax, Sink sink, Check check) throws IOException {
        if (!isAtNewest) {
            check.key(key, null);
        }
        try (RowCursor rows = set.cursor(Interest.changedFrom(from))) {
            rows.seek(key, revision);
            for (int looked = 0; rows.valid() && Arrays.compareUnsigned(rows.key(), to) < 0; looked++) {
                if (!Arrays.equals(key, rows.key())) {
                    key = rows.key().clone();
                    isAtNewest = true;
                }
                if (looked == rowsMax) {
                    revision = rows.revision();
                    return false;
                }
                if (isAtNewest && !check.equals(Check.NONE)) {
                    check.key(key, VersionReader.changeAt(rows));
                }
                look(rows, sink);
            }
        }
        return true;
    }

    private void look(RowCursor rows, Sink sink) throws IOException {
        if (isAtNewest) {
            isAtNewest = false;
            copiesKey = copiesRows
                    && StoredKeys.isData(key)
                    && VersionReader.changeAt(rows).at().removalRevision() == 0;
        }
        if (rows.revision() > sink.through()) {
            CatchUp.skip(rows, key, sink.through());
        } else if (rows.revision() < from) {
            CatchUp.skip(rows, Arrays.copyOf(key, key.length + 1), Long.MAX_VALUE);
        } else {
            Change change = VersionReader.changeAt(rows);
            byte[] row = copiesKey ? RowCopy.of(rows, change) : RowCopy.NONE;
            sink.add(rows.revision(), change.at().subRevision(), key, row);
            rows.next();
        }
    }
}
