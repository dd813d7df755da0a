package dev.longboat.upgrade;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.table.TableWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Copies old rows into one new table, and their values into the new journal. Compressed bytes stay
/// as they are. Confined to one thread.
final class TableCopy implements SortedRows.Visitor {
    private final TableWriter table;
    private final OldValues oldValues;
    private final ValueWriter newValues;
    private final Progress progress;
    private byte[] lastKey = {};
    private long shadowing;
    private long removals;

    TableCopy(TableWriter table, OldValues oldValues, ValueWriter newValues, Progress progress) {
        this.table = table;
        this.oldValues = oldValues;
        this.newValues = newValues;
        this.progress = progress;
    }

    @Override
    public void row(byte[] key, Change old) throws IOException {
        Change change = withCopiedValue(key, TimeRows.upgraded(key, old));
        Moment at = change.at();
        long before = table.bytes();
        table.add(key, at.revision(), at.ordinal(), at.stamp(), ByteBuffer.wrap(RowCodec.encode(change)));
        if (change instanceof Change.Delete && !Arrays.equals(key, lastKey)) {
            table.ends();
        }
        if (at.previousRevision() == 0) {
            table.isOldest();
        } else {
            shadowing++;
        }
        removals += change instanceof Change.Removal ? 1 : 0;
        lastKey = key;
        progress.add(table.bytes() - before);
    }

    /// An estimate of what merges may leave out of the rows so far, as a flush makes it.
    ManifestState.History history() {
        return new ManifestState.History(shadowing, removals);
    }

    private Change withCopiedValue(byte[] key, Change change) throws IOException {
        if (!(change instanceof Change.Put put)) {
            return change;
        }
        try {
            return new Change.Put(put.at(), put.createRevision(), put.version(), put.lease(), copy(put.value()));
        } catch (DamagedFileException e) {
            return oldValues.substitute(key, put, e);
        }
    }

    private Stored copy(Stored value) throws IOException {
        return newValues.copy(value, oldValues::read, pointer -> {
            table.refers(pointer.segment(), pointer.length());
            progress.add(pointer.length());
        });
    }
}
