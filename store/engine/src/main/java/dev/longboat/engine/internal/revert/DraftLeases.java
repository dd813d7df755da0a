package dev.longboat.engine.internal.revert;

import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Effect;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The leases that the keys of a draft join and leave. Confined to one thread at a time.
///
/// Of those that they join, the draft grants the ones again that ended before their deadline, and
/// may be committed only while all others exist. A draft ends no lease itself, so the implicit
/// leases that they leave are ended after it.
final class DraftLeases {
    private final ReadState read;
    private final Leases leases;
    private final Moment at;
    private final VersionReader newest;
    private final Set<Lease> left = new LinkedHashSet<>();
    private final Set<Long> joined = new HashSet<>();
    private final Set<Long> revived = new HashSet<>();

    /// @param read the state on which the draft builds
    DraftLeases(ReadState read, Author author) {
        this.read = read;
        this.leases = read.owner().leases();
        this.at = Moment.NEVER.by(author.number());
        this.newest = new VersionReader(read.set(), read.reach(), read.revision(), View.NEWEST);
    }

    /// Returns a sink that notes the lease which a key leaves, and passes the change on, with the
    /// rows by which its new lease finds the key.
    Reversal.Sink before(Reversal.Sink next) {
        return (storedKey, keysDelta, valueRevision, change) -> {
            if (leases.count() > 0) {
                UnreadableException.unlessDamaged(() -> newest.find(storedKey))
                        .map(Change.Put::lease)
                        .filter(leases::isImplicit)
                        .flatMap(leases::find)
                        .ifPresent(left::add);
            }
            if (change instanceof Change.Put put && put.lease() != 0) {
                for (Effect row : join(put.lease(), valueRevision)) {
                    next.change(row.storedKey(), 0, 0, row.change());
                }
                Effect row = LeaseRows.attached(put.lease(), Key.ofStored(storedKey), Moment.NEVER);
                next.change(row.storedKey(), 0, 0, row.change());
            }
            next.change(storedKey, keysDelta, valueRevision, change);
        };
    }

    /// Returns the rows that grant a lease again, if it needs them.
    private List<Effect> join(long id, long valueRevision) throws IOException {
        if (joined.contains(id) || revived.contains(id)) {
            return List.of();
        }
        Optional<FormerLease> former =
                LeaseRows.find(read.set(), id, read.revision()).isPresent()
                        ? Optional.empty()
                        : FormerLease.of(id, valueRevision, read.set());
        if (former.isEmpty()) {
            joined.add(id);
            return List.of();
        }
        int leasesMax = read.owner().settings().leasesMax();
        if (leases.count() + revived.size() >= leasesMax) {
            throw ResourceExhaustedException.tooManyLeases(leasesMax, leasesMax);
        }
        revived.add(id);
        return List.of(
                former.get().withdrawn(at),
                LeaseRows.granted(former.get().lease(), LeaseRows.Kind.EXPIRING, at),
                DeadlineRows.deadline(
                        id, former.get().deadlineMillis(), read.owner().index(), at));
    }

    /// Whether the leases are still as the draft needs them.
    boolean areCurrent() {
        return revived.stream().allMatch(id -> leases.find(id).isEmpty())
                && joined.stream()
                        .allMatch(id -> leases.find(id)
                                .filter(lease -> lease.revision() <= read.revision())
                                .isPresent());
    }

    /// Returns the implicit leases that may hold no key after the draft.
    List<Lease> left() {
        return List.copyOf(left);
    }
}
