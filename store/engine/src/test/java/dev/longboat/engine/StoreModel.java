package dev.longboat.engine;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Reverted;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.ModelEvent.Delete;
import dev.longboat.engine.ModelEvent.Put;
import dev.longboat.engine.ModelEvent.Removal;
import dev.longboat.rows.Reach;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Computes what a store must answer in the most obvious way: it keeps every change of every key in
/// a list, and searches it from the newest change on for every question. It has no journal,
/// memtables or tables. Confined to the test's thread.
final class StoreModel {
    final Map<Long, Long> sources = new HashMap<>(); // What each undo or revert has gone back to.
    /// The outcome of a transaction: the answer that a store must give, or the reason why it must
    /// refuse.
    record Outcome(String told, Optional<InvalidRequestException.Reason> refusal) {}

    /// The changes of each key, oldest first.
    private final NavigableMap<Key, List<ModelEvent>> histories = new TreeMap<>();

    /// The keys that each revision changed, in the order of the changes.
    private final NavigableMap<Long, List<Key>> changed = new TreeMap<>();

    private final LeaseModel leases = new LeaseModel();

    private final NavigableMap<Long, Long> commitTimes = new TreeMap<>();
    private StoreSettings settings;
    private long revision = 1;
    private long horizon;
    private long changes;
    private boolean dropsDeletedKeys;
    RuleModel rules = RuleModel.NONE;

    /// The horizon at which deleted keys were last kept again.
    private long droppedBelow;

    /// The keys that the transaction in progress has changed.
    private final Set<Key> claimed = new HashSet<>();

    private final Set<Long> claimedLeases = new HashSet<>();
    private final Set<Long> attached = new HashSet<>();
    private boolean leased;
    private boolean hasPrelude;

    private long now;
    private int effects;

    /// Who commits the transaction in progress.
    private String author = "";

    StoreModel() {
        this(StoreSettings.defaults());
    }

    StoreModel(StoreSettings settings) {
        this.settings = settings;
        commitTimes.put(revision, 0L);
    }

    /// The oldest revision that can be read; 0 when nothing was trimmed.
    long horizon() {
        return horizon;
    }

    /// How far back a read sees that begins now.
    Reach reach() {
        return new Reach(horizon, settings.retention().versionsMax(), dropsDeletedKeys ? horizon : droppedBelow)
                .withPrefixes(rules.prefixes());
    }

    boolean dropsDeletedKeys() {
        return dropsDeletedKeys;
    }

    /// Begins or ends the dropping of deleted keys. Those that were dropped stay so.
    void dropDeletedKeys(boolean drops) {
        droppedBelow = reach().droppedBelow();
        dropsDeletedKeys = drops;
        rules = rules.raised(_ -> 0, drops);
    }

    /// Whether a key counts as never seen by a read that began at a revision.
    boolean isDropped(Key key, long began, Reach reach) {
        long below = RuleModel.along(key, reach).droppedBelow();
        return key.isIn(Keyspace.DATA)
                && below > 0
                && events(key).stream().noneMatch(event -> event.revision() >= below && event.revision() <= began)
                && find(key, began, View.NEWEST, reach).isEmpty();
    }

    StoreSettings settings() {
        return settings;
    }

    /// Changes the settings. What the last retention has hidden stays hidden.
    void configure(StoreSettings configured) {
        changes++;
        if (configured.retention().versionsMax() > settings.retention().versionsMax()) {
            horizon = revision;
        }
        settings = configured;
    }

    void trimTo(long oldest) {
        changes++;
        horizon = oldest;
    }

    long revision() {
        return revision;
    }

    /// Who commits the transaction in progress.
    String author() {
        return author;
    }

    /// How often changes were added or taken back.
    long changes() {
        return changes;
    }

    /// Every key that was ever changed.
    Set<Key> keys() {
        return histories.keySet();
    }

