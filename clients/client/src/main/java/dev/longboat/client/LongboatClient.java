package dev.longboat.client;

import dev.longboat.api.Commit;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Freshness;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Lifetime;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.client.internal.BackupSink;
import dev.longboat.client.internal.ScrubReport;
import dev.longboat.client.internal.SweepQuery;
import dev.longboat.optimistic.AbstractStore;
import dev.longboat.optimistic.Structures;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A connection to one server or to a cluster. Its calls block; [#async] makes the same calls with
/// futures. A call that fails throws a [LongboatException]. Safe for concurrent use: one client
/// serves any number of threads.
///
/// ```java
/// try (LongboatClient client = LongboatClient.connect("localhost:50051")) {
///     client.put("greeting", "hello");
///     String hello = client.get("greeting").orElseThrow().value().text();
/// }
/// ```
///
/// If the server cannot be reached or is overloaded, the client sends a call again, with growing
/// pauses and until the deadline. It does so only if that is safe: for reads, and for writes that
/// certainly changed nothing. [ClientOptions] sets the limits. If the answer of a cluster to a put,
/// a delete or a transaction is lost, the client finds out the outcome, so that it happens once.
///
/// With several endpoints, which must be nodes of one cluster, calls go to the leader, or else to
/// any node that is ready. While there is none, as during an election, they wait until their
/// deadline. Sessions, ranges, watches and kept leases go on at another node if theirs is lost.
/// Gets and ranges are spread over all nodes ([Spreading]), and are linearizable unless the caller
/// chooses another [Freshness].
///
/// Inside a transaction, a call that writes keys or reads the newest ones either becomes part of
/// it, or throws an `IllegalStateException` before anything is sent (K20).
@SuppressWarnings("exports") // The hidden members name internal types.
public final class LongboatClient extends AbstractStore {
    private final CallDriver calls;
    private final Structures structures;
    private final AsyncLongboatClient async;
    private final Consumer<Structures> closing;

    /// @param owner the client of which this one is a view
    private LongboatClient(CallDriver calls, @Nullable LongboatClient owner, Consumer<Structures> closing) {
        this.structures = owner == null ? new Structures(new ServerPort(this, calls)) : owner.structures;
        this.calls = calls;
        this.async = new AsyncLongboatClient(calls);
        this.closing = closing;
    }

    /// @param threads the client's own network thread; empty if it shares those of other clients
    private static LongboatClient open(
            List<Endpoint> endpoints,
            ClientOptions options,
            Multiplexing multiplexing,
            Optional<EventLoopGroup> threads) {
        List<Endpoint> distinct = List.copyOf(new LinkedHashSet<>(endpoints));
        if (distinct.isEmpty()) {
            throw new IllegalArgumentException("a client needs an endpoint");
        }
        ProtobufRuntime.check();
        Bookmark bookmark = new Bookmark();
        Function<Endpoint, ManagedChannel> channels =
                endpoint -> Channels.open(endpoint, options, threads, bookmark, multiplexing);
        boolean several = distinct.size() > 1 || options.spreading() == Spreading.ALWAYS;
        ManagedChannel channel = several ? new Nodes(distinct, channels, options) : channels.apply(distinct.getFirst());
        OpenStreams streams = new OpenStreams();
        return new LongboatClient(new CallDriver(channel, options, several, streams), null, held -> {
            held.close(!Delivery.isRunning());
            Channels.close(channel, streams, threads);
        });
    }

    /// Returns a client of one server, such as `localhost:50051`, or of the nodes of a cluster,
    /// such as `a:50051,b:50051,c:50051`. It connects when the first call is made.
    public static LongboatClient connect(String endpoints) {
        return connect(endpoints, ClientOptions.DEFAULTS);
    }

    /// Like [#connect(String)], with other options.
    public static LongboatClient connect(String endpoints, ClientOptions options) {
        return connect(Endpoint.parseAll(endpoints), options);
    }

    /// Like [#connect(String, ClientOptions)], with a list of endpoints.
    public static LongboatClient connect(List<Endpoint> endpoints, ClientOptions options) {
        return open(endpoints, options, Multiplexing.configured(), Optional.empty());
    }

    /// Like [#connect(String, ClientOptions)], and says whether small calls share a session.
    public static LongboatClient connect(String endpoints, ClientOptions options, Multiplexing multiplexing) {
        return open(Endpoint.parseAll(endpoints), options, multiplexing, Optional.empty());
    }

    /// Like [#connect(String, ClientOptions)], for a program that makes a few calls and exits. Its
    /// own network thread ends when it is closed. The threads that other clients share live on for
    /// a second, and a JVM that exits meanwhile waits 0.3 s for them.
    public static LongboatClient connectBriefly(String endpoints, ClientOptions options) {
        return open(
                Endpoint.parseAll(endpoints), options, Multiplexing.configured(), Optional.of(Channels.ownThread()));
    }

    /// Returns this client with another freshness for its gets, ranges and counts. That costs
    /// almost nothing: the result uses the same connection, and knows the same own writes. It need
    /// not be closed, and closing it does nothing.
    ///
    /// ```java
    /// client.put("cart/7", "two apples");
    /// client.reading(Freshness.OWN_WRITES).get("cart/7");
    /// ```
    public LongboatClient reading(Freshness freshness) {
        return new LongboatClient(calls.reading(freshness), this, held -> {});
    }

    LongboatClient linearizable() {
        return calls.options().freshness() instanceof Freshness.Newest ? this : reading(Freshness.NEWEST);
    }

    /// Returns the calls with futures. They use the same connection.
    public AsyncLongboatClient async() {
        return async;
    }

    /// Returns the calls about users, roles and tokens. They use the same connection.
    public AccessCalls access() {
        return new AccessCalls(calls);
    }

    /// Returns the calls that look at many keys at once. They use the same connection.
    public SurveyCalls survey() {
        return new SurveyCalls(calls);
    }

    /// Returns the calls that tell what the server does and holds. They use the same connection.
    public MonitorCalls monitor() {
        return new MonitorCalls(calls);
    }

    /// Returns the calls about the nodes of a cluster. They use the same connection.
    public ClusterCalls cluster() {
        return new ClusterCalls(calls);
    }

    /// Returns the calls about the time of commits. They use the same connection.
    public ClockCalls clock() {
        return new ClockCalls(calls);
    }

    /// Returns the calls about distant sites and their conflicts. They use the same connection.
    public SiteCalls sites() {
        return new SiteCalls(calls);
    }

    /// Stores bytes. The value is not copied, so it must not change before the method returns.
    public KeyVersion put(byte[] key, byte[] value) {
        return put(Key.of(key), Value.wrap(value));
    }

    @Override
    protected OperationResult.Put putAlone(Operation.Put set) {
        if (set.value().size() > calls.options().streamThresholdBytes()) {
            return LargeSet.run(calls, set);
        }
        return changes().isNoting() ? super.putAlone(set) : calls.run(UnaryCall.set(set));
    }

    @Override
    public KeyVersion putStream(Key key, InputStream source) throws IOException {
        return putStream(key, source, -1, Progress.SILENT);
    }

    /// Stores everything that `source` returns until its end. The value is streamed and never held
    /// in memory as a whole. Once the client has read from the source, it does not retry a failed
    /// upload.
    ///
    /// @param bytesTotal the length of the source, or -1 if it is not known; if the source has
    ///     another length, nothing is stored
    /// @param progress   is told how many bytes have been sent; [Progress#SILENT] ignores it
    /// @throws IOException if the source fails; nothing is stored then
    public KeyVersion putStream(Key key, InputStream source, long bytesTotal, Progress progress) throws IOException {
        return putStream(key, Lifetime.UNLIMITED, source, bytesTotal, progress);
    }

    /// Like [#putStream(Key, InputStream, long, Progress)], for a key with a lifetime.
    public KeyVersion putStream(Key key, Lifetime lifetime, InputStream source, long bytesTotal, Progress progress)
            throws IOException {
        calls.refuseInTransaction("a streamed put");
        KeyVersion written = ValueUpload.store(calls, key, lifetime, source, bytesTotal, progress);
        changes().wrote(written.revision());
        return written;
    }

    /// Reads the newest version of a key with its value. Returns empty if the key does not exist.
    public Optional<KeyValue> get(byte[] key) {
        return get(Key.of(key));
    }

    @Override
    protected Optional<KeyValue> getAlone(Key key, View view) {
        return calls.run(UnaryCall.get(calls, key, view, false));
    }

    /// Reads the version of a key that `view` sees, without its value. Returns empty if there is
    /// none.
    public Optional<KeyVersion> version(Key key, View view) {
        return (joins(view) ? get(key, view) : calls.run(UnaryCall.get(calls, key, view, true))).map(KeyValue::version);
    }

    /// Writes the value of the key that `view` sees to `sink`. The value is streamed and never held
    /// in memory as a whole. If there is none, the method writes nothing and returns empty.
    ///
    /// @param progress is told how many bytes have been written; [Progress#SILENT] ignores it
    /// @throws IOException if the sink fails
    public Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress) throws IOException {
        if (!joins(view)) {
            return download(key, view, sink, progress);
        }
        Optional<KeyVersion> found = getStream(key, view, sink);
        found.ifPresent(version -> progress.moved(version.valueBytes(), version.valueBytes()));
        return found;
    }

    @Override
    protected Optional<KeyVersion> getStreamAlone(Key key, View view, OutputStream sink) throws IOException {
        return download(key, view, sink, Progress.SILENT);
    }

    private Optional<KeyVersion> download(Key key, View view, OutputStream sink, Progress progress) throws IOException {
        try (ValueDownload download = new ValueDownload(calls, key, view)) {
            return download.writeTo(sink, progress);
        }
    }

    /// Whether a read is part of the calling thread's transaction.
    private boolean joins(View view) {
        return view.revision() == 0 && calls.transactor().isRunning();
    }

    @Override
    protected boolean deleteAlone(Key key) {
        return changes().isNoting() ? super.deleteAlone(key) : calls.run(UnaryCall.delete(key));
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions. Returns false if the
    /// key did not exist.
    public boolean delete(byte[] key) {
        return delete(Key.of(key));
    }

    @Override
    protected RangeCursor rangeAlone(RangeQuery query) {
        return ServerCursor.begin(calls, query);
    }

    @Override
    protected long countAlone(RangeQuery query) {
        return RangeCount.read(calls, query.selector(), query.view()).getCount();
    }

    @Override
    protected long revisionAlone() {
        return RangeCount.revision(linearizable().calls);
    }

    @Override
    protected Commit commitAlone(Transaction transaction) {
        return calls.run(UnaryCall.transact(calls, transaction));
    }

    @Override
    public CompletableFuture<Commit> commitAsync(Transaction transaction) {
        return async.commit(transaction);
    }

    /// Is the same as [#commit]. A transaction of more than 128 conditions and operations goes in
    /// bulk, and may take ten times as long as [ClientOptions#deadline] says. It may then have
    /// 25,000 conditions and 10,000 puts and deletes of single keys, and nothing else.
    public Commit commitInBulk(Transaction transaction) {
        return commit(transaction);
    }

    /// Watches keys from the query's revision on, or else from the return of this call. It waits
    /// for the server, and throws if the watch cannot begin. The caller must close the watch.
    @Override
    public Watch watch(WatchQuery query) {
        return ServerWatch.begin(calls, query, null);
    }

    /// Like [#watch], but waits for a server through any outage, also at its beginning. It still
    /// fails if history or rights are lost, its thread is interrupted, or the client is closed. If
    /// the query names a revision, this returns at once, and reading the watch throws any refusal.
    public Watch watchForever(WatchQuery query) {
        return watchForever(query, unused -> {});
    }

    /// Like [#watchForever(WatchQuery)], and tells `outages` the first failure of each outage.
    public Watch watchForever(WatchQuery query, Consumer<LongboatException> outages) {
        return ServerWatch.begin(calls, query, outages);
    }

    @Override
    protected HistoryPage historyAlone(HistoryQuery query) {
        return HistoryCalls.history(calls, query);
    }

    @Override
    public PointInTime findRevision(Instant time) {
        return HistoryCalls.findRevision(calls, time);
    }

    /// Removes one version of a key for good. No read that begins afterwards sees it.
    ///
    /// @param revision the revision at which the version was written
    /// @return false if there was no such version
    public boolean erase(Key key, long revision) {
        calls.refuseInTransaction("an erase");
        return HistoryCalls.erase(calls, key, revision);
    }

    /// Makes `revision` the oldest one that can be read. Versions that could only be seen at
    /// earlier revisions are forgotten.
    ///
    /// @return the oldest revision that can be read now
    public long trimTo(long revision) {
        calls.refuseInTransaction("a trim");
        return HistoryCalls.trimTo(calls, revision);
    }

    /// Moves the revision of the store ahead for good, unless it has come that far. This is for a
    /// store that takes the place of another, whose clients must not see revisions go back.
    ///
    /// @return the revision of the store now
    public long advanceRevision(long revision) {
        calls.refuseInTransaction("a move of the revision");
        return HistoryCalls.advanceRevision(calls, revision);
    }

    /// Tells the clients of the etcd API that the revisions before this one are compacted. Unlike
    /// [#trimTo], it leaves them readable for this client, as long as the server keeps them.
    public void compact(long revision) {
        calls.refuseInTransaction("a compact");
        HistoryCalls.compact(calls, revision);
    }

    /// Runs one batch of a sweep. Use it instead of [#sweep] to show progress, to stop between
    /// batches, or to count the keys first.
    ///
    /// @param from where the batch begins: empty for the first batch, then [SweepQuery.Batch#next]
    ///     of the previous one
    /// @hidden
    public SweepQuery.Batch sweepBatch(SweepQuery query, Optional<Key> from) {
        calls.refuseInTransaction("a batch of a sweep");
        SweepQuery.Batch batch =
                HistoryCalls.sweep(calls, query, from, changes().chain().note());
        changes().wrote(batch.keys() == 0 || query.dryRun() ? 0 : batch.revision());
        return batch;
    }

    @Override
    protected SweptBatch sweepBatch(KeyRange range, Sweep sweep, Note note) {
        return HistoryCalls.sweepFirst(calls, range, sweep, note);
    }

    @Override
    protected Batch<Reverted> revertBatch(Revert revert, Batch.Start start) {
        return RevertCalls.revert(calls, revert, start);
    }

    /// Returns what a revert would do now, without doing it.
    ///
    /// @param itemsMax the most changes to list, up to 1,000; with 0, they are only counted
    public RevertPreview foreseeRevert(Revert revert, int itemsMax) {
        calls.refuseInTransaction("the preview of a revert");
        return RevertCalls.foresee(calls, revert, itemsMax);
    }

    @Override
    protected Batch<Undone> undoBatch(Undo undo, Batch.Start start) {
        return RevertCalls.undo(calls, undo, start);
    }

    @Override
    protected void checkKept(Note note) {
        LogCalls.checkKept(calls, note);
    }

    @Override
    public LogPage log(LogQuery query) {
        calls.refuseInTransaction("the log");
        return LogCalls.log(calls, query);
    }

    @Override
    public DiffPage diff(DiffQuery query) {
        calls.refuseInTransaction("a diff");
        return LogCalls.diff(calls, query);
    }

    @Override
    public boolean eraseMessage(long change) {
        calls.refuseInTransaction("the erasure of a message");
        return LogCalls.eraseMessage(calls, change);
    }

    /// Whether the revisions of a change stay together. They do not at a node of release 1.5.0.
    ///
    /// @hidden
    public boolean keepsNotes() {
        return LogCalls.horizons(calls).getKeepsNotes();
    }

    /// Returns what an undo would do now, with up to `itemsMax` of its changes, at most 1,000.
    public UndoPreview foreseeUndo(Undo undo, int itemsMax) {
        calls.refuseInTransaction("the preview of an undo");
        return RevertCalls.foreseeUndo(calls, undo, itemsMax);
    }

    @Override
    public Lease grant(Duration ttl) {
        return grant(0, ttl);
    }

    /// Grants a lease with a given id. It ends if it is not renewed for `ttl`.
    ///
    /// @param id  the id, from 1, which no other lease may have; 0 lets the server choose one
    /// @param ttl 1 ms to 9,000,000,000 s
    public Lease grant(long id, Duration ttl) {
        calls.refuseInTransaction("the grant of a lease");
        return LeaseCalls.grant(calls, id, ttl);
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        return structures.keepLease(ttl);
    }

    RenewalDriver keepLease(Duration ttl, Supplier<LeaseTimer.Moment> clock) {
        return RenewalDriver.begin(calls, ttl, clock);
    }

    @Override
    public Optional<Duration> renew(long id) {
        return LeaseCalls.ifAlive(() -> calls.run(LeaseCalls.renew(id)));
    }

    @Override
    public long revoke(long id) {
        return revoke(id, unused -> {});
    }

    /// Like [#revoke(long)], for a caller who wants to know how far it has come if it fails.
    ///
    /// @param ended is told before each further batch how many keys have ended so far
    public long revoke(long id, LongConsumer ended) {
        calls.refuseInTransaction("the revocation of a lease");
        return LeaseCalls.revokeAll(calls, id, ended);
    }

    /// Returns the state of a lease with a page of its keys; empty if there is no such lease.
    ///
    /// @param keysAfter only keys after this one are returned; empty to start at the first
    /// @param keysLimit the most keys to return, up to 1,000; only 0 works inside a transaction
    public Optional<LeaseKeys> lease(long id, Optional<Key> keysAfter, int keysLimit) {
        if (keysLimit != 0) {
            calls.refuseInTransaction("a list of the keys of a lease");
        }
        return LeaseCalls.ifAlive(() -> LeaseCalls.get(calls, id, keysAfter, keysLimit));
    }

    @Override
    public Optional<LeaseStatus> lease(long id) {
        return lease(id, Optional.empty(), 0).map(LeaseKeys::status);
    }

    /// Returns a page of the server's leases, in the order of their ids.
    ///
    /// @param after only leases with a higher id are returned; 0 starts at the first
    /// @param limit the most leases to return, up to 1,000; 0 means 1,000
    public LeasePage leases(long after, int limit) {
        return LeaseCalls.list(calls, after, limit);
    }

    /// Opens a session, which keeps many operations in flight on one stream. The caller must close
    /// it.
    public Session session() {
        return session(SessionOptions.DEFAULTS);
    }

    /// Like [#session()], with other limits.
    public Session session(SessionOptions options) {
        calls.refuseInTransaction("a session");
        return new Session(calls, options);
    }

    /// Returns the server's version and statistics.
    public ServerStat stat() {
        return calls.run(UnaryCall.stat());
    }

    /// Streams a consistent copy of the store, as it is now, to `sink`. Files or parts of files
    /// that the caller already has are not sent again.
    ///
    /// @param held what the caller has from earlier backups; empty for a full backup
    /// @throws IOException if the sink fails
    /// @hidden
    public void backup(List<BackupSink.Held> held, BackupSink sink) throws IOException {
        new BackupDownload(calls, sink).receive(held);
    }

    /// Starts or pauses the server's scrub, which searches its files for damage, and returns its
    /// state. [ScrubReport.Action#STATUS] only returns the state.
    ///
    /// @param bytesPerSecond how fast the scrub reads from now on; 0 leaves the speed as it is
    /// @hidden
    public ScrubReport scrub(ScrubReport.Action action, long bytesPerSecond) {
        return calls.run(UnaryCall.scrub(action, bytesPerSecond));
    }

    /// Loses and releases its locks, jobs and kept leases, and disconnects. Open calls and streams
    /// fail.
    @Override
    public void close() {
        closing.accept(structures);
    }

    @Override
    protected Structures structures() {
        return structures;
    }

    /// The state of a lease, with one page of the keys that belong to it. Immutable.
    ///
    /// @param keys in key order
    /// @param more whether more keys follow after these
    public record LeaseKeys(LeaseStatus status, List<Key> keys, boolean more) {
        public LeaseKeys {
            keys = List.copyOf(keys);
        }
    }

    /// One page of the server's leases, in the order of their ids. Their keys are not included.
    /// Immutable.
    ///
    /// @param leases the leases of this page
    /// @param more   whether there are leases with higher ids
    public record LeasePage(List<LeaseStatus> leases, boolean more) {
        public LeasePage {
            leases = List.copyOf(leases);
        }
    }
}
