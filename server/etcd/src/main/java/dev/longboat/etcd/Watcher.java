package dev.longboat.etcd;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.etcd.metrics.SizeRefusals;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One watcher of a [WatchStream]: it turns what a [StoreWatch] reports into responses. It reads a
/// revision in parts, and keeps their events until the revision is whole or they fill a fragment.
///
/// Confined to one thread at a time, except [#wake()] and [#isInTheWay()].
final class Watcher implements AutoCloseable {
    /// The heap that a watcher takes, besides the ends of its range.
    private static final int OWN_BYTES = 768;

    /// What a response takes on the wire besides its events, and an event besides its fields.
    private static final int HEAD_BYTES = 64;

    private static final int EVENT_HEAD_BYTES = 6;

    /// The heap that an event takes besides its bytes on the wire.
    private static final int EVENT_HEAP_BYTES = 160;

    private final EtcdContext context;
    private final long id;
    private final WatchQuery query;
    private final boolean beginsNow;
    private final boolean mayFragment;
    private final boolean wantsProgress;
    private final Consumer<Watcher> whenWoken;

    /// Whether it has been woken, and has not had its turn since.
    private final AtomicBoolean woken = new AtomicBoolean();

    private final Deque<Event> unsent = new ArrayDeque<>(0);
    private long unsentBytes;

    /// The longest response, for which its connection has room in all but the busiest moments.
    private long responseBytesMax;

    /// Null before it begins and after it has ended.
    private volatile @Nullable StoreWatch watch;

    /// Events up to this revision have no `prev_kv`, because that is compacted.
    private long compacted;

    /// The revision up to which all events have been read.
    private long read;

    /// Whether the last event that was read is not the last of its revision.
    private boolean partial;

    /// The response with which it ends when the unsent events have gone.
    private WatchResponse.@Nullable Builder farewell;

    /// Whether it has had no event since the last tick.
    private boolean idle = true;

    private boolean progressDue;

