package dev.longboat.etcd;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ProgressReports;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import dev.longboat.grpc.method.DuplexSource;
import dev.longboat.grpc.method.Requests;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One call of `Watch`, with any number of watchers. Requests and woken watchers take turns, so a
/// watcher whose keys do not change costs no time, and a busy one does not starve the others.
///
/// A request for progress is answered by a *round*: it takes the store's revision, lets each
/// watcher send its events up to that revision and none beyond, and then names it. So it is
/// answered however fast the keys change, and is neither ahead of the events nor behind them.
///
/// Confined to one thread at a time, except for signals, [#reasonToEnd()] and [#isInTheWay()].
final class WatchStream implements DuplexSource {
    private static final long PART_BYTES_MAX = 512 << 10;

    /// What a watcher may keep of a revision even if its connection has no room.
    private static final long UNCHECKED_BYTES_MAX = 2 * Limits.WATCH_BYTES;

    /// After so many steps without a response, or so much time, other calls get the thread.
    private static final int STEPS_MAX = 1024;

    private static final int STEPS_MILLIS = 5;

    private final EtcdContext context;
    private final Requests<WatchRequest> requests;
    private final Supplier<Optional<Failure>> leaderLoss;
    private final Watchers watchers;
    private final Queue<Watcher> woken = new ConcurrentLinkedQueue<>();

    /// The watcher that has begun a revision, and goes on before all others.
    private volatile @Nullable Watcher busy;

    /// The watchers that have not reached [#roundRevision] yet.
    private final Queue<Watcher> round = new ArrayDeque<>(0);

    /// The revision that the next report of progress names; 0 when none is asked for.
    private long roundRevision;

    /// The barrier for the first [#behindBarrier] requests. Watchers are created only behind one.
    private CompletableFuture<?> barrier = CompletableFuture.completedFuture(true);

    private int behindBarrier;

    /// The store with the rights by which the watchers were last checked; null while there are no
    /// watchers.
    private volatile @Nullable GuardedStore checked;

    private ProgressReports.@Nullable Series ticks;
    private final AtomicBoolean hasTicked = new AtomicBoolean();
    private boolean isTurnOfRequests;
    private long partBytes = PART_BYTES_MAX;

    /// @param leaderLoss tells whether the stream must end because the node has no leader
    WatchStream(
            EtcdContext context,
            Requests<WatchRequest> requests,
            Credentials credentials,
            Supplier<Optional<Failure>> leaderLoss) {
        this.context = context;
        this.requests = requests;
        this.leaderLoss = leaderLoss;
        this.watchers = new Watchers(context, requests.budget(), credentials, watcher -> {
            woken.add(watcher);
            requests.signal();
        });
    }

    @Override
    public Optional<Reply> next() {
        context.requireRunning();
        checkRights();
        if (hasTicked.getAndSet(false)) {
            watchers.all().forEach(Watcher::tick);
        }
        long endMillis = context.resources().statistics().uptimeMillis() + STEPS_MILLIS;
        for (int steps = 0; hasWork(); steps++) {
            if (steps == STEPS_MAX || context.resources().statistics().uptimeMillis() > endMillis) {
                requests.signal();
                break;
            }
            Optional<WatchResponse> response = step();
            if (response.isPresent()) {
                return response.map(Reply::of);
            }
        }
        return Optional.empty();
    }

    /// Cancels the watchers for which the caller has lost the right. If the credentials themselves
    /// are no longer good, the stream ends in a way that lets a client log in again and resume.
    private void checkRights() {
        GuardedStore before = checked;
        if (before == null) {
            return;
        }
        GuardedStore now;
        try {
            now = requests.store();
        } catch (UnauthenticatedException _) {
            throw EtcdFailures.refusal(Status.Code.UNAVAILABLE, EtcdError.INVALID_AUTH_TOKEN.text());
        }
        if (now != before
                && !now.principal().rights().include(before.principal().rights())) {
            watchers.cancelForbidden(now);
        }
        checked = now;
    }

    private boolean hasWork() {
        return busy != null || roundRevision > 0 || !woken.isEmpty() || hasRequest();
    }

    private boolean hasRequest() {
        return barrier.isDone() && requests.size() > 0;
    }

    private Optional<WatchResponse> step() {
        Watcher begun = busy;
        if (begun != null) {
            return serve(begun);
        }
        if (roundRevision > 0) {
            return continueRound();
        }
        isTurnOfRequests = !isTurnOfRequests;
        if (hasRequest() && (isTurnOfRequests || woken.isEmpty())) {
            return requests.peek().flatMap(this::handle);
        }
        Watcher next = woken.poll();
        if (next == null) {
            return Optional.empty();
        }
        next.beginTurn();
        return serve(next);
    }

