package dev.longboat.client;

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
public final class LongboatClient implements AtomicOperations, AutoCloseable {
    private final CallDriver calls;
    final Structures<KeyValue> structures;
    private final AsyncLongboatClient async;
    private final Consumer<Structures<?>> closing;

    /// @param owner the client of which this one is a view
    private LongboatClient(CallDriver calls, @Nullable LongboatClient owner, Consumer<Structures<?>> closing) {
        this.structures = owner == null ? new Structures<>(new ServerPort(this, calls)) : owner.structures;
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
        ManagedChannel channel = several ? Nodes.of(distinct, channels, options) : channels.apply(distinct.getFirst());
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

    /// Returns a client for a program that makes a few calls and exits. It connects when the first
    /// call is made, and has a network thread of its own, which ends when the client is closed. The
    /// threads that other clients share live on for a second, and a JVM that exits meanwhile waits
    /// 0.3 s for them.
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

    /// Stores a value of any length. The write is durable when the method returns.
    public KeyVersion put(Key key, Value value) {
        return put(Operation.put(key, value)).written();
    }

    /// Stores a text as UTF-8. The write is durable when the method returns.
    public KeyVersion put(String key, String value) {
        return put(Key.of(key), Value.of(value));
    }

    /// Stores bytes. The value is not copied, so it must not change before the method returns.
    public KeyVersion put(byte[] key, byte[] value) {
        return put(Key.of(key), Value.wrap(value));
    }

    /// Stores a value with the options of `set`, such as a lifetime.
    ///
    /// A value longer than [ClientOptions#streamThresholdBytes] is sent in chunks and may have any
    /// length. With [Operation.Put#returningPrevious] it is always sent in one message, which holds
    /// at most 8 MiB.
    ///
    /// ```java
    /// var put = Operation.put("greeting", "hello").living(Lifetime.of(Duration.ofHours(1)));
    /// Optional<KeyValue> before = client.put(put.returningPrevious()).previous();
    /// ```
    @Override
    public OperationResult.Put put(Operation.Put set) {
        if (set.value().size() > calls.options().streamThresholdBytes() && !set.returnPrevious()) {
            return calls.run(() -> CallDriver.await(LargeSet.start(calls, set), Effect.WRITE));
        }
        return calls.run(UnaryCall.set(set));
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

    /// Stores everything that `source` returns until its end, under a key with a lifetime. The
    /// value is streamed and never held in memory as a whole. Once the client has read from the
    /// source, it does not retry a failed upload.
    ///
    /// @param bytesTotal the length of the source, or -1 if it is not known; if the source has
    ///     another length, nothing is stored
    /// @param progress   is told how many bytes have been sent; [Progress#SILENT] ignores it
    /// @throws IOException if the source fails; nothing is stored then
    public KeyVersion putStream(Key key, Lifetime lifetime, InputStream source, long bytesTotal, Progress progress)
            throws IOException {
        return ValueUpload.store(calls, key, lifetime, source, bytesTotal, progress);
    }

    /// Reads the newest version of a key with its value. Returns empty if the key does not exist.
    public Optional<KeyValue> get(Key key) {
        return get(key, View.NEWEST);
    }

    /// Reads the newest version of a key with its value. Returns empty if the key does not exist.
    public Optional<KeyValue> get(String key) {
        return get(Key.of(key));
    }

    /// Reads the newest version of a key with its value. Returns empty if the key does not exist.
    public Optional<KeyValue> get(byte[] key) {
        return get(Key.of(key));
    }

    /// Reads the version of a key that `view` sees, with its value. Returns empty if there is none.
    ///
    /// The whole value is held in memory, so a value above 2 GiB fails. Use [#getStream] for long
    /// ones.
    public Optional<KeyValue> get(Key key, View view) {
        return LargeGet.whole(calls, view, calls.run(UnaryCall.get(key, view, false)));
    }

    /// Reads the version of a key that `view` sees, without its value. Returns empty if there is
    /// none.
    public Optional<KeyVersion> version(Key key, View view) {
        return calls.run(UnaryCall.get(key, view, true)).map(KeyValue::version);
    }

    /// Writes the value of the key that `view` sees to `sink`. The value is streamed and never held
    /// in memory as a whole. If there is none, the method writes nothing and returns empty.
    ///
    /// ```java
    /// try (OutputStream file = Files.newOutputStream(path)) {
    ///     client.getStream(Key.of("video"), View.NEWEST, file, Progress.SILENT);
    /// }
    /// ```
    ///
    /// @param progress is told how many bytes have been written; [Progress#SILENT] ignores it
    /// @throws IOException if the sink fails
    public Optional<KeyVersion> getStream(Key key, View view, OutputStream sink, Progress progress) throws IOException {
        return new ValueDownload(calls, key, view, sink, progress).receive();
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions. Returns false if the
    /// key did not exist.
    public boolean delete(Key key) {
        return delete(Operation.delete(key)).deleted();
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions. Returns false if the
    /// key did not exist.
    public boolean delete(String key) {
        return delete(Key.of(key));
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions. Returns false if the
    /// key did not exist.
    public boolean delete(byte[] key) {
        return delete(Key.of(key));
    }

    /// Deletes a key. Its earlier versions stay readable at earlier revisions. The result can
    /// include the value that was deleted, see [Operation.Delete#returningPrevious].
    public OperationResult.Delete delete(Operation.Delete delete) {
        return calls.run(UnaryCall.delete(delete));
    }

    /// Reads the pairs that a query selects. The cursor fetches them while the caller reads, so a
    /// range may be larger than memory. The caller must close the cursor.
    ///
    /// ```java
    /// try (RangeCursor pairs = client.range(RangeQuery.between("a", "b").limit(100))) {
    ///     pairs.forEachRemaining(pair -> System.out.println(pair.key() + " " + pair.value()));
    /// }
    /// ```
    public RangeCursor range(RangeQuery query) {
        return new RangeCursor(calls, query);
    }

    /// Reads the pairs whose keys start with `prefix`. The cursor fetches them while the caller
    /// reads. The caller must close the cursor.
    public RangeCursor prefix(String prefix) {
        return range(RangeQuery.prefix(prefix));
    }

    /// Returns the number of keys that a query selects. The limit of the query is ignored.
    public long count(RangeQuery query) {
        return calls.run(() -> RangeCount.read(calls, query));
    }

    /// Runs a transaction. The result says whether its conditions held, and what each operation
    /// returned. [Transaction] has an example.
    public Commit commit(Transaction transaction) {
        return calls.run(UnaryCall.transact(transaction));
    }

    @Override
    public <T> Transacted<T> transactAndReport(TransactionFunction<T> function) {
        return new ServerBackend(calls).run(function);
    }

    /// Stores up to 10,000 different keys at one revision, or none of them. The request holds at
    /// most 8 MiB. The limit is 128 keys, as for [#commit], if a put asks for the previous value.
    /// It may take ten times as long as [ClientOptions#deadline] says.
    public Commit putAll(List<Operation.Put> puts) {
        return commitInBulk(Transaction.of(puts.toArray(Operation[]::new)));
    }

    /// Like [#commit], for up to 25,000 conditions and 10,000 puts and deletes of single keys. The
    /// other limits are those of [#putAll].
    public Commit commitInBulk(Transaction transaction) {
        return calls.runLong(UnaryCall.transactInBulk(transaction));
    }

    /// Watches keys, and reports every change that is made after this method has returned. For that
    /// it waits for the server, unless the query names a revision. The caller must close the watch.
    /// If it cannot begin, the first call of [Watch#hasNext()] throws the reason.
    public Watch watch(WatchQuery query) {
        return Watch.begin(calls, query, null);
    }

    /// Like [#watch], but waits for a server through any outage, also at its beginning. It still
    /// fails if history or rights are lost, its thread is interrupted, or the client is closed.
    public Watch watchForever(WatchQuery query) {
        return watchForever(query, unused -> {});
    }

    /// Like [#watchForever(WatchQuery)], and tells `outages` the first failure of each outage.
    public Watch watchForever(WatchQuery query, Consumer<LongboatException> outages) {
        return Watch.begin(calls, query, outages);
    }

    /// Reads one page of a key's history, newest event first. [HistoryQuery] shows how to read all
    /// pages.
    public HistoryPage history(HistoryQuery query) {
        return calls.run(HistoryCalls.history(query));
    }

    /// Returns the revision that was the newest at the beginning of the second in which `time`
    /// lies. If that revision can no longer be read, fails with the reason `REVISION_TRIMMED` or
    /// `REVISION_LOST`. Use it to read the store as it was at that time:
    ///
    /// ```java
    /// long revision = client.revisionAt(Instant.parse("2026-03-01T12:00:00Z"));
    /// Optional<KeyValue> then = client.get(Key.of("config"), View.at(revision));
    /// ```
    public long revisionAt(Instant time) {
        return calls.run(HistoryCalls.revisionAt(time));
    }

    /// Removes one version of a key for good. No read that begins afterwards sees it.
    ///
    /// @param revision the revision at which the version was written
    /// @return false if there was no such version
    public boolean erase(Key key, long revision) {
        return calls.run(HistoryCalls.erase(key, revision));
    }

    /// Makes `revision` the oldest one that can be read. Versions that could only be seen at
    /// earlier revisions are forgotten.
    ///
    /// @return the oldest revision that can be read now
    public long trimTo(long revision) {
        return calls.run(HistoryCalls.trimTo(revision));
    }

    /// Moves the revision of the store ahead for good, unless it has come that far. This is for a
    /// store that takes the place of another, whose clients must not see revisions go back.
    ///
    /// @return the revision of the store now
    public long advanceRevision(long revision) {
        return calls.run(HistoryCalls.advanceRevision(revision));
    }

    /// Tells the clients of the etcd API that the revisions before this one are compacted. Unlike
    /// [#trimTo], it leaves them readable for this client, as long as the server keeps them.
    public void compact(long revision) {
        var unused = calls.run(HistoryCalls.compact(revision));
    }

    /// Runs one batch of a sweep. Use it instead of [#sweep] to show progress, to stop between
    /// batches, or to count the keys first.
    ///
    /// ```java
    /// var query = new SweepQuery(KeyRange.prefix("tmp/"), new Sweep.Delete(), false);
    /// SweepQuery.Batch batch = client.sweepBatch(query, Key.of(""));
    /// while (!batch.isLast()) {
    ///     batch = client.sweepBatch(query, batch.next());
    /// }
    /// ```
    ///
    /// @param from where the batch begins: an empty key for the first batch, then
    ///     [SweepQuery.Batch#next] of the previous one
    public SweepQuery.Batch sweepBatch(SweepQuery query, Key from) {
        return calls.run(HistoryCalls.sweep(query, from));
    }

    /// Deletes, purges or trims all keys of a range, batch by batch. If a batch fails, the batches
    /// before it have taken effect.
    ///
    /// ```java
    /// client.sweep(KeyRange.prefix("tmp/"), new Sweep.Delete());
    /// ```
    ///
    /// @return the number of keys that were changed
    public long sweep(KeyRange range, Sweep sweep) {
        SweepQuery query = new SweepQuery(range, sweep, false);
        long keys = 0;
        SweepQuery.Batch batch = sweepBatch(query, Key.of(""));
        while (!batch.isLast()) {
            keys += batch.keys();
            batch = sweepBatch(query, batch.next());
        }
        return keys + batch.keys();
    }

    /// Brings every key of a range back to what it was at a revision, all of them in one new
    /// revision. Keys that did not exist then are deleted. [Reverted#revision] can be undone.
    ///
    /// ```java
    /// long yesterday = client.revisionAt(Instant.now().minus(Duration.ofDays(1)));
    /// client.revert(KeyRange.prefix("config/"), yesterday);
    /// ```
    public Reverted revert(KeyRange range, long revision) {
        return revert(Revert.to(range, revision));
    }

    /// Brings keys back to what they were, all of them in one new revision. If there are too many
    /// for the server's memory, the call is refused and nothing is changed. It may take ten times
    /// as long as [ClientOptions#deadline] says.
    ///
    /// @throws LongboatException.Conflict if one of the keys has changed after
    ///     [Revert#unchangedSince]
    public Reverted revert(Revert revert) {
        return calls.runLong(RevertCalls.revert(revert, List.of()));
    }

    /// Returns what a revert would do now, without doing it.
    ///
    /// @param itemsMax the most changes to list, up to 1,000; with 0, they are only counted
    public RevertPreview foreseeRevert(Revert revert, int itemsMax) {
        return calls.runLong(RevertCalls.foresee(revert, List.of(), itemsMax));
    }

    /// Takes back what one revision did, in one new revision. Keys that somebody has changed since
    /// are left alone, and the result names them. An undo can itself be undone.
    public Undone undo(long revision) {
        return calls.runLong(RevertCalls.undo(revision));
    }

    /// Takes back what several revisions did, in one new revision if the keys fit, and otherwise
    /// batch by batch. If a batch fails, those before it have taken effect.
    public Undone undo(Undo undo) {
        return survey().without(List.of()).undo(undo);
    }

    /// Runs an undo for as many of the first keys as fit into one new revision.
    public UndoBatch undoBatch(Undo undo) {
        return calls.runLong(RevertCalls.undoBatch(undo, List.of()));
    }

    /// Returns what an undo would do now, with up to `itemsMax` of its changes, at most 1,000.
    public UndoPreview foreseeUndo(Undo undo, int itemsMax) {
        return calls.runLong(RevertCalls.foreseeUndo(undo, List.of(), itemsMax));
    }

    /// Grants a lease. It ends if it is not renewed for `ttl`. [Lease] has an example.
    ///
    /// @param ttl 1 ms to 9,000,000,000 s
    public Lease grant(Duration ttl) {
        return grant(0, ttl);
    }

    /// Grants a lease with a given id. It ends if it is not renewed for `ttl`.
    ///
    /// @param id  the id, from 1, which no other lease may have; 0 lets the server choose one
    /// @param ttl 1 ms to 9,000,000,000 s
    public Lease grant(long id, Duration ttl) {
        return calls.run(LeaseCalls.grant(id, ttl));
    }

    /// Grants a lease and renews it in the background until the caller closes it. Closing it
    /// revokes the lease, so that its keys end.
    ///
    /// @param ttl how long the lease lives if this process dies or loses the server
    public KeptLease keepLease(Duration ttl) {
        return keepLease(ttl, RenewalDriver::now);
    }

    KeptLease keepLease(Duration ttl, Supplier<LeaseTimer.Moment> clock) {
        return KeptLease.begin(this, calls, ttl, clock);
    }

    /// Renews a lease: it has its whole time to live again, which is returned. Fails with the
    /// reason `LEASE_NOT_FOUND` if the lease has ended.
    public Duration renew(long id) {
        return calls.run(LeaseCalls.renew(id));
    }

    @Override
    public Optional<Duration> renew(Key key) {
        return LeaseCalls.renewByKey(calls, key);
    }

    /// Ends a lease and all keys that belong to it. Each revision ends at most 1,024 keys. If the
    /// call fails, some of the keys may have ended already.
    ///
    /// @return the number of keys that this call has ended
    public long revoke(long id) {
        return revoke(id, unused -> {});
    }

    /// Like [#revoke(long)], for a caller who wants to know how far it has come if it fails.
    ///
    /// @param ended is told before each further batch how many keys have ended so far
    public long revoke(long id, LongConsumer ended) {
        return LeaseCalls.revokeAll(calls, id, ended);
    }

    /// Returns the state of a lease, with a page of the keys that belong to it.
    ///
    /// @param keysAfter only keys after this one are returned; an empty key starts at the first
    /// @param keysLimit the most keys to return, up to 1,000; 0 returns none
    public LeaseStatus lease(long id, Key keysAfter, int keysLimit) {
        return calls.run(LeaseCalls.get(id, keysAfter, keysLimit));
    }

    /// Returns the state of a lease, without its keys.
    public LeaseStatus lease(long id) {
        return lease(id, Key.of(""), 0);
    }

    /// Returns a page of the server's leases, in the order of their ids.
    ///
    /// @param after only leases with a higher id are returned; 0 starts at the first
    /// @param limit the most leases to return, up to 1,000; 0 means 1,000
    public LeasePage leases(long after, int limit) {
        return calls.run(LeaseCalls.list(after, limit));
    }

    /// Opens a session, which keeps many operations in flight on one stream. The caller must close
    /// it.
    public Session session() {
        return session(SessionOptions.DEFAULTS);
    }

    /// Like [#session()], with other limits.
    public Session session(SessionOptions options) {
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
    public void backup(List<BackupSink.Held> held, BackupSink sink) throws IOException {
        new BackupDownload(calls, sink).receive(held);
    }

    /// Starts or pauses the server's scrub, which searches its files for damage, and returns its
    /// state. [ScrubReport.Action#STATUS] only returns the state.
    ///
    /// @param bytesPerSecond how fast the scrub reads from now on; 0 leaves the speed as it is
    public ScrubReport scrub(ScrubReport.Action action, long bytesPerSecond) {
        return calls.run(UnaryCall.scrub(action, bytesPerSecond));
    }

    /// Loses and releases its locks and jobs, and disconnects. Open calls and streams fail.
    @Override
    public void close() {
        closing.accept(structures);
    }
}
