package dev.longboat.optimistic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// One run of a transaction's function. It notes what is read, and buffers what is written.
/// Confined to the thread that runs the function.
public final class Attempt {
    private static final NavigableMap<byte[], Write> NO_WRITES =
            Collections.unmodifiableNavigableMap(new TreeMap<>(Arrays::compareUnsigned));

    /// An attempt that has read more keys claims no further ones, and stays at its revision.
    private static final int MOVING_READS_MAX = 4;

    private Backend backend;
    private final Consumer<byte[]> claiming;
    private final Thread owner = Thread.currentThread();
    private final ReadSet reads = new ReadSet();
    private final NavigableMap<byte[], Write> writes = new TreeMap<>(Arrays::compareUnsigned);
    private final List<RangeScan> scans = new ArrayList<>();

    /// The keys whose state the function has made a condition, such as those of locks.
    private final Set<Key> fences = new HashSet<>();

    /// What runs when the whole transaction has ended. All its attempts share the list.
    private final List<Runnable> endActions;

    private final List<Runnable> commitActions = new ArrayList<>();

    /// Takes back the writes of the [#nested] functions that are running, from its end.
    private final List<Runnable> undoLog = new ArrayList<>();

    /// The writes of earlier attempts that wait for a shared commit, and those that were read here.
    private NavigableMap<byte[], Write> earlier = NO_WRITES;

    private @Nullable SharedCommits followed;
    private final Set<Write> borrowed = new HashSet<>();

    /// What [#assume] was last told.
    private byte @Nullable [] assumedKey;

    private Optional<KeyValue> assumed = Optional.empty();

    private Runnable beforeFirstRead = () -> {};
    private int depth;
    private boolean isReading;
    private boolean hasRead;
    private boolean hasShownRevision;
    private boolean stale;
    private boolean ended;

    /// @param claiming is told the key of an update before the first read, and before the next few
    Attempt(Backend backend, Consumer<byte[]> claiming, List<Runnable> endActions) {
        this.endActions = endActions;
        this.claiming = claiming;
        this.backend = backend;
    }

    /// Returns a key as the attempt sees it.
    Optional<KeyValue> get(byte[] key) {
        checkUsable();
        Write own = buffered(key);
        return own == null ? stored(key) : shown(own);
    }

    private Optional<KeyValue> stored(byte[] key) {
        Optional<KeyValue> found = Arrays.equals(key, assumedKey) ? assumed : read(() -> backend.get(key));
        reads.add(key, revisionOf(found));
        return found;
    }

    private static long revisionOf(Optional<KeyValue> found) {
        return found.isPresent() ? found.get().version().revision() : 0;
    }

    /// Spares the next reads of a key their round trip, because it has been read with many others.
    /// If that was before this attempt, the first read of anything else checks it (OC1).
    void assume(byte[] key, Optional<KeyValue> pair) {
        if (buffered(key) == null
                && pair.filter(found -> found.version().isPending()).isEmpty()) {
            assumedKey = key;
            assumed = pair;
        }
    }

    /// Sets what runs just before the attempt chooses its revision.
    void beforeFirstRead(Runnable action) {
        beforeFirstRead = action;
    }

    /// Reads a history at the attempt's revision. Its key counts as read, even after an own write.
    <T> T history(byte[] key, Function<View, T> reading) {
        var unused = writes.containsKey(key) ? stored(key) : get(key);
        View view = View.at(revision());
        return read(() -> reading.apply(view));
    }

