package dev.longboat.engine;

import dev.longboat.api.HeldKeys;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Keyspace;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseRights;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.rows.Author;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Works out what one transaction does to leases. Confined to the store-journal thread.
final class LeaseEvaluation {
    private final ProposalView view;
    private final int leasesMax;
    private final Moment at;
    private final Effects effects;
    private final Author author;
    private final LeaseRights rights;

    /// The leases that the transaction has granted, by id. An empty value stands for a lease that
    /// it has ended.
    private final Map<Long, Optional<Lease>> changed = new HashMap<>();

    /// The leases to which the transaction has attached keys. It may not end them too, because a
    /// transaction changes a key only once.
    private final Set<Long> attached = new HashSet<>();

    /// How many more leases there are after the transaction than before. It may be negative.
    private int added;

    LeaseEvaluation(
            ProposalView view, Effects effects, Author author, LeaseRights rights, long revision, int leasesMax) {
        this.view = view;
        this.effects = effects;
        this.author = author;
        this.rights = rights;
        this.leasesMax = leasesMax;
        this.at = new Moment(revision, 0, 0, view.inFlight().commitTime(), 0, 0).by(author.number());
    }

    /// The leases that the transaction has granted, by id. An empty value stands for a lease that
    /// it has ended.
    Map<Long, Optional<Lease>> changed() {
        return changed;
    }

    /// How many more leases there are after the transaction than before. It may be negative.
    int added() {
        return added;
    }

    /// The leases to which the transaction has attached keys.
    Set<Long> attached() {
        return attached;
    }

    Lease grant(long id, long ttlMillis) {
        checkUnchanged(id);
        if (view.lease(id).isPresent()) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.LEASE_EXISTS, "there is a lease " + id + " already");
        }
        int count = view.leaseCount() + added;
        if (count >= leasesMax) {
            throw ResourceExhaustedException.tooManyLeases(count, leasesMax);
        }
        Lease lease = new Lease(id, Duration.ofMillis(ttlMillis), at.revision(), author.name());
        changed.put(lease.id(), Optional.of(lease));
        added++;
        effects.add(LeaseRows.granted(lease, at));
        return lease;
    }

    /// Grants a lease again if a restore has lost it, and returns its id. Returns 0 if the store
    /// has no room for it, because all later updates would have to wait.
    long regain(Operation.Grant lost) {
        if (find(lost.lease()).isPresent()) {
            return lost.lease();
        }
        return view.leaseCount() + added < leasesMax
                ? grant(lost.lease(), lost.ttlMillis()).id()
                : 0;
    }

    /// Attaches a key to a lease when a version that names the lease is about to be written. Does
    /// nothing when `lease` is 0.
    void attach(long lease, Key key) {
        if (lease == 0) {
            return;
        }
        if (!key.isIn(Keyspace.DATA)) {
            throw new IllegalArgumentException("only the keys of programs can belong to a lease");
        }
        require(lease, Long.MAX_VALUE);
        attached.add(lease);
        view.revocations().attached(lease, key);
        effects.add(LeaseRows.attached(lease, key, at));
    }

    /// Attaches a key to its lease again, if the lease still exists, when `version` becomes the
    /// newest one again.
    void attachAgain(KeyVersion version) {
        attach(holding(version), version.key());
    }

    /// Returns the lease of a version; 0 if it has none, or if that has ended.
    long holding(KeyVersion version) {
        return version.lease() == 0
                ? 0
                : find(version.lease())
                        .filter(lease -> lease.holds(version))
                        .map(Lease::id)
                        .orElse(0L);
    }

    /// Returns the keys that a revocation ends. The result is empty when something in flight
    /// touches the lease. The revocation must then wait until this has been applied, because keys
    /// can only be searched in the applied state.
    ///
    /// @param bytesMax the most bytes that the deletes of these keys take together
    Optional<HeldKeys> held(Operation.Revoke revoke, long bytesMax) throws IOException {
        checkUnchanged(revoke.lease());
        if (attached.contains(revoke.lease())) {
            throw twice(revoke.lease());
        }
        if (view.inFlight().touches(revoke.lease())) {
            return Optional.empty();
        }
        checkUsable(revoke.lease());
        HeldKeys held = view.heldKeys(require(revoke.lease(), revoke.grantedBy()), revoke.keysMax(), bytesMax);
        List<Key> allowed = held.keys().stream().takeWhile(rights::mayDelete).toList();
        return Optional.of(new HeldKeys(
                allowed, held.more() || allowed.size() < held.keys().size()));
    }

    /// Refuses a lease that the transaction may not use. Does nothing when `lease` is 0.
    void checkUsable(long lease) {
        if (lease != 0 && !rights.mayUse(require(lease, Long.MAX_VALUE))) {
            throw notFound(lease);
        }
    }

    void end(long lease) {
        view.revocations().forget(lease);
        changed.put(lease, Optional.empty());
        added--;
        effects.add(LeaseRows.ended(lease, at));
    }

    private Lease require(long lease, long grantedBy) {
        return find(lease).filter(found -> found.revision() <= grantedBy).orElseThrow(() -> notFound(lease));
    }

    private static InvalidRequestException notFound(long lease) {
        return new InvalidRequestException(
                InvalidRequestException.Reason.LEASE_NOT_FOUND, "there is no lease " + lease);
    }

    private Optional<Lease> find(long lease) {
        return changed.containsKey(lease) ? changed.get(lease) : view.lease(lease);
    }

    private void checkUnchanged(long lease) {
        if (changed.containsKey(lease)) {
            throw twice(lease);
        }
    }

    private static InvalidRequestException twice(long lease) {
        return new InvalidRequestException(
                InvalidRequestException.Reason.KEY_TWICE,
                "the lease " + lease + " is changed twice in one transaction");
    }
}
