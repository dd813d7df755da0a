package dev.longboat.engine;

import dev.longboat.api.BackupException;
import dev.longboat.api.Commit;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.commit.Compressor;
import dev.longboat.engine.internal.commit.Copies;
import dev.longboat.engine.internal.commit.Intake;
import dev.longboat.engine.internal.commit.LargeValues;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.commit.SoloReplicator;
import dev.longboat.engine.internal.commit.TransactionSize;
import dev.longboat.engine.internal.core.OpenStore;
import dev.longboat.engine.internal.core.StoreCore;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.optimistic.Structures;
import dev.longboat.optimistic.Transactor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/// A durable key-value store that keeps every version, in a directory of its own.
///
/// ```java
/// try (Store store = Store.open(Path.of("data"), StoreOptions.defaults())) {
///     store.put("greeting", "hello");
///     store.get("greeting").ifPresent(found -> System.out.println(found.value().text()));
/// }
/// ```
///
/// When a call has returned, or its future has completed, the change is durable: it survives the
/// end of the process, a crash of the system and a power cut. Every later read sees it. A change
/// that failed with `StoreFailedException` may or may not have happened. A change that failed with
/// any other `StoreException` has not happened, unless that is a `NotLeadingException` which says
/// so. Only the store of a node in a cluster throws those: it takes the same calls, has the leader
/// make its changes, and waits for a [#barrier()] before it reads.
///
/// Reads and writes do not block each other. A blocking call that is interrupted keeps waiting and
/// leaves the thread interrupted. Reverts and counts end with a `CancellationException` instead.
///
/// A call that waits for its answer is never refused for lack of memory. A call that does not wait
/// is refused with `ResourceExhaustedException` when too much work is under way. Each future
/// completes on a thread of its own, so code that depends on it may block, call the store and take
/// long without delaying others. This means that futures may complete in another order than their
/// commits. [StoreOptions.Builder#callbacksBlock] tells how to do without these threads.
///
/// Inside a transaction, a call that reads the newest keys or writes is refused unless
/// [dev.longboat.concurrent.TypedStore] lets it join.
///
/// Safe for concurrent use.
@SuppressWarnings("exports") // The superclass and the hidden members name internal types.
public final class Store extends StoreAdministration {
    /// How far [#advanceRevision] goes. It stays well below 2^53, which readers of JSON need.
    public static final long ADVANCE_MAX = 8_000_000_000_000_000L;

    private static final int HISTORY_EVENTS_MAX = 1000;

    private final StoreCore core;
    private final Intake intake;
    private final Transactor transactor;
    private final Structures structures;
    private final OpenCursors cursors = new OpenCursors();

    /// Reaches 0 when the directory has been released.
    private final CountDownLatch released = new CountDownLatch(1);

    Store(OpenStore parts, long openedRevision, Compressor compressor, StoreOptions options, StorePorts ports) {
        super(parts, compressor);
        LargeValues large = new LargeValues(
                (caller, step) -> upload(caller).asTarget(step),
                options.extentBytes(),
                options.frameBytesMax() / 2,
                compressor);

        this.core = new StoreCore(parts, openedRevision, large, options, ports);
        this.intake = core.intake();
        this.transactor = core.transactor();
        this.structures = new Structures(new EnginePort(this, transactor));
    }

    /// Opens the store in a directory. Makes a new store if the directory is empty or does not
    /// exist. If the options ask for other `StoreSettings` than the store has, they are changed
    /// before this returns. The locks, jobs and kept leases that an earlier program held through
    /// its `Store` are free, unless the store is a site.
    ///
    /// @throws IllegalArgumentException when the path is a URL, such as `s3://bucket/shop`
    /// @throws dev.longboat.api.StoreLockedException when the store is already open
    /// @throws dev.longboat.api.StoreFormatException when this build cannot open the directory
    /// @throws dev.longboat.api.CorruptionException when something that was durable is damaged
    /// @throws dev.longboat.api.CompressionException when the options name a missing compression
    /// @throws dev.longboat.api.ResourceExhaustedException when the disk is full
    /// @throws StoreFailedException when the directory cannot be read or written
    public static Store open(Path directory, StoreOptions options) {
        return EmbeddedLeases.revokeAll(StoreOpening.open(directory, options));
    }

    /// Opens a new store for a unit test. It is the same engine, with its files
    /// on the heap, so nothing outlives it, and it makes no [#checkpoint]. It needs nothing of the
    /// operating system but what Java has everywhere.
    public static Store inMemory() {
        return open(StorePorts.inMemory(), StoreOptions.inMemory());
    }