    /// Returns the revisions at which a key was changed.
    List<Long> revisionsOf(Key key) {
        return events(key).stream().map(ModelEvent::revision).toList();
    }

    /// Takes back every change after a revision.
    void forgetAfter(long newest) {
        changes++;
        histories.values().forEach(events -> events.removeIf(event -> event.revision() > newest));
        histories.values().removeIf(List::isEmpty);
        commitTimes.tailMap(newest, false).clear();
        changed.tailMap(newest, false).clear();
        leases.forgetAfter(newest);
        revision = newest;
    }

    // ---- Reads

    /// Returns what a read that begins at a revision sees of a key.
    Optional<Put> find(Key key, long began, View view) {
        return find(key, began, view, reach());
    }

    /// Returns what a read sees of a key if it began with another reach.
    Optional<Put> find(Key key, long began, View view, Reach reach) {
        return seen(key, began, reach).stream()
                .filter(event -> event.isWithin(view))
                .findFirst()
                .flatMap(event -> event instanceof Put put ? Optional.of(put) : Optional.empty());
    }

    /// Whether the view's version existed and was not removed, even if a policy hides it. Versions
    /// from before the key was dropped do not count.
    boolean had(Key key, long began, View view, Reach reach) {
        return !isDropped(key, began, reach) && upTo(key, began).had(view);
    }

    /// Returns all puts and deletes of a key that can be seen, newest first.
    List<ModelEvent> seen(Key key, long began, Reach reach) {
        return upTo(key, began).seen(RuleModel.along(key, reach));
    }

    private KeyModel upTo(Key key, long began) {
        return new KeyModel(
                events(key).stream().filter(event -> event.revision() <= began).toList());
    }

    /// Returns what a read sees of a range, in ascending order.
    List<Put> range(KeyRange range, long began, View view) {
        return range(range, began, view, reach());
    }

    /// Like [#range(KeyRange, long, View)], for a read that began with another reach.
    List<Put> range(KeyRange range, long began, View view, Reach reach) {
        return histories.keySet().stream()
                .filter(range::contains)
                .flatMap(key -> find(key, began, view, reach).stream())
                .toList();
    }

    /// Returns the number of keys that exist at a revision.
    long count(long at) {
        return range(KeyRange.all(), at, View.NEWEST).size();
    }

    List<ModelEvent> events(Key key) {
        return histories.getOrDefault(key, List.of());
    }

    // ---- Transactions

    /// Carries out a transaction. Its values must be byte arrays, not uploads.
    ///
    /// @param wallMillis the time that the store's clock shows
    Outcome commit(Transaction transaction, long wallMillis) {
        long before = revision;
        begin(wallMillis);
        author = transaction.author();
        try {
            Chosen chosen = choose(transaction, 1);
            String results;
            try {
                results = run(chosen.steps());
            } catch (PreludeException _) {
                forgetAfter(before);
                begin(wallMillis);
                commitTimes.put(revision++, now);
                hasPrelude = true;
                results = run(chosen.steps());
            }
            boolean changed = end();
            return new Outcome(Told.commit(revision, changed, chosen.held(), results), Optional.empty());
        } catch (InvalidRequestException e) {
            forgetAfter(before);
            return new Outcome("refused", Optional.of(e.reason()));
        }
    }

    /// Brings the keys of a range back to what they were at an earlier revision.
    ///
    /// @param unreadable keys whose old values the disk does not give
    /// @param wallMillis the time that the store's clock shows
    Outcome revert(KeyRange range, long then, String by, List<Key> unreadable, long wallMillis) {
        begin(wallMillis);
        author = by;
        List<Key> keys = histories.keySet().stream().filter(range::contains).toList();
        Reverted done = new RevertModel(this, then).revert(keys, unreadable);
        return new Outcome(Told.reverted(done.at(end() ? revision : 0)), Optional.empty());
    }

    Outcome undo(long undone, String by, long wallMillis) {
        begin(wallMillis);
        author = by;
        Undone done = new RevertModel(this, undone - 1).undo();
        return new Outcome(Told.undone(end() ? revision : 0, done), Optional.empty());
    }

