package dev.longboat.quorum;

import dev.longboat.api.Commit;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Difference;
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
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Note;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.optimistic.AbstractStore;
import dev.longboat.optimistic.Structures;
import dev.longboat.optimistic.Transactor;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.Member;
import dev.longboat.peers.MemberOptions;
import dev.longboat.peers.Plan;
import dev.longboat.raft.Node;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/// One process's part of a store that several processes of an application hold together. It works
/// while a majority of them run, and loses no acknowledged change while a majority keep their
/// disks. Safe for concurrent use.
///
/// ```java
/// String members = "a=localhost:7001,b=localhost:7002,c=localhost:7003";
/// try (Quorum quorum = Quorum.open(directory, "a", members);
///         FencedLock lead = quorum.lock("scheduler", Duration.ofSeconds(10))) {
///     Operation plan = Operation.put("plan", "sail");
///     quorum.commit(Transaction.when(lead.condition()).then(plan));
/// }
/// ```
///
/// A call that finds no leader for five seconds fails with a [NotLeadingException], but `lock`
/// waits on. A lock with a time to live below ten seconds may be lost while the members elect a
/// leader. A member that has been away for long gets a snapshot from the others; calls, maps,
/// locks, queues, cursors and watches go on with it.
public final class Quorum extends AbstractStore {
    private final Member member;
    private final Node node;
    private final MemberStores stores;
    private final Transactor transactor;
    private final Structures structures;
    private final QuorumDriver driver = new QuorumDriver();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();

    private Quorum(Member member, Node node, String name) {
        this.member = member;
        this.node = node;
        this.stores = new MemberStores(node);
        this.transactor = node.transactor();
        this.structures = new Structures(new QuorumPort(this, stores, transactor, name));
        node.observeWrites(done -> subscriptions.forEach(each -> each.noteWrite(done)));
        var _ = node.ended().whenComplete((_, _) -> {
            driver.end();
            structures.close(false);
        });
    }

    /// Opens the part of this process, for members that all run on this machine. The first time,
    /// this waits until all of them have started.
    ///
    /// @param name the name of this member
    /// @param members their names and addresses, as in the example; the same list for all
    /// @throws IllegalArgumentException when that is no list, or does not have the name
    /// @throws IOException as for [Member#open]
    public static Quorum open(Path directory, String name, String members) throws IOException {
        Entrance entrance = new Entrance.Listed(name, Plan.parse(members), false);
        return open(directory, MemberOptions.of(entrance, StoreOptions.defaults()));
    }

    /// Opens the part of this process, and waits until it has a cluster. An interrupt ends the
    /// wait.
    ///
    /// @throws IOException as for [Member#open], or when its ticket is refused
    public static Quorum open(Path directory, MemberOptions options) throws IOException {
        Member member = Member.open(directory, options);
        try {
            return new Quorum(member, member.node().get(), options.entrance().name());
        } catch (ExecutionException e) {
            member.close();
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException _) {
            member.close();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(options.entrance().name() + " has no cluster yet");
        }
    }

    /// The store that this member has now, for what only a [Store] can do. Its calls join the
    /// transactions of the quorum, and the other way round.
    ///
    /// Ask for the store each time, and do not close it. After the exchange for a snapshot, the
    /// former store, its maps and its locks refuse calls with a [StoreClosedException].
    public Store store() {
        return node.store();
    }

    /// The member, which tells how the others are, and adds and removes them.
    public Member member() {
        return member;
    }

    /// Returns a future that completes when the quorum has been closed. It fails with the cause if
    /// this member cannot go on, as when its disk has failed.
    public CompletableFuture<Void> ended() {
        return member.ended();
    }

