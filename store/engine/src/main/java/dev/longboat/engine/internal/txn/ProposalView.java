package dev.longboat.engine.internal.txn;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.CountedRows;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.lsm.SortedRun;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.engine.internal.read.RangeReader;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.read.TrimReach;
import dev.longboat.engine.internal.read.UnsharedKeys;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.manifest.Past;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import dev.longboat.rows.RangeSet;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// What a transaction sees before it does anything: the applied state, overlaid with what is in
/// flight. A budget counts what the transaction looks at. Confined to the store-journal thread.
/// Lifetime: borrows the table set.
public final class ProposalView {
    /// The most keys that one batch of a revocation looks at, which is far less than a transaction
    /// may look at.
    private static final int HELD_LOOKS_MAX = 8 * Operation.Revoke.KEYS_MAX;

    private final TransactionBudget budget;
    private final TableSet tables;
    private final Executor helpers;
    private final RowSource set;
    private final VersionReader newest;
    private final VersionReader base;
    private final RangeReader ranges;
    private final ValueReader values;
    private final InFlight inFlight;
    private final Reach reach;
    private final AppliedState state;
    private final Leases leases;
    private final Revocations revocations;

    /// The versions that are left of keys whose newest change is a removal. Many rows may have to
    /// be stepped over to find them, so this is done once for each key.
    private final Map<Key, Optional<Change.Put>> left = new HashMap<>();

    /// The newest changes of the keys that the present transaction has had looked up together.
    private Map<Key, Optional<Change>> foreseen = Map.of();

    /// Null until it is needed. A store that is no site never looks it up.
    private @Nullable RangeSet readOnly;

    public ProposalView(
            TableSet set,
            AppliedState state,
            ValueReader values,
            InFlight inFlight,
            Revocations revocations,
            TransactionBudget budget,
            Features inUse) {
        this.readOnly = inUse.containsAll(Features.LAST_WRITES) ? null : RangeSet.NONE;
        this.budget = budget;
        this.revocations = revocations;
        this.tables = set;
        this.helpers = state.helpers();
        this.set = new CountedRows(set, budget);
        this.reach = state.reach();
        this.state = state;
        this.leases = state.leases();
        this.values = values;
        this.inFlight = inFlight;
        this.newest = new VersionReader(set, reach, inFlight.baseRevision(), View.NEWEST);
        this.base = newest.on(this.set);
        this.ranges = new RangeReader(state.liveIndex(), set, newest, values);
    }

    InFlight inFlight() {
        return inFlight;
    }

    /// What the transaction that is being evaluated may still look at and hold.
    TransactionBudget budget() {
        return budget;
    }

    /// How far back the applied state reaches.
    Reach reach() {
        return reach;
    }

    /// What is missing from the past above the horizon.
    Past past() {
        return state.past();
    }

    ValueReader values() {
        return values;
    }

    /// Returns a reader of the applied state alone, which finds older versions too.
    VersionReader applied() {
        return base;
    }

    /// Returns what a site knows of the applied rows, and of single keys beside them after what is
    /// in flight.
    SiteKeyHistory history() {
        return new SiteKeyHistory(set, reach, base, values, key -> state(key).live());
    }

    TrimReach trimReach() {
        return new TrimReach(history());
    }

    /// Whether this is a site whose writes of a key no other site accepts.
    boolean isReadOnly(Key key) throws IOException {
        if (readOnly == null) {
            // Damage must not keep all keys from being written.
            readOnly = UnreadableException.orIfDamaged(
                    () -> UnsharedKeys.of(lookUp(SiteKeys.UNSHARED).live()).readOnly(), RangeSet.NONE);
        }
        return !readOnly.isEmpty() && readOnly.contains(key);
    }

    /// Looks up keys together whose states the transaction is about to ask for. The budget counts
    /// each of them when it is asked for, but must have room for all of them now.
    void foresee(List<Key> keys) throws IOException {
        if (keys.isEmpty() || !budget.expectLookUps(keys.size())) {
            return;
        }
        if (foreseen.isEmpty()) {
            foreseen = HashMap.newHashMap(keys.size());
        }
        List<Key> wanted = new ArrayList<>(keys.size());
        for (Key key : keys) {
            if (inFlight.state(key).isEmpty() && !foreseen.containsKey(key)) {
                wanted.add(key);
            }
        }
        @Nullable Change[] found = tables.findAll(wanted, inFlight.baseRevision(), helpers, budget::beat);
        for (int i = 0; i < found.length; i++) {
            foreseen.put(wanted.get(i), Optional.ofNullable(found[i]));
        }
    }

    /// Lets go of what [#foresee] has found. To be called at the end of a transaction.
    void forgetForeseen() {
        foreseen = Map.of();
    }

    /// Returns the state of a key after what is in flight.
    KeyState state(Key key) throws IOException {
        Optional<KeyState> flying = inFlight.state(key);
        return flying.isPresent() ? flying.get() : applied(key);
    }

    /// Returns the state of a key without what is in flight. This is never refused for how many of
    /// the key's versions were removed. Otherwise such a key could become impossible to write.
    private KeyState applied(Key key) throws IOException {
        budget.lookUp();
        return lookUp(key);
    }

