package dev.longboat.engine.internal.core;

import dev.longboat.api.LeaseStatus;
import dev.longboat.engine.internal.base.Failures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// Gets a list of leases from the leader a page at a time. The leader makes each answer on its
/// store-journal thread, and sends it in one letter. Confined to one thread at a time.
final class LeaseListing {
    /// With the longest names of authors, a page takes little more than 1 MiB.
    private static final int PAGE_MAX = 4096;

    private final OpenStore store;
    private final int limit;
    private final List<LeaseStatus> found = new ArrayList<>();
    private final CompletableFuture<List<LeaseStatus>> whole = new CompletableFuture<>();

    private LeaseListing(OpenStore store, int limit) {
        this.store = store;
        this.limit = limit;
    }

    /// See `StoreCore.leasesAsync`.
    static CompletableFuture<List<LeaseStatus>> of(OpenStore store, long after, int limit) {
        LeaseListing listing = new LeaseListing(store, limit);
        listing.takePages(listing.ask(after));
        return listing.whole;
    }

    private CompletableFuture<List<LeaseStatus>> ask(long after) {
        return store.ask(new Request.ListLeases(after, Math.min(PAGE_MAX, limit - found.size())));
    }

    /// Loops while pages come at once, as they do in a single store.
    private void takePages(CompletableFuture<List<LeaseStatus>> first) {
        CompletableFuture<List<LeaseStatus>> asked = first;
        while (asked.state() == Future.State.SUCCESS) {
            List<LeaseStatus> page = asked.resultNow();
            found.addAll(page);
            if (page.size() < PAGE_MAX || found.size() == limit) {
                whole.complete(Collections.unmodifiableList(found));
                return;
            }
            asked = ask(page.getLast().lease().id());
        }
        var _ = asked.thenAccept(page -> takePages(CompletableFuture.completedFuture(page)))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        whole.completeExceptionally(Failures.unwrapped(failure));
                    }
                });
    }
}
