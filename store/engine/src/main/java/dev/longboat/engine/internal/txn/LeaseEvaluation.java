package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.rows.Author;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Effect;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.LeaseRows.Kind;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Works out what one transaction does to leases. Confined to the store-journal thread.
///
/// A lease is *implicit* if a put has granted it for the time to live of its key. It ends in the
/// transaction that takes its last key away, so a key can be written again and again without
/// leaving leases behind. Its deadline is in real time, unless a node of an earlier release is
/// there.
final class LeaseEvaluation {
    /// The most keys that a transaction looks at to find out which leases it has emptied. The rest
    /// is left to `EmptyLeases`, so that no transaction is refused for this.
    private static final int LOOKS_MAX = 2 * Operation.Revoke.KEYS_MAX;

    /// A key counts once more for every 1,024 bytes, as it does in the `TransactionBudget`.
    private static final int LOOK_BYTES = 1024;

    private final ProposalView view;
    private final int leasesMax;
    private final Moment at;
    private final Effects effects;
    private final Author author;
    private final LeaseRights rights;

    /// The leases that the transaction has granted, by id. An empty value stands for a lease that
    /// it has ended.
    private final Map<Long, Optional<Lease>> changed = new HashMap<>();

    /// The keys that the transaction has attached, by the id of their lease. It may not end these
    /// leases too, because a transaction changes a key only once.
    private final Map<Long, List<Key>> attached = new HashMap<>();

    /// The implicit leases that the transaction has granted.
    private final List<Lease> implicit = new ArrayList<>(0);

    /// The deadlines of the expiring leases that the transaction has granted, by id.
    private final Map<Long, Long> deadlines = new HashMap<>();

    /// The implicit leases that keys have left, each with one of these keys. After [#finish], only
    /// those of which it is still open whether they hold others.
    private final Map<Lease, Key> left = new LinkedHashMap<>();

    /// The leases that the transaction revokes, wholly or in part.
    private final Set<Long> revoked = new HashSet<>();

    private int looksLeft = LOOKS_MAX;
    private boolean storesUptime;

    /// Whether a caller has asked for a lease, so that the limit applies.
    private boolean hasGranted;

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

    Map<Long, Optional<Lease>> changed() {
        return changed;
    }

    int added() {
        return added;
    }

    Map<Long, List<Key>> attached() {
        return attached;
    }

    List<Lease> implicit() {
        return implicit;
    }

    /// The implicit leases that keys have left, and of which it is still open whether they hold
    /// others.
    Set<Lease> mayBeEmpty() {
        return left.keySet();
    }

    Map<Long, Long> deadlines() {
        return deadlines;
    }

    /// Whether the effects include the `Uptime`.
    boolean storesUptime() {
        return storesUptime;
    }

    /// Grants a lease that stays until it is revoked or its time is up.
    Lease grant(long id, long ttlMillis) {
        return grant(id, ttlMillis, Kind.GRANTED);
    }

    /// Grants the lease for the time to live of a key. It is implicit: it ends with its last key.
    void grantForKey(long id, long ttlMillis) {
        grant(id, ttlMillis, view.inFlight().hasRealDeadlines() ? Kind.EXPIRING : Kind.IMPLICIT);
    }

