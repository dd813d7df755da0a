package dev.longboat.engine.internal.lsm;

import dev.longboat.api.StoreSettings;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.Journal;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Stored;
import dev.longboat.rows.UploadMaps;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The entries of the store in the journal of this node.
///
/// ```
/// appended -> durable -> committed -> applied
///      \__________/
///       may be taken back: another node that leads then says what stands there instead
/// ```
///
/// Confined to the store-journal thread, and before that to the thread that opens the store.
public final class EntryLog {
    /// The length of the head before the content of an extent: upload u64, number u32, zero u32.
    public static final int EXTENT_HEAD_BYTES = 16;

    /// The group of the journal to which all entries of the store belong.
    static final int GROUP = 0;

    private final AppliedState state;
    private final SegmentPins pins;
    private final Manifest manifest;
    private final int extentBytes;
    private volatile @Nullable SyncTimer syncTimer;

    /// Where the opening begins to look for entries.
    private final Position from;

    /// The entries that are not committed yet, in their order.
    private final Deque<PlacedEntry> uncommitted = new ArrayDeque<>();

    /// Pins the segments with large values, and with values that a draft brings back, while their
    /// entries are not committed.
    private SegmentPins.Range kept;

    /// Says where the uploads lie whose values the next entry puts.
    private UploadMaps maps = new UploadMaps();

    /// The draft that an entry may still commit.
    private final DraftChunks chunks = new DraftChunks();

    /// A position where a batch begins, before the first of these chunks.
    private Position beforeChunks;

    /// Whether an entry may still commit the draft. While this is so, the applied position stays
    /// before its chunks, because the next start needs them.
    private BooleanSupplier isDraftOpen = () -> true;

    /// Where entries were last taken back. Any thread may read it.
    private volatile Position truncation = Position.START;

    private volatile int lastSegmentWithNewData = -1;

    /// The features that the manifest names. Any thread may read them.
    private volatile Features features;

    /// The journal; null until it is open.
    private @Nullable Journal journal;

    public EntryLog(AppliedState state, SegmentPins pins, Manifest manifest, int extentBytes) {
        this.extentBytes = extentBytes;
        this.state = state;
        this.pins = pins;
        this.kept = pins.pin();
        this.manifest = manifest;
        this.from = manifest.state().applied().position();
        this.beforeChunks = from;
        this.features = new Features(manifest.state().features());
    }

    /// Attaches the open journal. From now on entries can be appended. A draft that was found, and
    /// that no entry has committed, is garbage.
    public void attach(Journal open) {
        journal = open;
        endDraft();
    }

    /// Gives up the open draft, if there is one. No further entry can commit it.
    public void endDraft() {
        isDraftOpen = () -> false;
        chunks.clear();
    }

    public Journal journal() {
        return Objects.requireNonNull(journal, "the journal is not open yet");
    }

    /// Returns the index of the last entry. This is the last applied one if no later entry exists.
    public long lastIndex() {
        return uncommitted.isEmpty() ? state.index() : uncommitted.getLast().index();
    }

    /// Returns the last segment to which anything but moved values was appended since the opening;
    /// -1 if there is none. Safe for concurrent use.
    public int lastSegmentWithNewData() {
        return lastSegmentWithNewData;
    }

    /// Returns those [Features#SUPPORTED] that entries have needed so far. Safe for concurrent use.
    public Features featuresInUse() {
        return features.intersection(Features.SUPPORTED);
    }

    /// Returns the length of the longest piece of a large value.
    public int extentBytes() {
        return extentBytes;
    }

    public SegmentPins pins() {
        return pins;
    }

    /// Returns the last entry, which is not committed yet.
    public PlacedEntry last() {
        return uncommitted.getLast();
    }

    List<PlacedEntry> uncommitted() {
        return List.copyOf(uncommitted);
    }

    /// Returns the place before which every frame has been applied, or will never count.
    public Position applied() {
        Position first = uncommitted.isEmpty()
                ? journal().durable()
                : uncommitted.getFirst().before();
        return isDraftOpen.getAsBoolean() && beforeChunks.compareTo(first) < 0 ? beforeChunks : first;
    }