    private void begin(long wallMillis) {
        changes++;
        claimed.clear();
        claimedLeases.clear();
        attached.clear();
        leased = false;
        hasPrelude = false;
        effects = 0;
        now = Math.max(wallMillis, commitTimes.lastEntry().getValue());
        revision++;
    }

    /// Ends a transaction, and returns whether it has changed something.
    private boolean end() {
        boolean changed = effects > 0 || leased;
        if (changed) {
            commitTimes.put(revision, now);
        } else {
            revision--;
        }
        return changed;
    }

    /// Says that an erase must delete its key in a revision before that of its transaction.
    private static final class PreludeException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private record Chosen(boolean held, List<Object> steps) {}

    private Chosen choose(Transaction transaction, int depth) {
        if (depth > Transaction.DEPTH_MAX) {
            throw new InvalidRequestException(InvalidRequestException.Reason.TRANSACTION_TOO_DEEP, "too deep");
        }
        boolean held =
                transaction.conditions().stream().allMatch(each -> ConditionModel.holds(each, live(each.keys())));
        List<Object> steps = new ArrayList<>();
        for (Operation operation : held ? transaction.then() : transaction.otherwise()) {
            steps.add(
                    operation instanceof Operation.Nested nested ? choose(nested.transaction(), depth + 1) : operation);
        }
        return new Chosen(held, steps);
    }

    private String run(List<Object> steps) {
        List<String> told = new ArrayList<>();
        for (Object step : steps) {
            told.add(
                    switch (step) {
                        case Chosen group -> Told.nested(group.held(), run(group.steps()));
                        case Operation operation -> run(operation);
                        default -> throw new IllegalStateException("no step: " + step);
                    });
        }
        return told.toString();
    }