    /// Opens a store on any disk and with any clock, for tests and simulations.
    ///
    /// @throws StoreException as for [#open(Path, StoreOptions)]
    /// @hidden
    public static Store open(StorePorts ports, StoreOptions options) {
        return open(ports, options, new SoloReplicator());
    }

    /// Opens the store of one node in a group of nodes that hold the same data.
    ///
    /// @hidden
    public static Store open(StorePorts ports, StoreOptions options, Replicator replicator) {
        return StoreOpening.open(ports, options, replicator);
    }

    /// Returns the calls that only servers, nodes, sites and tools make.
    ///
    /// @hidden
    @Override
    public StoreCore core() {
        return core;
    }

    @Override
    protected Structures structures() {
        return structures;
    }

    @Override
    protected Commit commitAlone(Transaction transaction) {
        return LongLosers.commit(this, intake, transaction);
    }

    /// Commits a transaction without waiting. The future completes when it is durable, or with a
    /// `StoreException`. If the store compresses values, the calling thread does this now, except
    /// for large values.
    ///
    /// Commits of one thread take effect in the order of its calls. The exception is a transaction
    /// with a large value: it takes its place when the value has been uploaded. A [#sequence()]
    /// keeps the order of those too, and of calls from several threads.
    ///
    /// @throws dev.longboat.api.InvalidRequestException only through the future, like all failures
    @Override
    public CompletableFuture<Commit> commitAsync(Transaction transaction) {
        return core.commitAsync(transaction, intake.threads().get());
    }

    /// Begins a sequence, which does everything it is asked for in the order of the calls.
    public Sequence sequence() {
        transactor.refuseFuture("a sequence");
        return new Sequence(intake, transactor);
    }

    @Override
    public KeyVersion putStream(Key key, InputStream source) throws IOException {
        try (Upload upload = upload()) {
            return put(new Operation.Put(key, upload.readAll(source))).written();
        }
    }

    /// Like [#put], without waiting.
    public CompletableFuture<KeyVersion> putAsync(Key key, byte[] value) {
        return commitAsync(Transaction.of(new Operation.Put(key, NewValue.of(value))))
                .thenApply(commit -> ((OperationResult.Put) commit.results().getFirst()).written());
    }

    /// Like [#delete], without waiting.
    public CompletableFuture<Boolean> deleteAsync(Key key) {
        return commitAsync(Transaction.of(new Operation.Delete(KeyRange.only(key))))
                .thenApply(Commit::changed);
    }

    /// Grants a lease with a random id.
    ///
    /// @param ttl how long the lease lives unless it is renewed, 1 ms to [Lease#TTL_MILLIS_MAX]
    /// @throws dev.longboat.api.ResourceExhaustedException at `StoreStatistics.leasesMax()` leases
    @Override
    public Lease grant(Duration ttl) {
        transactor.refuseInTransaction("the grant of a lease");
        Commit commit =
                commitAlone(Transaction.of(new Operation.Grant(core.drawLease(), TimeUnit.MILLISECONDS.convert(ttl))));
        return ((OperationResult.Grant) commit.results().getFirst()).lease();
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        return structures.keepLease(ttl);
    }

    /// Gives a lease its full time to live again, also beyond a restart. This takes no revision. It
    /// waits for the disk if a put has granted the lease, and may do so if the time to live is over
    /// ten seconds. A replica always waits.
    ///
    /// @return the time to live; empty when there is no such lease, or when it is about to end
    /// @throws IllegalStateException on the thread that commits, if it would have to wait
    @Override
    public Optional<Duration> renew(long lease) {
        core.checkOpen();
        return parts.awaitRenewal(lease);
    }

    /// Ends a lease and deletes the keys that it holds. Up to [Operation.Revoke#KEYS_MAX] keys are
    /// deleted in one transaction, more in several.
    ///
    /// @return how many keys were deleted
    /// @throws dev.longboat.api.InvalidRequestException when there is no such lease
    @Override
    public long revoke(long lease) {
        transactor.refuseInTransaction("the revocation of a lease");
        return changes().apart(() -> Sweeping.revokeAll(this, lease));
    }

    /// Returns the state of a lease; empty when there is no such lease. Never blocks, so a replica
    /// may not have the newest leases, and knows their times only while it leads.
    @Override
    public Optional<LeaseStatus> lease(long id) {
        core.checkOpen();
        return parts.lease(id);
    }

    /// Returns leases in the order of their ids. Never blocks; see [#lease] for replicas.
    ///
    /// @param after only leases with a higher id are returned; 0 to begin with the first
    /// @param limit the highest number of leases to return
    public List<LeaseStatus> leases(long after, int limit) {
        core.checkOpen();
        return parts.leases(after, limit);
    }

