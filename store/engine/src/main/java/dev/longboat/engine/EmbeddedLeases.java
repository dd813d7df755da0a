package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.optimistic.LeaseRenewalDriver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Marks the leases whose holder lives in the store's own process, so that the next opening can end
/// them. Immutable.
///
/// The mark is a range of ids, which finds them among millions, and an author, which tells them
/// from a lease that has such an id by chance. To earlier releases they are ordinary leases.
record EmbeddedLeases(Store store) implements LeaseRenewalDriver.Lessor {
    private static final String AUTHOR = "embedded holder";
    private static final long FIRST_ID = 0x7fff_ff00_0000_0000L;

    /// Grants a lease, with the mark unless other stores will have it too.
    @Override
    public Lease grant(Duration ttl) {
        if (isShared(store)) {
            return store.grant(ttl);
        }
        long id;
        do {
            id = FIRST_ID | store.core().drawLease();
        } while (store.lease(id).isPresent());
        Commit commit = store.commit(Transaction.of(new Operation.Grant(id, TimeUnit.MILLISECONDS.convert(ttl)))
                .by(AUTHOR));
        return ((OperationResult.Grant) commit.results().getFirst()).lease();
    }

    @Override
    public CompletableFuture<Optional<Duration>> renew(long lease) {
        return store.core().renewAsync(lease, LeaseRights.ALL);
    }

    /// Ends the marked leases of a store that has just been opened, and returns the store.
    static Store revokeAll(Store store) {
        for (LeaseStatus each : store.leases(FIRST_ID - 1, Integer.MAX_VALUE)) {
            try {
                if (each.lease().author().equals(AUTHOR) && !isShared(store)) {
                    new EmbeddedLeases(store).revoke(each.lease().id());
                }
            } catch (StoreException _) {
                // A full or damaged store must open all the same. The lease ends when it is due.
            }
        }
        return store;
    }

    /// Ends a lease of this process or of the last one. That does not count as a write, because a
    /// restored store ends the lease too.
    @Override
    public void revoke(long lease) {
        Commit commit = release(Transaction.of(new Operation.Revoke(lease, Operation.Revoke.KEYS_MAX)));
        if (!((OperationResult.Revoke) commit.results().getFirst()).ended()) {
            store.revoke(lease);
        }
    }

    /// Commits what a restored store would do by itself, when it ends the marked leases.
    Commit release(Transaction transaction) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        store.parts.lessor().ends().expect(done);
        try {
            done.complete(store.commit(transaction));
        } finally {
            done.cancel(false); // It has no effect after a success.
        }
        return done.resultNow();
    }

    private static boolean isShared(Store store) {
        if (store.core().isReplica()) {
            return true;
        }
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.get(SiteKeys.SELF).isPresent();
        }
    }
}
