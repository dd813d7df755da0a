package dev.longboat.engine.internal.salvage;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.journal.JournalReader;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes the rows that can be seen to the new store, each with its value. A version whose value
/// fails its checksum is left out and named. Confined to one thread.
final class VersionCopy implements HistoryFilter.Sink {
    private final JournalReader journal;
    private final StoreBuilder target;
    private final OwnRowCopy own;
    private final Losses losses;
    private long keys;

    private byte[] key = {};

    /// Whether the put or delete has been written that says what the key is now.
    private boolean isDecided;

    private long liveRevision;
    private long lostNewest;
    private long lostVersions;

    /// The put that says what the key is now, if its value is lost.
    private Optional<Change.Put> lostPresent = Optional.empty();

    VersionCopy(JournalReader journal, StoreBuilder target, OwnRowCopy own, Losses losses) {
        this.journal = journal;
        this.target = target;
        this.own = own;
        this.losses = losses;
    }

    /// Returns the first copy of a row whose value can be read. A merge may have moved the value,
    /// so the copies may point to different places.
    Change best(List<RowMerge.Copy> copies) throws IOException {
        for (RowMerge.Copy copy : copies.subList(0, copies.size() - 1)) {
            if (!(copy.change() instanceof Change.Put put) || isReadable(put.value())) {
                return copy.change();
            }
        }
        return copies.getLast().change();
    }

    private boolean isReadable(Stored value) throws IOException {
        try {
            List<Piece> pieces = value instanceof Stored.Scattered large
                    ? ExtentMap.decode(read(large.map()), large.length(), large.compressed())
                    : ValueReader.piecesOf(value, _ -> List.of());
            for (Piece piece : pieces) {
                var _ = read(piece.pointer());
            }
            return true;
        } catch (DamagedFileException _) {
            return false;
        }
    }

    private ByteBuffer read(Pointer pointer) throws IOException {
        try {
            return ByteBuffer.wrap(journal.readCached(pointer));
        } catch (ExhaustedException | DamagedFileException e) {
            throw e;
        } catch (IOException e) {
            throw pointer.position().damaged(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void row(byte[] rowKey, Change change, boolean shadows) throws IOException {
        if (!Arrays.equals(key, rowKey)) {
            endKey();
            key = rowKey;
        }
        if (change instanceof Change.Put put) {
            copy(put, shadows);
        } else {
            isDecided |= change instanceof Change.Delete;
            target.add(key, change, shadows, Map.of());
        }
    }

    private void copy(Change.Put put, boolean shadows) throws IOException {
        Map<Integer, Long> bytesPerSegment = new HashMap<>();
        Stored value;
        try {
            value = target.values.copy(
                    put.value(),
                    this::read,
                    pointer -> bytesPerSegment.merge(pointer.segment(), (long) pointer.length(), Long::sum));
        } catch (DamagedFileException _) {
            if (!isDecided && lostPresent.isEmpty()) {
                lostPresent = Optional.of(put);
            }
            lostNewest = Math.max(lostNewest, put.at().revision());
            lostVersions++;
            return;
        }
        long lease = put.lease();
        if (!isDecided && StoredKeys.isData(key)) {
            keys++;
            liveRevision = put.at().revision();
            if (lease != 0 && !own.attach(key, put)) {
                losses.key(
                        SalvageLoss.Kind.LEASE,
                        key,
                        "its lease " + lease + " is lost or has ended, so it stays until it is deleted");
                lease = 0;
            }
        }
        isDecided = true;
        target.add(
                key,
                new Change.Put(put.at(), put.createRevision(), put.version(), lease, value),
                shadows,
                bytesPerSegment);
    }

    private void endKey() {
        if (lostVersions > 0) {
            String lost = lostVersions == 1
                    ? "the value of revision " + lostNewest + " is lost"
                    : lostVersions + " values up to revision " + lostNewest + " are lost";
            if (lostPresent.isEmpty()) {
                losses.key(SalvageLoss.Kind.HISTORY, key, lost);
            } else if (liveRevision == 0) {
                losses.lostKey(key, lostPresent.get(), lost);
            } else {
                losses.key(SalvageLoss.Kind.OUTDATED, key, lost + ", and it has that of revision " + liveRevision);
            }
        }
        isDecided = false;
        liveRevision = 0;
        lostNewest = 0;
        lostVersions = 0;
        lostPresent = Optional.empty();
    }

    /// Ends the last key, and returns how many keys of programs exist.
    long end() {
        endKey();
        return keys;
    }
}
