package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Moves values out of segments that are to be deleted. Many values are read at once, neighbours
/// together. They are verified, and appended to the journal again as extents in the order of their
/// keys. Rows wait until the new places of their values are durable, and are then passed on in
/// order. A value that cannot be read stays where it is and is reported.
///
/// Confined to the store-compaction thread.
final class Relocation {
    /// How many rows may wait at once, and how many bytes their keys may have.
    private static final int ROWS_MAX = 32 << 10;

    private static final long KEY_BYTES_MAX = 8 << 20;

    private final Set<Integer> victims;
    private final ValueReader values;
    private final DamagedFiles damaged;
    private final Writer writer;
    private final SpaceGuard.Promise room;
    private final Pace pace;
    private final long upload;
    private final int extentBytes;
    private final int movableBytesMax;
    private final long batchBytes;

    private final List<Waiting> waiting = new ArrayList<>();
    private long waitingKeyBytes;
    private long waitingValueBytes;
    private int pieces;

    /// @param leaving where the value lies now if it must move; empty when it stays
    private record Waiting(byte[] key, Change change, boolean shadows, Optional<Pointer> leaving) {
        Waiting staying() {
            return new Waiting(key, change, shadows, Optional.empty());
        }
    }

    /// @param victims the segments that values leave
    /// @param room is told of every extent
    /// @param upload the id under which the extents are written, which belongs to no uploaded value
    Relocation(
            Set<Integer> victims,
            ValueReader values,
            DamagedFiles damaged,
            Writer writer,
            SpaceGuard.Promise room,
            Pace pace,
            long upload,
            StoreOptions options) {
        this.victims = victims;
        this.values = values;
        this.damaged = damaged;
        this.writer = writer;
        this.room = room;
        this.pace = pace;
        this.upload = upload;
        this.extentBytes = options.extentBytes();
        this.movableBytesMax = options.frameBytesMax() - EntryLog.EXTENT_HEAD_BYTES;
        // Half is for the values that were read, half for their copies on the way to the journal.
        this.batchBytes = new MemoryBudget(options.memoryBytes()).movingBytes() / 2;
    }

    /// Passes a row on, now or later, when its value has left the victims.
    void row(byte[] key, Change change, boolean shadows, HistoryFilter.Sink sink) throws IOException {
        if (change instanceof Change.Put put
                && put.value() instanceof Stored.Scattered scattered
                && leaves(key, put, scattered)) {
            flush(sink);
            sink.row(key, withValue(put, movedIfReadable(key, put, scattered)), shadows);
            return;
        }
        Optional<Pointer> leaving = leaving(change);
        if (waiting.isEmpty() && leaving.isEmpty()) {
            sink.row(key, change, shadows);
            return;
        }
        waiting.add(new Waiting(key, change, shadows, leaving));
        waitingKeyBytes += key.length;
        waitingValueBytes += leaving.map(Pointer::length).orElse(0);
        if (waiting.size() >= ROWS_MAX || waitingKeyBytes >= KEY_BYTES_MAX || waitingValueBytes >= batchBytes) {
            flush(sink);
        }
    }

