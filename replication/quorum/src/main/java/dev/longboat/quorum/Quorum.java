package dev.longboat.quorum;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.Watch;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.Member;
import dev.longboat.peers.MemberOptions;
import dev.longboat.peers.Plan;
import dev.longboat.raft.Node;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;

/// One process's part of a store that several processes of an application hold together. It works
/// while a majority of them run, and loses no acknowledged change while a majority keep their
/// disks. Safe for concurrent use.
///
/// ```java
/// String members = "a=localhost:7001,b=localhost:7002,c=localhost:7003";
/// try (Quorum quorum = Quorum.open(directory, "a", members);
///         Lock lead = quorum.lock("scheduler", Duration.ofSeconds(10))) {
///     Operation plan = Operation.put("plan", "sail");
///     quorum.store().commit(Transaction.when(lead.condition()).then(plan));
/// }
/// ```
public final class Quorum implements Closeable {
    private final Member member;
    private final Node node;
    private final String name;
    private final Clock clock = Clock.system();
    private final QuorumDriver driver = new QuorumDriver();
    private final Set<Lock> locks = ConcurrentHashMap.newKeySet();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();

    /// Attempts to take a lock share this, so that closing can wait for them.
    private final ReadWriteLock attempts = new ReentrantReadWriteLock();

    private volatile boolean isClosing;

    private Quorum(Member member, Node node, String name) {
        this.member = member;
        this.node = node;
        this.name = name;
        node.observeWrites(done -> subscriptions.forEach(each -> each.noteWrite(done)));
        var _ = node.ended().whenComplete((_, _) -> driver.end());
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

    /// The store. A call that finds no leader for five seconds fails with a [NotLeadingException].
    ///
    /// Ask for the store each time, and do not close it. A member that has been away for long gets
    /// a snapshot from the others. The former store then refuses calls with a
    /// [StoreClosedException].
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

    /// Takes a lock, and waits for as long as somebody else has it or there is no leader. Whoever
    /// is quickest gets it next. A lock is not reentrant.
    ///
    /// @param key exists while the lock is held, and has the name of this member as its value
    /// @param ttl how long the lock outlives its holder. With less than ten seconds, it may be lost
    ///     while the members elect a leader
    /// @throws StoreClosedException when the quorum is closed or has ended
    public Lock lock(String key, Duration ttl) throws InterruptedException {
        while (!Thread.interrupted()) {
            try {
                long seen = store().revision();
                Optional<Lock> lock = tryLock(key, ttl);
                if (lock.isPresent()) {
                    return lock.get();
                }
                awaitDelete(Key.of(key), seen);
            } catch (NotLeadingException | StoreClosedException | RevisionException _) {
                if (!driver.pause()) {
                    throw new StoreClosedException("the quorum is closed");
                }
            }
        }
        throw new InterruptedException();
    }

    private void awaitDelete(Key key, long seen) {
        try (Watch watch = store().watch(
                                WatchQuery.of(KeyRange.only(key)).withoutPuts().from(seen + 1));
                WatchBatch _ = watch.next()) {
            // The key may be free now.
        }
    }

    /// Like [#lock], but it tries only once.
    ///
    /// @return empty when somebody has the lock
    /// @throws NotLeadingException when there is no leader. If the lock was taken nevertheless, it
    ///     is free again after its time to live
    /// @throws StoreClosedException when the quorum is being closed
    public Optional<Lock> tryLock(String key, Duration ttl) {
        attempts.readLock().lock();
        try {
            if (isClosing) {
                throw new StoreClosedException("the quorum is closed");
            }
            return take(key, ttl);
        } finally {
            attempts.readLock().unlock();
        }
    }

    private Optional<Lock> take(String key, Duration ttl) {
        Store store = store();
        long lease = store.drawLease();
        long askedNanos = clock.monotonicNanos();
        Commit commit = store.commit(Transaction.when(Condition.on(key).isAbsent())
                .then(
                        new Operation.Grant(lease, ttl.toMillis()),
                        new Operation.Put(Key.of(key), NewValue.of(name.getBytes(StandardCharsets.UTF_8)), lease)));
        if (!commit.succeeded()) {
            return Optional.empty();
        }
        Lock lock = new Lock(node, clock, new Lock.Tenure(key, lease, commit.revision(), ttl), askedNanos);
        locks.add(lock);
        var _ = lock.lost().thenRun(() -> locks.remove(lock));
        driver.start("quorum-lock", lock::keep);
        return Optional.of(lock);
    }

    /// Returns the name of the member that has a lock now; empty when nobody has it. If the store
    /// is being exchanged for a snapshot, this waits for the new one.
    ///
    /// @throws NotLeadingException when there is no leader
    /// @throws StoreClosedException when the quorum is closed or has ended
    public Optional<String> holder(String key) throws InterruptedException {
        while (true) {
            try {
                return store().get(key).map(found -> found.value().text());
            } catch (StoreClosedException e) {
                if (!driver.pause()) {
                    throw e;
                }
            }
        }
    }

    /// Tells a listener of changes, on a thread of its own. A [Subscription] outlasts any outage.
    ///
    /// @param listener may wait, and may use the store. The values of an event can be read only
    ///     until it returns
    /// @throws NotLeadingException when the query begins now, and there is no leader
    public Subscription subscribe(WatchQuery query, Consumer<WatchEvent> listener) {
        Subscription subscription =
                new Subscription(node, driver, query.fromRevision() == 0 ? fromNow(query) : query, listener);
        subscriptions.add(subscription);
        var _ = subscription.ended().whenComplete((_, _) -> subscriptions.remove(subscription));
        driver.start("quorum-watch", subscription::follow);
        return subscription;
    }

    private WatchQuery fromNow(WatchQuery query) {
        try (Snapshot now = store().snapshot()) {
            return query.from(now.revision() + 1);
        }
    }

    /// Releases the locks, hands over if this member leads the others, and closes it.
    @Override
    public void close() throws IOException {
        attempts.writeLock().lock();
        try {
            isClosing = true;
        } finally {
            attempts.writeLock().unlock();
        }
        releaseAll();
        member.retire().join();
        member.close();
    }

    /// Releases the locks side by side, because each release may wait five seconds for a leader.
    private void releaseAll() {
        CompletableFuture.allOf(locks.stream()
                        .map(lock -> CompletableFuture.runAsync(lock::close, work -> driver.start("quorum-lock", work)))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
