package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.verbs.etcd.Checkpoint.Stage;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.client.Commit;
import dev.longboat.client.Condition;
import dev.longboat.client.Key;
import dev.longboat.client.KeyValue;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Operation;
import dev.longboat.client.Session;
import dev.longboat.client.SessionOptions;
import dev.longboat.client.Transaction;
import dev.longboat.client.Value;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The server's copy of an etcd, open for writing. Confined to the main thread.
///
/// Many transactions are in flight at once. Each requires the [ImportLock] and the [Checkpoint] of
/// the one before it, so none counts after one that has failed. After any failure the copy is
/// closed, and opened again at the stored checkpoint.
final class LiveCopy implements AutoCloseable {
    /// With the conditions and the checkpoint, a transaction may have 128 steps.
    private static final int CHANGES_MAX = 124;

    private static final int BYTES_MAX = 2 << 20;

    private final ImportLock lock;
    private final CopyGuard guard;
    private final Session session;
    private final Key checkpointKey;
    private final Queue<CompletableFuture<Commit>> inFlight = new ArrayDeque<>();
    private final Map<Key, Operation> changes = new LinkedHashMap<>();
    private long changedBytes;
    private Checkpoint checkpoint;
    private long serverRevision;

    /// The checkpoint of the last transaction; null before the first.
    private @Nullable Value sent;

    private LiveCopy(Sides sides, ImportLock lock, CopyGuard guard, Checkpoint checkpoint) {
        this.lock = lock;
        this.guard = guard;
        this.session = sides.server().session(new SessionOptions(SessionOptions.DEFAULTS.operationsMax(), BYTES_MAX));
        this.checkpointKey = Checkpoint.key(sides);
        this.checkpoint = checkpoint;
    }

    /// Takes the lock, and resumes the copy or begins one.
    ///
    /// @param replace whether to begin anew, whatever the server has
    static LiveCopy open(Sides sides, ImportLock lock, boolean replace) {
        long revision = sides.etcdRevision();
        sides.running().requireReadable(Sides.wire(sides.prefix()), 0);
        // A wrong command is refused before it takes the lock from a running import.
        Optional<Checkpoint> before = resumable(sides, sides.server().get(Checkpoint.key(sides)), replace);
        sides.advanceServerPast(revision);
        before.ifPresent(found -> sides.compactServer(found.checked())); // A full store needs this first.

        long locked = lock.take();
        Optional<KeyValue> stored = sides.server().get(Checkpoint.key(sides));
        long version = stored.map(pair -> pair.version().version()).orElse(0L);
        Checkpoint anew = new Checkpoint(Stage.COPYING, 0, 0, sides.running().cluster(), locked, version);
        Checkpoint start = resumable(sides, stored, replace).orElse(anew);
        try {
            return openAt(sides, lock, start, locked);
        } catch (LongboatException e) {
            if (stored.isEmpty() || !CopyGuard.lacksHistory(e)) {
                throw e;
            }
            sides.writtenAtServerAfter(stored.get().version().revision()).ifPresent(key -> {
                throw CopyGuard.changed(key);
            });
            sides.call().say("the server has forgotten what happened since the last import; comparing all keys");
            return openAt(sides, lock, anew.at(Stage.COPYING, start.revision(), 0), locked);
        }
    }

    private static LiveCopy openAt(Sides sides, ImportLock lock, Checkpoint start, long locked) {
        LiveCopy copy = new LiveCopy(sides, lock, CopyGuard.open(sides, start.checked()), start);
        try {
            copy.guard.await(locked);
            copy.sync();
            return copy;
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /// Returns the checkpoint to resume from, or nothing to begin anew. Fails if neither is safe.
    private static Optional<Checkpoint> resumable(Sides sides, Optional<KeyValue> stored, boolean replace) {
        Optional<Checkpoint> found = stored.flatMap(Checkpoint::decode);
        found.ifPresent(checkpoint -> checkpoint.requireUnfinished(sides));
        if (replace) {
            return Optional.empty();
        } else if (stored.isPresent()) {
            found.orElseThrow(() -> CopyGuard.changed(Checkpoint.key(sides))).requireSource(sides);
        } else {
            sides.writtenAtServerAfter(0).ifPresent(key -> {
                throw EtcdException.refused(Phrase.of(
                        "the server already has keys, such as '%s'. Import into an empty store or --prefix,"
                                + " or give --replace",
                        ShownText.of(key)));
            });
        }
        return found;
    }

    /// Returns where the copy is once all changes so far are committed.
    Checkpoint checkpoint() {
        return checkpoint;
    }

    /// Says where the changes so far bring the copy. The next commit stores it.
    void moveTo(Stage stage, long revision, long events) {
        checkpoint = checkpoint.at(stage, revision, events);
    }

    void put(Operation.Put put) {
        add(put.key(), put, put.key().size() + put.value().size());
    }

    void delete(Key key) {
        add(key, Operation.delete(key), key.size());
    }

    private void add(Key key, Operation change, int bytes) {
        if (changes.size() == CHANGES_MAX
                || changes.containsKey(key)
                || (!changes.isEmpty() && changedBytes + bytes > BYTES_MAX)) {
            commit();
        }
        changes.put(key, change);
        changedBytes += bytes;
    }

    /// Sends the changes since the last commit as one revision, and does not wait for it.
    void commit() {
        List<Condition> conditions = conditions();
        checkpoint = checkpoint.next(guard.checked());
        Value encoded = checkpoint.encode();
        changes.put(checkpointKey, Operation.put(checkpointKey, encoded));
        inFlight.add(session.commit(new Transaction(conditions, List.copyOf(changes.values()), List.of())));
        sent = encoded;
        changes.clear();
        changedBytes = 0;
        while (!inFlight.isEmpty() && inFlight.element().isDone()) {
            awaitFirst();
        }
    }

    private List<Condition> conditions() {
        Condition.Subject stored = Condition.on(checkpointKey);
        Condition version = stored.version(Condition.Is.EQUAL, checkpoint.version());
        return sent == null
                ? List.of(lock.isHeld(), version)
                : List.of(lock.isHeld(), version, stored.value(Condition.Is.EQUAL, sent));
    }

    /// Waits for all commits, and makes sure that the copy is still this process's. Writes nothing.
    void confirm() {
        awaitAll(); // A transaction without writes need not wait its turn.
        inFlight.add(session.commit(new Transaction(conditions(), List.of(), List.of())));
        awaitAll();
        guard.checked();
    }

    /// Commits, and waits until that is durable and known to follow no change of somebody else.
    ///
    /// @return the server's revision of the commit
    long sync() {
        commit();
        awaitAll();
        guard.await(serverRevision);
        return serverRevision;
    }

    private void awaitAll() {
        while (!inFlight.isEmpty()) {
            awaitFirst();
        }
    }

    private void awaitFirst() {
        Commit commit = Sides.await(inFlight.remove());
        if (!commit.succeeded()) {
            throw new EtcdException.Fenced();
        }
        serverRevision = commit.revision();
    }

    @Override
    public void close() {
        guard.close();
        session.close();
    }
}