    /// Returns the name of the member that has a lock now; empty when nobody has it.
    public Optional<String> holder(String key) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return get(key).map(found -> found.value().text());
    }

    /// Tells a listener of changes, on a thread of its own. A [Subscription] outlasts any outage.
    ///
    /// @param listener may wait, and may use the store. The values of an event can be read only
    ///     until it returns
    /// @throws NotLeadingException when the query begins now, and there is no leader
    public Subscription subscribe(WatchQuery query, Consumer<WatchEvent> listener) {
        transactor.refuseInTransaction("a subscription");
        WatchQuery rest = query.fromRevision() == 0 ? query.from(revision() + 1) : query;
        Subscription subscription = new Subscription(node, driver, rest, listener);
        subscriptions.add(subscription);
        var _ = subscription.ended().whenComplete((_, _) -> subscriptions.remove(subscription));
        driver.start("quorum-watch", subscription::follow);
        return subscription;
    }

    @Override
    protected Structures structures() {
        return structures;
    }

    @Override
    protected Optional<KeyValue> getAlone(Key key, View view) {
        return stores.call(store -> store.get(key, view).map(pair -> stores.lasting(store, pair)));
    }

    @Override
    protected Optional<KeyVersion> getStreamAlone(Key key, View view, OutputStream sink) throws IOException {
        return streamed(getAlone(key, view), sink);
    }

    @Override
    protected RangeCursor rangeAlone(RangeQuery query) {
        return new MemberCursor(stores, query);
    }

    @Override
    protected long countAlone(RangeQuery query) {
        return stores.call(store -> store.count(query));
    }

    @Override
    protected long revisionAlone() {
        return stores.await(Store::barrier);
    }

    @Override
    protected Commit commitAlone(Transaction transaction) {
        return stores.call(store -> stores.lasting(store, store.commit(transaction)));
    }

    @Override
    protected SweptBatch sweepBatch(KeyRange range, Sweep sweep, Note note) {
        return stores.await(
                store -> store.sweepBatchAsync(range, sweep, SweptBatch.KEYS_MAX, new Caller(), "", note, _ -> {}));
    }

    /// An exchange of the store meanwhile fails it, because the stream cannot be read again.
    @Override
    public KeyVersion putStream(Key key, InputStream source) throws IOException {
        try {
            return stores.open().putStream(key, source);
        } catch (StoreClosedException e) {
            throw stores.shown(e);
        }
    }

    /// An exchange of the store meanwhile fails it, because a repetition could overtake others.
    @Override
    public CompletableFuture<Commit> commitAsync(Transaction transaction) {
        transactor.refuseFuture("a write that returns a future");
        try {
            Store store = stores.open();
            return store.commitAsync(transaction)
                    .exceptionallyCompose(e -> CompletableFuture.failedFuture(
                            (e instanceof CompletionException ? e.getCause() : e) instanceof StoreClosedException closed
                                    ? stores.shown(closed)
                                    : e))
                    .thenApply(commit -> stores.lasting(store, commit));
        } catch (StoreException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Lease grant(Duration ttl) {
        return stores.call(store -> store.grant(ttl));
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        return structures.keepLease(ttl);
    }

    @Override
    public Optional<Duration> renew(long lease) {
        return stores.call(store -> store.renew(lease));
    }

    @Override
    public Optional<LeaseStatus> lease(long id) {
        return stores.await(store -> store.core().leasesAsync(Math.max(id, 1) - 1, 1)).stream()
                .filter(status -> status.lease().id() == id)
                .findAny();
    }

    @Override
    public long revoke(long lease) {
        return stores.call(store -> store.revoke(lease));
    }

    @Override
    public PointInTime findRevision(Instant time) {
        return stores.call(store -> store.findRevision(time));
    }

    @Override
    protected HistoryPage historyAlone(HistoryQuery query) {
        return stores.call(store -> {
            HistoryPage page = store.history(query);
            List<KeyEvent> events = page.events().stream()
                    .map(event -> event instanceof KeyEvent.Put put
                            ? new KeyEvent.Put(stores.lasting(store, put.pair()))
                            : event)
                    .toList();
            return new HistoryPage(events, page.more());
        });
    }

    @Override
    public Watch watch(WatchQuery query) {
        return new MemberWatch(stores, transactor, query);
    }

    @Override
    protected Batch<Undone> undoBatch(Undo undo, Batch.Start start) {
        return stores.call(store -> store.core().past().undoBatch(undo, "", start));
    }

    @Override
    protected Batch<Reverted> revertBatch(Revert revert, Batch.Start start) {
        return stores.call(store -> store.core().past().revertBatch(revert, "", start));
    }

    @Override
    public LogPage log(LogQuery query) {
        return stores.call(store -> store.log(query));
    }

    @Override
    public DiffPage diff(DiffQuery query) {
        return stores.call(store -> {
            DiffPage page = store.diff(query);
            List<Difference> lasting = page.differences().stream()
                    .map(it -> new Difference(
                            it.before().map(pair -> stores.lasting(store, pair)),
                            it.after().map(pair -> stores.lasting(store, pair))))
                    .toList();
            return new DiffPage(lasting, page.revision(), page.next());
        });
    }

    @Override
    public boolean eraseMessage(long change) {
        return stores.call(store -> store.eraseMessage(change));
    }

    /// Releases the locks, hands over if this member leads the others, and closes it.
    ///
    /// @throws UncheckedIOException if the member cannot release its files
    @Override
    public void close() {
        structures.close(true);
        member.retire().join();
        try {
            member.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
