package dev.longboat.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Key;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreWatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Everything about users, roles and tokens in memory. It follows the store by a watch: whoever has
/// changed something waits until it is known here, and a thread brings in what others have changed.
///
/// Requests look here without a lock. Whoever follows the store holds the monitor, also while the
/// disk works, because changes must come in one after the other. Nobody holds it while waiting for
/// other nodes. Safe for concurrent use.
final class Register implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(Register.class.getName());

    private final Store store;
    private final AuditTrail trail;
    private final Function<Snapshot, People> reading;
    private final FollowDriver driver = new FollowDriver(this::follow);
    private final Recency recency;
    private final WriteFilter filter = new WriteFilter();

    /// The tokens by their hash.
    private final Map<String, StoredToken> tokens = new ConcurrentHashMap<>();

    /// The hash of the token in each slot. Only whoever follows the store needs them.
    private final Map<Key, String> hashes = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private StoreWatch watch;

    /// The revision up to which everything is known.
    @GuardedBy("this")
    private long revision;

    /// Whether changes may have been missed, because they could not be read.
    @GuardedBy("this")
    private boolean isBehind;

    /// Whether everything could be read. If not, the thread reads it again now and then, because a
    /// disk may recover.
    private volatile boolean isWhole = true;

    private volatile UserStores known;
    private volatile List<String> alarms = List.of();

    /// @param reading reads all users and roles
    Register(Store store, AuditTrail trail, Clock clock, Function<Snapshot, People> reading) {
        this.store = store;
        this.reading = reading;
        this.trail = trail;
        this.recency = new Recency(store, clock, driver::wake);
        this.isBehind = store.core().isReplica(); // What it has before its first barrier may lack rows.
        Start start = start();
        this.known = start.known();
        this.revision = start.revision();
        this.watch = start.watch();
        driver.start();
        driver.wake(); // A watch signals only after its first poll.
        recency.keepAsking();
    }

    AuditTrail trail() {
        return trail;
    }

    /// Returns the filter that the stores of all callers share.
    WriteFilter filter() {
        return filter;
    }

    /// What is known at a revision, and the watch of the changes after it.
    private record Start(UserStores known, long revision, StoreWatch watch) {}

    /// Reads everything, and begins to watch. A node that is catching up may trim the revision of
    /// the read before the watch has begun, and then reads again.
    private Start start() {
        while (true) {
            try (Snapshot snapshot = store.localSnapshot(View.NEWEST)) {
                return new Start(read(snapshot), snapshot.revision(), watch(snapshot.revision()));
            } catch (RevisionException e) {
                if (e.reason() != RevisionException.Reason.TRIMMED) {
                    throw e;
                }
            }
        }
    }

    private StoreWatch watch(long after) {
        return store.core()
                .locally(() -> store.core()
                        .watch(WatchQuery.of(AccessKeys.WHO).from(after + 1).skippingForgotten(), driver::wake));
    }

    /// Reads everything. Tokens that are still good stay so meanwhile.
    private UserStores read(Snapshot snapshot) {
        Found<StoredToken> found = Found.of(snapshot, AccessKeys.TOKENS, StoredToken::of);
        Set<Key> taken = found.all().stream().map(StoredToken::key).collect(Collectors.toSet());
        List.copyOf(hashes.keySet()).stream()
                .filter(key -> !taken.contains(key))
                .forEach(this::remove);
        found.all().forEach(this::add);
        return stores(snapshot, found.isWhole());
    }

    /// @param others whether everything else could be read
    private UserStores stores(Snapshot snapshot, boolean others) {
        People people = reading.apply(snapshot);
        alarms = Found.of(snapshot, AccessKeys.ALARMS, pair -> AccessKeys.name(pair.key()))
                .all();
        boolean all = others && people.isWhole();
        if (isWhole && !all) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    "some of what the store knows about users cannot be read: who is missing has no rights, and no"
                            + " certificate counts. If this lasts, restore the store from a backup");
        }
        isWhole = all;
        return UserStores.of(store, trail, filter, people);
    }

    private void add(StoredToken token) {
        tokens.put(token.hash(), token);
        String before = hashes.put(token.key(), token.hash());
        if (before != null && !before.equals(token.hash())) {
            tokens.remove(before);
        }
    }

    private void remove(Key key) {
        String hash = hashes.remove(key);
        if (hash != null) {
            tokens.remove(hash);
        }
    }

    /// What is known about users now. Never blocks.
    UserStores known() {
        return known;
    }

    /// The names of the raised [Alarms]. Never blocks.
    List<String> alarms() {
        return alarms;
    }

    /// Returns a token by its hash, if its user still exists. Never blocks.
    Optional<StoredToken> token(String hash) {
        return Optional.ofNullable(tokens.get(hash))
                .filter(token -> known.people()
                        .user(token.about().user())
                        .filter(user -> user.createRevision() == token.userRevision())
                        .isPresent());
    }

    /// Returns all tokens. Never blocks.
    List<StoredToken> tokens() {
        return List.copyOf(tokens.values());
    }

    /// Returns a token by its id. Never blocks.
    Optional<StoredToken> tokenWithId(String id) {
        return tokens.values().stream()
                .filter(token -> token.about().id().equals(id))
                .findFirst();
    }

    /// Whether what is known is recent enough to admit callers by it.
    Recency recency() {
        return recency;
    }

    /// Waits until everything is known that any node has acknowledged.
    void catchUp() {
        if (store.core().isReplica()) {
            try (Snapshot current = store.snapshot()) {
                reach(current.revision());
            }
        }
    }

    /// Returns the users and roles with every change that any node has acknowledged.
    People current() {
        catchUp();
        return known.people();
    }

    /// Waits until a commit is known. If this node does not get it, the commit is done all the
    /// same. So this does not fail then, but nobody is admitted until the commit is known (A4).
    void await(long committed) {
        try {
            if (store.revision() < committed) {
                store.snapshot().close();
            }
            reach(committed);
        } catch (NotLeadingException | StoreClosedException _) {
            recency.owe(committed);
        }
    }

    /// Waits until everything is known that the store has now.
    void awaitNewest() {
        await(store.revision());
    }

    /// Like [#await(long)], for the change that a caller has asked for. Returns its result.
    ///
    /// @throws UnreadChangeException when the change cannot be read
    <T> T await(Committed<T> change) {
        try {
            await(change.revision());
            return change.result();
        } catch (StoreException e) {
            throw new UnreadChangeException(e);
        }
    }

    /// Brings in everything up to a revision that the store has.
    private synchronized void reach(long wanted) {
        while (revision < wanted) {
            step();
        }
    }

    /// @param isRetry whether it is time to look again for what could not be read
    /// @return whether everything is known that can be known now
    private boolean follow(boolean isRetry) {
        Optional<Recency.Barrier> passed = recency.passed();
        if (passed.isEmpty() && store.core().isReplica()) {
            return true;
        }
        boolean isKnown = follow(isRetry, passed.map(Recency.Barrier::revision).orElse(0L));
        passed.ifPresent(recency::reached);
        return isKnown;
    }

    private synchronized boolean follow(boolean isRetry, long wanted) {
        isBehind |= isRetry && !isWhole;
        step();
        reach(wanted);
        return !isBehind && isWhole;
    }

    /// Brings in some changes. If there may be more, the thread goes on. After a failure, the next
    /// step reads everything again.
    @GuardedBy("this")
    private void step() {
        if (isBehind) {
            readAgain();
        }
        isBehind = true;
        StoreWatch following = watch;
        try (PinnedBatch batch = store.core().locally(following::poll)) {
            boolean peopleChanged = false;
            for (WatchEvent event : batch.events()) {
                if (!AccessKeys.TOKENS.contains(event.key())) {
                    peopleChanged = true;
                } else if (event instanceof WatchEvent.Put put) {
                    add(StoredToken.of(put.now()));
                } else {
                    remove(event.key());
                }
            }
            if (peopleChanged) {
                try (Snapshot snapshot = store.localSnapshot(View.NEWEST)) {
                    known = stores(snapshot, isWhole);
                }
            }
            revision = batch.revision();
            isBehind = false;
            if (batch.more()) {
                driver.wake();
            }
        } catch (RevisionException _) { // The store has forgotten changes that were not known here yet.
            driver.wake();
        }
    }

    /// Reads everything, and follows the changes from there on.
    @GuardedBy("this")
    private void readAgain() {
        Start start = start();
        watch.close();
        known = start.known();
        revision = start.revision();
        watch = start.watch();
    }

    @Override
    public void close() {
        recency.close();
        driver.close();
        synchronized (this) {
            watch.close();
        }
    }
}
