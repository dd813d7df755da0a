package dev.longboat.engine.internal.core;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.BackupMark;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.backup.internal.MarkedImage;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.check.RevisionScan;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.UncommittedTail;
import dev.longboat.engine.internal.repair.OpenImages;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalVerifier;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.PassingCheck;
import dev.longboat.table.Table;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files of an open store at one revision, in the form in which a separate data directory would
/// hold them. The store continues to work, but none of these files changes or is deleted before the
/// image is closed.
///
/// ```
///     the store                          the image
///     journal/…16.seg  ends at E         the same
///     journal/…17.seg  open, durable     its bytes before D; it ends there
///                      up to D
///                                        journal/…18.seg, a header, open: made
///     tables/*.tbl     live              the same
///     manifest/…05.man                   manifest/00000001.man, one whole state: made
///     IDENTITY                           the same: made
/// ```
///
/// Whoever reads the image gets from memory what must be whole for a store to open: the identity,
/// the manifest, and the header, facts and footer of each table. So rot there spoils no backup.
///
/// In the image the tail has an end, and another segment follows it. So every byte of the tail must
/// be there: when the image is opened, damage is refused and never taken for an unfinished end that
/// a crash left.
///
/// If the tables of a replica have all that it has applied, a snapshot replays nothing of its
/// journal, but only an [UncommittedTail]. So a flush always makes a snapshot possible.
///
/// Confined to one thread at a time, except that [OpenImages] may close it from another. Lifetime:
/// keeps the store's files until it is closed.
public final class StoreImage implements MarkedImage.Source {
    private static final String MANIFEST = ManifestFile.nameOf(1);

    /// How often an image of a replica is taken again, because the leader has changed meanwhile.
    private static final int TRIES_MAX = 3;

    private final OpenStore store;
    private final List<LiveTable> tables;
    private final SegmentPins.Range pinned;
    private final ManifestState state;
    private final List<Integer> segments;
    private final Map<String, ByteBuffer> made = new LinkedHashMap<>();
    private final List<ImageFile> files = new ArrayList<>();
    private final RevisionScan reached;

    /// The replacement stamp of each file before the first read since its last check.
    private final Map<String, Integer> readStamps = new HashMap<>();

    private @Nullable DiskFile open;
    private volatile boolean closed;

    /// The table that a backup is reading from its beginning, and the check of those bytes.
    private @Nullable ImageFile checkedFile;

    private @Nullable PassingCheck passing;

    /// Null in a snapshot for another node, which never becomes a backup.
    private @Nullable Ancestry ancestry;

    /// What an image is taken with. Immutable.
    ///
    /// @param earlier how far an earlier image reached; the journal up to there is not read again
    /// @param uncommitted is there only for a snapshot of a replica with such entries
    record Plan(int segmentBytes, Optional<RevisionScan> earlier, Optional<UncommittedTail> uncommitted) {
        Plan(int segmentBytes, Optional<RevisionScan> earlier) {
            this(segmentBytes, earlier, Optional.empty());
        }
    }

    private StoreImage(
            OpenStore store, TableSet held, SegmentPins.Range pinned, ManifestState live, Position durable, Plan plan)
            throws IOException {
        this.store = store;
        this.tables = held.tables();
        this.pinned = pinned;
        this.segments = segments(live);
        ChainedSegment last = live.segments().getLast();
        int end = durable.segment() == last.id() ? durable.offset() : JournalFiles.FIRST_FRAME_OFFSET;
        make(DataDirectory.IDENTITY, store.directory().identity().encode());
        ManifestState onDisk = endingAt(end, live).without(ManifestState.REPLICATED);
        if (plan.uncommitted().isPresent()
                && live.applied().index() == store.state().index()) {
            Position start = new Position(live.nextSegment(), JournalFiles.FIRST_FRAME_OFFSET);
            ByteBuffer tail = plan.uncommitted().get().segment(id(), start.segment());
            make(JournalFiles.nameOf(start.segment()), tail);
            onDisk = onDisk.reaching(store.state().applied(start));
            this.state = endingAt(tail.remaining(), onDisk);
        } else {
            this.state = onDisk;
        }
        for (ChainedSegment segment : state.segments()) {
            String name = JournalFiles.nameOf(segment.id());
            if (segment.isOpen()) {
                make(name, JournalFiles.emptySegment(id(), segment, plan.segmentBytes()));
            } else if (!made.containsKey(name)) {
                ImageFile.Kind kind = segment.id() == last.id() ? ImageFile.Kind.TAIL : ImageFile.Kind.SEGMENT;
                files.add(new ImageFile(name, segment.end(), kind));
            }
        }
        for (ManifestState.TableEntry table : state.tables()) {
            files.add(new ImageFile(Table.nameOf(table.id()), table.fileBytes(), ImageFile.Kind.TABLE));
        }
        make(MANIFEST, ManifestFile.whole(id(), 1, state));
        this.reached = RevisionScan.of(disk(), id(), onDisk, plan.earlier());
        tables.forEach(LiveTable::pinFile);
    }