    @Override
    protected SweptBatch sweepBatch(KeyRange range, Sweep sweep, Note note) {
        return new Sweeping(this, range, sweep).run(note);
    }

    /// Sweeps the first keys of a range in one transaction, and tells what is left of the range.
    /// May block on disk to find the keys. The future completes like that of [#commitAsync].
    ///
    /// @param keysMax the highest number of keys to look at, 1 to [SweptBatch#KEYS_MAX]
    /// @param holding is told about how many bytes of heap the batch and the range take until the
    ///     future completes. If it throws, nothing is swept. It is told again if a batch is halved
    /// @hidden
    public CompletableFuture<SweptBatch> sweepBatchAsync(
            KeyRange range, Sweep sweep, int keysMax, Caller caller, String author, Note note, LongConsumer holding) {
        core.beginAlone("a write that returns a future");
        return new Sweeping(this, range, sweep).begin(keysMax, note, batch -> {
            TransactionSize size = TransactionSize.of(batch);
            holding.accept(size.heapBytes() + range.heapBytes());
            return intake.commitAsync(batch.by(author), size, caller, new Copies(caller));
        });
    }

    /// Returns what [#sweepBatchAsync] would do now. May block on disk.
    ///
    /// @hidden
    public SweptBatch foreseeBatch(KeyRange range, Sweep sweep, int keysMax) {
        core.beginAlone("a preview");
        return new Sweeping(this, range, sweep).foresee(keysMax);
    }

    @Override
    protected Batch<Reverted> revertBatch(Revert revert, Batch.Start start) {
        return core.past().revertBatch(revert, "", start);
    }

    /// Like [#revert(Revert)], with an author as in [Transaction#author]. With the default
    /// [StoreOptions.Builder#memoryBytes] and 512 MiB of heap, 100,000 keys of 50 bytes fit into
    /// one revision.
    public Reverted revert(Revert revert, String author) {
        return changes().chain().revert(revert, (rest, start) -> core.past().revertBatch(rest, author, start), _ -> {});
    }

    /// Returns what [#revert(KeyRange, long)] would do now. May block on disk.
    public Reverted foreseeRevert(KeyRange range, long revision) {
        return foreseeRevert(Revert.to(range, revision), _ -> {});
    }

    /// Returns what [#revert(Revert, String)] would do now, without doing it. May block on disk.
    ///
    /// @param changed is told each key that would change, in order
    /// @return what would be done, with the revision at which the keys were read
    public Reverted foreseeRevert(Revert revert, Consumer<Key> changed) {
        core.beginAlone("a preview");
        return core.reverts().foresee(revert, changed);
    }

    @Override
    protected Batch<Undone> undoBatch(Undo undo, Batch.Start start) {
        return core.past().undoBatch(undo, "", start);
    }

    /// Like [#undo(Undo)], with an author as in [Transaction#author].
    public Undone undo(Undo undo, String author) {
        return changes().chain().undo(undo, (rest, start) -> core.past().undoBatch(rest, author, start), _ -> {});
    }

    @Override
    public LogPage log(LogQuery query) {
        return core.past().log(query, List.of(query.keys()));
    }

    @Override
    public DiffPage diff(DiffQuery query) {
        return core.past().diff(query, List.of(query.keys()));
    }

    @Override
    public boolean eraseMessage(long change) {
        return core.past().eraseMessage(change, "");
    }

    /// Returns what [#undo(Undo)] would do now, with 0 as the revision. It counts and names
    /// conflicts in place of a refusal. May block on disk.
    ///
    /// @param changed is told each key that would change, and a revision at which it had the value
    ///     that comes back; 0 if it would be deleted
    public Undone foreseeUndo(Undo undo, ObjLongConsumer<Key> changed) {
        core.beginAlone("a preview");
        return core.reverts().undoer().foresee(undo, changed);
    }

    /// Begins the upload of a large value.
    public Upload upload() {
        return upload(intake.threads().get());
    }

    /// Begins the upload of a large value on behalf of a caller. Callers take turns, however many
    /// uploads each of them has.
    ///
    /// @hidden
    public Upload upload(Caller caller) {
        core.beginAlone("an upload");
        return new Upload(
                intake, parts.pinUpload(), parts.space(), core.nextUpload(), parts.extentBytes(), compressor, caller);
    }

    @Override
    protected Optional<KeyValue> getAlone(Key key, View view) {
        try (Snapshot snapshot = snapshotAlone(view)) {
            return snapshot.get(key);
        }
    }

    @Override
    protected Optional<KeyVersion> getStreamAlone(Key key, View view, OutputStream sink) throws IOException {
        try (Snapshot snapshot = snapshotAlone(view)) {
            return streamed(snapshot.get(key), sink);
        }
    }