    /// Passes on all waiting rows, and has a mark written that vouches for the moved values. After
    /// this, a table may refer to them.
    void finish(HistoryFilter.Sink sink) throws IOException {
        flush(sink);
        if (pieces > 0) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            writer.proposeOwn(new Proposal.SyncMark(done));
            writer.awaitOwn(done);
        }
    }

    private Optional<Pointer> leaving(Change change) {
        return change instanceof Change.Put put
                        && Stored.bytesOf(put.value()) instanceof Stored.Framed(Pointer pointer)
                        && leaves(pointer)
                ? Optional.of(pointer)
                : Optional.empty();
    }

    /// Whether bytes lie in a victim and must move. Bytes that fit into no frame stay where they
    /// are. They were written when frames were longer.
    private boolean leaves(Pointer bytes) {
        return victims.contains(bytes.segment()) && bytes.length() <= movableBytesMax;
    }

    /// Passes on all waiting rows.
    private void flush(HistoryFilter.Sink sink) throws IOException {
        List<byte[]> read = read();
        Iterator<Pointer> places = moved(leaving(), read).iterator();
        for (Waiting row : waiting) {
            Change change = row.change();
            if (row.leaving().isPresent() && change instanceof Change.Put put) {
                Stored.Framed moved = new Stored.Framed(places.next());
                change = withValue(
                        put, put.value() instanceof Stored.Compressed compressed ? compressed.at(moved) : moved);
            }
            sink.row(row.key(), change, row.shadows());
        }
        waiting.clear();
        waitingKeyBytes = 0;
        waitingValueBytes = 0;
    }

    private List<Pointer> leaving() {
        return waiting.stream().flatMap(row -> row.leaving().stream()).toList();
    }

    /// Reads the values that must move. If they cannot all be read, each one is tried, and the
    /// unreadable ones stay where they are.
    private List<byte[]> read() throws IOException {
        try {
            return UnreadableException.unlessDamaged(() -> values.readAllOnce(leaving()));
        } catch (UnreadableException _) {
            for (ListIterator<Waiting> rows = waiting.listIterator(); rows.hasNext(); ) {
                Waiting row = rows.next();
                if (row.leaving().isPresent() && !isReadable(row, row.leaving().get())) {
                    rows.set(row.staying());
                }
            }
            return UnreadableException.unlessDamaged(() -> values.readAllOnce(leaving()));
        }
    }

    private boolean isReadable(Waiting row, Pointer pointer) throws IOException {
        try {
            byte[] _ = UnreadableException.unlessDamaged(() -> values.readOnce(pointer));
            return true;
        } catch (UnreadableException e) {
            report(row.key(), (Change.Put) row.change(), pointer, e);
            return false;
        }
    }

    /// Appends values to the journal, as many together as fit into an extent.
    ///
    /// @param read the bytes of each value
    /// @return where each value lies now
    private List<Pointer> moved(List<Pointer> from, List<byte[]> read) throws IOException {
        List<Moving> extents = new ArrayList<>();
        for (int first = 0;
                first < from.size();
                first += extents.getLast().values().size()) {
            extents.add(move(from, read, first));
        }
        List<Pointer> places = new ArrayList<>(from.size());
        for (Moving moving : extents) {
            Pointer extent = written(moving.extent());
            int at = 0;
            for (Pointer old : moving.values()) {
                Pointer place = new Pointer(
                        extent.segment(), extent.generation(), extent.offset() + at, old.length(), old.crc32c());
                values.noteMove(old, place);
                places.add(place);
                at += old.length();
            }
        }
        return places;
    }

    /// Values on their way to an extent.
    private record Moving(List<Pointer> values, CompletableFuture<Pointer> extent) {}

    /// Proposes an extent with as many values as fit. The next extent need not wait for it.
    private Moving move(List<Pointer> from, List<byte[]> read, int first) throws IOException {
        int bytes = 0;
        int end = first;
        while (end < from.size() && (end == first || bytes + from.get(end).length() <= extentBytes)) {
            bytes += from.get(end).length();
            end++;
        }
        pace.spend(bytes);
        ByteBuffer gathered = ByteBuffer.allocate(bytes);
        read.subList(first, end).forEach(gathered::put);
        return new Moving(from.subList(first, end), propose(gathered.flip()));
    }

    /// Whether the map of a large value must move, or any piece of it. If no frame is long enough
    /// for the map, all of them stay, because a piece that moves needs a new map.
    private boolean leaves(byte[] key, Change.Put put, Stored.Scattered scattered) throws IOException {
        if (victims.isEmpty() || scattered.map().length() > movableBytesMax) {
            return false;
        }
        try {
            return leaves(scattered.map()) || pieces(scattered).stream().anyMatch(piece -> leaves(piece.pointer()));
        } catch (UnreadableException e) {
            report(key, put, scattered.map(), e);
            return false;
        }
    }

    private List<Piece> pieces(Stored.Scattered scattered) throws IOException {
        return UnreadableException.unlessDamaged(() -> values.pieces(scattered));
    }

    private void report(byte[] key, Change.Put put, Pointer place, UnreadableException e) {
        if (!values.orderRepair(key, put.at().revision(), put.value(), piece -> leaves(piece.pointer()))) {
            damaged.add(JournalFiles.nameOf(place.segment()), e, StoredKeys.shown(key));
        }
    }

    private Stored.Scattered movedIfReadable(byte[] key, Change.Put put, Stored.Scattered scattered)
            throws IOException {
        try {
            return moved(scattered);
        } catch (UnreadableException e) {
            report(key, put, scattered.map(), e);
            return scattered;
        }
    }

    /// Moves a large value extent by extent, and then its map.
    private Stored.Scattered moved(Stored.Scattered scattered) throws IOException {
        List<Piece> pieces = new ArrayList<>();
        for (Piece piece : pieces(scattered)) {
            Pointer from = piece.pointer();
            if (leaves(from)) {
                pace.spend(from.length());
                byte[] bytes = UnreadableException.unlessDamaged(() -> values.readOnce(from));
                Pointer place = written(propose(ByteBuffer.wrap(bytes)));
                values.noteMove(from, place);
                pieces.add(piece.at(place));
            } else {
                pieces.add(piece);
            }
        }
        ByteBuffer map = ExtentMap.encode(pieces, scattered.compressed());
        return new Stored.Scattered(scattered.length(), written(propose(map)), scattered.compressed());
    }

    private Pointer written(CompletableFuture<Pointer> extent) throws IOException {
        Pointer at = writer.awaitOwn(extent);
        room.written(at.length());
        return at;
    }

    private CompletableFuture<Pointer> propose(ByteBuffer content) {
        CompletableFuture<Pointer> done = new CompletableFuture<>();
        writer.proposeOwn(Proposal.Extent.moving(upload, pieces++, content, done));
        return done;
    }

    private static Change.Put withValue(Change.Put put, Stored value) {
        return new Change.Put(put.at(), put.createRevision(), put.version(), put.lease(), value);
    }
}
