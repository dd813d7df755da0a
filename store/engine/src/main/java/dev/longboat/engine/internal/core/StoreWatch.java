package dev.longboat.engine.internal.core;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.api.internal.WatchPosition;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.ChangeFeed;
import dev.longboat.engine.internal.lsm.ChangedKeys;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.read.Backlog;
import dev.longboat.engine.internal.read.CatchUp;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.WatchPositions;
import dev.longboat.engine.internal.read.WatchReader;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.optimistic.AbstractWatch;
import dev.longboat.rows.Reach;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Reports what happens to keys. It reports every change that can be seen once, in the order of
/// revisions, and all changes of a revision together. It only works when it is asked. Unread
/// changes stay in the store and take no memory, so a watch that is rarely asked costs nothing and
/// misses nothing. If the store forgets changes that have not been reported yet, the watch throws
/// an exception and cannot be used any more.
///
/// Servers [#poll] it, and get batches that keep their values readable until they are closed. The
/// batches of `Watch` hold nothing of the store, and have values of up to 1 MiB in memory.
///
/// Confined to one thread at a time, except [#close()] and [#isInTheWay()].
@SuppressWarnings("exports") // The superclass and the pinned batches are not for programs.
public final class StoreWatch extends AbstractWatch {
    /// A batch ends after the revision with which it reaches one of these limits.
    private static final int EVENTS_MAX = 1024;

    private static final long BYTES_MAX = 1 << 20;

    /// How much of the values of one revision, which may be huge, a batch of `Watch` loads.
    private static final long LOADED_BYTES_MAX = 64 << 20;

    /// How many revisions one call may look at.
    private static final int REVISIONS_MAX = 4096;

    /// About how many rows one call may read to find changed keys. It may read as many again
    /// to make their events.
    private static final int ROWS_MAX = 1 << 16;
    private static final byte[] NO_KEY = {};

    private final ReadPath reads;
    private final WatchPositions positions;
    private final OpenStore store;
    private final ChangeFeed feed;
    private final WatchQuery request;
    private final Watcher watcher;
    private final Backlog backlog;
    private final Semaphore woken = new Semaphore(0);

    /// The first revision that was committed after the watch had begun.
    private final long liveFrom;

    /// The first revision that has not been reported.
    private long next;

    /// The first place within `next` that has not been read; 0 between revisions.
    private int nextSubRevision;

    /// The key with which the last batch became full within a revision.
    private byte[] lastKey = NO_KEY;

    /// The last event that was read of an unfinished revision. It is kept for a later part, so that
    /// the last part is never empty.
    private @Nullable WatchEvent ahead;

    /// The read that began an unfinished revision. All parts are taken from it, so that no trim or
    /// purge takes away half a revision.
    private final AtomicReference<@Nullable ReadState> unfinished = new AtomicReference<>();

    /// The read of the newest batch, until that is closed.
    private final AtomicReference<@Nullable ReadState> lent = new AtomicReference<>();

    /// The size of the part that is asked for; 0 as long as only whole revisions have been.
    private long partBytes;

    /// The pass over older revisions, while the next ones are too old for the feed.
    private final AtomicReference<@Nullable CatchUp> catchUp = new AtomicReference<>();

    /// A revision that the store had before the rows in the current pass were copied.
    private long copiedAfter;

    /// Stands for whoever reads this watch, and perhaps others.
    private Object owner = this;

    private volatile boolean closed;

    /// Does what `Store.watch` says.
    static StoreWatch begin(OpenStore store, WatchQuery request, Runnable signal) {
        ReadPath reads = store.reads();
        WatchPositions positions =
                new WatchPositions(reads, store.directory().identity().store());
        if (!request.position().isEmpty()) {
            positions.check(WatchPosition.parse(request.position()));
        }
        if (request.fromRevision() == 0) {
            reads.barrier().awaitCurrent();
        } else {
            reads.barrier().awaitRevision(request.fromRevision() - 1);
        }
        checkServed(reads, request);
        AppliedState state = reads.state();
        Reach reach = state.reach();
        long from = request.fromRevision() == 0 ? state.revision() + 1 : request.fromRevision();
        reach.checkKept(request.keys(), from);
        state.past().checkFollowed(from);
        return new StoreWatch(store, positions, request, from, signal);
    }