    private Optional<WatchResponse> serve(Watcher watcher) {
        GuardedStore store = checked;
        if (store == null || watcher.isEnded()) {
            return Optional.empty();
        }
        Optional<WatchResponse> response =
                watcher.next(store, roundRevision > 0 ? roundRevision : Long.MAX_VALUE, partBytes);
        busy = watcher.isBusy() ? watcher : null;
        if (keptBytes() > Math.max(UNCHECKED_BYTES_MAX, requests.budget().room())) {
            throw new RefusedException(requests.budget().refusal());
        }
        if (watcher.isEnded()) {
            watchers.remove(watcher);
            checked = watchers.all().isEmpty() ? null : store;
        }
        return response;
    }

    private Optional<WatchResponse> handle(WatchRequest request) {
        if (request.hasCreateRequest() && behindBarrier == 0) {
            beginBarrier();
            return Optional.empty();
        }
        barrier.join();
        behindBarrier = Math.max(0, behindBarrier - 1);
        requests.remove();
        return switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> Optional.of(create(request));
            case CANCEL_REQUEST ->
                watchers.find(request.getCancelRequest().getWatchId()).flatMap(this::cancel);
            case PROGRESS_REQUEST -> {
                beginRound();
                yield Optional.empty();
            }
            case REQUESTUNION_NOT_SET -> Optional.empty();
        };
    }

    /// Begins one barrier for all requests that have arrived.
    private void beginBarrier() {
        behindBarrier = requests.size();
        try {
            barrier = requests.store().barrier();
        } catch (UnauthenticatedException _) {
            return; // Each watcher is refused for this.
        }
        if (!barrier.isDone()) {
            var _ = barrier.whenComplete((_, _) -> requests.signal());
        }
    }

    private WatchResponse create(WatchRequest request) {
        WatchResponse response = watchers.create(request.getCreateRequest(), () -> {
            checkRights();
            GuardedStore store = Optional.ofNullable(checked).orElseGet(requests::store);
            checked = store;
            return store;
        });
        if (watchers.all().isEmpty()) {
            checked = null;
        } else if (ticks == null && request.getCreateRequest().getProgressNotify()) {
            long everyMillis = context.options().progressInterval().toMillis();
            CallResources resources = context.resources();
            ticks = resources.statistics().progressReports().begin(resources.timer(), everyMillis, this::tick);
        }
        return response;
    }

    private void tick() {
        hasTicked.set(true);
        requests.signal();
    }

    private Optional<WatchResponse> cancel(Watcher watcher) {
        watcher.cancel(revision(), "");
        return serve(watcher);
    }

    /// Returns the store's revision; 0 if the caller has no watchers, or may not know it any more.
    private long revision() {
        GuardedStore store = checked;
        return store == null || !store.principal().rights().allowSomewhere(Right.READ) ? 0 : store.revision();
    }

    /// Begins a round, unless a watcher is not synced. Like etcd, the stream says nothing then.
    private void beginRound() {
        long revision = revision();
        if (revision > 0 && watchers.all().stream().allMatch(each -> each.isNear(revision))) {
            roundRevision = revision;
            round.addAll(watchers.all());
        }
    }

    private Optional<WatchResponse> continueRound() {
        Watcher first = round.peek();
        if (first == null) {
            WatchResponse progress =
                    Watchers.response(context, roundRevision, Watchers.NO_ID).build();
            roundRevision = 0;
            return Optional.of(progress);
        }
        if (first.isEnded() || first.hasSent(roundRevision)) {
            round.remove();
            return Optional.empty();
        }
        return serve(first);
    }

    @Override
    public Optional<Failure> reasonToEnd() {
        GuardedStore before = checked;
        try {
            if (before != null && requests.store() != before) {
                requests.signal();
            }
        } catch (RuntimeException _) {
            requests.signal(); // The next step meets the same failure, and knows what to say.
        }
        return leaderLoss.get();
    }

    @Override
    public boolean isWaiting() {
        return true;
    }

    @Override
    public int reservedBytes() {
        return 2 * Limits.WATCH_BYTES;
    }

    @Override
    public long keptBytes() {
        Watcher begun = busy;
        return begun == null ? 0 : begun.keptBytes();
    }

    @Override
    public void noteRoom(long bytes) {
        partBytes = Math.clamp(bytes / 2, Limits.WATCH_BYTES, PART_BYTES_MAX);
    }

    /// Only watchers with something to read keep files.
    @Override
    public boolean isInTheWay() {
        Watcher begun = busy;
        return (begun != null && begun.isInTheWay()) || woken.stream().anyMatch(Watcher::isInTheWay);
    }

    @Override
    public void close() {
        if (ticks != null) {
            ticks.end();
            ticks = null;
        }
        checked = null;
        watchers.close();
    }
}