    private KeyState lookUp(Key key) throws IOException {
        byte[] storedKey = key.stored();
        Optional<Change> known = foreseen.get(key);
        Optional<Change> last = known == null ? newest.newestChange(storedKey) : known;
        if (last.isEmpty()) {
            return KeyState.NEVER_SEEN;
        }
        Optional<Change.Put> live = switch (last.get()) {
            case Change.Put put -> Optional.of(put);
            case Change.Delete _ -> Optional.empty();
            // The key of the `PurgeMark` has a row for each purge, which need not be walked.
            case Change.Removal all when all.from() <= 1 && all.to() >= all.at().revision() - 1 -> Optional.empty();
            case Change.Removal _ -> left(key, storedKey);
        };
        if (live.isEmpty() && reach.drops(storedKey, last.get().at())) {
            return KeyState.NEVER_SEEN;
        }
        return new KeyState(live.map(put -> keyValue(key, put)), last.get().at());
    }

    private Optional<Change.Put> left(Key key, byte[] storedKey) throws IOException {
        Optional<Change.Put> known = left.get(key);
        if (known != null) {
            return known;
        }
        RowSource rows = new CountedRows(tables, budget.search());
        Optional<Change.Put> found = newest.on(rows).find(storedKey);
        left.put(key, found);
        return found;
    }

    /// Returns a lease as it is after what is in flight.
    Optional<Lease> lease(long id) {
        Optional<Lease> flying = inFlight.leases().get(id);
        return flying != null ? flying : leases.find(id);
    }

    /// Whether a lease that exists after what is in flight ends with its last key.
    boolean isImplicit(Lease lease) {
        return inFlight.leases().containsKey(lease.id()) ? inFlight.isImplicit(lease) : leases.isImplicit(lease.id());
    }

    /// Returns the deadline of an expiring lease that exists after what is in flight. It is empty
    /// for any other lease, and if damage hides it.
    OptionalLong deadline(long id) {
        Long flying = inFlight.deadlines().get(id);
        if (flying != null) {
            return OptionalLong.of(flying);
        }
        return expires(id) ? leases.deadlineMillis(id) : OptionalLong.empty();
    }

    /// Whether a lease that exists after what is in flight has a deadline in real time.
    boolean expires(long id) {
        return inFlight.leases().containsKey(id) ? inFlight.deadlines().containsKey(id) : leases.expires(id);
    }

    /// Returns what is to be remembered of a lease that ends with its last key; empty if it has no
    /// deadline ahead.
    Optional<FormerLease> leaving(Lease lease) {
        long deadline = deadline(lease.id()).orElse(0);
        return deadline > inFlight.realMillis() ? Optional.of(new FormerLease(lease, deadline)) : Optional.empty();
    }

    /// Returns the former lease of a version, if its deadline is known and lies ahead. Nothing in
    /// flight may touch that lease.
    Optional<FormerLease> formerLease(KeyVersion version) throws IOException {
        Optional<FormerLease> found = UnreadableException.orIfDamaged(
                () -> FormerLease.of(version.lease(), version.revision(), set), Optional.empty());
        return found.filter(former -> former.deadlineMillis() > inFlight.realMillis());
    }

    /// Whether a lease holds one of the keys that were ever attached to it, in flight or before. If
    /// damage hides this, it may, so the answer is yes.
    boolean holdsAny(Lease lease, LeaseRows.Holding holding) throws IOException {
        UnreadableException.Reading<Boolean> search = () -> {
            for (Key key : inFlight.attached(lease.id()).reversed()) {
                if (holding.holds(key)) {
                    return true;
                }
            }
            byte[] from = revocations.next(lease.id());
            try (LeaseRows.Keys keys = new LeaseRows.Keys(set, base.began(), lease, from)) {
                return revocations.damage(lease.id()).isPresent()
                        || keys.held(holding, 0, Long.MAX_VALUE, Integer.MAX_VALUE)
                                .more();
            }
        };
        return UnreadableException.orIfDamaged(search, true);
    }

    /// Whether a lease has never had more than one key, in flight or before, as far as is known.
    boolean hasHadOneKey(Lease lease) {
        return lease.revision() > inFlight.baseRevision()
                ? inFlight.attached(lease.id()).size() == 1
                : !inFlight.touches(lease.id()) && leases.hasHadOneKey(lease.id());
    }

    /// How many leases there are after what is in flight.
    int leaseCount() {
        return leases.count() + inFlight.leasesAdded();
    }

    Revocations revocations() {
        return revocations;
    }

    /// Returns the next keys that a lease holds. Nothing in flight may touch the lease. There may
    /// be none, although others follow, when many keys were once attached to the lease and no
    /// longer are.
    ///
    /// @throws UnreadableException when only keys are left that cannot be read. The next call
    ///     begins again, because the medium may recover
    HeldKeys heldKeys(Lease lease, int keysMax, long bytesMax) throws IOException {
        HeldKeys held = searchAroundRot(lease, keysMax, bytesMax);
        Optional<UnreadableException> damage = revocations.damage(lease.id());
        if (held.more() || damage.isEmpty()) {
            return held;
        }
        if (held.keys().isEmpty()) {
            revocations.forget(lease.id());
            throw damage.get();
        }
        return new HeldKeys(held.keys(), true);
    }

