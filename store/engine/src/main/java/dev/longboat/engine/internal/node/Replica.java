package dev.longboat.engine.internal.node;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.backup.internal.Image;
import dev.longboat.disk.Disk;
import dev.longboat.disk.TooManyFilesException;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.core.Desk;
import dev.longboat.engine.internal.core.Errands;
import dev.longboat.engine.internal.core.OpenStore;
import dev.longboat.engine.internal.core.ReplicaBatch;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.core.ReplicaWriter;
import dev.longboat.engine.internal.core.StoreImage;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.repair.OpenImages;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.wire.Part;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalStatistics;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A store that is one of several with the same entries. This is the port for a protocol of
/// consensus, which decides what stands in the log, what is committed, and who leads. Programs have
/// no use for it. Confined to one thread, which is the store-journal thread of the store; any
/// thread may use [#store()].
///
/// Besides the entries of the store, the log holds *notes*: texts of the protocol that change no
/// key. The last applied note is stored together with the rows, and is in every image of them.
///
/// A leader has one entry of the store under way at a time. So such an entry proves that all
/// entries before it are committed, and an opening applies those at once.
///
/// After an [IOException] it is unknown what the log holds. The replica must then be closed.
public final class Replica implements AutoCloseable {
    /// The length of the longest note in UTF-8.
    private static final int NOTE_BYTES_MAX = 0xffff;

    private static final long SMALL_ENTRIES_BYTES = 8L * Disk.BLOCK_BYTES;

    private final Store store;
    private final OpenStore parts;
    private final EntryLog log;
    private final ReplicaWriter writer;

    private Replica(Store store, ReplicaWriter writer) {
        this.store = store;
        this.parts = store.core().parts();
        this.log = parts.log();
        this.writer = writer;
        writer.errands().attach(store.core());
    }

    /// Opens a replica, which does not lead. From then on its directory cannot be opened alone.
    ///
    /// @throws StoreException as for [Store#open(StorePorts, StoreOptions)]
    public static Replica open(StorePorts ports, StoreOptions options, ReplicaHost host) {
        ReplicaWriter writer = new ReplicaWriter(ports, host);
        return new Replica(Store.open(ports, options, writer), writer);
    }

    /// The store. It is closed with the replica, and in no other way.
    public Store store() {
        return store;
    }

    /// What the callers of the store have asked for and only the leader can do.
    public Errands errands() {
        return writer.errands();
    }

    /// Returns an internal part, without making its type public. The parts are `ReplicaDamage`
    /// and `OpenImages`.
    ///
    /// @throws ClassCastException when there is no such part
    public <T> T unwrap(Class<T> type) {
        return type.cast(
                type == OpenImages.class
                        ? writer.images()
                        : writer.repairWaits().damage());
    }

    /// Asks for a step soon. Safe for concurrent use.
    public void wake() {
        writer.wake();
    }

    /// Begins to take the errands of another replica.
    ///
    /// @param number tells the `Slip`s of this desk from those of all others
    public Desk openDesk(long number) {
        return new Desk(writer.errands(), number);
    }

    /// Hands out the entries that the opening has found, once. They end with the last one of the
    /// log, and include all that are not applied.
    public List<ReplicaEntry> takeFound() {
        return writer.takeFound(log.lastIndex());
    }

    /// Whether new values are refused, because of the disk or the quota.
    public boolean isPressed() {
        return parts.space().isPressed();
    }

    /// Whether the oldest open [ReplicaEntry] keeps a file that the store wants to delete.
    public boolean wantsEntriesClosed() {
        return parts.pins().hasEntriesToLeave();
    }

    /// Lets a shortage of space at this node cost the cluster no history.
    public void neverTrimForSpace() {
        parts.reclaimer().neverTrim();
    }

    /// The bytes of the segments that stay only because [ReplicaEntry]s in them are still open.
    public long bytesKeptByEntries() {
        ManifestState files = parts.manifest().state();
        int firstReplayed = files.applied().position().segment();
        int oldest = parts.pins().oldestOfEntries();
        return files.segments().reversed().stream()
                .takeWhile(segment -> segment.id() >= oldest)
                .filter(segment -> segment.id() < firstReplayed && parts.pins().isKeptByEntries(segment.id()))
                .mapToLong(ChainedSegment::end)
                .sum();
    }

