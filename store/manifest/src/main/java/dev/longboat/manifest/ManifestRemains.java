package dev.longboat.manifest;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/// What can be read of a manifest that may be damaged, cut or missing. Each record has its own
/// checksum, so those behind damage are used too. Immutable once it has been read.
public final class ManifestRemains {
    private final List<DamagedFileException> faults = new ArrayList<>();
    private final Map<Long, ManifestState.TableEntry> entries = new HashMap<>();
    private ManifestState state = ManifestState.EMPTY;
    private Applied applied = ManifestState.EMPTY.applied();
    private OptionalLong features = OptionalLong.empty();
    private int lastSegment;

    /// Whether no record is missing since the last whole state.
    private boolean isWhole;

    /// The live tables if damaged records are taken at their word; empty if one makes no sense.
    private Optional<Set<Long>> claimedTables = Optional.empty();

    /// The last segment in the same sense; 0 if it is not known.
    private int claimedSegment;

    private ManifestRemains() {}

    /// Reads the newest manifest of a directory.
    ///
    /// @throws ForeignFormatException when it has a version or features that this build lacks
    public static ManifestRemains read(Disk disk, UUID store) throws IOException {
        ManifestRemains remains = new ManifestRemains();
        try {
            long number = Manifest.newest(disk);
            if (number == 0) {
                throw new DamagedFileException("manifest", 0, "the list of the live files is missing");
            }
            remains.read(disk, store, number);
        } catch (DamagedFileException e) {
            remains.faults.add(e);
        }
        return remains;
    }

    /// Reads it like [#read(Disk, UUID)], for a store that is known to have had a certain state, as
    /// from a backup. That stands in for the records up to it, and those after it count as lost.
    public static ManifestRemains read(Disk disk, UUID store, ManifestState known) throws IOException {
        ManifestRemains remains = read(disk, store);
        remains.state = known;
        remains.isWhole = false;
        remains.claimedTables = Optional.empty();
        if (known.applied().revision() >= remains.applied().revision()
                && known.applied().index() >= remains.applied().index()) {
            remains.applied = known.applied();
        }
        known.tables().forEach(table -> remains.entries.put(table.id(), table));
        remains.lastSegment =
                Math.max(remains.lastSegment, known.segments().getLast().id());
        return remains;
    }

    /// Returns the store that the newest manifest names; empty if none does.
    public static Optional<UUID> storeOf(Disk disk) throws IOException {
        try {
            long number = Manifest.newest(disk);
            return number == 0 ? Optional.empty() : ManifestFile.storeOf(disk, ManifestFile.nameOf(number));
        } catch (DamagedFileException _) {
            return Optional.empty();
        }
    }

    private void read(Disk disk, UUID store, long number) throws IOException {
        String name = ManifestFile.nameOf(number);
        ByteBuffer bytes = ManifestFile.load(disk, name);
        Optional<UUID> owner = ManifestFile.storeOf(disk, name);
        if (owner.isEmpty()) {
            faults.add(new DamagedFileException(name, 0, "the head's checksum does not match"));
        } else if (owner.get().equals(store)) {
            ManifestFile.checkHead(bytes, name, store, number);
            features = OptionalLong.of(bytes.getLong(ManifestFile.FEATURES_OFFSET));
        } else {
            throw new DamagedFileException(name, 0, "it belongs to store " + owner.get());
        }
        long sequence = 0;
        int expected = ManifestFile.HEAD_BYTES;
        for (int at = expected; at + ManifestFile.RECORD_HEAD_BYTES <= bytes.limit(); at = Math.max(at + 1, expected)) {
            long found = bytes.getLong(at + 2 * Integer.BYTES);
            if (found > sequence && found < bytes.limit() && ManifestFile.isRecord(bytes, at, number, found)) {
                passOver(name, bytes, expected, at);
                expected = at + ManifestFile.RECORD_HEAD_BYTES + bytes.getInt(at + Integer.BYTES);
                sequence = found;
                try {
                    take(decode(bytes, at, expected));
                } catch (IllegalArgumentException _) {
                    passOver(name, bytes, at, expected);
                }
            }
        }
        passOver(name, bytes, expected, bytes.limit());
    }

    private static ManifestEdit decode(ByteBuffer bytes, int from, int to) {
        int payload = Math.min(to, from + ManifestFile.RECORD_HEAD_BYTES);
        return ManifestCodec.decode(bytes.slice(payload, to - payload));
    }

    private void passOver(String name, ByteBuffer bytes, int from, int to) {
        if (from < to) {
            faults.add(new DamagedFileException(name, from, (to - from) + " bytes are no whole record"));
            isWhole = false;
            try {
                claim(decode(bytes, from, to));
            } catch (RuntimeException _) {
                claimedTables = Optional.empty();
                claimedSegment = 0;
            }
        }
    }

    private void take(ManifestEdit edit) {
        if (edit instanceof ManifestEdit.Whole(ManifestState whole)) {
            state = whole;
            applied = whole.applied();
            isWhole = true;
        } else if (isWhole) {
            state = state.after(edit);
        }
        if (edit instanceof ManifestEdit.Flushed flushed) {
            applied = flushed.applied();
        }
        added(edit).forEach(table -> entries.put(table.id(), table));
        claim(edit);
        if (edit instanceof ManifestEdit.Whole || edit instanceof ManifestEdit.Chained) {
            lastSegment = claimedSegment;
        }
    }

    private void claim(ManifestEdit edit) {
        if (edit instanceof ManifestEdit.Whole(ManifestState whole)) {
            claimedTables = Optional.of(new HashSet<>());
            claimedSegment =
                    whole.segments().isEmpty() ? 0 : whole.segments().getLast().id();
        } else if (edit instanceof ManifestEdit.Chained chained) {
            claimedSegment = chained.next().id();
        } else if (edit instanceof ManifestEdit.Merged merged) {
            claimedTables.ifPresent(ids -> merged.replaced().forEach(ids::remove));
        }
        claimedTables.ifPresent(ids -> added(edit).forEach(table -> ids.add(table.id())));
    }

    private static List<ManifestState.TableEntry> added(ManifestEdit edit) {
        return switch (edit) {
            case ManifestEdit.Whole whole -> whole.state().tables();
            case ManifestEdit.Flushed flushed -> List.of(flushed.table());
            case ManifestEdit.Merged merged -> merged.tables();
            case ManifestEdit.Chained _, ManifestEdit.Retired _ -> List.of();
        };
    }

    public List<DamagedFileException> faults() {
        return List.copyOf(faults);
    }

    /// Whether [#state] is what the file ends with.
    public boolean isWhole() {
        return isWhole;
    }

    /// Returns the newest state that is known in full, without its features. If there is none, that
    /// is the state of a new store.
    public ManifestState state() {
        return state;
    }

    /// Whether the records, the damaged ones too, list just these tables. Damage that changes the
    /// list does not also change the directory to match it.
    public boolean lists(Set<Long> tables) {
        return claimedTables.filter(tables::equals).isPresent();
    }

    /// Like [#lists], whether the journal ends with the last of these segments.
    public boolean endsWithLastOf(NavigableSet<Integer> segments) {
        return !segments.isEmpty() && segments.getLast() == claimedSegment;
    }

    /// Returns how far the tables reach by the newest whole record that says so.
    public Applied applied() {
        return applied;
    }

    /// Returns all tables that whole records have named, by their ids.
    public Map<Long, ManifestState.TableEntry> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /// Returns the newest segment that a whole record names; 0 for none.
    public int lastSegment() {
        return lastSegment;
    }

    /// Returns the features; empty if the head is lost.
    public OptionalLong features() {
        return features;
    }
}
