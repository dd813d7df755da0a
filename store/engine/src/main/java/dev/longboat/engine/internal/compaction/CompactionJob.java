package dev.longboat.engine.internal.compaction;

import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TableOutput;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.MergingCursor;
import dev.longboat.table.RowCursor;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Does one merge: reads the rows of some tables in order, leaves out those that no read can see
/// any more, moves values out of victims, and writes the remaining rows to new tables. Nothing
/// refers to the new tables yet when it is done. Confined to the store-compaction thread.
///
/// Lifetime: the caller holds the inputs. If the job fails, it deletes what it has written.
final class CompactionJob {
    private final Compaction compaction;
    private final TableFiles files;
    private final Reach reach;
    private final boolean isSite;
    private final HistoryFilter.Above above;
    private final OwnRows own;
    private final Relocation relocation;
    private final Deque<byte[]> borders;
    private final long tableBytesMax;
    private final SpaceGuard.Promise room;
    private final Pace pace;

    private final List<ManifestState.TableEntry> written = new ArrayList<>();
    private OptionalLong run;
    private @Nullable TableOutput output;
    private byte[] lastKey = {};

    /// How much of the open table's file the room no longer includes.
    private long bytesNoted;

    /// @param reach how far back the reads that see the result can look at most
    /// @param borders the keys at which a new table is begun
    /// @param room is told what has been written
    CompactionJob(
            Compaction compaction,
            TableFiles files,
            Reach reach,
            boolean isSite,
            HistoryFilter.Above above,
            OwnRows own,
            Relocation relocation,
            NavigableSet<byte[]> borders,
            long tableBytesMax,
            SpaceGuard.Promise room,
            Pace pace) {
        this.compaction = compaction;
        this.files = files;
        this.reach = reach;
        this.isSite = isSite;
        this.above = above;
        this.own = own;
        this.relocation = relocation;
        this.borders = new ArrayDeque<>(borders);
        this.tableBytesMax = tableBytesMax;
        this.room = room;
        this.pace = pace;
        this.run = compaction.run();
    }

    /// Runs the merge.
    ///
    /// @return the new tables, whose files and names are durable
    /// @throws UnreadableException when an input is damaged, or holds rows that make no sense
    List<ManifestState.TableEntry> run() throws IOException {
        HistoryFilter.Sink sink = this::write;
        HistoryFilter.Sink moving = (key, change, shadows) -> relocation.row(key, change, shadows, sink);
        try (RowCursor rows = rows()) {
            HistoryFilter filter = new HistoryFilter(reach, compaction.bottom(), isSite, above, moving);
            UnreadableException.Action next = rows::next;
            UnreadableException.runUnlessDamaged(rows::seekFirst);
            for (; rows.valid(); UnreadableException.runUnlessDamaged(next)) {
                Change change = VersionReader.changeAt(rows);
                if (StoredKeys.isOwn(rows.key())) {
                    own.row(rows.key(), change, sink);
                } else {
                    own.end(sink); // The store's own rows come before all others.
                    filter.row(rows.key(), change);
                }
                pace.spend(rows.key().length + RowCodec.bytesAbout(change));
            }
            own.end(sink);
            filter.end();
            relocation.finish(sink);
            finishTable();
            return written;
        } catch (IOException | StoreException e) {
            discard(e);
            throw e;
        } catch (RuntimeException e) {
            discard(e);
            throw new UnreadableException(e);
        }
    }

    private RowCursor rows() throws IOException {
        List<RowCursor> inputs = new ArrayList<>();
        for (LiveTable table : compaction.inputs()) {
            inputs.add(table.table().scan());
        }
        return new MergingCursor(inputs);
    }

    /// Writes a row. A new table is begun when this one is full, and at each border. That is always
    /// between two keys, because no two tables of a run may hold the same key.
    private void write(byte[] key, Change change, boolean shadows) throws IOException {
        boolean isFull = output != null && output.bytes() >= tableBytesMax && !Arrays.equals(key, lastKey);
        if (passesBorder(key) || isFull) {
            finishTable();
        }
        if (output == null) {
            output = run.isPresent() ? files.create(run.getAsLong()) : files.create();
            run = OptionalLong.of(output.run());
        }
        output.add(key, change, shadows, reach);
        output.refer(change);
        note(output.bytesWritten());
        lastKey = key;
    }

    private boolean passesBorder(byte[] key) {
        int before = borders.size();
        while (!borders.isEmpty() && Arrays.compareUnsigned(borders.getFirst(), key) <= 0) {
            borders.removeFirst();
        }
        return borders.size() < before;
    }

    private void note(long bytesWritten) {
        if (bytesWritten > bytesNoted) {
            room.written(bytesWritten - bytesNoted);
            bytesNoted = bytesWritten;
        }
    }

    private void finishTable() throws IOException {
        TableOutput done = output;
        output = null;
        if (done != null) {
            try (Closeable _ = done) {
                ManifestState.TableEntry entry = done.finish(reach.horizon());
                written.add(entry);
                note(entry.fileBytes());
                bytesNoted = 0;
            }
        }
    }

    private void discard(Exception cause) {
        try {
            if (output != null) {
                output.close();
            }
            for (ManifestState.TableEntry entry : written) {
                files.discard(entry.id());
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