    /// Searches all rows. If some have rotted, it does without the runs in which a search cannot
    /// even begin.
    private HeldKeys searchAroundRot(Lease lease, int keysMax, long bytesMax) throws IOException {
        try {
            return UnreadableException.unlessDamaged(() -> search(set, lease, keysMax, bytesMax));
        } catch (UnreadableException e) {
            byte[] from = LeaseRows.ofLeasedKey(lease.id(), revocations.next(lease.id()));
            List<SortedRun> whole = tables.runs().stream()
                    .filter(run -> !e.isRot() || run.isReadableAt(from, Interest.changedFrom(lease.revision())))
                    .toList();
            if (whole.size() == tables.runs().size()) {
                throw e;
            }
            revocations.skipped(lease.id(), e);
            try (TableSet rest = new TableSet(tables.active(), tables.sealed(), whole)) {
                return search(new CountedRows(rest, budget), lease, keysMax, bytesMax);
            }
        }
    }

    private HeldKeys search(RowSource rows, Lease lease, int keysMax, long bytesMax) throws IOException {
        byte[] from = revocations.next(lease.id());
        try (LeaseRows.Keys keys = new LeaseRows.Keys(rows, base.began(), lease, from)) {
            HeldKeys held = keys.held(key -> holds(lease, key), keysMax, bytesMax, HELD_LOOKS_MAX);
            if (held.more()) {
                revocations.passed(
                        lease.id(),
                        held.keys().isEmpty() ? keys.reached() : held.keys().getFirst());
            }
            return held;
        }
    }

    /// Whether a lease holds a key. One whose row has rotted is skipped, so that the others end. So
    /// is one that another site has brought to the last rank, because it cannot be deleted.
    private boolean holds(Lease lease, Key key) throws IOException {
        try {
            KeyState state = UnreadableException.unlessDamaged(() -> state(key));
            return state.isHeldBy(lease) && !Reversal.isLastRank(state.last());
        } catch (UnreadableException e) {
            if (!e.isRot()) {
                throw e; // A disk may take seconds to fail, and all writers would wait for each key.
            }
            revocations.skipped(lease.id(), e);
            return false;
        }
    }

    KeyValue keyValue(Key key, Change.Put put) {
        return values.pair(key.stored(), put);
    }

    /// Returns where a change comes from, even if it is in flight; empty if it was made here.
    Optional<Provenance> provenance(Moment at) {
        if (at.author() != 0 && at.revision() > inFlight.baseRevision()) {
            for (Author author : inFlight.authors().values()) {
                if (author.number() == at.author()) {
                    return Provenance.parse(author.name());
                }
            }
        }
        return values.provenance(at);
    }

    /// Returns the moment of the newest put or delete of a key, unless that is a delete beneath a
    /// removal. A removal waits for its key, so what it has left is applied.
    Optional<Moment> shownAt(Key key, KeyState state) throws IOException {
        if (!state.last().isOfRemoval()) {
            return Optional.of(state.last());
        }
        return state.live().isEmpty()
                ? Optional.empty()
                : tables.find(key.stored(), state.live().get().version().revision())
                        .map(Change::at);
    }

    /// Returns the author with a name, who may be new.
    Author author(String name) {
        return state.authors().find(name, inFlight.authors());
    }

    /// Returns the existing keys of a range, overlaid with what a transaction has done so far.
    LiveKeys liveKeys(KeyRange range, Order order, NavigableMap<Key, KeyState> own) throws IOException {
        budget.lookUp();
        return new LiveKeys(ranges.live(range, order, budget), range, order, inFlight.states(), own, budget);
    }

    /// Counts the keys that [#liveKeys] would return.
    long count(KeyRange range, NavigableMap<Key, KeyState> own) throws IOException {
        long count = 0;
        if (!ranges.isIndexed(range)) {
            try (LiveKeys keys = liveKeys(range, Order.ASCENDING, own)) {
                while (keys.next()) {
                    count++;
                }
            }
            return count;
        }
        budget.lookUp();
        Map<Key, KeyState> changed = new TreeMap<>(LiveKeys.within(range, inFlight.states()));
        changed.putAll(LiveKeys.within(range, own));
        for (Map.Entry<Key, KeyState> each : changed.entrySet()) {
            budget.step();
            count += each.getValue().count() - lookUp(each.getKey()).count();
        }
        return count + ranges.count(range, Long.MAX_VALUE, budget).keys();
    }

    /// Returns the keys of a range of which a version can be seen, deleted ones included. Nothing
    /// of the range may be in flight.
    KeyCursor remembered(KeyRange range) throws IOException {
        return history().remembered(base, range);
    }

    /// Returns what works out the notes of a transaction.
    NoteEvaluation notes(Moment at) {
        return new NoteEvaluation(new Notes(set, reach(), inFlight.baseRevision()), inFlight.notes(), at);
    }
}