    private static void checkServed(ReadPath reads, WatchQuery request) {
        if (request.keys().overlaps(KeyRange.all())) {
            reads.barrier().checkServesData();
        }
    }

    private StoreWatch(OpenStore store, WatchPositions positions, WatchQuery request, long from, Runnable signal) {
        super(Math.min(from - 1, positions.reads().state().revision()));
        this.positions = positions;
        this.reads = positions.reads();
        this.liveFrom = request.fromRevision() == 0 ? from : reads.state().revision() + 1;
        this.store = store;
        this.feed = reads.state().feed();
        this.request = request;
        this.next = from;
        this.watcher = new Watcher(request.keys(), from, () -> {
            woken.release();
            signal.run();
        });
        this.backlog = new Backlog(watcher, reads.space());
        feed.register(watcher);
    }

    /// Says whose watch this is. Watches of the past share the store's memory, and are slower with
    /// less of it. A caller with only one of them shares with callers, not with their watches.
    public void belongsTo(Caller caller) {
        owner = caller;
    }

    @Override
    public String positionOf(long revision) {
        return positions.of(revision).toString();
    }

    /// Returns the events that can be reported now; the batch is empty when there are none. May
    /// block on disk, but never waits for writers.
    ///
    /// @throws RevisionException when the next revision to report is below the horizon, or a
    ///     change that is still to be reported is forgotten
    /// @throws dev.longboat.api.StoreFailedException when the store has failed
    /// @throws StoreClosedException when the store or the watch is closed
    /// @throws dev.longboat.api.CorruptionException when rows on disk are damaged
    /// @throws dev.longboat.api.NotLeadingException when this node differs from its cluster
    /// @throws IllegalStateException when [#pollPart] has been used
    public PinnedBatch poll() {
        return poll(Duration.ZERO);
    }

    private PinnedBatch whole() {
        if (partBytes > 0) {
            throw new IllegalStateException("the watch is read in parts");
        }
        return batch(Long.MAX_VALUE);
    }

    /// Like [#poll()], but the batch may end within a revision, so that memory does not grow with
    /// the size of a revision. If its last event is above [PinnedBatch#revision()], at least one
    /// more event of that revision follows, and the watch keeps files open until then.
    ///
    /// @param bytesMax about how much memory the events may take; two events may exceed it
    public PinnedBatch pollPart(long bytesMax) {
        return pollPart(bytesMax, Long.MAX_VALUE);
    }

    /// Like [#pollPart(long)], but it leaves the events after a revision to later calls. So several
    /// watches can be brought to the same revision.
    ///
    /// @param through at least the revision that the store had at the last call
    public PinnedBatch pollPart(long bytesMax, long through) {
        partBytes = Math.clamp(bytesMax, 1, BYTES_MAX);
        return returned(batch(through));
    }

    /// Returns about how much memory the watch keeps for its next parts, besides what the store's
    /// own budget covers. It is 0 when everything has been reported.
    public long bytesKept() {
        CatchUp pass = catchUp.get();
        return (pass == null ? 0 : pass.bytesUnbudgeted())
                + (ahead == null ? 0 : PinnedBatch.EVENT_BYTES + ahead.key().size());
    }

    /// Returns whether the next events are too old to be in memory. A poll then searches the range
    /// for them, which takes milliseconds for each batch.
    public boolean isInThePast() {
        return feed.hasForgottenUnread(watcher, next);
    }

    /// Like `Snapshot.isInTheWay`, for the newest batch, an unfinished revision, and the
    /// temporary file of a watch that is far behind.
    public boolean isInTheWay() {
        return isInTheWay(lent.get()) || isInTheWay(unfinished.get()) || backlog.isInTheWay();
    }

    private boolean isInTheWay(@Nullable ReadState read) {
        return read != null && reads.space().isHinderedBy(read.set());
    }

    private PinnedBatch batch(long through) {
        woken.drainPermits();
        if (closed) {
            throw new StoreClosedException("the watch is closed");
        }
        store.health().check();
        checkServed(reads, request);
        ReadState read = beginRead();
        boolean kept = false;
        try {
            List<WatchEvent> events = carryOver(tell(read, Math.min(through, read.revision())), read);
            boolean more = feed.read(watcher, next);
            long told = Math.min(next - 1, read.revision());
            kept = !events.isEmpty();
            return new PinnedBatch(events, told, more, kept ? lend(read) : () -> {});
        } catch (IOException e) {
            throw Failures.ofRead(e);
        } finally {
            if (!kept) {
                read.close();
            }
            if (closed) {
                endPass();
                endRevision();
                backlog.close();
            }
        }
    }