    private Lease grant(long id, long ttlMillis, Kind kind) {
        checkUnchanged(id);
        if (view.lease(id).isPresent()) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.LEASE_EXISTS, "there is a lease " + id + " already");
        }
        hasGranted = true;
        Lease lease = new Lease(id, Duration.ofMillis(ttlMillis), at.revision(), author.name());
        InFlight inFlight = view.inFlight();
        add(lease, kind, (kind == Kind.EXPIRING ? inFlight.realMillis() : inFlight.uptimeMillis()) + ttlMillis);
        return lease;
    }

    private void add(Lease lease, Kind kind, long deadline) {
        changed.put(lease.id(), Optional.of(lease));
        added++;
        effects.add(LeaseRows.granted(lease, kind, at));
        if (kind != Kind.GRANTED) {
            implicit.add(lease);
        }
        if (kind == Kind.EXPIRING) {
            deadlines.put(lease.id(), deadline);
        }
        if (kind == Kind.EXPIRING || Leases.isLong(lease)) {
            storeDeadline(lease, deadline);
        }
    }

    private void storeDeadline(Lease lease, long deadline) {
        InFlight inFlight = view.inFlight();
        effects.add(DeadlineRows.deadline(lease.id(), deadline, inFlight.index(), at));
        if (!storesUptime && !inFlight.storesUptime()) {
            effects.add(inFlight.times(at));
            storesUptime = true;
        }
    }

    /// Grants a lease again if a restore has lost it, and returns its id. Returns 0 if the store
    /// has no room for it, because all later updates would have to wait. The lease of a put keeps
    /// its deadline, and is granted beyond the limit too, because its key must end.
    ///
    /// @param deadlineMs by the wall clock; 0 if no put has granted the lease
    long regain(Operation.Grant lost, long deadlineMs) {
        if (find(lost.lease()).isPresent()) {
            return lost.lease();
        }
        InFlight inFlight = view.inFlight();
        if (deadlineMs != 0 && inFlight.hasRealDeadlines()) {
            Lease lease = new Lease(lost.lease(), Duration.ofMillis(lost.ttlMillis()), at.revision(), author.name());
            long leftMillis = Math.clamp(deadlineMs - inFlight.commitTime(), 0, lost.ttlMillis());
            add(lease, Kind.EXPIRING, inFlight.realMillis() + leftMillis);
            return lease.id();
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
        attached.computeIfAbsent(lease, _ -> new ArrayList<>()).add(key);
        view.revocations().attached(lease, key);
        effects.add(LeaseRows.attached(lease, key, at));
    }

    /// Attaches a key to its lease again, if the lease still exists, when `version` becomes the
    /// newest one again.
    void attachAgain(KeyVersion version) {
        attach(holding(version), version.key());
    }

    /// Makes sure that a version which becomes current again ends when it would have. If its lease
    /// ended as the key left it, that is granted once more, with its old deadline. Nothing in
    /// flight may touch the lease.
    ///
    /// @return false if the lease has ended for good, so that the version must not be current
    boolean revive(KeyVersion version) throws IOException {
        long id = version.lease();
        if (id == 0 || holding(version) != 0) {
            return true;
        }
        Optional<FormerLease> former =
                changed.containsKey(id) || view.lease(id).isPresent() ? Optional.empty() : view.formerLease(version);
        former.ifPresent(found -> {
            effects.add(found.withdrawn(at));
            Lease lease = new Lease(id, found.lease().ttl(), found.lease().revision(), author.name());
            add(lease, Kind.EXPIRING, found.deadlineMillis());
        });
        return former.isPresent();
    }

    /// Notes that a version may no longer be the newest of its key.
    void replaced(KeyVersion version) {
        implicitLeaseOf(version).ifPresent(lease -> left.put(lease, version.key()));
    }

    /// Keeps the lease of a version although it is replaced, because the version may come back.
    void spare(KeyVersion version) {
        implicitLeaseOf(version).ifPresent(left::remove);
    }

    private Optional<Lease> implicitLeaseOf(KeyVersion version) {
        return version.lease() == 0
                ? Optional.empty()
                : view.lease(version.lease()).filter(lease -> lease.holds(version) && view.isImplicit(lease));
    }

    /// Ends the implicit leases whose last key has left, and then checks the number of leases. So a
    /// key that has a time to live can get a new one even at the limit.
    ///
    /// @param own the keys that the transaction has changed, with their new states
    void finish(KeyStates own) throws IOException {
        for (Iterator<Lease> each = left.keySet().iterator(); each.hasNext() && looksLeft > 0; ) {
            if (trySettle(each.next(), own)) {
                each.remove();
            }
        }
        if (hasGranted && added > 0 && view.leaseCount() + added > leasesMax) {
            throw ResourceExhaustedException.tooManyLeases(Math.max(view.leaseCount(), leasesMax), leasesMax);
        }
    }

    /// Ends a lease if it is empty.
    ///
    /// @return false if that has to be found out or done later
    private boolean trySettle(Lease lease, KeyStates own) throws IOException {
        if (revoked.contains(lease.id()) || attached.containsKey(lease.id())) {
            return true;
        }
        Optional<Effect> former = view.leaving(lease).map(it -> it.stored(at));
        Effect ended = LeaseRows.ended(lease.id(), at);
        if (!effects.haveRoomFor(former.map(it -> List.of(it, ended)).orElse(List.of(ended)))) {
            return false;
        }
        if (view.hasHadOneKey(lease)
                ? mayHold(lease, Objects.requireNonNull(left.get(lease)), own)
                : view.holdsAny(lease, key -> mayHold(lease, key, own))) {
            return looksLeft >= 0;
        }
        former.ifPresent(effects::add);
        end(lease.id());
        return true;
    }

    private boolean mayHold(Lease lease, Key key, KeyStates own) throws IOException {
        looksLeft -= 1 + key.size() / LOOK_BYTES;
        if (looksLeft < 0) {
            return true;
        }
        KeyState changed = own.get(key);
        return (changed == null ? view.state(key) : changed).isHeldBy(lease);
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
        if (attached.containsKey(revoke.lease())) {
            throw twice(revoke.lease());
        }
        if (view.inFlight().touches(revoke.lease())) {
            return Optional.empty();
        }
        checkUsable(revoke.lease());
        revoked.add(revoke.lease());
        HeldKeys held = view.heldKeys(require(revoke.lease(), revoke.grantedBy()), revoke.keysMax(), bytesMax);
        List<Key> allowed = held.keys().stream().takeWhile(rights::mayDelete).toList();
        return Optional.of(new HeldKeys(
                allowed, held.more() || allowed.size() < held.keys().size()));
    }

    /// Refuses a lease that the transaction may not use. Does nothing when `lease` is 0.
    void checkUsable(long lease) throws IOException {
        if (lease != 0 && !rights.mayUse(require(lease, Long.MAX_VALUE)) && !isShared(require(lease, Long.MAX_VALUE))) {
            throw notFound(lease);
        }
    }

    /// Whether the keys that a lease holds before the transaction let it use the lease.
    private boolean isShared(Lease lease) throws IOException {
        LeaseRows.Holding held = key -> view.state(key).isHeldBy(lease);
        return rights.isSharedByKeys()
                && view.holdsAny(lease, held)
                && !view.holdsAny(lease, key -> !rights.mayDelete(key) && held.holds(key));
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

    static InvalidRequestException notFound(long lease) {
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
