package dev.longboat.engine.internal.revert;

import dev.longboat.api.Lease;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lease.Lessor;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Change;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Finds the implicit leases that the keys of a draft leave. A draft ends no lease itself, so
/// these leases are ended after it. Confined to one thread at a time.
final class LeftLeases {
    private final AppliedState state;
    private final Lessor lessor;
    private final VersionReader newest;
    private final Set<Lease> left = new LinkedHashSet<>();

    /// @param read the state on which the draft builds
    LeftLeases(AppliedState state, Lessor lessor, ReadState read) {
        this.state = state;
        this.lessor = lessor;
        this.newest = new VersionReader(read.set(), read.reach(), read.revision(), View.NEWEST);
    }

    /// Returns a sink that notes the lease of each key, and then passes the change on.
    Reversal.Sink before(Reversal.Sink next) {
        return (storedKey, keysDelta, valueRevision, change) -> {
            note(storedKey);
            next.change(storedKey, keysDelta, valueRevision, change);
        };
    }

    private void note(byte[] storedKey) throws IOException {
        Leases leases = state.leases();
        if (leases.count() > 0) {
            UnreadableException.unlessDamaged(() -> newest.find(storedKey))
                    .map(Change.Put::lease)
                    .filter(leases::isImplicit)
                    .flatMap(leases::find)
                    .ifPresent(left::add);
        }
    }

    /// Ends those that hold no key any more, and waits for that. To be called after the draft has
    /// been committed.
    void endEmpty() {
        lessor.endIfEmpty(List.copyOf(left));
    }
}