    /// @param revision the store's revision, after which it begins unless the request says where
    /// @param whenWoken runs on any thread when it wants a turn, once for each turn
    Watcher(
            EtcdContext context,
            long id,
            KeyRange keys,
            WatchCreateRequest request,
            long revision,
            Consumer<Watcher> whenWoken) {
        this.context = context;
        this.id = id;
        this.beginsNow = request.getStartRevision() == 0;
        this.query = new WatchQuery(
                keys,
                beginsNow ? revision + 1 : request.getStartRevision(),
                request.getPrevKv(),
                !request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT),
                !request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE));
        this.mayFragment = request.getFragment();
        this.wantsProgress = request.getProgressNotify();
        this.whenWoken = whenWoken;
    }

    /// Begins to watch, in a store that has passed a barrier. If the first revision is compacted,
    /// its first response says so.
    ///
    /// @throws dev.longboat.access.DeniedException when the caller may not read its keys
    void begin(GuardedStore store, ConnectionBudget budget) {
        responseBytesMax = Math.min(context.options().answerBytesMax(), budget.roomMax() / 2);
        try {
            StoreWatch begun = store.locally(() -> store.watch(query, this::wake));
            begun.belongsTo(budget.caller());
            watch = begun;
            compacted = beginsNow ? 0 : store.compactedRevision();
            if (query.fromRevision() < compacted) {
                endAsCompacted(compacted, "");
            }
        } catch (RevisionException e) {
            endAsCompacted(e, store);
        }
        wake();
    }

    long id() {
        return id;
    }

    KeyRange keys() {
        return query.keys();
    }

    /// The memory that it takes while it waits.
    long ownBytes() {
        return OWN_BYTES + 2 * query.keys().heapBytes();
    }

    /// The memory that it takes beyond that, while it [#isBusy()].
    long keptBytes() {
        StoreWatch open = watch;
        return unsentHeapBytes() + (open == null ? 0 : open.bytesKept());
    }

    private long unsentHeapBytes() {
        return unsentBytes + (long) unsent.size() * EVENT_HEAP_BYTES;
    }

    /// Asks for a turn.
    void wake() {
        if (!woken.getAndSet(true)) {
            whenWoken.accept(this);
        }
    }

    /// Notes that the turn has come for which it was woken.
    void beginTurn() {
        woken.set(false);
    }

    /// Notes that another interval of `progress_notify` is over.
    void tick() {
        if (wantsProgress && idle) {
            progressDue = true;
            wake();
        }
        idle = true;
    }

    /// Whether it is amid a revision or its end, so that no other response may come between.
    boolean isBusy() {
        return partial || !unsent.isEmpty() || farewell != null;
    }

    /// Whether it has made its last response.
    boolean isEnded() {
        return watch == null && !isBusy();
    }

    /// Whether it can soon have sent everything up to the store's revision. It cannot if it is far
    /// behind, or begins in the future.
    boolean isNear(long revision) {
        StoreWatch open = watch;
        return open != null && !open.isInThePast() && query.fromRevision() <= revision + 1;
    }

    /// Whether all events up to a revision are in its responses.
    boolean hasSent(long revision) {
        return read >= revision && !isBusy();
    }

    boolean isInTheWay() {
        StoreWatch open = watch;
        return open != null && open.isInTheWay();
    }

    /// Reads once, unless it has a response ready. If there is more to read, it wakes itself.
    ///
    /// @param through the last revision to read
    /// @param partBytes about how much to read
    Optional<WatchResponse> next(GuardedStore store, long through, long partBytes) {
        StoreWatch open = watch;
        if (open != null && (unsent.isEmpty() || (partial && !fillsFragment()))) {
            try (PinnedBatch batch = open.pollPart(partBytes, through)) {
                take(batch);
                if (batch.more()) {
                    wake();
                } else if (progressDue && !isBusy() && read >= query.fromRevision() - 1) {
                    progressDue = false;
                    return Optional.of(response(read).build());
                }
            } catch (RevisionException e) {
                endAsCompacted(e, store);
            }
        }
        if (!unsent.isEmpty()) {
            return partial && !fillsFragment() ? Optional.empty() : Optional.of(events());
        }
        Optional<WatchResponse> last = Optional.ofNullable(farewell).map(WatchResponse.Builder::build);
        farewell = null;
        return last;
    }

    private void take(PinnedBatch batch) {
        for (WatchEvent each : batch.events()) {
            if (each instanceof WatchEvent.Put put && put.now().version().revision() != put.revision()) {
                // Clients would resume from the old revision that the version has.
                endBefore(each.revision(), "a version was erased, and an older one has come back");
                return;
            }
            if (!isLoadable(each)) {
                endAsTooLarge(each.revision(), "a value has more than " + KeyValues.LOADED_BYTES_MAX + " bytes");
                return;
            }
            Event event = event(each);
            unsent.add(event);
            unsentBytes += bytes(event);
            if (!mayFragment && unsentHeapBytes() > responseBytesMax) {
                endAsTooLarge(
                        each.revision(), "the events of a revision are too large for one response; ask for fragments");
                return;
            }
            partial = each.revision() > batch.revision();
        }
        read = batch.revision();
    }

    private void endAsTooLarge(long revision, String why) {
        context.metrics().refusals().note(SizeRefusals.Limit.RESPONSE, "a watcher", why);
        endBefore(revision, why);
    }

    private static boolean isLoadable(WatchEvent event) {
        return (!(event instanceof WatchEvent.Put put) || KeyValues.isLoadable(put.now()))
                && event.previous().map(KeyValues::isLoadable).orElse(true);
    }

    private Event event(WatchEvent event) {
        Event.Builder message = switch (event) {
            case WatchEvent.Put put -> Event.newBuilder().setKv(KeyValues.message(put.now()));
            case WatchEvent.Deleted end ->
                Event.newBuilder().setType(Event.EventType.DELETE).setKv(KeyValues.deleted(end.key(), end.revision()));
        };
        if (event.revision() > compacted) {
            event.previous().map(KeyValues::message).ifPresent(message::setPrevKv);
        }
        return message.build();
    }

    private static long bytes(Event event) {
        return (long) event.getSerializedSize() + EVENT_HEAD_BYTES;
    }

    private boolean fillsFragment() {
        return mayFragment && HEAD_BYTES + unsentBytes > context.options().requestBytesMax();
    }

    /// Makes a response of the unsent events, or of as many as fit into a fragment.
    private WatchResponse events() {
        WatchResponse.Builder response = response(Math.max(read, revision(unsent.getLast())));
        long room = mayFragment ? context.options().requestBytesMax() - HEAD_BYTES : Long.MAX_VALUE;
        do {
            Event event = unsent.remove();
            response.addEvents(event);
            room -= bytes(event);
            unsentBytes -= bytes(event);
        } while (!unsent.isEmpty() && bytes(unsent.getFirst()) <= room);
        context.resources().statistics().watchEvents().add(response.getEventsCount());
        idle = false;
        progressDue = false;
        return response.setFragment(partial || !unsent.isEmpty()).build();
    }

    private static long revision(Event event) {
        return event.getKv().getModRevision();
    }

    private WatchResponse.Builder response(long revision) {
        return Watchers.response(context, revision, id);
    }

    /// Ends it before a revision that it cannot report. Being told "compacted" is what makes
    /// clients read their keys again, and go on from there.
    private void endBefore(long revision, String reason) {
        read = revision - 1;
        endAsCompacted(revision + 1, reason);
    }

    private void endAsCompacted(RevisionException why, GuardedStore store) {
        endAsCompacted(Math.max(store.compactedRevision(), Math.max(why.limit(), why.asked() + 1)), "");
    }

    /// @param next the first revision from which a new watcher could go on
    private void endAsCompacted(long next, String reason) {
        while (!unsent.isEmpty() && revision(unsent.getLast()) > read) {
            unsentBytes -= bytes(unsent.removeLast());
        }
        end(response(0).setCompactRevision(next).setCancelReason(reason));
    }

    /// Ends it without another event.
    ///
    /// @param revision that of the store
    void cancel(long revision, String reason) {
        unsent.clear();
        unsentBytes = 0;
        end(response(revision).setCancelReason(reason));
    }

    private void end(WatchResponse.Builder last) {
        farewell = last.setCanceled(true);
        partial = false;
        close();
    }

    @Override
    public void close() {
        StoreWatch open = watch;
        watch = null;
        if (open != null) {
            open.close();
        }
    }
}