    /// Returns the keys of a span, overlaid with the writes so far. Only what is taken from the
    /// stream counts as read.
    ///
    /// @param limit the most keys; 0 for all
    Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, long limit) {
        checkUsable();
        if (span.isEmpty()) {
            return Stream.empty();
        }
        RangeScan scan = new RangeScan(this, span, reverse, keysOnly, limit == 0 ? Long.MAX_VALUE : limit);
        scans.add(scan);
        return StreamSupport.stream(scan, false);
    }

    /// Buffers a write, in place of an earlier one of its key.
    void write(Write write) {
        checkUsable();
        Write replaced = writes.put(write.key(), write);
        if (depth > 0) {
            undoLog.add(() -> writes.compute(write.key(), (key, later) -> replaced));
        }
    }

    /// Deletes a key, and returns whether it existed.
    boolean delete(byte[] key) {
        boolean exists = getForUpdate(key).isPresent();
        if (exists) {
            write(new Write.Delete(key));
        }
        return exists;
    }

    /// Deletes all keys of a span or, if it throws, none. Returns how many there were.
    long deleteAll(Span span) {
        List<Key> keys = range(span, false, true, 0).map(KeyValue::key).toList();
        keys.forEach(key -> write(new Write.Delete(key.stored())));
        return keys.size();
    }

    long count(Span span) {
        return range(span, false, true, 0).count();
    }

    /// Returns a revision that has all that the attempt sees, except its own writes.
    long revision() {
        checkUsable();
        hasShownRevision = true;
        long pinned = read(backend::revision);
        return followed == null || earlier.isEmpty() ? pinned : Math.max(pinned, followed.flushedRevision());
    }

    /// Returns a pair that was read here, for a caller who can see its version. If an earlier
    /// change has put it, that is committed now, so that the thread cannot tell that it has waited.
    KeyValue settled(KeyValue pair) {
        byte[] key = pair.key().stored();
        if (followed == null || !pair.version().isPending() || writes.containsKey(key)) {
            return pair;
        }
        Write write = earlier.get(key);
        return write == null
                ? pair
                : followed.committed(write)
                        .orElseThrow(() -> restart("an earlier change of " + pair.key() + " has met a conflict"));
    }

    /// Like [#get], for a key that is about to be written.
    Optional<KeyValue> getForUpdate(byte[] key) {
        checkUsable();
        if (!hasRead || (mayMove() && !writes.containsKey(key) && !reads.keys().containsKey(key))) {
            claiming.accept(key);
        }
        return get(key);
    }

    private boolean mayMove() {
        return reads.size() <= MOVING_READS_MAX
                && writes.size() <= MOVING_READS_MAX
                && scans.isEmpty()
                && followed == null
                && !hasShownRevision;
    }

    /// Reads a further key at a later revision, and goes on there if all that has been read is the
    /// same. The function cannot tell that it has not begun there (OC1).
    ///
    /// @return false if something has changed, so that the attempt cannot commit
    boolean moveTo(Backend later, byte[] key) {
        List<byte[]> keys = new ArrayList<>(reads.keys().keySet());
        keys.add(key);
        List<Optional<KeyValue>> found = read(() -> later.getAll(keys));
        int place = 0;
        for (long revision : reads.keys().values()) {
            if (revisionOf(found.get(place++)) != revision) {
                return false;
            }
        }
        backend = later;
        assume(key, found.getLast());
        return true;
    }

    boolean hasRead() {
        return hasRead;
    }

    /// Buffers a put that keeps the lease of the old version.
    void replace(byte[] key, Optional<KeyValue> old, byte[] value) {
        write(replacement(key, old, value));
    }

    Write.Put replacement(byte[] key, Optional<KeyValue> old, byte[] value) {
        return buffered(key) instanceof Write.Put own
                ? new Write.Put(key, value, own.lease(), own.ttlMillis())
                : new Write.Put(
                        key, value, old.map(pair -> pair.version().lease()).orElse(0L), 0);
    }

    /// Deletes the first key of a span, and returns it.
    Optional<KeyValue> take(Span span, boolean reverse) {
        Optional<KeyValue> first = range(span, reverse, false, 1).findFirst();
        first.ifPresent(pair -> write(new Write.Delete(pair.key().stored())));
        return first;
    }

    /// Runs a function as a part of this attempt. If it throws, its writes are dropped.
    <T> T nested(Function<Attempt, T> function) {
        int savepoint = undoLog.size();
        depth++;
        try {
            return function.apply(this);
        } catch (Throwable e) { // Other languages throw checked ones too.
            while (undoLog.size() > savepoint) {
                undoLog.removeLast().run();
            }
            throw e;
        } finally {
            if (--depth == 0) {
                undoLog.clear();
            }
        }
    }

    /// Runs a quick action if the writes so far are committed.
    void afterCommit(Runnable action) {
        commitActions.add(action);
        if (depth > 0) {
            undoLog.add(commitActions::removeLast);
        }
    }

    void committed() {
        commitActions.forEach(Runnable::run);
    }

    /// Whether a key is still as it was put on a lease at a revision. This fences the commit.
    boolean holds(byte[] key, long revision, long lease) {
        fence(key);
        Optional<KeyValue> found = get(key);
        if (!writes.containsKey(key)) {
            requireRevision(revision);
        }
        return found.map(KeyValue::version)
                .filter(now -> !now.isPending() && now.revision() == revision && now.lease() == lease)
                .isPresent();
    }

    void fence(byte[] key) {
        fences.add(Key.ofStored(key));
    }

    boolean isFencedBy(byte[] key) {
        return fences.contains(Key.ofStored(key));
    }

    /// Runs an action that cannot fail when the transaction has ended, in whichever way.
    void atEnd(Runnable action) {
        endActions.add(action);
    }

    /// Lets the attempt see writes that are not committed yet, below its own.
    void follow(SharedCommits commits, NavigableMap<byte[], Write> uncommitted) {
        followed = commits;
        earlier = uncommitted;
    }

    /// Returns the writes of [#follow] that the attempt has read.
    Collection<Write> borrowed() {
        return borrowed;
    }

    /// Whether nothing but its reads ties the commit to the present moment.
    boolean mayCommitLater() {
        return commitActions.isEmpty() && endActions.isEmpty();
    }

    private @Nullable Write buffered(byte[] key) {
        Write own = writes.get(key);
        return own != null || earlier.isEmpty() ? own : earlier.get(key);
    }

    /// Returns the writes that hide stored keys of a span.
    NavigableMap<byte[], Write> buffered(Span span) {
        if (earlier.isEmpty()) {
            return span.slice(writes);
        }
        NavigableMap<byte[], Write> all = new TreeMap<>(span.slice(earlier));
        all.putAll(span.slice(writes));
        return all;
    }

    Optional<KeyValue> shown(Write write) {
        if (!earlier.isEmpty() && write.equals(earlier.get(write.key()))) {
            borrowed.add(write);
        }
        return write instanceof Write.Put put
                ? Optional.of(new KeyValue(put.pending(), Value.of(put.value())))
                : Optional.empty();
    }

    /// Runs a read of the backend. A lost revision is noted here, because the function may catch
    /// or wrap the exception.
    <T> T read(Supplier<T> reading) {
        if (!hasRead) {
            hasRead = true;
            beforeFirstRead.run();
            byte[] key = assumedKey;
            if (key != null && revisionOf(read(() -> backend.get(key))) != revisionOf(assumed)) {
                throw restart("a key has changed since its page was read");
            }
        }
        isReading = true;
        try {
            return reading.get();
        } catch (RuntimeException e) {
            stale |= backend.isStale(e);
            throw e;
        } finally {
            isReading = false;
        }
    }

    boolean isReading() {
        return isReading;
    }

    /// Ends the function, so that it runs again, if it has read before a revision.
    private void requireRevision(long revision) {
        if (backend.revision() < revision) {
            throw restart("the transaction has begun before revision " + revision);
        }
    }

    private IllegalStateException restart(String reason) {
        stale = true;
        return new IllegalStateException(reason + ", so the function runs again");
    }

    /// Returns the revision at which the spans were read; 0 if there are none.
    long spansRevision() {
        return reads.spans().isEmpty() ? 0 : backend.revision();
    }

    void checkUsable() {
        if (!Thread.currentThread().equals(owner) || ended) {
            throw new IllegalStateException(
                    "a transaction and its streams can be used only inside its function, and on its thread");
        }
    }

    /// Completes the read set, and refuses all later calls.
    void end() {
        ended = true;
        scans.forEach(scan -> scan.covered().ifPresent(reads::add));
    }

    Backend backend() {
        return backend;
    }

    ReadSet reads() {
        return reads;
    }

    NavigableMap<byte[], Write> writes() {
        return writes;
    }

    /// Returns what an attempt that has ended has read and written.
    Footprint footprint() {
        return Footprint.of(reads, writes.keySet());
    }

    /// Returns what it has read and written so far, with the update of a further key.
    Footprint footprintWith(byte[] key) {
        NavigableSet<byte[]> written = new TreeSet<>(writes.navigableKeySet());
        written.add(key);
        ReadSet read = new ReadSet();
        read.addAll(reads);
        read.add(key, 0);
        return Footprint.of(read, written);
    }

    boolean isStale() {
        return stale;
    }
}
