package dev.longboat.engine.internal.check;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.lsm.DraftChunks;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.ValueCheck;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameVisitor;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalVerifier;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.UploadMaps;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/// The part of a [StoreExamination] that reads the journal: every frame of every segment in the
/// chain, what follows the last frame, and the files that are not in the chain. Confined to one
/// thread.
final class JournalExamination implements FrameVisitor {
    private final Disk disk;
    private final UUID store;
    private final ManifestState live;
    private final StoreExamination examination;

    /// The rows that are in no table yet.
    private final Memtable recent = new Memtable(new SegmentPins().pin());

    /// The last entry with changes, while a truncation may still take it back.
    private Optional<LastEntry> last = Optional.empty();

    private final DraftChunks chunks = new DraftChunks();
    private UploadMaps maps = new UploadMaps();
    private JournalVerifier verifier;
    private long index;
    private long revision;
    private long entries;
    private int soundSegments;

    private record LastEntry(long index, long baseRevision, List<Effect> effects) {}

    JournalExamination(Disk disk, UUID store, ManifestState live, StoreExamination examination) {
        this.disk = disk;
        this.store = store;
        this.live = live;
        this.examination = examination;
        this.index = live.applied().index();
        this.revision = live.applied().revision();
        this.verifier = new JournalVerifier(disk, store, this);
    }

    int soundSegments() {
        return soundSegments;
    }

    /// The revision of the store after all whole frames that were read.
    long revision() {
        return revision;
    }

    void run() throws IOException {
        for (ChainedSegment segment : live.segments()) {
            String name = JournalFiles.nameOf(segment.id());
            entries = 0;
            if (segment.id() <= live.applied().position().segment()) {
                // Earlier segments may have been retired, and their entries with them.
                verifier = new JournalVerifier(disk, store, this);
            }
            try {
                long end = segment.isOpen() ? examineLast(segment, name) : examineSealed(segment);
                soundSegments++;
                examination.read(name + "  " + entries + " entries before byte " + end);
            } catch (IOException e) {
                tell(segment, name, FileFault.of(e));
                verifier = new JournalVerifier(disk, store, this); // The next segments are judged on their own.
            }
        }
        keepLast();
        examineOthers();
    }

    private long examineSealed(ChainedSegment segment) throws IOException {
        verifier.verify(segment, JournalFiles.FIRST_FRAME_OFFSET);
        return segment.end();
    }

    private long examineLast(ChainedSegment segment, String name) throws IOException {
        JournalVerifier.OpenEnd end = verifier.survey(segment, JournalFiles.FIRST_FRAME_OFFSET);
        Position applied = live.applied().position();
        if (applied.segment() == segment.id() && end.end() < applied.offset()) {
            throw new DamagedFileException(
                    name, end.end(), "the frames end here; everything before byte " + applied.offset() + " was synced");
        }
        String problem = " bytes that are not whole frames; the last durable mark is at byte " + end.keptTo();
        end.left().ifPresent(left -> examination.tail(name, left.offset(), left.bytes() + problem));
        return end.end();
    }

    private void tell(ChainedSegment segment, String name, FileFault fault) {
        Position at = new Position(segment.id(), (int) Math.min(fault.offset(), Integer.MAX_VALUE));
        boolean replayed = at.compareTo(live.applied().position()) >= 0;
        String place = replayed
                ? "a start needs these bytes and " + StoreExamination.REFUSED
                : "a start does not need these bytes, the rows are in tables; values that lie there are refused to"
                        + " whoever reads them: ";
        String keys =
                replayed ? "those changed after revision " + live.applied().revision() + ", which are in no table" : "";
        examination.damage(name, fault, keys, place + StoreExamination.RESTORE);
    }

    private void examineOthers() throws IOException {
        if (!disk.exists(JournalFiles.DIRECTORY)) {
            return;
        }
        int last = live.segments().isEmpty() ? 0 : live.segments().getLast().id();
        for (String entry : disk.list(JournalFiles.DIRECTORY)) {
            OptionalInt id = JournalFiles.idOf(entry);
            String name = JournalFiles.DIRECTORY + "/" + entry;
            if (id.isEmpty()) {
                examination.leftover(name, "not the name of a segment");
            } else if (id.getAsInt() > last) {
                examineOrphan(name, id.getAsInt());
            } else if (live.segments().stream().noneMatch(each -> each.id() == id.getAsInt())) {
                examination.leftover(name, "a segment that the manifest has retired");
            }
        }
    }

    private void examineOrphan(String name, int id) throws IOException {
        try {
            verifier.checkNeverChained(id);
            examination.leftover(name, "a segment that was made and never used");
        } catch (IOException e) {
            String advice = "the manifest is older than the journal, or of another store; a start ";
            examination.damage(name, FileFault.of(e), "", advice + StoreExamination.REFUSED + StoreExamination.RESTORE);
        }
    }

    @Override
    public void frame(FrameHead head, Position at, int generation, ByteBuffer payload) throws IOException {
        try {
            switch (head.type()) {
                case MAP -> maps.add(at, generation, payload);
                case CHUNK -> chunks.add(payload);
                case ENTRY -> entry(head, at, generation, payload);
                case EXTENT, MARK -> {}
                case TRUNCATION ->
                    truncate(Math.max(head.index(), live.applied().index()));
            }
        } catch (IllegalArgumentException e) {
            throw at.damaged(String.valueOf(e.getMessage()));
        }
    }

    private void entry(FrameHead head, Position at, int generation, ByteBuffer payload) {
        entries++;
        EntryCodec.Head entry = EntryCodec.head(payload);
        boolean counts = head.index() > index && entry.baseRevision() == revision;
        List<Effect> effects = new ArrayList<>();
        EntryCodec.decode(payload, new FoundPlaces(at, generation, maps, chunks.draft(), counts), effects::add);
        if (counts) {
            keepLast();
            last = Optional.of(new LastEntry(head.index(), revision, effects));
            revision = EntryCodec.revisionAfter(payload);
        }
        index = Math.max(index, head.index());
        maps = new UploadMaps();
    }

    private void keepLast() {
        last.ifPresent(entry -> entry.effects().forEach(effect -> recent.add(effect.storedKey(), effect.change())));
        last = Optional.empty();
    }

    /// Takes back the entries above an index, as only a replica does. At most one of them has
    /// changes, because such an entry proves that all before it are committed.
    private void truncate(long kept) {
        if (last.isPresent() && last.get().index() > kept) {
            revision = last.get().baseRevision();
            last = Optional.empty();
        }
        index = Math.min(index, kept);
    }

    /// Checks the values of the rows that are in no table yet.
    void checkValues(ValueCheck check) throws IOException {
        try (RowCursor rows = recent.cursor()) {
            check.check(rows, examination::damagedValue);
        }
    }
}
