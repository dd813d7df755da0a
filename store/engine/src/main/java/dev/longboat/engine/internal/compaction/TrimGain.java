package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.rows.Change;
import dev.longboat.rows.Stored;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;

/// Estimates what a trim would free, from the rows that it would hide. Holds no state.
final class TrimGain {
    private TrimGain() {}

    /// Whether a trim to a revision frees at least this many bytes. It reads rows until that is
    /// certain. Damage that hides the answer counts as no.
    static boolean reaches(TableSet set, long revision, long bytes) throws IOException {
        return UnreadableException.orIfDamaged(() -> hiddenBytes(set, revision, bytes) >= bytes, false);
    }

    private static long hiddenBytes(TableSet set, long revision, long enough) throws IOException {
        long bytes = 0;
        byte[] lastKey = {};
        try (RowCursor rows = set.cursor(Interest.ALL, table -> table.table().scan())) {
            for (rows.seekFirst(); rows.valid() && bytes < enough; rows.next()) {
                if (rows.revision() > revision) {
                    continue;
                }
                if (Arrays.equals(lastKey, rows.key())) {
                    bytes += lastKey.length + rows.payload().remaining();
                    if (VersionReader.changeAt(rows) instanceof Change.Put put) {
                        Stored place = Stored.bytesOf(put.value());
                        bytes += place instanceof Stored.Inline ? 0 : place.length();
                    }
                } else {
                    lastKey = rows.key().clone();
                }
            }
        }
        return bytes;
    }
}
