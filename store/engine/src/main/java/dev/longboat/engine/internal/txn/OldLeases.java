package dev.longboat.engine.internal.txn;

import dev.longboat.api.LeftKey;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.rows.Change;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.LeaseRows;
import java.io.IOException;
import java.util.Optional;

/// Decides under which lease an old version comes back. One that was put with a time to live
/// returns with its deadline. Any other stood for a holder who may be long gone, as a lock does,
/// and does not return. Only an undo takes back an edit of such a key, while the key exists.
/// Immutable. Lifetime: borrows the read.
///
/// @param realMillis the time by which deadlines are judged
record OldLeases(ReadState read, long realMillis) {
    /// Returns the lease of the version that comes back; 0 if it had none, or cannot have one.
    ///
    /// @param edited the version whose edit an undo takes back
    long leaseOf(Change.Put old, Optional<Change.Put> edited) throws IOException {
        if (old.lease() == 0) {
            return 0;
        }
        Optional<Change.Put> live = edited.filter(put -> put.createRevision() == old.createRevision());
        Optional<LeaseRows.Kind> kind = kindOf(old);
        if (kind.isPresent() ? kind.get() == LeaseRows.Kind.EXPIRING || live.isPresent() : hasTimeLeft(old)) {
            return old.lease();
        }
        // A put of a release before 2.0 has ended the lease before it without a trace.
        return live.isPresent() && kindOf(live.get()).equals(Optional.of(LeaseRows.Kind.IMPLICIT))
                ? live.get().lease()
                : 0;
    }

    /// Returns why a version with a lease does not come back.
    LeftKey.Reason whyNot(Change.Put old) throws IOException {
        return kindOf(old).isPresent() ? LeftKey.Reason.LEASED : LeftKey.Reason.EXPIRED;
    }

    /// Whether a version had a lease or a time to live, which is over.
    boolean hasEnded(Change.Put version) throws IOException {
        return version.lease() != 0 && kindOf(version).isEmpty() && !hasTimeLeft(version);
    }

    /// Returns the kind of the lease of a version; empty if that has ended.
    private Optional<LeaseRows.Kind> kindOf(Change.Put version) throws IOException {
        return LeaseRows.find(read.set(), version.lease(), read.revision())
                .filter(row -> row.createRevision() <= version.at().revision())
                .map(LeaseRows.Kind::of);
    }

    private boolean hasTimeLeft(Change.Put version) throws IOException {
        return FormerLease.of(version.lease(), version.at().revision(), read.set())
                        .filter(former -> former.deadlineMillis() > realMillis)
                        .isPresent()
                && LeaseRows.find(read.set(), version.lease(), read.revision()).isEmpty();
    }
}
