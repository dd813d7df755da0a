package dev.longboat.upgrade;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.journal.JournalReader;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads the values to which old rows point. Pointers and maps are the same in both formats.
///
/// A damaged value does not end an upgrade if nobody can read its version, and the row only waits
/// for a compaction: a purge, a trim or an erase has removed it, or it was replaced at or below the
/// horizon. At the first damage the store is read twice more, so that only the rows of damaged keys
/// are kept in memory.
///
/// Confined to one thread. Lifetime: owns its open files until closed.
final class OldValues implements Closeable {
    private final JournalReader journal;
    private final OldStore store;

    /// The removals of each key that has a damaged value.
    private final Map<byte[], List<Change.Removal>> removals = new TreeMap<>(Arrays::compareUnsigned);

    /// The revisions of the puts and deletes of these keys, up to the horizon.
    private final Map<byte[], List<Long>> oldChanges = new TreeMap<>(Arrays::compareUnsigned);

    private boolean collected;

    OldValues(OldStore store) {
        this.journal = new JournalReader(store.disk(), store.id());
        this.store = store;
    }

    /// Reads the bytes to which a pointer refers, and checks them.
    ByteBuffer read(Pointer pointer) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(pointer.length());
        journal.read(pointer, bytes);
        return bytes.flip();
    }

    /// Reads the map of a large value.
    static List<Piece> pieces(Stored.Scattered value, ValueWriter.Source journal) throws IOException {
        Pointer map = value.map();
        try {
            return ExtentMap.decode(journal.read(map), value.length(), value.compressed());
        } catch (IllegalArgumentException e) {
            throw map.position().damaged("the map of a large value: " + e.getMessage());
        }
    }

    /// Returns pointers to everything that a row has in the journal.
    List<Pointer> pointers(Change change) throws IOException {
        return change instanceof Change.Put put ? pointers(put.value()) : List.of();
    }

    private List<Pointer> pointers(Stored value) throws IOException {
        return switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> List.of();
            case Stored.Framed(Pointer pointer) -> List.of(pointer);
            case Stored.Compressed compressed -> pointers(compressed.bytes());
            case Stored.Scattered scattered ->
                Stream.concat(
                                Stream.of(scattered.map()),
                                pieces(scattered, this::read).stream().map(Piece::pointer))
                        .toList();
        };
    }

    /// Reads everything that a row has in the journal, and returns whether it has anything there.
    boolean check(Change change) throws IOException {
        List<Pointer> pointers = pointers(change);
        for (Pointer pointer : pointers) {
            var _ = read(pointer);
        }
        return !pointers.isEmpty();
    }

    /// Returns the row that takes the place of one whose value is damaged. A version below the
    /// horizon becomes a delete, so that an erase of its successor uncovers no made-up value.
    ///
    /// @throws DamagedFileException if the version can be read; it names the version
    Change substitute(byte[] key, Change.Put put, DamagedFileException damage) throws IOException {
        collect();
        long revision = put.at().revision();
        if (isRemoved(key, revision)) {
            return new Change.Put(
                    put.at(), put.createRevision(), put.version(), put.lease(), new Stored.Inline(new byte[0]));
        }
        if (oldChanges.getOrDefault(key, List.of()).stream()
                .anyMatch(later -> later > revision && !isRemoved(key, later))) {
            return new Change.Delete(put.at());
        }
        throw new DamagedFileException(
                damage.file(),
                damage.offset(),
                damage.problem() + "; it is the value of " + StoredKeys.shown(key) + " at revision " + revision
                        + ". The upgrade works once the release that wrote the store has trimmed that version, or purged the key");
    }

    private boolean isRemoved(byte[] key, long revision) {
        return removals.getOrDefault(key, List.of()).stream()
                .anyMatch(removal -> removal.from() <= revision && revision <= removal.to());
    }

    private void collect() throws IOException {
        if (!collected) {
            long horizon = forEachRow(this::addIfDamaged);
            forEachRow((key, change) -> add(key, change, horizon));
            collected = true;
        }
    }

    /// Returns the horizon.
    private long forEachRow(SortedRows.Visitor visitor) throws IOException {
        for (OldTable table : store.tables()) {
            table.forEach(visitor);
        }
        return store.replay(rows -> rows.forEach(visitor)).horizon();
    }

    private void addIfDamaged(byte[] key, Change change) throws IOException {
        try {
            check(change);
        } catch (DamagedFileException _) {
            removals.put(key, new ArrayList<>());
        }
    }

    private void add(byte[] key, Change change, long horizon) {
        List<Change.Removal> ofKey = removals.get(key);
        if (ofKey == null) {
            return;
        }
        if (change instanceof Change.Removal removal) {
            ofKey.add(removal);
        } else if (change.at().revision() <= horizon) {
            oldChanges
                    .computeIfAbsent(key, _ -> new ArrayList<>())
                    .add(change.at().revision());
        }
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