    /// Whether the disk has room for entries or parts of another replica that take this many bytes.
    /// If not, they must wait: uploads of this node's callers may hold space of which the leader
    /// knows nothing, and a write that meets a full disk ends the replica.
    public boolean hasRoomFor(long bytes) throws IOException {
        makeRoomFor(bytes);
        return parts.space().admits(bytes);
    }

    /// Whether the disk has room for a few short entries, with the ballast if it is still there.
    public boolean hasRoomForSmallEntries() {
        return parts.space().admits(SMALL_ENTRIES_BYTES);
    }

    /// Whether a part may be written, once [#hasRoomFor] has allowed it. Pieces of large values
    /// must leave more room free, because their entry may never come. Chunks need not.
    public boolean mayKeep(ByteBuffer part) {
        return part.get(part.position()) == Part.CHUNK || parts.space().admitsPiece(part.remaining());
    }

    /// Gives up the ballast beforehand if a write of this many bytes would nearly fill the disk.
    public void makeRoomFor(long bytes) throws IOException {
        JournalStatistics written = log.journal().statistics();
        parts.space().makeRoomFor(written.payloadBytes() + written.paddingBytes(), bytes);
    }

    /// How many bytes of the disk a copy of another store may take. This counts on the ballast, so
    /// [#makeRoomFor] must precede each write.
    public long bytesToSpare() {
        return parts.space().bytesToSpare();
    }

    /// The features that entries have needed so far, and that every replica must therefore have.
    /// Safe for concurrent use.
    public Features featuresInUse() {
        return log.featuresInUse();
    }

    /// The index of the last applied entry.
    public long appliedIndex() {
        return parts.state().index();
    }

    /// Tells the store that a barrier has passed. So it has applied again whatever it had before it
    /// was opened, and its revisions can be read without asking others.
    ///
    /// @param askedNanos a time of the monotonic clock before the leader was asked for that barrier
    public void caughtUp(long askedNanos) {
        writer.caughtUp(askedNanos);
        if (writer.term().isEmpty()) {
            parts.lessor().caughtUp(askedNanos);
        }
    }

    /// Whether this leader has still to delete keys whose deadline had passed when it began to
    /// lead. Until then it holds back the transactions of callers, and must confirm no read.
    public boolean hasOverdueKeys() {
        return parts.lessor().hasOverdue();
    }

    /// The last applied note; empty when there was none.
    public Optional<String> appliedNote() {
        return Optional.of(parts.state().note()).filter(note -> !note.isEmpty());
    }

    /// Appends a note.
    public ReplicaEntry append(long term, String note) throws IOException {
        byte[] text = note.getBytes(StandardCharsets.UTF_8);
        if (text.length > NOTE_BYTES_MAX) {
            throw new IllegalArgumentException("a note of " + text.length + " bytes");
        }
        makeRoomFor(EntryCodec.HEAD_BYTES + text.length);
        log.append(term, List.of(), EntryCodec.HEAD_BYTES + text.length, target -> EntryCodec.encodeNote(target, text));
        return ReplicaEntry.keepLast(log);
    }

    /// Begins to take the parts of another replica's entry.
    public ReplicaEntry.Parts openParts() {
        return new ReplicaEntry.Parts(log);
    }

    /// Appends an entry of another replica that has no parts.
    ///
    /// @param payload what [ReplicaEntry#payload()] has returned there
    public ReplicaEntry append(long term, ByteBuffer payload) throws IOException {
        return append(term, payload, List.of());
    }