    @Override
    protected HistoryPage historyAlone(HistoryQuery query) {
        int limit = query.limit() == 0 ? HISTORY_EVENTS_MAX : Math.min(query.limit(), HISTORY_EVENTS_MAX);
        try (Snapshot snapshot = snapshotAlone(query.view())) {
            long before = query.beforeRevision() == 0 ? Long.MAX_VALUE : query.beforeRevision();
            List<KeyEvent> events = snapshot.history(query.key(), before, limit + 1);
            return new HistoryPage(events.subList(0, Math.min(limit, events.size())), events.size() > limit);
        }
    }

    @Override
    protected RangeCursor rangeAlone(RangeQuery query) {
        try (Snapshot snapshot = snapshotAlone(query.view())) {
            return cursors.track(new SnapshotCursor(snapshot, query));
        }
    }

    @Override
    protected long countAlone(RangeQuery query) {
        try (Snapshot snapshot = snapshotAlone(query.view())) {
            return snapshot.count(query.selector());
        }
    }

    /// Returns a snapshot of the store as it is now.
    @Override
    public Snapshot snapshot() {
        return snapshot(View.NEWEST);
    }

    /// Returns a snapshot of what a view sees now. A replica that has the view's revision waits for
    /// no [#barrier()], and so may still show versions that have been removed since.
    ///
    /// @throws dev.longboat.api.RevisionException when the view's revision cannot be read
    public Snapshot snapshot(View view) {
        core.beginRead(view, "a snapshot of the newest keys");
        return newSnapshot(view);
    }

    /// Like [#snapshot(View)], also inside a transaction.
    Snapshot snapshotAlone(View view) {
        core.checkOpen();
        return newSnapshot(view);
    }

    private Snapshot newSnapshot(View view) {
        return new Snapshot(
                parts.reads().begin(view), view, parts.values(), parts.space(), parts.replicator()::checkServesData);
    }

    /// Like [#snapshot(View)], but a replica does not ask others, and so may lack the newest
    /// changes. After a [#barrier()] it has all that were acknowledged before that.
    ///
    /// @hidden
    public Snapshot localSnapshot(View view) {
        core.beginRead(view, "a snapshot of the newest keys");
        return new Snapshot(parts.reads().beginHere(view), view, parts.values(), parts.space(), () -> {});
    }

    /// Returns a future that completes with a revision of this store which has everything that was
    /// acknowledged before this call, by any node. A replica that no leader has helped within five
    /// seconds fails it with a [dev.longboat.api.NotLeadingException].
    public CompletableFuture<Long> barrier() {
        core.checkOpen();
        return intake.given(parts.replicator().barrier().thenApply(_ -> revisionAlone()));
    }

    /// Begins to watch keys.
    ///
    /// @throws dev.longboat.api.RevisionException when the first revision is below the horizon, or
    ///     when changes before it were lost and the store was restored from a backup. A program
    ///     that followed the store must then read it again from the start
    @Override
    public Watch watch(WatchQuery request) {
        return core.watch(request);
    }

    /// Never blocks, so a replica may not have the newest.
    @Override
    protected long revisionAlone() {
        return parts.state().revision();
    }

    /// {@inheritDoc} May block on disk.
    ///
    /// @throws dev.longboat.api.RevisionException when that revision has been trimmed, or lost by a
    ///     restore
    @Override
    public PointInTime findRevision(Instant time) {
        core.checkOpen();
        return parts.reads()
                .findRevision(Math.max(-1, TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, time))));
    }

    /// Writes all rows in memory to tables. For a store without threads.
    void flush() throws IOException {
        parts.flush();
    }

    /// Commits everything that was accepted, and releases the directory. Later calls are refused.
    /// Each call waits for this, and then up to a second for code that depends on futures.
    ///
    /// Before that, its locks and claimed jobs are reported as lost, and then released. A
    /// store with scheduled backups then takes the last one.
    ///
    /// @throws BackupException when that has failed, so that the directory has the only copy of
    ///     some changes; the store is closed all the same
    @Override
    public void close() {
        parts.writer().checkMayWait();
        structures.close(true);
        Optional<BackupException> unsaved = core.schedule().close(parts::endWrites);
        if (core.markClosed()) {
            try {
                core.scrub().close();
                parts.close();
            } catch (IOException e) {
                throw Failures.ofWrite(e);
            } finally {
                released.countDown();
            }
        } else {
            Threads.await(released);
        }
        parts.callers().close();
        if (unsaved.isPresent()) {
            throw unsaved.get();
        }
    }
}
