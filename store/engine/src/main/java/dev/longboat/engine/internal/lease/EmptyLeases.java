package dev.longboat.engine.internal.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Lease;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.txn.LeaseUpkeep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;

/// Ends the leases of keys' times to live that a change may have emptied, if the change was too
/// large to do that itself. They wait in memory alone: one that is missed because of a crash or a
/// full disk ends when its time is up. Safe for concurrent use.
final class EmptyLeases {
    /// The most leases that are looked at at once, so that other upkeep need not wait long.
    private static final int BATCH = 256;

    private final Writer writer;
    private final Runnable signal;

    @GuardedBy("this")
    private final SequencedSet<Lease> waiting = new LinkedHashSet<>();

    @GuardedBy("this")
    private boolean isBusy;

    /// @param signal asks for a [#step()]
    EmptyLeases(Writer writer, Runnable signal) {
        this.writer = writer;
        this.signal = signal;
    }

    /// Has later steps look at these leases.
    void add(Collection<Lease> leases) {
        synchronized (this) {
            waiting.addAll(leases);
        }
        signal.run();
    }

    /// Looks at these leases now, and waits for that.
    void endNow(List<Lease> leases) {
        for (int from = 0; from < leases.size(); from += BATCH) {
            writer.await(propose(leases.subList(from, Math.min(from + BATCH, leases.size()))));
        }
    }

    synchronized boolean hasWork() {
        return !isBusy && !waiting.isEmpty();
    }

    /// Begins to look at the next leases, unless some are being looked at.
    void step() {
        List<Lease> next = take();
        if (!next.isEmpty()) {
            var _ = propose(next).thenRun(this::finish);
        }
    }

    private synchronized List<Lease> take() {
        List<Lease> next = new ArrayList<>();
        while (hasWork() && next.size() < BATCH) {
            next.add(waiting.removeFirst());
        }
        isBusy |= !next.isEmpty();
        return next;
    }

    private void finish() {
        synchronized (this) {
            isBusy = false;
        }
        signal.run();
    }

    /// Returns a future that never fails.
    private CompletableFuture<Void> propose(List<Lease> leases) {
        return CompletableFuture.allOf(leases.stream().map(this::propose).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> propose(Lease lease) {
        return Proposal.Upkeep.propose(new LeaseUpkeep.Task.EndIfEmpty(lease), writer)
                .exceptionally(_ -> true)
                .thenAccept(isDone -> {
                    if (!isDone) {
                        add(List.of(lease));
                    }
                });
    }
}
