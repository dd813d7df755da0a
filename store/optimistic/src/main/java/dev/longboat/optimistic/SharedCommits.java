package dev.longboat.optimistic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets the changes of one call, such as a map's `removeIf`, share their commits. Confined to the
/// thread of that call.
///
/// Each change stays a small transaction with its own reads. It runs at once, and waits as a
/// [DeferredChange]. The waiting changes are committed together if all their reads hold. Otherwise
/// each half is tried in turn, so only a change whose own reads are stale runs again (OC11). One
/// transaction around many changes would be simpler, but would repeat all their callbacks after a
/// conflict, and might never commit beside a busy writer.
///
/// The thread cannot tell that its changes wait (OC12). The attempt of a later change reads through
/// them, and any other use of the store that could meet them first causes a [#flush].
final class SharedCommits {
    /// Stands for the revision of a key that a write does not depend on.
    static final long ANY_REVISION = -1;

    private static final int CHANGES_MAX = 1000;

    /// The most keys that the changes read or write together. A server takes 10,000 writes.
    private static final int KEYS_MAX = 8000;

    /// Half of a server's longest message.
    private static final int BYTES_MAX = 4 << 20;

    /// With a slow callback, changes would otherwise wait for long and meet more conflicts.
    private static final long WAIT_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private final Selection selection;
    private final StorePort port;
    private final Transactor transactor;

    /// Inside the caller's transaction nothing waits here, because all shares that one commit.
    private final boolean isInTransaction;

    /// What [DeferredChange#catchUp] needs to know of the flushes since the last change was added.
    private final IdentityHashMap<Write, Long> outcomes = new IdentityHashMap<>();

    private final Set<Long> ownRevisions = new HashSet<>();

    private List<DeferredChange> waiting = new ArrayList<>();

    /// The last waiting write of each key. A flush replaces the map, as an attempt may use it.
    private NavigableMap<byte[], Write> written = new TreeMap<>(Arrays::compareUnsigned);

    private long flushes;
    private int keys;
    private long bytes;
    private long sinceNanos;
    private boolean isReading;
    private boolean changed;

    /// Whether the next commit is known to be the last. Any other opens a change.
    private boolean isEnding;

    /// Why a flush has failed. A callback may have caught the exception, but the call must end.
    private @Nullable RuntimeException failure;

    private SharedCommits(Selection selection) {
        this.selection = selection;
        this.port = selection.port();
        this.transactor = port.transactor();
        this.isInTransaction = transactor.isRunning();
    }

    /// Runs a call, and commits its changes, also if it throws.
    ///
    /// @return whether a key was changed
    static boolean of(Selection selection, Consumer<SharedCommits> call) {
        SharedCommits commits = new SharedCommits(selection);
        if (commits.isInTransaction) {
            call.accept(commits);
        } else {
            commits.transactor
                    .changes()
                    .asOne(chain -> commits.transactor.sharing(commits, () -> commits.complete(call)));
        }
        return commits.changed;
    }