    /// Appends a piece of a large value.
    public Pointer append(long upload, int number, ByteBuffer content) throws IOException {
        Pointer pointer = appendMoved(upload, number, content);
        lastSegmentWithNewData = pointer.segment();
        return pointer;
    }

    /// Appends a piece of the values that a merge moves, which are no new data.
    public Pointer appendMoved(long upload, int number, ByteBuffer content) throws IOException {
        ByteBuffer payload = journal().begin(EXTENT_HEAD_BYTES + content.remaining());
        Position at = journal().payloadPosition().plus(EXTENT_HEAD_BYTES);
        Pointer pointer = Pointer.to(at, journal().generation(), content);
        payload.putLong(upload).putInt(number).putInt(0).put(content.duplicate());
        journal().end(new FrameHead(FrameType.EXTENT, GROUP, 0, 0));
        return pointer;
    }

    /// Appends a chunk of a draft. All of them must be durable before the entry that commits the
    /// draft is appended.
    ///
    /// @param isOpen whether an entry may still commit the draft
    public void append(Draft draft, int number, BooleanSupplier isOpen) throws IOException {
        DraftChunk chunk = draft.chunks().get(number);
        if (number == 0) {
            beforeChunks = journal().durable();
            isDraftOpen = isOpen;
        }
        begin(chunk.bytes(), target -> chunk.encode(target, draft.id(), number));
        journal().end(new FrameHead(FrameType.CHUNK, GROUP, 0, 0));
        chunks.add(draft.id(), number, chunk);
    }

    /// Appends the chunks of a draft of another node. The next entry must be the one that commits
    /// it.
    ///
    /// @param draft translated for this node, see `DraftWriter.translated`
    public void append(Draft draft) throws IOException {
        long last = lastIndex();
        for (int number = 0; number < draft.chunks().size(); number++) {
            append(draft, number, () -> lastIndex() == last);
        }
    }

    /// Whether all chunks of a draft are in the journal, and no other draft has begun since.
    public boolean holds(Draft draft) {
        return chunks.draft().is(draft.id(), draft.chunks().size());
    }

    /// Appends an entry after the last one.
    ///
    /// @param uploads the uploads whose values the entry puts
    /// @param payloadBytesMax the most bytes that the payload may take
    /// @param encoding writes the payload
    public void append(
            long term, Collection<Stored.Uploaded> uploads, int payloadBytesMax, Consumer<ByteBuffer> encoding)
            throws IOException {
        Position before = journal().durable();
        maps = new UploadMaps();
        for (Stored.Uploaded value : uploads) {
            ByteBuffer map = begin(UploadMaps.bytes(value), target -> UploadMaps.encode(target, value));
            maps.add(journal().payloadPosition(), journal().generation(), map);
            journal().end(new FrameHead(FrameType.MAP, GROUP, term, 0));
        }
        ByteBuffer payload = begin(payloadBytesMax, encoding);
        keepOut(payload);
        Position at = journal().payloadPosition();
        int generation = journal().generation();
        FrameHead head = new FrameHead(FrameType.ENTRY, GROUP, term, lastIndex() + 1);
        journal().end(head);
        add(head, before, at, generation, payload);
    }

    private void add(FrameHead head, Position before, Position at, int generation, ByteBuffer payload) {
        boolean commitsDraft = EntryCodec.commitsDraft(payload);
        Position begins = commitsDraft ? beforeChunks : before;
        Draft draft = commitsDraft ? chunks.draft() : Draft.NONE;
        uncommitted.addLast(new PlacedEntry(head.term(), head.index(), begins, at, generation, payload, maps, draft));
    }

    /// Keeps out builds that could not read an entry, or the values that may follow it, before the
    /// entry is written.
    private void keepOut(ByteBuffer payload) throws IOException {
        Features needed = new Features(EntryCodec.features(payload));
        if (!Features.SUPPORTED.containsAll(needed)) {
            journal().cancel();
            throw new IOException("an entry needs the features 0x" + Long.toHexString(needed.bits())
                    + ", which only a later release has");
        }
        if (EntryCodec.settings(payload).flatMap(StoreSettings::compression).isPresent()) {
            needed = needed.union(new Features(ManifestState.COMPRESSED_VALUES));
        }
        if (!features.containsAll(needed)) {
            try {
                manifest.require(needed.bits());
            } catch (IOException e) {
                journal().cancel();
                throw e;
            }
            features = features.union(needed);
        }
    }

