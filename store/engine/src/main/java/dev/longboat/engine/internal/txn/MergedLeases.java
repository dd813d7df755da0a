package dev.longboat.engine.internal.txn;

import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.read.OriginLeases;
import dev.longboat.engine.internal.read.RewrittenVersion;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.util.Optional;

/// Gives a put that is merged its lease, or notes the one that it has at another site. Confined to
/// the store-journal thread.
record MergedLeases(Evaluation evaluation, ProposalView view, SiteKeyHistory history) {
    /// Returns the lease that a put gets here; 0 for none. One of this site's own comes back only
    /// after a restore. The lease of any other is kept for its origin.
    long take(Update put, Moment at) throws IOException {
        Optional<Operation.Grant> grant = put.lease();
        if (grant.isEmpty()) {
            return leaseOfOriginal(put);
        }
        if (put.rank().site().equals(history.ownRank(at).site())) {
            return evaluation.leases().regain(grant.get(), put.deadlineMs());
        }
        byte[] note = OriginLeases.note(grant.get(), view.inFlight().hasRealDeadlines() ? put.deadlineMs() : 0);
        var _ = evaluation.put(new Operation.Put(new SiteKeys(put.key()).lease(), NewValue.of(note)));
        return 0;
    }

    /// Returns the lease that holds the original of a reprise at this site; 0 for none. If the
    /// original has been forgotten, an earlier reprise of it may have the lease.
    private long leaseOfOriginal(Update update) throws IOException {
        Optional<Rank> original = RewrittenVersion.originalOf(update);
        if (original.isEmpty()) {
            return 0;
        }
        SiteKeyHistory.Search ends = it -> !RewrittenVersion.is(it)
                || RewrittenVersion.originalOf(it.update()).equals(original);
        Optional<Held> row = history.findRow(update.key(), View.NEWEST, ends).filter(RewrittenVersion::is);
        if (row.isEmpty()) {
            row = history.rowOf(update.key(), original.get());
        }
        return row.isEmpty()
                ? 0
                : history.version(row.get()).map(evaluation.leases()::holding).orElse(0L);
    }
}