    private String run(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> put(put);
            case Operation.Increment increment -> CounterModel.add(this, increment);
            case Operation.Delete delete -> delete(delete.keys());
            case Operation.Purge purge -> forget(purge.keys(), 1, this::keptByPurge);
            case Operation.Erase erase -> erase(erase);
            case Operation.Trim trim ->
                forget(
                        trim.keys(),
                        0,
                        key -> upTo(key, revision).keptByTrim(trim.keep(), RuleModel.along(key, reach())));
            case Operation.TrimBefore trim ->
                forget(
                        trim.keys(),
                        0,
                        key -> upTo(key, revision).keptBefore(trim.revision(), RuleModel.along(key, reach())));
            case Operation.Grant grant -> Told.granted(grant(grant.lease(), grant.ttlMillis()));
            case Operation.Revoke revoke -> revoke(revoke);
            case Operation.Get read -> Told.read(new Operation.Range(KeyRange.only(read.key()), 0), this::live);
            case Operation.Range read -> Told.read(read, this::live);
            case Operation.Count count -> Told.counted(live(count.keys()).size());
            case Operation.Merge _ -> throw new IllegalStateException("the model is no site");
            case Operation.Nested _ -> throw new IllegalStateException("a nested transaction is a step of its own");
        };
    }

    String put(Operation.Put put) {
        Key key = put.key();
        if (put.lease() != 0) {
            require(put.lease());
            attached.add(put.lease());
        }
        claim(key);
        Optional<Put> before = live(key);
        byte[] value = ((NewValue.Bytes) put.value()).bytes();
        Put written = written(key, before, put.lease(), value);
        add(key, written);
        return Told.put(Told.version(written.version()), before.map(Told::version));
    }

    /// Returns the next version of a key.
    Put written(Key key, Optional<Put> before, long lease, byte[] value) {
        KeyVersion version = new KeyVersion(
                key,
                revision,
                effects,
                before.map(live -> live.version().createRevision()).orElse(revision),
                before.map(live -> live.version().version()).orElse(0L) + 1,
                ordinal(key) + 1,
                stamp(key),
                lease,
                author,
                value.length);
        return new Put(version, value);
    }

    private String delete(KeyRange range) {
        List<Put> found = live(range);
        for (Put live : found) {
            Key key = live.version().key();
            claim(key);
            add(key, new Delete(revision, ordinal(key), stamp(key), author));
        }
        return Told.deleted(found.stream().map(Told::version).toList());
    }

    private Lease grant(long id, long ttlMillis) {
        claimLease(id);
        if (lease(id).isPresent()) {
            throw new InvalidRequestException(InvalidRequestException.Reason.LEASE_EXISTS, "there");
        }
        Lease lease = new Lease(id, Duration.ofMillis(ttlMillis), revision, author);
        leases.granted(lease);
        leased = true;
        return lease;
    }

    private String revoke(Operation.Revoke revoke) {
        if (attached.contains(revoke.lease())) {
            throw new InvalidRequestException(InvalidRequestException.Reason.KEY_TWICE, "hung on");
        }
        checkUnclaimed(revoke.lease());
        // Ignores what this transaction has already done to keys, because they would be changed
        // twice.
        List<Key> held = heldKeys(require(revoke.lease()), revision - 1);
        List<String> ended = new ArrayList<>();
        for (Key key : held.subList(0, Math.min(held.size(), revoke.keysMax()))) {
            claim(key);
            ended.add(Told.version(live(key).orElseThrow()));
            add(key, new Delete(revision, ordinal(key), stamp(key), author));
        }
        boolean all = ended.size() == held.size();
        if (all) {
            claimLease(revoke.lease());
            leases.ended(revision, revoke.lease());
            leased = true;
        }
        return Told.revoked(ended, all);
    }

    private Lease require(long id) {
        return lease(id)
                .orElseThrow(() ->
                        new InvalidRequestException(InvalidRequestException.Reason.LEASE_NOT_FOUND, "no lease " + id));
    }

    private Optional<Lease> lease(long id) {
        return leases.find(id, revision);
    }

    /// Returns all leases in the order of their ids.
    List<Lease> leases() {
        return leases(revision);
    }

    /// Returns the leases that existed at a revision, in the order of their ids.
    List<Lease> leases(long at) {
        return leases.all(at);
    }

    /// Returns the keys that a lease held at a revision, in order.
    List<Key> heldKeys(Lease lease, long at) {
        return range(KeyRange.all(), at, View.NEWEST).stream()
                .map(Put::version)
                .filter(version -> version.lease() == lease.id() && version.revision() >= lease.revision())
                .map(KeyVersion::key)
                .toList();
    }

    private void claimLease(long id) {
        checkUnclaimed(id);
        claimedLeases.add(id);
    }

    private void checkUnclaimed(long id) {
        if (claimedLeases.contains(id)) {
            throw new InvalidRequestException(InvalidRequestException.Reason.KEY_TWICE, "twice " + id);
        }
    }

    /// Removes the oldest events of each key in a range.
    ///
    /// @param keeping returns from which revision on the events of a key stay; empty for all
    private String forget(KeyRange range, long from, Function<Key, Optional<Long>> keeping) {
        claimed.stream().filter(range::contains).forEach(this::checkUnclaimed);
        List<String> previous = new ArrayList<>();
        int keys = 0;
        for (Key key : histories.keySet().stream().filter(range::contains).toList()) {
            Optional<Long> kept = keeping.apply(key);
            if (kept.isPresent()) {
                live(key).map(Told::version).ifPresent(previous::add);
                remove(key, from, kept.get() - 1);
                keys++;
            }
        }
        return Told.removed(previous, keys);
    }

    private Optional<Long> keptByPurge(Key key) {
        return live(key).isPresent()
                ? Optional.of(revision)
                : upTo(key, revision).keptBefore(revision, RuleModel.along(key, reach()));
    }

    private String erase(Operation.Erase erase) {
        Key key = erase.key();
        if (erase.revision() < 1) {
            return Told.removed(List.of(), 0);
        }
        checkUnclaimed(key);
        boolean isThere = standing(key).stream().anyMatch(put -> put.revision() == erase.revision());
        if (!isThere) {
            return Told.removed(List.of(), 0);
        }
        Optional<Put> before = live(key);
        // What the horizon or the retention hides behind the version is erased with it.
        boolean hides = erase.revision() <= RuleModel.along(key, reach()).horizon()
                || (reach().limitsVersions() && standing(key).size() == 1);
        boolean uncoversEnded = !hides
                && before.filter(live -> live.revision() == erase.revision()).isPresent()
                && seen(key, revision, reach()).stream()
                        .skip(1)
                        .limit(1)
                        .anyMatch(older -> older instanceof Put put && hasEnded(put.version()));
        if (uncoversEnded && !hasPrelude) {
            throw new PreludeException();
        } else if (uncoversEnded) {
            add(key, new Delete(revision - 1, ordinal(key), stamp(key), ""));
            effects--;
        }
        remove(key, hides ? 1 : erase.revision(), erase.revision());
        live(key)
                .map(Put::version)
                .filter(again -> lease(again.lease())
                        .filter(lease -> again.revision() >= lease.revision())
                        .isPresent())
                .ifPresent(again -> attached.add(again.lease()));
        return Told.removed(before.map(Told::version).stream().toList(), 1);
    }

    private boolean hasEnded(KeyVersion version) {
        return version.lease() != 0
                && lease(version.lease()).filter(lease -> lease.holds(version)).isEmpty();
    }

    /// Returns the history of a key that a read with a view gets, newest first.
    List<ModelEvent> history(Key key, long began, View view, Reach reach) {
        return upTo(key, began).history(view, RuleModel.along(key, reach));
    }

    /// Returns the keys that each of the revisions `from` to `to` changed, in the order of the
    /// changes.
    NavigableMap<Long, List<Key>> changed(long from, long to) {
        return changed.subMap(from, true, to, true);
    }

    /// Whether one of these keys was changed in the revisions `from` to `to`.
    boolean isChanged(KeyRange keys, long from, long to) {
        return from <= to
                && changed.subMap(from, true, to, true).values().stream()
                        .anyMatch(each -> each.stream().anyMatch(keys::contains));
    }

    /// Returns the puts of a key that can be seen, newest first.
    private List<Put> standing(Key key) {
        return seen(key, revision, reach()).stream()
                .filter(Put.class::isInstance)
                .map(Put.class::cast)
                .toList();
    }

    private void remove(Key key, long from, long to) {
        claim(key);
        add(key, new Removal(revision, ordinal(key), stamp(key), author, from, to));
    }

    void add(Key key, ModelEvent event) {
        histories.computeIfAbsent(key, _ -> new ArrayList<>()).add(event);
        changed.computeIfAbsent(event.revision(), _ -> new ArrayList<>()).add(key);
        effects++;
    }

    private void claim(Key key) {
        checkUnclaimed(key);
        claimed.add(key);
    }

    void checkUnclaimed(Key key) {
        if (claimed.contains(key)) {
            throw new InvalidRequestException(InvalidRequestException.Reason.KEY_TWICE, "twice " + key);
        }
    }

    Optional<Put> live(Key key) {
        return find(key, revision, View.NEWEST);
    }

    private List<Put> live(KeyRange range) {
        return range(range, revision, View.NEWEST);
    }

    long ordinal(Key key) {
        return last(key).map(ModelEvent::ordinal).orElse(0L);
    }

    long stamp(Key key) {
        return Math.max(now, last(key).map(ModelEvent::stamp).orElse(0L) + 1);
    }

    private Optional<ModelEvent> last(Key key) {
        List<ModelEvent> events = events(key);
        return events.isEmpty() || isDropped(key, revision, reach()) ? Optional.empty() : Optional.of(events.getLast());
    }
}