    private void complete(Consumer<SharedCommits> call) {
        try {
            call.accept(this);
        } catch (Throwable e) { // Other languages throw checked ones too.
            boolean interrupted = Thread.interrupted(); // A client would not send the commit.
            try {
                if (failure == null) {
                    flush();
                }
            } catch (RuntimeException lost) {
                if (!lost.equals(e)) {
                    lost.addSuppressed(e);
                }
                throw lost; // The caller must not believe that the earlier changes have stayed.
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
            throw e;
        }
        isEnding = true;
        flush();
    }

    /// Runs a function as a transaction whose commit may be deferred.
    ///
    /// @param function returns whether it has changed a key
    void change(Function<Attempt, Boolean> function) {
        selection.requireWritable();
        if (isInTransaction) {
            changed |= port.transact(function);
            return;
        }
        flushIfDue();
        Function<Attempt, Boolean> afterEarlier = attempt -> {
            attempt.follow(this, written);
            return function.apply(attempt);
        };
        transactor.run(port, afterEarlier, attempt -> {
            DeferredChange change = new DeferredChange(attempt, function);
            if (attempt.mayCommitLater()) {
                add(change);
                return Optional.of(0L);
            }
            flush();
            return commit(List.of(change));
        });
    }

    /// Like [#change(Function)], for a function whose first run need not read a row again.
    void change(Selection.Row seen, Function<Attempt, Boolean> function) {
        KeyVersion version = seen.version();
        if (version == null) {
            change(function);
        } else {
            change(new KeyValue(version, Value.wrap(seen.value())), function);
        }
    }

    /// Like [#change(Function)], for a function whose first run need not read a pair again.
    void change(KeyValue seen, Function<Attempt, Boolean> function) {
        AtomicReference<@Nullable KeyValue> unused = new AtomicReference<>(seen);
        change(attempt -> {
            KeyValue pair = unused.getAndSet(null);
            if (pair != null) {
                attempt.assume(pair.key().stored(), Optional.of(pair));
            }
            return function.apply(attempt);
        });
    }

    /// Returns a number that grows whenever the thread may have changed the store.
    long flushes() {
        return flushes;
    }

    /// Deletes a key without reading it again.
    ///
    /// @param revision the revision that the key must still have, or [#ANY_REVISION]
    /// @param function does the same in a transaction, or decides anew if the key has changed
    void delete(byte[] key, long revision, Function<Attempt, Boolean> function) {
        selection.requireWritable();
        if (isInTransaction) {
            change(function);
            return;
        }
        ReadSet reads = new ReadSet();
        if (revision != ANY_REVISION) {
            reads.add(key, revision);
        }
        flushIfDue();
        add(new DeferredChange(reads, new Write.Delete(key), function));
    }

    private void add(DeferredChange change) {
        int changeKeys = change.keys();
        long changeBytes = change.bytes();
        if (keys + changeKeys > KEYS_MAX || bytes + changeBytes > BYTES_MAX) {
            flush();
        }
        change.catchUp(outcomes, ownRevisions);
        if (!outcomes.isEmpty()) {
            outcomes.clear();
            ownRevisions.clear();
        }
        if (waiting.isEmpty()) {
            sinceNanos = transactor.nanos();
        }
        waiting.add(change);
        change.writes.forEach(write -> written.put(write.key(), write));
        keys += changeKeys;
        bytes += changeBytes;
    }

    /// Commits the waiting changes if they are many or old. It is called between two callbacks.
    void flushIfDue() {
        if (failure != null
                || waiting.size() >= CHANGES_MAX
                || (!waiting.isEmpty() && transactor.nanos() - sinceNanos >= WAIT_NANOS_MAX)) {
            flush();
        }
        if (waiting.isEmpty() && !outcomes.isEmpty()) {
            outcomes.clear();
            ownRevisions.clear();
        }
    }

    /// Runs a read of a span. The changes go on waiting, unless one of them lies in the span.
    <T> T read(Span span, Supplier<T> reading) {
        if (!span.isEmpty() && !span.slice(written).isEmpty()) {
            flush();
        }
        boolean wasReading = isReading;
        isReading = true;
        try {
            return reading.get();
        } finally {
            isReading = wasReading;
        }
    }

    /// Is told that the thread is about to use the store in some way.
    void beforeUse() {
        if (!isReading) {
            flush();
        }
    }

    /// Commits the waiting changes, and returns the pair that one of their puts has made; empty if
    /// it was dropped after a conflict, or has been replaced.
    Optional<KeyValue> committed(Write write) {
        flush();
        long revision = outcomes.getOrDefault(write, DeferredChange.DROPPED);
        return transactor
                .apart(() -> port.store().get(Key.ofStored(write.key())))
                .filter(now -> now.version().revision() == revision);
    }

    /// Commits the waiting changes, and returns the newest revision, which has them.
    long flushedRevision() {
        flush();
        return transactor.apart(port.store()::revision);
    }

    private void flush() {
        flushes++;
        if (failure != null) {
            throw failure;
        } else if (waiting.isEmpty()) {
            return;
        }
        List<DeferredChange> changes = waiting;
        waiting = new ArrayList<>();
        written = new TreeMap<>(Arrays::compareUnsigned);
        keys = 0;
        bytes = 0;
        try {
            transactor.apart(() -> {
                commitInParts(changes);
                return true;
            });
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private void commitInParts(List<DeferredChange> changes) {
        try {
            if (commit(changes).isPresent()) {
                return;
            }
        } catch (RuntimeException e) {
            if (changes.size() == 1 || !port.isRefusal(e)) {
                throw e;
            }
        }
        isEnding &= changes.size() == 1;
        if (changes.size() == 1) {
            DeferredChange stale = changes.getFirst();
            stale.writes.forEach(write -> outcomes.put(write, DeferredChange.DROPPED));
            changed |= port.transact(stale.function);
        } else {
            commitInParts(changes.subList(0, changes.size() / 2));
            commitInParts(changes.subList(changes.size() / 2, changes.size()));
        }
    }

    /// Commits changes as one transaction. Returns nothing after a conflict.
    private Optional<Long> commit(List<DeferredChange> changes) {
        if (!isEnding) {
            transactor.changes().chain().open();
        }
        ReadSet reads = new ReadSet();
        NavigableMap<byte[], Write> writes = new TreeMap<>(Arrays::compareUnsigned);
        long oldest = 0;
        for (DeferredChange change : changes) {
            change.catchUp(outcomes, ownRevisions);
            if (change.isStale() || !reads.addAll(change.reads)) {
                return Optional.empty();
            }
            change.writes.forEach(write -> writes.put(write.key(), write));
            if (change.revision() != 0 && (oldest == 0 || change.revision() < oldest)) {
                oldest = change.revision();
            }
        }
        Optional<Long> committed = port.commit(reads, oldest, writes.values(), true);
        committed.ifPresent(revision -> {
            changed |= revision != 0;
            ownRevisions.add(revision);
            for (DeferredChange change : changes) {
                change.writes.forEach(write -> outcomes.put(write, write instanceof Write.Put ? revision : 0));
            }
        });
        return committed;
    }
}
