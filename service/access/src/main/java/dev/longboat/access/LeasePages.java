package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.Store;
import java.util.ArrayList;
import java.util.List;

/// Lists leases and their keys, without those that a principal may not see. Safe for concurrent
/// use.
record LeasePages(Store store, Principal principal, LeaseRights leaseRights) {
    private static final int LEASES_AT_ONCE = 1000;

    List<LeaseStatus> leases(long after, int limit) {
        if (principal.rights().allowOnAll(Right.ADMIN)) {
            return store.core().leasesAsync(after, limit).join();
        }
        List<LeaseStatus> usable = new ArrayList<>();
        for (long last = after; usable.size() < limit; ) {
            List<LeaseStatus> page =
                    store.core().leasesAsync(last, LEASES_AT_ONCE).join();
            page.stream()
                    .filter(each -> leaseRights.mayUse(each.lease()))
                    .limit(limit - usable.size())
                    .forEach(usable::add);
            if (page.size() < LEASES_AT_ONCE) {
                break;
            }
            last = page.getLast().lease().id();
        }
        return usable;
    }

    HeldKeys heldKeys(Lease lease, byte[] after, int keysMax) {
        HeldKeys page = store.core().heldKeys(lease, after, keysMax);
        List<Key> readable = readable(page);
        while (readable.isEmpty() && page.more()) {
            page = store.core().heldKeys(lease, page.keys().getLast().bytes(), keysMax);
            readable = readable(page);
        }
        return new HeldKeys(readable, page.more());
    }

    private List<Key> readable(HeldKeys page) {
        return page.keys().stream()
                .filter(key -> principal.rights().allow(Right.READ, key))
                .toList();
    }
}