    /// Prepares for an entry of another replica. If it commits a draft, the values that it brings
    /// back are looked up here, as far as its parts have come. To be called after each part,
    /// because looking up all of them at once can take seconds.
    ///
    /// @param previous the index of the entry before it, which this log must have
    /// @return false when they cannot be read, so that the entry cannot be appended
    /// @throws TooManyFilesException when they cannot be read now. The parts are then of no use
    public boolean prepare(long previous, ReplicaEntry.Parts ahead) throws IOException {
        if (!ahead.hasChunks()) {
            return true;
        }
        commit(previous); // The draft names versions that these entries may have put.
        try {
            ahead.translate(parts);
            return true;
        } catch (UnreadableException _) {
            return false;
        } catch (ResourceExhaustedException e) { // It comes from reading the map of a large value.
            if (e.getCause() instanceof TooManyFilesException want) {
                throw want;
            }
            throw e;
        }
    }

    /// Appends an entry of another replica for which this one is prepared.
    public ReplicaEntry append(long term, ByteBuffer payload, ReplicaEntry.Parts ahead) throws IOException {
        if (ahead.hasChunks()) {
            log.append(ahead.translated());
            log.sync();
        }
        return append(term, payload, ahead.uploads());
    }

    private ReplicaEntry append(long term, ByteBuffer payload, List<Stored.Uploaded> uploads) throws IOException {
        log.append(term, uploads, payload.remaining(), target -> target.put(payload.duplicate()));
        return ReplicaEntry.keepLast(log);
    }

    /// Takes back the entries above an index. None of them may be committed.
    public void truncate(long term, long index) throws IOException {
        makeRoomFor(Disk.BLOCK_BYTES);
        log.truncate(term, index);
    }

    /// Makes the log durable as it is now.
    public void sync() throws IOException {
        log.sync();
    }

    /// Applies the entries up to an index, which are committed. They are made durable first.
    public void commit(long index) throws IOException {
        log.sync();
        log.commit(index);
    }

    /// Does some of the work that needs no lead, such as writing pieces of large values. The log is
    /// made durable first. To be called after entries were applied, and some times a second.
    ///
    /// @return whether more of it waits
    /// @throws StoreFailedException when the store has failed
    public boolean tend() throws IOException {
        log.sync();
        boolean more = writer.tend(log.journal().durable());
        parts.health().check();
        makeRoomFor(0);
        return more;
    }

    /// Lets the store take changes from now on. All entries must be applied. Leases go on from
    /// what is stored of their time, because another leader may have renewed them.
    public void lead(long term) {
        parts.lessor().restart();
        writer.lead(term);
    }

    /// Works out the next batch of a leader, with the ends of leases that are due. The last batch
    /// must have been answered, and all entries applied.
    ///
    /// @return empty when no batch needs an answer
    public Optional<ReplicaBatch> propose() throws IOException {
        if (parts.lessor().stepWithoutWaiting()) {
            wake();
        }
        Optional<ReplicaBatch> batch = parts.lessor().withoutRenewals(() -> writer.nextBatch(hasOverdueKeys()));
        if (batch.isPresent() && batch.get() instanceof ReplicaBatch.Changing changing) {
            makeRoomFor(changing.entry().payload().remaining()); // It is written by the next sync.
        }
        return batch;
    }

    /// Answers the callers of the last batch.
    public void answer() {
        writer.answerBatch();
    }

    /// Keeps the lead, but refuses changes until the next [#answer()] or [#follow()], because the
    /// last entry gets no further. Its callers are told that the outcome is unknown.
    public void stall(String reason) {
        writer.stall(reason);
    }

    /// Makes no more changes. Errands that have not begun wait again. If the last batch has an
    /// entry and no answer, its callers are told that the outcome is unknown.
    public void follow() {
        writer.follow();
    }

    /// Returns the files of the store with its whole log. Another replica can be opened from a
    /// copy.
    ///
    /// @throws StoreException when the journal cannot be read. The memtable is flushed, so that
    ///     a later image does without that part
    public Image openImage() throws IOException {
        log.sync();
        try {
            return StoreImage.forSnapshot(store.core());
        } catch (IOException e) {
            writer.proposeOwn(Proposal.Seal.endingDraft(new CompletableFuture<>()));
            throw Failures.ofRead(e);
        }
    }

    /// Refuses everything that waits, and closes the store.
    @Override
    public void close() {
        writer.refuseAll();
        store.close();
    }
}