    /// Gives a read to a batch, and returns what takes it back.
    private Runnable lend(ReadState read) {
        lent.set(read);
        return () -> {
            lent.compareAndSet(read, null);
            read.close();
        };
    }

    private ReadState beginRead() {
        if (nextSubRevision == 0) {
            return reads.beginApplied();
        }
        ReadState read = unfinished.get();
        if (read == null || !read.set().tryHold()) {
            throw new StoreClosedException("the watch is closed");
        }
        return read;
    }

    /// Returns the events to report now, and keeps what the next part of their revision needs.
    private List<WatchEvent> carryOver(List<WatchEvent> found, ReadState read) {
        List<WatchEvent> events = new ArrayList<>(found);
        if (ahead != null) {
            events.addFirst(ahead);
        }
        ahead = !events.isEmpty() && events.getLast().revision() == next ? events.removeLast() : null;
        if (nextSubRevision == 0) {
            endRevision();
        } else if (unfinished.get() == null && read.set().tryHold()) {
            unfinished.set(read);
        }
        return events;
    }

    private void endRevision() {
        ReadState read = unfinished.getAndSet(null);
        if (read != null) {
            read.close();
        }
    }

    /// Like [#poll()], but if there are no events, waits until there are some or until `patience`
    /// is over. The batch may still be empty; it then tells up to which revision nothing has
    /// happened. An interrupt ends the wait and leaves the thread interrupted.
    ///
    /// @throws IllegalStateException on the thread that commits, which alone could end the wait
    public PinnedBatch poll(Duration patience) {
        return returned(awaitWhole(patience));
    }

    private PinnedBatch returned(PinnedBatch batch) {
        noteReturned(batch.revision());
        return batch;
    }

    private PinnedBatch awaitWhole(Duration patience) {
        if (patience.isPositive()) {
            store.writer().checkMayWait();
        }
        PinnedBatch batch = whole();
        if (!batch.events().isEmpty() || batch.more() || !patience.isPositive()) {
            return batch;
        }
        try {
            return woken.tryAcquire(TimeUnit.NANOSECONDS.convert(patience), TimeUnit.NANOSECONDS) ? whole() : batch;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return batch;
        }
    }

    @Override
    protected WatchBatch await(Duration patience) {
        try (PinnedBatch batch = awaitWhole(patience)) {
            List<WatchEvent> events = new ArrayList<>();
            long bytes = 0;
            for (WatchEvent event : batch.events()) {
                events.add(request.keysOnly() || bytes > LOADED_BYTES_MAX ? event : event.map(StoreWatch::loaded));
                bytes += Math.min(bytes(event), 2 * BYTES_MAX);
            }
            return new WatchBatch(events, batch.revision());
        }
    }

    /// A value that cannot be read fails only a caller who asks for it.
    private static KeyValue loaded(KeyValue pair) {
        try {
            Value value = pair.value();
            return value.isLoaded() || value.size() > BYTES_MAX
                    ? pair
                    : new KeyValue(pair.version(), Value.wrap(value.bytes()));
        } catch (StoreException _) {
            return pair;
        }
    }

    @Override
    protected boolean isClosed() {
        return closed;
    }

    /// Returns the events of the next revisions up to `revision`, and moves `next` past them.
    private List<WatchEvent> tell(ReadState read, long revision) throws IOException {
        next = feed.skipQuiet(watcher, next, revision);
        if (next > revision) {
            return List.of();
        }
        read.reach().checkKept(request.keys(), next);
        WatchReader reader = new WatchReader(read.set(), read.reach(), read.revision(), reads.values(), request);
        reader.liveFrom(liveFrom);
        CatchUp pass = catchUp.get();
        long first = feed.first();
        if (pass == null && next < first) {
            long through = Math.min(revision, first - 1);
            long bytesMax = feed.beginPass(watcher, owner);
            pass = partBytes == 0
                    ? new CatchUp(watcher, next, through, bytesMax)
                    : CatchUp.inParts(watcher, next, nextSubRevision, nextSubRevision == 0 ? through : next, bytesMax);
            catchUp.set(pass);
            if (!backlog.hasSorted()) {
                copiedAfter = read.revision();
            }
        }
        if (!read.owner().hasRemovedAfter(copiedAfter)) {
            reader.trustCopies();
        }
        return pass == null ? recent(reader, revision) : past(reader, pass, read.set());
    }

