package dev.longboat.optimistic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// One run of a transaction's function. It notes what is read, and buffers what is written.
/// Confined to the thread that runs the function.
///
/// @param <P> as in [Backend]
public final class Attempt<P> {
    private static final NavigableMap<byte[], Write> NO_WRITES =
            Collections.unmodifiableNavigableMap(new TreeMap<>(Arrays::compareUnsigned));

    private final Backend<P> backend;
    private final Consumer<byte[]> claiming;
    private final Thread owner = Thread.currentThread();
    private final ReadSet reads = new ReadSet();
    private final NavigableMap<byte[], Write> writes = new TreeMap<>(Arrays::compareUnsigned);
    private final List<RangeScan<P>> scans = new ArrayList<>();
    private final List<StrayWrite> strayWrites = new ArrayList<>();

    private final List<Runnable> commitActions = new ArrayList<>();

    /// Takes back the writes of the [#nested] functions that are running, from its end.
    private final List<Runnable> undoLog = new ArrayList<>();

    /// The writes of earlier attempts that wait for a shared commit, and those that were read here.
    private NavigableMap<byte[], Write> earlier = NO_WRITES;

    private final Set<Write> borrowed = new HashSet<>();

    private int depth;
    private boolean isReading;
    private boolean hasRead;
    private boolean stale;
    private boolean ended;

    /// @param claiming is told the key if the first read is that of an update
    Attempt(Backend<P> backend, Consumer<byte[]> claiming) {
        this.claiming = claiming;
        this.backend = backend;
    }

    /// Returns a key as the attempt sees it.
    public Optional<P> get(byte[] key) {
        checkUsable();
        Write own = buffered(key);
        if (own != null) {
            return shown(own);
        }
        Optional<P> found = read(() -> backend.get(key));
        reads.add(key, found.map(pair -> backend.version(pair).revision()).orElse(0L));
        return found;
    }

    /// Returns the keys of a span, overlaid with the writes so far. Only what is taken from the
    /// stream counts as read.
    ///
    /// @param limit the most keys; 0 for all
    public Stream<P> range(Span span, boolean reverse, boolean keysOnly, long limit) {
        checkUsable();
        if (span.isEmpty()) {
            return Stream.empty();
        }
        RangeScan<P> scan = new RangeScan<>(this, span, reverse, keysOnly, limit == 0 ? Long.MAX_VALUE : limit);
        scans.add(scan);
        return StreamSupport.stream(scan, false);
    }

    /// Buffers a write, in place of an earlier one of its key.
    public void write(Write write) {
        checkUsable();
        Write replaced = writes.put(write.key(), write);
        if (depth > 0) {
            undoLog.add(() -> writes.compute(write.key(), (key, later) -> replaced));
        }
    }

    /// Buffers a put unless its key exists, and returns whether it has done so.
    public boolean putIfAbsent(Write.Put put) {
        boolean absent = get(put.key()).isEmpty();
        if (absent) {
            write(put);
        }
        return absent;
    }

    /// Replaces a value by a function of it, and returns the new one. The key keeps its lease.
    public byte[] update(byte[] key, Function<Optional<byte[]>, byte[]> change) {
        Optional<P> old = getForUpdate(key);
        byte[] value = change.apply(old.map(backend::value));
        replace(key, old, value);
        return value;
    }

    /// Like [#get], for a key that is about to be written.
    Optional<P> getForUpdate(byte[] key) {
        checkUsable();
        if (!hasRead) {
            claiming.accept(key);
        }
        return get(key);
    }

    /// Buffers a put that keeps the lease of the old version.
    void replace(byte[] key, Optional<P> old, byte[] value) {
        long lease = old.map(pair -> backend.version(pair).lease()).orElse(0L);
        long ttlMillis = buffered(key) instanceof Write.Put own ? own.ttlMillis() : 0;
        write(new Write.Put(key, value, lease, ttlMillis));
    }

    /// Deletes the first key of a span, and returns it.
    public Optional<P> takeFirst(Span span) {
        return take(span, false);
    }

    Optional<P> take(Span span, boolean reverse) {
        Optional<P> first = range(span, reverse, false, 1).findFirst();
        first.ifPresent(pair -> write(new Write.Delete(backend.version(pair).key())));
        return first;
    }

    /// Runs a function as a part of this attempt. If it throws, its writes are dropped.
    <T> T nested(Function<Attempt<P>, T> function) {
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
        Optional<P> found = get(key);
        if (!writes.containsKey(key)) {
            requireRevision(revision);
        }
        return found.map(backend::version)
                .filter(now -> now.revision() == revision && now.lease() == lease)
                .isPresent();
    }

    /// A write before the first read is part of the attempt's revision, and so no conflict.
    void note(StrayWrite write) {
        if (hasRead) {
            strayWrites.add(write);
        }
    }

    List<StrayWrite> strayWrites() {
        return strayWrites;
    }

    /// Lets the attempt see writes that are not committed yet, below its own.
    void follow(NavigableMap<byte[], Write> uncommitted) {
        earlier = uncommitted;
    }

    /// Returns the writes of [#follow] that the attempt has read.
    Collection<Write> borrowed() {
        return borrowed;
    }

    /// Whether nothing but its reads ties the commit to the present moment.
    boolean mayCommitLater() {
        return commitActions.isEmpty() && strayWrites.isEmpty();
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

    Optional<P> shown(Write write) {
        if (!earlier.isEmpty() && write.equals(earlier.get(write.key()))) {
            borrowed.add(write);
        }
        return write instanceof Write.Put put ? Optional.of(backend.pending(put)) : Optional.empty();
    }

    /// Runs a read of the backend. A lost revision is noted here, because the function may catch
    /// or wrap the exception.
    <T> T read(Supplier<T> reading) {
        hasRead = true;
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
            stale = true;
            throw new IllegalStateException(
                    "the transaction has begun before revision " + revision + ", and runs again");
        }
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

    Backend<P> backend() {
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
        return new Footprint(reads, writes);
    }

    boolean isStale() {
        return stale;
    }
}
