package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Operation;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.engine.Store;
import java.util.Optional;

/// Refuses a transaction that needs a right which its principal lacks. The store itself decides
/// about the leases of others, at the commit. Immutable.
record RightsCheck(Store store, GuardedStore guarded) implements Needs.Sink {
    @Override
    public void right(Right right, KeyRange keys) {
        guarded.require(right, keys);
    }

    @Override
    public void somewhere(Right right) {
        guarded.requireSomewhere(right);
    }

    /// Makes sure that the principal may revoke a lease. The principal must be allowed to delete
    /// the keys that one revocation deletes, because they may have lost this right since they
    /// attached them.
    @Override
    public void revocation(long id) {
        somewhere(Right.WRITE);
        Optional<LeaseStatus> found = store.lease(id);
        if (found.isEmpty() || guarded.principal().rights().allowOnAll(Right.WRITE)) {
            return;
        }
        byte[] after = {};
        int left = Operation.Revoke.KEYS_MAX;
        while (left > 0) {
            HeldKeys page = store.core().heldKeys(found.get().lease(), after, left);
            page.keys().forEach(key -> guarded.require(Right.WRITE, key));
            after = page.more() ? page.keys().getLast().bytes() : after;
            left = page.more() ? left - page.keys().size() : 0;
        }
    }
}
