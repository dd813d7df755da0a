package dev.longboat.access;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Leases as a principal may use them. Owners and administrators may do everything.
/// Others may renew a lease that has keys if they may write all of them, and look at it if they may
/// read all of them. Safe for concurrent use.
public final class SharedLeases {
    private static final int PAGE_KEYS = 1024;
    private static final int LEASES_AT_ONCE = 1000;

    private final Store store;
    private final GuardedStore guarded;
    private final LeaseRights own;

    SharedLeases(Store store, GuardedStore guarded, LeaseRights own) {
        this.store = store;
        this.guarded = guarded;
        this.own = own;
    }

    /// See `StoreCore.renewAsync`.
    ///
    /// @param readers looks at the keys, which may wait for the disk
    public CompletableFuture<Optional<Duration>> renew(long id, Executor readers) {
        if (own.usesAll()
                || store.lease(id).filter(found -> own.mayUse(found.lease())).isPresent()) {
            return store.core().renewAsync(id, own);
        }
        return guarded.barrier()
                .thenComposeAsync(
                        _ -> store.lease(id)
                                .map(found -> {
                                    require(Right.WRITE, found.lease());
                                    return store.core().renewAsync(id, LeaseRights.ALL);
                                })
                                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())),
                        readers);
    }

    /// Returns the state of a lease as the leader knows it; empty when there is no such lease.
    ///
    /// @param readers as for [#renew]
    public CompletableFuture<Optional<LeaseStatus>> status(long id, Executor readers) {
        return store.core().leasesAsync(id - 1, 1).thenCompose(page -> {
            Optional<LeaseStatus> found =
                    page.stream().filter(each -> each.lease().id() == id).findAny();
            if (found.isEmpty() || own.mayUse(found.get().lease())) {
                return CompletableFuture.completedFuture(found);
            }
            return guarded.barrier()
                    .thenRunAsync(() -> require(Right.READ, found.get().lease()), readers)
                    .thenApply(_ -> found);
        });
    }

    /// Waits for [#renew] or [#status], and lends it the calling thread as its reader.
    public static <T> T await(Function<Executor, CompletableFuture<T>> call) {
        CompletableFuture<Runnable> reading = new CompletableFuture<>();
        CompletableFuture<T> result = call.apply(reading::complete);
        CompletableFuture.anyOf(reading, result).join();
        reading.getNow(() -> {}).run();
        return result.join();
    }

    /// Shows a visitor those keys of a lease that the principal may read. Blocks on disk.
    public void forEachKey(Lease lease, Consumer<Key> visitor) {
        var _ = visit(lease, key -> {
            if (mayRead(key)) {
                visitor.accept(key);
            }
        });
    }

    /// Does what [GuardedStore#leases] says.
    List<LeaseStatus> usable(long after, int limit) {
        if (guarded.principal().rights().allowOnAll(Right.ADMIN)) {
            return store.core().leasesAsync(after, limit).join();
        }
        List<LeaseStatus> usable = new ArrayList<>();
        for (long last = after; usable.size() < limit; ) {
            List<LeaseStatus> page =
                    store.core().leasesAsync(last, LEASES_AT_ONCE).join();
            page.stream()
                    .filter(each -> own.mayUse(each.lease()))
                    .limit(limit - usable.size())
                    .forEach(usable::add);
            if (page.size() < LEASES_AT_ONCE) {
                break;
            }
            last = page.getLast().lease().id();
        }
        return usable;
    }

    /// Does what [GuardedStore#heldKeys] says.
    HeldKeys heldKeys(Lease lease, byte[] after, int keysMax) {
        HeldKeys page = store.core().heldKeys(lease, after, keysMax);
        while (page.more() && page.keys().stream().noneMatch(this::mayRead)) {
            page = store.core().heldKeys(lease, page.keys().getLast().bytes(), keysMax);
        }
        return new HeldKeys(page.keys().stream().filter(this::mayRead).toList(), page.more());
    }

    private boolean mayRead(Key key) {
        return guarded.principal().rights().allow(Right.READ, key);
    }

    private void require(Right right, Lease lease) {
        Consumer<Key> check = key -> {
            if (!guarded.principal().rights().allow(right, key)) {
                throw denied(lease.id());
            }
        };
        if (!own.mayUse(lease) && store.core().locally(() -> visit(lease, check)) == 0) {
            throw denied(lease.id());
        }
    }

    /// Visits all keys of a lease, and returns their number.
    private long visit(Lease lease, Consumer<Key> visitor) {
        long count = 0;
        byte[] after = {};
        while (true) {
            HeldKeys page = store.core().heldKeys(lease, after, PAGE_KEYS);
            page.keys().forEach(visitor);
            count += page.keys().size();
            if (!page.more()) {
                return count;
            }
            after = page.keys().getLast().bytes();
        }
    }

    /// The store refuses a lease that may not be used as if there were none. This tells the two
    /// apart.
    void explain(Transaction transaction, @Nullable Throwable failure) {
        if (failure instanceof InvalidRequestException invalid
                && invalid.reason() == InvalidRequestException.Reason.LEASE_NOT_FOUND) {
            usedBy(transaction).forEach(guarded::requireLease);
        }
    }

    /// Does what [#explain] says when a commit fails.
    <T> CompletableFuture<T> explained(Transaction transaction, CompletableFuture<T> commit) {
        return commit.exceptionallyCompose(thrown -> {
            explain(transaction, thrown instanceof CompletionException ? thrown.getCause() : thrown);
            return CompletableFuture.failedFuture(thrown);
        });
    }

    /// Returns the leases that a transaction needs to exist.
    static LongStream usedBy(Transaction transaction) {
        return Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
                .flatMapToLong(operation -> switch (operation) {
                    case Operation.Put put when put.lease() != 0 && put.ttlMillis() == 0 -> LongStream.of(put.lease());
                    case Operation.Revoke revoke -> LongStream.of(revoke.lease());
                    case Operation.Nested nested -> usedBy(nested.transaction());
                    default -> LongStream.empty();
                });
    }

    private DeniedException denied(long id) {
        return guarded.refused(DeniedException.to(guarded.principal(), "use the lease " + id + " of somebody else"));
    }
}