    /// Gives the last segment an end, and lets an open one follow it.
    private static ManifestState endingAt(int end, ManifestState state) {
        ChainedSegment next = new ChainedSegment(state.nextSegment(), 1, ChainedSegment.OPEN);
        return state.after(new ManifestEdit.Chained(end, next));
    }

    /// Takes an image of what a store or a replica has committed.
    static StoreImage forBackup(StoreCore store, Optional<RevisionScan> earlier) {
        store.parts().replicator().checkServesData();
        Plan plan = new Plan(store.segmentBytes, earlier);
        StoreImage image = store.isReplica() ? ofCommitted(store, plan) : of(store.parts(), plan);
        image.ancestry = store.ancestry;
        return image;
    }

    /// Like [#forBackup], but a replica needs no leader if it has applied all of its entries. It
    /// may lag behind other nodes.
    static StoreImage ofApplied(StoreCore store, Optional<RevisionScan> earlier) {
        OpenStore parts = store.parts();
        parts.replicator().checkServesData();
        Position truncation = parts.log().truncation();
        StoreImage image = of(parts, new Plan(store.segmentBytes, earlier));
        if (store.isReplica() && !image.isApplied(truncation)) {
            image.close();
            return forBackup(store, earlier);
        }
        image.ancestry = store.ancestry;
        return image;
    }

    /// Whether all of its entries are applied, and none has been taken back.
    ///
    /// @param truncation the last one before the image was taken
    private boolean isApplied(Position truncation) {
        return store.state().index() >= reached.index()
                && store.log().truncation().equals(truncation)
                && isBehindTables(truncation, state);
    }

    @Override
    public boolean descendsFrom(BackupMark backup) {
        return Objects.requireNonNull(ancestry).includes(backup);
    }

    @Override
    public BackupMark mark() {
        return Objects.requireNonNull(ancestry).mark(reached);
    }

    /// Whether it keeps files that the store has given up and needs to have deleted.
    boolean isInTheWay() {
        return !closed
                && store.space().isHinderedByCopies()
                && (tables.stream().anyMatch(LiveTable::isRetired)
                        || store.pins().isRetired(segments));
    }

    /// How far the image reaches.
    RevisionScan reached() {
        return reached;
    }

