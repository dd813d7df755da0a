package dev.longboat.mesh;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Store;
import dev.longboat.rows.RangeSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What a [SiteBug] calls instead of the right method. Holds no state.
public final class WrongParts {
    private WrongParts() {}

    /// Sweeps away the floors too, which are what is left of purges.
    public static long sweep(Store store, KeyRange range, Sweep sweep) {
        return store.sweep(range, sweep) + store.sweep(KeyRange.prefix(Keyspace.SITES, "f"), sweep);
    }

    /// Commits the peer states first, and the updates afterwards.
    public static Commit commit(Store store, Transaction transaction) {
        Map<Boolean, List<Operation>> merges =
                transaction.then().stream().collect(Collectors.partitioningBy(Operation.Merge.class::isInstance));
        var _ = store.commit(transaction.doing(merges.getOrDefault(false, List.of()), List.of()));
        return store.commit(transaction.doing(merges.getOrDefault(true, List.of()), List.of()));
    }

    /// Vouches for all that a site has ever sent, even if it has lost that since.
    static PeerCheckpoint first(Share share, long revision) {
        return PeerCheckpoint.first(share, Math.min(revision, 0));
    }

    /// Forgets what a shop may read.
    public static RangeSet intersection(RangeSet readable, RangeSet shared) {
        return shared;
    }
}
