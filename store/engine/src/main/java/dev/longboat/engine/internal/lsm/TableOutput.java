package dev.longboat.engine.internal.lsm;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.journal.Pointer;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.Table;
import dev.longboat.table.TableSummary;
import dev.longboat.table.TableWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A table file that is being written. Confined to one thread. Lifetime: owns the file until
/// closed. If the table was not finished by then, the file is deleted.
public final class TableOutput implements Closeable {
    private static final int ROW_OVERHEAD_BYTES = 8;

    private final Disk disk;
    private final Function<Stored.Scattered, List<Piece>> maps;
    private final TableWriter writer;
    private final long id;
    private final long run;
    private long bytes;
    private long shadowing;
    private long removals;
    private boolean finished;
    private byte[] lastKey = {};

    /// Where each row is encoded.
    private byte[] payload = {};

    /// The highest revision that a row of the last key has removed. As soon as one of its rows is
    /// no removal, this is the highest number.
    private long removedTo;

    /// @param maps reads the map of a large value
    public TableOutput(Disk disk, Function<Stored.Scattered, List<Piece>> maps, TableWriter writer, long id, long run) {
        this.disk = disk;
        this.maps = maps;
        this.writer = writer;
        this.id = id;
        this.run = run;
    }

    public long run() {
        return run;
    }

    /// The approximate size of the rows written so far.
    public long bytes() {
        return bytes;
    }

    /// The number of bytes that are in the file already.
    public long bytesWritten() {
        return writer.bytesWritten();
    }

    /// Adds a row after all others. One of the methods [#refer] must be told to which bytes of the
    /// journal the row refers.
    ///
    /// @param key an array that is not changed any more
    /// @param shadows whether an older row of the key remains, in this table or an older one
    /// @param reach that of the store, at least as new as the rows
    public void add(byte[] key, Change change, boolean shadows, Reach reach) throws IOException {
        Moment at = change.at();
        // The row may belong to an earlier life of its key, or be from before a corrected clock.
        if (reach.drops(key, at) || StoredKeys.isOwn(key)) {
            writer.clocksMayRise();
        }
        if (payload.length < RowCodec.bytesMax(change)) {
            payload = new byte[2 * RowCodec.bytesMax(change)];
        }
        int payloadBytes = RowCodec.encode(change, payload, 0);
        writer.add(key, at.revision(), at.ordinal(), at.stamp(), payload, payloadBytes);
        if (!shadows) {
            writer.isOldest();
        }
        bytes += key.length + payloadBytes + ROW_OVERHEAD_BYTES;
        shadowing += shadows ? 1 : 0;
        switch (change) {
            case Change.Put _ -> {}
            case Change.Removal _ -> removals++;
            case Change.Delete _ -> {
                if (isNewestLeft(key, at.revision())) {
                    writer.ends();
                }
            }
        }
        noteRemovals(key, change);
    }

    /// Whether all newer rows of a key in this table are removals that leave this change there.
    private boolean isNewestLeft(byte[] key, long revision) {
        return !Arrays.equals(key, lastKey) || revision > removedTo;
    }

    private void noteRemovals(byte[] key, Change change) {
        long to = change instanceof Change.Removal removal ? removal.to() : Long.MAX_VALUE;
        removedTo = Arrays.equals(key, lastKey) ? Math.max(removedTo, to) : to;
        lastKey = key;
    }

    /// Records to how many bytes the rows refer in each segment of the journal.
    public void refer(Map<Integer, Long> bytesPerSegment) {
        bytesPerSegment.forEach(writer::refers);
    }

    /// Records to which bytes of the journal a row refers. If its value is large, this reads the
    /// map of the value.
    public void refer(Change change) throws IOException {
        if (change instanceof Change.Put put) {
            refer(put.value());
        }
    }

    private void refer(Stored value) throws IOException {
        switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> {}
            case Stored.Framed framed -> refer(framed.pointer());
            case Stored.Scattered scattered -> refer(scattered);
            case Stored.Compressed compressed -> refer(compressed.bytes());
        }
    }

    /// Records the segments of a large value: that of its map, and those of its pieces. If the map
    /// is damaged, the value is lost, because nothing else tells where its pieces are.
    private void refer(Stored.Scattered scattered) throws IOException {
        refer(scattered.map());
        try {
            UnreadableException.unlessDamaged(() -> maps.apply(scattered)).forEach(piece -> refer(piece.pointer()));
        } catch (UnreadableException e) {
            if (!e.isRot()) {
                throw e;
            }
        }
    }

    private void refer(Pointer pointer) {
        writer.refers(pointer.segment(), pointer.length());
    }

    /// Completes the table and makes its file and name durable. No manifest lists it yet.
    ///
    /// @param horizon the horizon of the store by which rows were left out; 0 if none were
    public ManifestState.TableEntry finish(long horizon) throws IOException {
        TableSummary summary = writer.finish();
        disk.syncDirectory(TableFiles.DIRECTORY);
        finished = true;
        return new ManifestState.TableEntry(
                id,
                summary.fileBytes(),
                summary.rows(),
                summary.revisionMin(),
                summary.revisionMax(),
                summary.footerCrc32c(),
                run,
                horizon,
                new ManifestState.History(shadowing, removals));
    }

    @Override
    public void close() throws IOException {
        try {
            writer.close();
        } finally {
            if (!finished) {
                disk.delete(Table.nameOf(id));
            }
        }
    }
}
