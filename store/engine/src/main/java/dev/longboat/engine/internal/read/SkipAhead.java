package dev.longboat.engine.internal.read;

import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Helps a read of the past over keys that were written only later, of which there may be millions.
/// When the read has looked at some keys in vain, this finds the next one with a row that is old
/// enough. Blocks without such rows are not read.
///
/// The row proves nothing, because a removal may have taken it away since. So the read looks at all
/// rows of the key, as usual. If skips do not lead far, they become rare.
///
/// Confined to one thread at a time. Lifetime: its creator holds the set until this is closed.
final class SkipAhead implements AutoCloseable {
    private static final int IN_VAIN_MIN = 2;
    private static final int IN_VAIN_MAX = 64;

    private final RowSource set;
    private final Interest interest;
    private final long revision;
    private final boolean isPast;
    private final byte[] to;

    /// A cursor over the rows that are old enough, and a few others; null before the first skip.
    private @Nullable RowCursor older;

    private int inVain;

    /// How many keys are looked at in vain before the next skip.
    private int inVainMax = IN_VAIN_MIN;

    /// @param interest the rows that matter to the read
    /// @param to the first key after the range that is read
    SkipAhead(RowSource set, VersionReader reader, Interest interest, byte[] to) {
        this.set = set;
        this.revision = reader.revisionMax();
        this.interest = interest.upTo(revision);
        this.isPast = revision < reader.began();
        this.to = to;
    }

    /// Notes that a key was looked at.
    ///
    /// @param isInVain whether it has shown nothing
    void looked(boolean isInVain) {
        inVain = isInVain ? inVain + 1 : 0;
    }

    /// Moves a cursor that stands on the newest row of a key. It goes on to the newest row of the
    /// next key that may matter, if it is time for a skip and that is another key.
    void from(RowCursor rows) throws IOException {
        if (!isPast || inVain < inVainMax || !isWithin(rows)) {
            return;
        }
        inVain = 0;
        byte[] here = rows.key().clone();
        byte[] next = next(here);
        if (Arrays.equals(next, here)) {
            inVainMax = Math.min(2 * inVainMax, IN_VAIN_MAX);
        } else {
            inVainMax = IN_VAIN_MIN;
            rows.seek(next, Long.MAX_VALUE);
        }
    }

    /// Returns the first key from this one on that has an old row. If there is none in the range,
    /// returns a place after it.
    private byte[] next(byte[] key) throws IOException {
        RowCursor rows = older == null ? set.cursor(interest) : older;
        older = rows;
        rows.seek(key, revision);
        while (isWithin(rows) && rows.revision() > revision) {
            CatchUp.skip(rows, rows.key().clone(), revision);
        }
        return isWithin(rows) ? rows.key() : to;
    }

    private boolean isWithin(RowCursor rows) {
        return rows.valid() && Arrays.compareUnsigned(rows.key(), to) < 0;
    }

    @Override
    public void close() {
        if (older != null) {
            older.close();
        }
    }
}
