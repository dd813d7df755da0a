package dev.longboat.rows;

import dev.longboat.api.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// An [expiring][LeaseRows.Kind#EXPIRING] lease that has ended before its time, because its last
/// key was overwritten or deleted. A version that becomes current again finds its deadline here.
/// These rows lie apart from those of leases, so that no start reads them. Immutable.
///
/// ```
/// key      keyspace 0 · 'x' · id u64, big-endian
/// payload  a put's, its create revision that of the grant, its `version` the deadline, its `lease`
///          the time to live, its value empty; a delete's when the lease has come back
/// ```
///
/// @param deadlineMillis in the store's real time; see [DeadlineRows]
public record FormerLease(Lease lease, long deadlineMillis) {
    private static final byte KIND = 'x';

    /// How long a row stays in a store that keeps a number of versions, and so has no horizon.
    private static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(1);

    /// Returns the former lease of the version of a revision; empty if that was revoked, has
    /// expired or is forgotten.
    public static Optional<FormerLease> of(long lease, long revision, RowSource set) throws IOException {
        return set.find(StoredKeys.own(KIND, lease), Long.MAX_VALUE).orElse(null) instanceof Change.Put row
                        && row.createRevision() <= revision
                        && revision <= row.at().revision()
                ? Optional.of(new FormerLease(
                        new Lease(lease, Duration.ofMillis(row.lease()), row.createRevision()), row.version()))
                : Optional.empty();
    }

    /// Returns the effect that stores this.
    public Effect stored(Moment at) {
        Change row =
                Change.Put.own(at, lease.revision(), deadlineMillis, lease.ttl().toMillis());
        return new Effect(StoredKeys.own(KIND, lease.id()), row, 0);
    }

    /// Returns the effect that withdraws this, because the lease exists again.
    public Effect withdrawn(Moment at) {
        return new Effect(StoredKeys.own(KIND, lease.id()), new Change.Delete(at), 0);
    }

    public static boolean isKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, KIND, StoredKeys.NUMBERED_BYTES);
    }

    /// Whether a version may still come back that needs a row.
    public static boolean isNeeded(Change row, Reach reach, long realMillis, long lastCommitTime) {
        return row instanceof Change.Put put
                && put.version() > realMillis
                && row.at().revision() >= reach.horizon()
                && reach.versionsMax() > 1
                && (!reach.limitsVersions() || row.at().stamp() > lastCommitTime - KEPT_MILLIS);
    }
}
