package dev.longboat.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.access.DeniedException;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.etcd.metrics.MethodMetrics;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchResponse;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The watchers of one [WatchStream], by their ids. It admits new ones, and counts each in the
/// budget of the connection. Confined to one thread at a time.
final class Watchers implements AutoCloseable {
    /// The id in a response that belongs to no single watcher.
    static final long NO_ID = -1;

    private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private final EtcdContext context;
    private final ConnectionBudget budget;
    private final Credentials credentials;
    private final Consumer<Watcher> whenWoken;
    private final Map<Long, Watcher> byId = new LinkedHashMap<>();
    private long nextId;
    private long bytes;

    /// @param whenWoken runs on any thread when a watcher wants a turn
    Watchers(EtcdContext context, ConnectionBudget budget, Credentials credentials, Consumer<Watcher> whenWoken) {
        this.context = context;
        this.budget = budget;
        this.credentials = credentials;
        this.whenWoken = whenWoken;
    }

    Collection<Watcher> all() {
        return byId.values();
    }

    Optional<Watcher> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    /// Creates a watcher, or refuses it, and returns the response that says so.
    ///
    /// @param caller tells the store as the caller may use it, which has passed a barrier
    /// @throws RefusedException when the server has no room at the moment
    WatchResponse create(WatchCreateRequest request, Supplier<GuardedStore> caller) {
        long revision = 0;
        try {
            GuardedStore store = caller.get();
            revision = store.revision();
            return create(request, store, revision);
        } catch (DeniedException e) {
            return refusal(
                    revision, describe(e.isAnonymous() ? EtcdError.USER_NAME_EMPTY : EtcdError.PERMISSION_DENIED));
        } catch (UnauthenticatedException _) {
            return refusal(revision, describe(credentials.refusal()));
        }
    }

    private WatchResponse create(WatchCreateRequest request, GuardedStore store, long revision) {
        if (request.getStartRevision() < 0) {
            return refusal(revision, EtcdError.COMPACTED.text());
        }
        ByteString key = request.getKey().isEmpty() ? ZERO_BYTE : request.getKey();
        KeyRange keys;
        try {
            keys = KeyRanges.of(key, request.getRangeEnd());
        } catch (RefusedException e) {
            return refusal(revision, e.failure().message());
        }
        if (keys.isEmpty()) {
            return refusal(revision, "mvcc: watcher range is empty");
        }
        if (request.getWatchId() != 0 && byId.containsKey(request.getWatchId())) {
            return refusal(revision, "mvcc: duplicate watch ID provided on the WatchStream");
        }
        while (byId.containsKey(nextId)) {
            nextId++;
        }
        long id = request.getWatchId() == 0 ? nextId : request.getWatchId();
        Watcher watcher = new Watcher(context, id, keys, request, revision, whenWoken);
        if (bytes + watcher.ownBytes() > budget.roomMax() / 2) {
            return refusal(revision, "the server has no memory for more than " + byId.size() + " watchers on a stream");
        }
        add(watcher, store);
        nextId += request.getWatchId() == 0 ? 1 : 0;
        return response(context, revision, id).setCreated(true).build();
    }

    private void add(Watcher watcher, GuardedStore store) {
        if (!budget.tryTake(watcher.ownBytes())) {
            throw new RefusedException(budget.refusal());
        }
        bytes += watcher.ownBytes();
        byId.put(watcher.id(), watcher);
        context.resources().statistics().watches().increment();
        try {
            watcher.begin(store, budget);
        } catch (RuntimeException e) {
            remove(watcher);
            throw e;
        }
    }

    /// Begins a response for the watcher with this id.
    static WatchResponse.Builder response(EtcdContext context, long revision, long id) {
        return WatchResponse.newBuilder()
                .setHeader(context.headers().at(revision))
                .setWatchId(id);
    }

    private WatchResponse refusal(long revision, String reason) {
        return response(context, revision, NO_ID)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build();
    }

    /// Returns an error as Go prints it. Clients compare the reason of a refusal with this text.
    private static String describe(EtcdError error) {
        return "rpc error: code = " + MethodMetrics.nameInGo(error.status().getCode()) + " desc = " + error.text();
    }

    /// Cancels the watchers whose keys the caller may not read any more.
    void cancelForbidden(GuardedStore store) {
        for (Watcher each : byId.values()) {
            if (!store.principal().rights().allow(Right.READ, each.keys())) {
                each.cancel(0, describe(EtcdError.PERMISSION_DENIED));
                each.wake();
            }
        }
    }

    /// Closes and forgets a watcher, unless that has been done.
    void remove(Watcher watcher) {
        if (byId.remove(watcher.id(), watcher)) {
            watcher.close();
            bytes -= watcher.ownBytes();
            budget.give(watcher.ownBytes());
            context.resources().statistics().watches().decrement();
        }
    }

    @Override
    public void close() {
        byId.values().stream().toList().forEach(this::remove);
    }
}
