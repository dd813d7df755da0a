package dev.longboat.rows;

import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Optional;

/// Where a read finds rows: the tables of a moment, perhaps with a limit on how many are looked at.
/// Safe for concurrent use, unless the implementation says otherwise.
public interface RowSource {
    /// Returns the newest change of a key at or before a revision.
    Optional<Change> find(byte[] storedKey, long revision) throws IOException;

    /// Returns a cursor over the rows of interest. It may meet other rows too.
    RowCursor cursor(Interest interest) throws IOException;

    default RowCursor cursor() throws IOException {
        return cursor(Interest.ALL);
    }
}
