package dev.longboat.engine.internal.commit;

import dev.longboat.api.Key;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import java.util.HashSet;
import java.util.Set;

/// The leases to which a draft attaches keys. It may be adopted only while all of them exist.
/// Confined to one thread at a time.
final class JoinedLeases {
    private final Leases leases;
    private final long revision;
    private final Set<Long> joined = new HashSet<>();

    /// @param revision that on which the draft builds
    JoinedLeases(Leases leases, long revision) {
        this.leases = leases;
        this.revision = revision;
    }

    /// Returns a sink that passes each change on, with the row by which its lease finds the key.
    Reversal.Sink before(Reversal.Sink next) {
        return (storedKey, keysDelta, valueRevision, change) -> {
            if (change instanceof Change.Put put && put.lease() != 0) {
                joined.add(put.lease());
                Effect row = LeaseRows.attached(put.lease(), Key.ofStored(storedKey), Moment.NEVER);
                next.change(row.storedKey(), 0, 0, row.change());
            }
            next.change(storedKey, keysDelta, valueRevision, change);
        };
    }

    boolean allExist() {
        return joined.stream()
                .allMatch(id -> leases.find(id)
                        .filter(lease -> lease.revision() <= revision)
                        .isPresent());
    }
}
