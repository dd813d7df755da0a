package dev.longboat.engine.internal.repair;

import dev.longboat.engine.internal.check.FoundPlaces;
import dev.longboat.engine.internal.lsm.DraftChunks;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.UploadMaps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The values in those entries of a [StoppedStore] that no table covers. Such an entry may never
/// have been committed, and the next leader may have given its revision to another value of the
/// same key. Confined to one thread.
final class RecentValues {
    private final DraftChunks chunks = new DraftChunks();
    private final UploadMaps maps = new UploadMaps();

    /// The entries that no later frame has taken back, without the notes, by their indexes.
    private final NavigableMap<Long, Entry> log = new TreeMap<>();

    private final Map<ByteBuffer, List<Written>> byKey = new HashMap<>();
    private long commitTime;

    /// @param hasOwnTime whether its commit time was read from a clock, and not taken over from an
    ///     earlier entry that lay in the future
    private record Entry(FrameHead head, long commitTime, boolean hasOwnTime) {}

    private record Written(Entry entry, Change.Put put) {}

    /// @param commitTime that of the last entry in the tables
    RecentValues(long commitTime) {
        this.commitTime = commitTime;
    }

    /// Takes the next frame of the journal.
    void take(FrameHead head, Pointer written, ByteBuffer payload) {
        switch (head.type()) {
            case MAP -> maps.add(written.position(), written.generation(), payload);
            case CHUNK -> chunks.add(payload);
            case TRUNCATION -> log.tailMap(head.index(), false).clear();
            case ENTRY -> takeEntry(head, written, payload);
            case EXTENT, MARK -> {}
        }
    }

    private void takeEntry(FrameHead head, Pointer written, ByteBuffer payload) {
        log.tailMap(head.index(), true).clear();
        long time = EntryCodec.head(payload).commitTime();
        if (EntryCodec.note(payload).isPresent()) {
            return;
        }
        Entry entry = new Entry(head, time, time > commitTime);
        commitTime = Math.max(commitTime, time);
        log.put(head.index(), entry);
        FoundPlaces places = new FoundPlaces(written.position(), written.generation(), maps, chunks.draft(), true);
        EntryCodec.decode(payload, places, effect -> {
            if (effect.change() instanceof Change.Put put) {
                byKey.computeIfAbsent(ByteBuffer.wrap(effect.storedKey()), _ -> new ArrayList<>())
                        .add(new Written(entry, put));
            }
        });
    }

    /// Returns all values of a key. Only a checksum tells which of them is the right one.
    List<Stored> of(byte[] storedKey) {
        return written(storedKey).stream().map(each -> each.put().value()).toList();
    }

    /// Returns those values of a key that are known to be a committed version.
    List<Stored> of(byte[] storedKey, CommittedVersion version) {
        return written(storedKey).stream()
                .filter(each -> isSame(each.put(), version.put()) && isCommitted(each, version.appliedTerm()))
                .map(each -> each.put().value())
                .toList();
    }

    private List<Written> written(byte[] storedKey) {
        return byKey.getOrDefault(ByteBuffer.wrap(storedKey), List.of());
    }

    private static boolean isSame(Change.Put one, Change.Put other) {
        Moment at = one.at();
        return at.revision() == other.at().revision()
                && at.subRevision() == other.at().subRevision()
                && at.stamp() == other.at().stamp()
                && one.value().length() == other.value().length();
    }

    /// An entry with a committed revision is the committed one if another entry has followed it,
    /// since only one is in flight at a time, or if its leader has committed that revision. Failing
    /// that, the stamp tells it from a later leader's entry, provided that it was read from a
    /// clock.
    private boolean isCommitted(Written written, long appliedTerm) {
        Entry entry = written.entry();
        long index = entry.head().index();
        return entry.equals(log.get(index))
                && (index < log.lastKey()
                        || entry.head().term() == appliedTerm
                        || (entry.hasOwnTime() && written.put().at().stamp() == entry.commitTime()));
    }
}