    /// Takes an image of a store as it is now. What cannot be read in the journal is first written
    /// from memory to a table.
    ///
    /// The table set, the manifest and the end of the journal change one after the other. They
    /// belong together when the set holds the tables that the manifest lists, no listed segment is
    /// about to leave, the journal ends in a segment that the manifest knows, and no feature has
    /// been added meanwhile. This is briefly not so between an edit and its effect, and then the
    /// method tries again.
    static StoreImage of(OpenStore store, Plan plan) {
        try {
            try {
                return UnreadableException.unlessDamaged(() -> take(store, plan));
            } catch (UnreadableException _) {
                store.settle();
                return take(store, plan);
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Takes an image of a replica that can be opened as a store of its own, which commits all
    /// entries that it finds. So the image is only used when they have all been committed here, and
    /// none of them has been taken back.
    ///
    /// @throws NotLeadingException when that cannot be told
    static StoreImage ofCommitted(StoreCore replica, Plan plan) {
        OpenStore store = replica.parts();
        store.replicator().awaitCurrent(); // An empty commit is answered even if this node lags.
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            replica.intake().commit(Transaction.of());
            Position truncation = store.log().truncation();
            if (!isBehindTables(truncation, store.manifest().state())) {
                settle(store);
            }
            StoreImage image = of(store, plan);
            boolean isGood = false;
            try {
                replica.intake().commit(Transaction.of()); // It is answered after the entry that is under way.
                if (store.state().index() < image.reached.index()) {
                    store.replicator().awaitCurrent();
                }
                isGood = image.isApplied(truncation);
            } finally {
                if (!isGood) {
                    image.close();
                }
            }
            if (isGood) {
                return image;
            }
        }
        throw NotLeadingException.before();
    }

    /// Whether no start replays a truncation.
    private static boolean isBehindTables(Position truncation, ManifestState state) {
        return truncation.equals(Position.START)
                || truncation.compareTo(state.applied().position()) < 0;
    }

    private static void settle(OpenStore store) {
        try {
            store.settle();
        } catch (DiskFullException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Takes an image with the entries that are not committed. For the store-journal thread.
    public static StoreImage forSnapshot(StoreCore store) throws IOException {
        UncommittedTail uncommitted =
                new UncommittedTail(store.parts().log(), store.ports().randomness());
        Optional<UncommittedTail> tail = Optional.of(uncommitted).filter(it -> !it.isEmpty());
        return take(store.parts(), new Plan(store.segmentBytes, Optional.empty(), tail));
    }

    private static StoreImage take(OpenStore store, Plan plan) throws IOException {
        while (true) {
            store.health().check();
            TableSet set = store.state().hold();
            SegmentPins.Range pinned = store.pins().pinFiles();
            boolean taken = false;
            try (SegmentPins.Range _ = store.pins().pinFrom(1)) {
                ManifestState live = store.manifest().state();
                List<Integer> segments = segments(live);
                Position durable = store.journal().durable();
                if (ids(set.tables().stream().map(LiveTable::entry)).equals(ids(live.tables().stream()))
                        && !store.pins().isRetired(segments)
                        && durable.segment() <= segments.getLast()
                        && live.features() == store.manifest().state().features()) {
                    // From here on the live segments are kept, and later ones may be deleted.
                    segments.forEach(pinned::cover);
                    StoreImage image = new StoreImage(store, set, pinned, live, durable, plan);
                    taken = true;
                    image.ofReplica().ifPresent(images -> images.add(image));
                    return image;
                }
            } finally {
                if (!taken) {
                    pinned.close();
                }
                store.state().release(set);
            }
            Thread.onSpinWait();
        }
    }

    private static List<Integer> segments(ManifestState state) {
        return state.segments().stream().map(ChainedSegment::id).toList();
    }

    private static Set<Long> ids(Stream<ManifestState.TableEntry> tables) {
        return tables.map(ManifestState.TableEntry::id).collect(Collectors.toSet());
    }

    private void make(String name, ByteBuffer bytes) {
        made.put(name, bytes.asReadOnlyBuffer());
        files.add(new ImageFile(name, bytes.remaining(), ImageFile.Kind.MADE));
    }

    private Optional<OpenImages> ofReplica() {
        return store.replicator() instanceof ReplicaWriter replica ? Optional.of(replica.images()) : Optional.empty();
    }

    private Disk disk() {
        return store.directory().disk();
    }

    @Override
    public UUID id() {
        return store.directory().identity().store();
    }

    @Override
    public long revision() {
        return reached.revision();
    }

    @Override
    public List<ImageFile> files() {
        return List.copyOf(files);
    }

    @Override
    public synchronized Optional<ScrubFinding> read(ImageFile file, long offset, ByteBuffer target) {
        ofReplica().ifPresent(OpenImages::checkNotRevoked);
        if (offset < 0 || offset + target.remaining() > file.bytes()) {
            throw new IllegalArgumentException(file + " has no bytes at " + offset + " +" + target.remaining());
        }
        ByteBuffer bytes = made.get(file.name());
        if (bytes != null) {
            target.put(bytes.slice((int) offset, target.remaining()));
            return Optional.empty();
        }
        Optional<ScrubFinding> damage = Optional.empty();
        int start = target.position();
        try {
            DiskFile from = opened(file.name());
            try {
                from.readFully(target, offset);
            } catch (ExhaustedException e) {
                throw e;
            } catch (IOException _) {
                damage = readByBlocks(file, from, offset, target.position(start));
            }
        } catch (NoSuchFileException e) {
            var _ = found(file, new DamagedFileException(file.name(), 0, "the file is missing"));
            String advice = store.replicator() instanceof ReplicaWriter ? "" : "; lbserver recover salvages the rest";
            throw new CorruptionException("no copy can be made, because " + file.name() + " is missing" + advice, e);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
        if (file.kind() == ImageFile.Kind.TABLE) {
            ByteBuffer read = target.slice(start, target.position() - start);
            checkInPassing(file, offset, read);
            tableOf(file).table().correct(offset, read);
        }
        return damage;
    }

    /// Checks what a backup has read of a table, so that [#damageIn] need not read it again.
    private void checkInPassing(ImageFile table, long offset, ByteBuffer read) {
        if (offset == 0 && ancestry != null) {
            checkedFile = table;
            try {
                passing = tableOf(table).table().beginCheck();
            } catch (IOException _) {
                passing = null; // The whole check meets this again, and reports it.
            }
        }
        if (passing != null && table.equals(checkedFile)) {
            passing.add(offset, read);
        }
    }

    private Optional<ScrubFinding> readByBlocks(ImageFile file, DiskFile from, long offset, ByteBuffer target)
            throws ExhaustedException {
        Optional<ScrubFinding> damage = Optional.empty();
        for (long at = offset; target.hasRemaining(); ) {
            int length = (int) Math.min(Disk.BLOCK_BYTES - at % Disk.BLOCK_BYTES, target.remaining());
            ByteBuffer block = ByteBuffer.allocate(length);
            try {
                from.readFully(block, at);
            } catch (ExhaustedException e) {
                throw e;
            } catch (IOException e) {
                Arrays.fill(block.array(), (byte) 0);
                damage = Optional.of(found(file, e));
            }
            target.put(block.array());
            at += length;
        }
        return damage;
    }

    private DiskFile opened(String name) throws IOException {
        DiskFile file = open;
        if (file == null || !file.name().equals(name)) {
            letGo();
            readStamps.putIfAbsent(name, store.damaged().replacementStamp(name));
            file = disk().openToRead(name);
            open = file;
        }
        return file;
    }

    private void letGo() throws IOException {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    @Override
    public synchronized Optional<ScrubFinding> damageIn(ImageFile file, long from, long to) {
        ofReplica().ifPresent(OpenImages::checkNotRevoked);
        try {
            letGo();
            Integer stamp = readStamps.remove(file.name());
            return UnreadableException.unlessDamaged(() -> {
                verify(file, from, to);
                // The check of a good copy says nothing about what was read before the repair.
                boolean isReplaced = stamp != null
                        && (stamp % 2 == 1 || stamp != store.damaged().replacementStamp(file.name()));
                String problem = "it was being repaired while it was copied";
                return isReplaced
                        ? Optional.of(new ScrubFinding(file.name(), from, problem, "unknown", reached.commitMillis()))
                        : Optional.empty();
            });
        } catch (UnreadableException e) {
            return Optional.of(found(file, e));
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private ScrubFinding found(ImageFile file, IOException met) {
        if (store.replicator() instanceof ReplicaWriter replica) {
            replica.checkOpen(); // The files of a store that a snapshot has replaced are gone.
        }
        String keys = file.kind() == ImageFile.Kind.TABLE
                ? tableOf(file).keys()
                : "some whose values lie there; a search for damage names them";
        return store.damaged().addIfNew(file.name(), met, keys);
    }

    @Override
    public boolean isKnownAsDamaged(ImageFile file) {
        return file.kind() != ImageFile.Kind.MADE
                && store.damaged().of(file.name()).isPresent();
    }

    private void verify(ImageFile file, long from, long to) throws IOException {
        switch (file.kind()) {
            case MADE -> {}
            case TABLE -> {
                boolean isSound = file.equals(checkedFile) && passing != null && passing.isSound();
                checkedFile = null;
                if (from == 0 && to == file.bytes() && !isSound) { // No image ends within a table.
                    tableOf(file).table().verify();
                }
            }
            case SEGMENT, TAIL -> {
                if (from < to) {
                    ChainedSegment whole = state.segment(file.name()).orElseThrow();
                    new JournalVerifier(disk(), id(), (_, _, _, _) -> {})
                            .verify(new ChainedSegment(whole.id(), whole.generation(), (int) to), (int)
                                    Math.max(from, JournalFiles.FIRST_FRAME_OFFSET));
                }
            }
        }
    }

    private LiveTable tableOf(ImageFile file) {
        return tables.stream()
                .filter(table -> Table.nameOf(table.entry().id()).equals(file.name()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        ofReplica().ifPresent(images -> images.remove(this));
        try (pinned;
                Closeable _ = this::letGo) {
            for (LiveTable table : tables) {
                table.unpinFile();
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }
}