    /// Begins a frame, and has its payload written.
    ///
    /// @return the payload, which is lent until the next frame is begun
    private ByteBuffer begin(int bytesMax, Consumer<ByteBuffer> encoding) throws IOException {
        ByteBuffer target = journal().begin(bytesMax);
        lastSegmentWithNewData = journal().payloadPosition().segment();
        int start = target.position();
        encoding.accept(target);
        return target.slice(start, target.position() - start).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// Takes a map that the opening has found in the journal.
    public void foundMap(Position at, int generation, ByteBuffer payload) {
        maps.add(at, generation, payload);
    }

    /// Takes a chunk that the opening has found in the journal.
    public void foundChunk(ByteBuffer payload) {
        chunks.add(payload);
    }

    /// Takes an entry that the opening has found in the journal.
    ///
    /// @return whether the entry is new; others are ignored
    public boolean found(FrameHead head, Position at, int generation, ByteBuffer payload) {
        boolean isNew = head.index() > lastIndex();
        if (isNew) {
            add(head, from, at, generation, payload);
        }
        maps = new UploadMaps();
        return isNew;
    }

    /// Keeps the last entry, because it is not committed at once. It gets a copy of its payload,
    /// and the segments with its large values are pinned.
    public void keepLast() {
        PlacedEntry last = uncommitted.removeLast().kept();
        uncommitted.addLast(last);
        for (Stored.Uploaded value : last.maps().uploads()) {
            value.pieces().forEach(piece -> kept.cover(piece.pointer().segment()));
        }
        last.draft().segments().forEach(kept::cover);
    }

    /// Lets another thread prepare the last entry, which must be the only one that is not
    /// committed.
    ///
    /// @return must be closed when the entry has been committed, or has failed to be written
    public Closeable prepareLast() {
        return state.prepareAside(last());
    }

    /// Makes durable what has been appended.
    public void sync() throws IOException {
        SyncTimer timer = syncTimer;
        if (timer == null) {
            journal().sync();
        } else {
            timer.sync(journal());
        }
    }

    /// Times the syncs from now on. Safe for concurrent use.
    public void timeSyncs(SyncTimer timer) {
        syncTimer = timer;
    }

    /// Takes back the entries above an index. None of them may be committed.
    public void truncate(long term, long index) throws IOException {
        if (index < state.index()) {
            throw new IllegalArgumentException(
                    "entries above " + index + " cannot be taken back: " + state.index() + " is committed");
        }
        journal().begin(0);
        foundTruncation(index, journal().payloadPosition());
        journal().end(new FrameHead(FrameType.TRUNCATION, GROUP, term, index));
    }

    /// Drops the entries above an index, because the opening has found that they were taken back.
    public void foundTruncation(long index, Position at) {
        uncommitted.removeIf(entry -> entry.index() > index);
        truncation = at;
    }

    /// Returns where entries were last taken back; [Position#START] if none were since the applied
    /// position of the opening. Safe for concurrent use.
    public Position truncation() {
        return truncation;
    }

    /// Applies the entries up to an index, which are committed and durable here.
    public void commit(long index) {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index() <= index) {
            state.apply(uncommitted.getFirst());
            Draft committed = uncommitted.removeFirst().draft();
            if (!isDraftOpen.getAsBoolean() || holds(committed)) {
                chunks.clear();
            }
        }
        if (uncommitted.isEmpty() && !kept.isEmpty()) {
            kept.close();
            kept = pins.pin();
        }
    }

    /// Drops the entries that were appended last and not written, because there was no room for
    /// them.
    public void forgetUnwritten() {
        Position durable = journal().durable();
        uncommitted.removeIf(entry -> entry.at().compareTo(durable) >= 0);
    }
}