    /// The read of an unfinished revision may be old, so it serves no further ones.
    private int revisionsMax() {
        return nextSubRevision == 0 ? REVISIONS_MAX : 1;
    }

    private List<WatchEvent> recent(WatchReader reader, long revision) throws IOException {
        List<ChangedKeys> changed = feed.changed(watcher, next, nextSubRevision == 0 ? revision : next, REVISIONS_MAX);
        return changed.isEmpty()
                ? List.of()
                : tell(reader, changed, changed.getLast().revision());
    }

    private List<WatchEvent> past(WatchReader reader, CatchUp pass, TableSet set) throws IOException {
        pass.checkBy(reader.checkFrom(next));
        if (!pass.isDone() && !step(pass, set)) {
            return List.of();
        }
        List<ChangedKeys> changed = pass.next(revisionsMax());
        boolean last = changed.size() < revisionsMax();
        List<WatchEvent> events =
                tell(reader, changed, last ? pass.through() : changed.getLast().revision());
        pass.told(next - 1);
        if (next > pass.through()) {
            pass.cut().ifPresent(subRevision -> moveTo(pass.through(), subRevision));
            endPass();
            backlog.told(next - 1);
        }
        return events;
    }

    /// Continues a pass over older revisions. If it fails, the pass is given up.
    ///
    /// @return whether the pass has read everything
    private boolean step(CatchUp pass, TableSet set) throws IOException {
        boolean whole = false;
        try {
            boolean done = backlog.step(pass, set, ROWS_MAX);
            whole = true;
            return done;
        } finally {
            if (!whole) {
                endPass();
                backlog.close();
            }
        }
    }

    /// Returns the events of as many of these revisions as fit into a batch, and moves `next` past
    /// them.
    ///
    /// @param through the revision up to which everything has been reported when all of these have
    ///     been
    private List<WatchEvent> tell(WatchReader reader, List<ChangedKeys> changed, long through) throws IOException {
        List<WatchEvent> events = new ArrayList<>();
        long bytes = 0;
        for (ChangedKeys each : changed) {
            List<byte[]> keys = each.storedKeys();
            int first =
                    nextSubRevision == 0 ? 0 : keys.size() - each.after(lastKey).size();
            for (int i = first; i < keys.size(); i++) {
                Optional<WatchReader.Told> told = reader.told(each, i);
                if (told.isEmpty()) {
                    continue;
                }
                events.add(told.get().event());
                bytes += bytes(told.get().event());
                if (fillsPart(events.size(), bytes) && i + 1 < keys.size()) {
                    lastKey = keys.get(i);
                    moveTo(each.revision(), told.get().subRevision() + 1);
                    return events;
                }
            }
            boolean isFull = events.size() >= EVENTS_MAX || bytes >= BYTES_MAX || fillsPart(events.size(), bytes);
            if (isFull || reader.rowsRead() >= ROWS_MAX) {
                passed(each.revision());
                return events;
            }
        }
        passed(through);
        return events;
    }

    private boolean fillsPart(int events, long bytes) {
        return partBytes > 0 && events * PinnedBatch.EVENT_BYTES + bytes >= partBytes;
    }

    private void passed(long revision) {
        lastKey = NO_KEY;
        moveTo(revision + 1, 0);
    }

    private void moveTo(long revision, int subRevision) {
        next = revision;
        nextSubRevision = subRevision;
    }

    private static long bytes(WatchEvent event) {
        long now = event instanceof WatchEvent.Put put ? put.now().value().size() : 0;
        return event.key().size()
                + now
                + event.previous().map(before -> before.value().size()).orElse(0L);
    }

    private void endPass() {
        if (catchUp.getAndSet(null) != null) {
            feed.endPass(watcher);
        }
    }

    /// Ends the watch, and with it the wait of [#next(Duration)].
    @Override
    public void close() {
        closed = true;
        woken.release();
        feed.unregister(watcher);
        endRevision();
        endPass();
        backlog.close();
    }
}
