package dev.longboat.engine.internal.txn;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.lsm.CompressedValue;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.Provenance;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.UploadedValue;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Evaluates the operations of one transaction in order, so that each sees what those before it
/// have done. It collects their effects and the answer to each. Confined to the store-journal
/// thread.
///
/// An erase must not make a version current whose lease has ended, and a transaction changes a key
/// only once. So the key is deleted by a *prelude*: a transaction of nobody, which is committed
/// together with this one and takes the revision before it.
final class Evaluation {
    private final ProposalView view;
    private final Author author;
    private final long revision;
    private final KeyStates own = new KeyStates();
    private final Map<Key, UploadedValue> uploads = new HashMap<>();
    private final Effects effects;
    private final LeaseEvaluation leases;
    private final long revokedBytesMax;
    private final boolean hasPrelude;
    private boolean needsPrelude;
    private boolean deferred;

    /// Whether a purge or an erase has removed something that a program has written.
    private boolean hasPurged;

    private boolean marksPurges;

    /// Null until it is needed, which most transactions never do.
    private @Nullable SiteEvaluation site;

    /// Null until it is needed, like the one above.
    private @Nullable NoteEvaluation notes;

    /// @param author who commits the transaction
    /// @param leasesMax the most leases that the store may have
    /// @param effectBytesMax the most bytes that the transaction may take in an entry
    /// @param hasPrelude whether an earlier evaluation has found that it [#needsPrelude]
    Evaluation(
            ProposalView view,
            Author author,
            LeaseRights rights,
            int leasesMax,
            long effectBytesMax,
            boolean hasPrelude) {
        this.hasPrelude = hasPrelude;
        this.view = view;
        this.author = author;
        this.revokedBytesMax = effectBytesMax / 2;
        this.revision = view.inFlight().revision() + (hasPrelude ? 2 : 1);
        this.effects = new Effects(EntryCodec.headBytesMax(author), effectBytesMax, view.budget());
        this.leases = new LeaseEvaluation(view, effects, author, rights, revision, leasesMax);
    }

    Author author() {
        return author;
    }

    Effects effects() {
        return effects;
    }

    /// Returns the uploads that the transaction puts, by their keys.
    Map<Key, UploadedValue> uploads() {
        return uploads;
    }

    /// Returns what the transaction has done to leases.
    LeaseEvaluation leases() {
        return leases;
    }

    /// Returns the keys that the transaction has changed, with their new states.
    KeyStates changed() {
        return own;
    }

    /// Returns whether the transaction must be evaluated again after what is in flight has been
    /// applied.
    boolean isDeferred() {
        return deferred;
    }

    /// Whether the transaction was given up, and must be evaluated again with a prelude.
    boolean needsPrelude() {
        return needsPrelude;
    }

    boolean hasPrelude() {
        return hasPrelude;
    }

    /// Runs the steps and returns the answer to each. The list is incomplete if the transaction
    /// must wait.
    ///
    /// @param marksPurges whether purges and erases leave a [PurgeMark]
    List<OperationResult> run(List<Proposer.Step> steps, boolean marksPurges) throws IOException {
        this.marksPurges = marksPurges;
        List<Key> named = NamedKeys.of(steps);
        if (!named.isEmpty()) {
            view.budget().expectWrites(NamedKeys.valueBytes(steps));
            view.foresee(named);
            own.expect(named.size());
        }
        List<OperationResult> results = runEach(steps);
        if (!deferred) {
            if (site != null) {
                site.finish();
            }
            if (hasPurged && marksPurges) {
                purge(PurgeMark.KEY);
            }
            leases.finish(own);
        }
        return results;
    }

    private List<OperationResult> runEach(List<Proposer.Step> steps) throws IOException {
        List<OperationResult> results = new ArrayList<>(steps.size());
        for (Proposer.Step step : steps) {
            if (deferred) {
                break;
            }
            results.add(
                    switch (step) {
                        case Proposer.Step.Single(Operation operation) -> run(operation);
                        case Proposer.Step.Group(boolean held, List<Proposer.Step> inner) ->
                            new OperationResult.Nested(held, runEach(inner));
                    });
        }
        return results;
    }

    private OperationResult run(Operation operation) throws IOException {
        return switch (operation) {
            case Operation.Put put -> put(put);
            case Operation.Increment increment -> increment(increment);
            case Operation.Merge merge -> new OperationResult.Count(site().merge(merge) ? 1 : 0);
            case Operation.Delete delete -> new OperationResult.Delete(deleteAll(delete.keys()));
            case Operation.Purge purge -> notePurged(purge.keys(), forget(purge.keys(), false, this::oldestKept));
            case Operation.Erase erase when erase.key().equals(NoteRow.ERASED) -> eraseMessage(erase.revision());
            case Operation.Erase erase -> notePurged(KeyRange.only(erase.key()), erase(erase));
            case Operation.Trim trim ->
                forget(trim.keys(), true, key -> view.trimReach().oldestKept(view.applied(), key, trim.keep()));
            case Operation.TrimBefore trim -> trimBefore(trim);
            case Operation.Grant grant -> new OperationResult.Grant(leases.grant(grant.lease(), grant.ttlMillis()));
            case Operation.Revoke revoke -> revoke(revoke);
            case Operation.Get read ->
                new OperationResult.Get(live(KeyRange.only(read.key())).stream().findFirst());
            case Operation.Range read -> read(read);
            case Operation.Count count -> new OperationResult.Count(view.count(count.keys(), own.sorted()));
            case Operation.Nested _ -> throw new IllegalStateException("a nested transaction is a group of steps");
        };
    }

    /// A site keeps versions beside their keys too, and purges them in a later transaction.
    private OperationResult notePurged(KeyRange range, OperationResult.Removed removed) throws IOException {
        if (StoredKeys.isData(range.storedFrom())) {
            hasPurged |= removed.keys() > 0;
        } else {
            for (KeyValue own : removed.previous()) {
                hasPurged = hasPurged || new SitePurges(view, view.history()).isPurgedValue(own.key());
            }
        }
        return removed;
    }

    /// Notes that another site has purged or erased something.
    void notePurge() {
        hasPurged = true;
    }

    private OperationResult eraseMessage(long change) throws IOException {
        hasPurged |= notes().erase(change);
        return new OperationResult.Removed(List.of(), notes().rows().size());
    }

    /// Adds the rows of the transaction's note, and of those that it has erased.
    void note(Note note) throws IOException {
        if (!note.isEmpty() && !view.inFlight().keepsNotes()) {
            NoteEvaluation.checkMayDrop(note);
        } else if (!note.isEmpty() && !effects.isEmpty()) {
            var _ = notes().add(note, NoteRow.Purpose.NONE, effects.keys());
        }
        if (notes != null) {
            notes.effects().forEach(effects::add);
        }
    }

    List<NoteRow> noteRows() {
        return notes == null ? List.of() : notes.rows();
    }

    private NoteEvaluation notes() {
        if (notes == null) {
            notes = view.notes(new Moment(revision, 0, 0, view.inFlight().commitTime(), 0, 0).by(author.number()));
        }
        return notes;
    }

    private SiteEvaluation site() {
        if (site == null) {
            site = new SiteEvaluation(this, view, marksPurges);
        }
        return site;
    }

    private OperationResult increment(Operation.Increment increment) throws IOException {
        Optional<KeyValue> old = claim(increment.key()).live();
        long sum = increment.addTo(old.map(KeyValue::value));
        long lease = old.isPresent() ? leases.holding(old.get().version()) : 0;
        NewValue text = NewValue.of(Long.toString(sum).getBytes(StandardCharsets.US_ASCII));
        return new OperationResult.Increment(
                put(new Operation.Put(increment.key(), text, lease)).written(), sum);
    }

    OperationResult.Put put(Operation.Put put) throws IOException {
        Key key = put.key();
        if (put.ttlMillis() != 0) {
            leases.grantForKey(put.lease(), put.ttlMillis());
        }
        leases.checkUsable(put.lease());
        leases.attach(put.lease(), key);
        KeyState before = claim(key);
        long ordinal = view.isReadOnly(key)
                ? new RefusedWrites(this, view).ordinalOfPut(key, before.last())
                : before.last().ordinal() + 1;
        Moment at = moment(before.last(), ordinal, before.last().removalRevision());
        replace(key, before, Update.Kind.PUT);
        return new OperationResult.Put(put(key, before, ranked(key, at), put.value(), put.lease()), before.live());
    }

    KeyVersion put(Key key, KeyState before, Moment at, NewValue value, long lease) {
        KeyVersion live = before.live().isPresent() ? before.live().get().version() : null;
        long createRevision = live == null ? revision : live.createRevision();
        long version = live == null ? 1 : live.version() + 1;
        Change.Put written = new Change.Put(at, createRevision, version, lease, stored(key, value));
        effects.add(Effect.of(key, written, 1 - before.count()));
        KeyValue pair = new KeyValue(
                written.of(key, Provenance.shown(author.name())), new StoredValue(written.value(), view.values()));
        change(key, before, new KeyState(Optional.of(pair), at));
        return pair.version();
    }

    private List<KeyValue> deleteAll(KeyRange range) throws IOException {
        Optional<Key> single = range.single();
        if (single.isPresent() && !own.containsKey(single.get())) {
            KeyState before = view.state(single.get());
            if (before.live().isEmpty()) {
                return List.of();
            }
            delete(single.get(), before);
            return List.of(before.live().get());
        }
        List<KeyValue> found = live(range);
        for (KeyValue live : found) {
            delete(live.key(), claim(live.key()));
        }
        return found;
    }

    private void delete(Key key, KeyState before) throws IOException {
        Moment at = moment(before.last(), before.last().ordinal(), before.last().removalRevision());
        replace(key, before, Update.Kind.DELETE);
        delete(key, before, ranked(key, at));
    }

    /// Tells a site that a change which is made here replaces one from elsewhere.
    private void replace(Key key, KeyState before, Update.Kind by) throws IOException {
        if (key.isIn(Keyspace.DATA)
                && view.shownAt(key, before).flatMap(view::provenance).isPresent()) {
            site().replaced(key, before, by);
        }
    }

    /// Returns the moment of a change unless no rank could name it. A site could not send such a
    /// change, nor any that comes after it.
    static Moment ranked(Key key, Moment at) {
        if (Math.max(at.ordinal(), at.stamp()) > Rank.NUMBER_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "another site has given " + key + " the highest ordinal or stamp that there is");
        }
        return at;
    }

    void delete(Key key, KeyState before, Moment at) {
        effects.add(Effect.of(key, new Change.Delete(at), -before.count()));
        change(key, before, new KeyState(Optional.empty(), at));
    }

    private void change(Key key, KeyState before, KeyState after) {
        own.put(key, after);
        before.live().ifPresent(old -> leases.replaced(old.version()));
    }

    private OperationResult revoke(Operation.Revoke revoke) throws IOException {
        Optional<HeldKeys> held = leases.held(revoke, revokedBytesMax);
        if (held.isEmpty()) {
            deferred = true;
            return new OperationResult.Revoke(List.of(), false);
        }
        List<KeyValue> ended = new ArrayList<>();
        for (Key key : held.get().keys()) {
            KeyState before = claim(key);
            before.live().ifPresent(ended::add);
            delete(key, before);
        }
        if (!held.get().more()) {
            leases.end(revoke.lease());
        }
        return new OperationResult.Revoke(ended, !held.get().more());
    }

    /// Says how much of a key is kept.
    @FunctionalInterface
    private interface Keeping {
        /// Returns the revision from which on the versions of a key are kept; empty when there is
        /// none before it.
        OptionalLong from(Key key) throws IOException;
    }

    /// Removes the oldest versions of each key in a range, whether it exists or was deleted.
    private OperationResult.Removed forget(KeyRange range, boolean isTrim, Keeping keeping) throws IOException {
        List<KeyValue> previous = new ArrayList<>();
        long keys = 0;
        for (Key key : remembered(range)) {
            OptionalLong kept = keeping.from(key);
            if (kept.isPresent()) {
                KeyState before = view.state(key);
                Moment at = momentOfRemoval(before.last());
                site().trim(key, kept.getAsLong(), at, isTrim);
                before.live().ifPresent(previous::add);
                keys++;
            }
        }
        return new OperationResult.Removed(previous, keys);
    }

    /// Removes what has happened to a key up to a revision.
    ///
    /// @param isTrim whether reads that need it are to be refused, as they are not after a purge
    void removeUpTo(Key key, long last, Moment at, boolean isTrim) throws IOException {
        KeyState before = view.state(key);
        Optional<KeyValue> left = before.live().filter(live -> live.version().revision() > last);
        remove(key, before, new Change.Removal(at, isTrim ? Change.Removal.FROM_OF_TRIM : 1, last), left);
    }

    /// Removes all versions of a key, even those in flight.
    void purge(Key key) throws IOException {
        removeUpTo(key, revision - 1, momentOfRemoval(claim(key).last()), false);
    }

    /// Returns the oldest revision of a key that a purge keeps. A key that exists loses everything.
    /// A deleted key keeps its delete, so that no watch is told of its end twice.
    private OptionalLong oldestKept(Key key) throws IOException {
        return view.state(key).live().isPresent() || new RefusedWrites(this, view).existOf(key)
                ? OptionalLong.of(revision)
                : site().keptOfEnded(key, revision);
    }

    private OperationResult.Removed trimBefore(Operation.TrimBefore trim) throws IOException {
        if (trim.revision() >= revision) {
            throw RevisionException.future(trim.revision(), revision - 1);
        }
        return forget(trim.keys(), true, key -> view.trimReach().trimmable(view.applied(), key, trim.revision()));
    }

    /// Returns the keys of a range of which a version can be seen, whether they exist or were
    /// deleted. Returns none if the transaction must wait.
    private List<Key> remembered(KeyRange range) throws IOException {
        if (mustWait(range)) {
            return List.of();
        }
        Optional<Key> single = range.single();
        if (single.isPresent()) {
            return view.state(single.get()).last().revision() == 0 ? List.of() : List.of(single.get());
        }
        List<Key> found = new ArrayList<>();
        try (KeyCursor keys = view.remembered(range)) {
            while (keys.next()) {
                found.add(gathered(keys.current()).key());
            }
        }
        return found;
    }

    OperationResult.Removed erase(Operation.Erase erase) throws IOException {
        Key key = erase.key();
        if (erase.revision() < 1 || mustWait(KeyRange.only(key))) {
            return OperationResult.Removed.NOTHING;
        }
        Optional<VersionReader.Without> without = view.applied().without(key.stored(), erase.revision());
        if (without.isEmpty()) {
            return new OperationResult.Removed(List.of(), site().eraseBeside(key, erase.revision()) ? 1 : 0);
        }
        Optional<KeyValue> live = without.get().live().map(put -> view.keyValue(key, put));
        Optional<KeyValue> left = without.get().left().map(put -> view.keyValue(key, put));
        // The horizon or the policy may hide older versions behind the erased one. They must not
        // become visible, now or later.
        boolean hides = erase.revision() <= view.reach().of(key.stored()).horizon()
                || (left.isEmpty() && view.reach().limitsVersions());
        long from = hides ? 1 : erase.revision();
        KeyState before = new KeyState(live, without.get().last());
        if (left.isPresent() && live.isPresent() && live.get().version().revision() == erase.revision()) {
            KeyVersion uncovered = left.get().version();
            if (view.inFlight().touches(uncovered.lease())) {
                deferred = true;
                return OperationResult.Removed.NOTHING;
            } else if (!leases.revive(uncovered)) {
                if (!hasPrelude) {
                    deferred = needsPrelude = true;
                    return OperationResult.Removed.NOTHING;
                }
                before = deleteInPrelude(key, before);
                left = Optional.empty();
            }
        }
        remove(key, before, new Change.Removal(momentOfRemoval(before.last()), from, erase.revision()), left);
        site().erased(key, erase.revision(), hides);
        left.ifPresent(again -> leases.attachAgain(again.version()));
        return new OperationResult.Removed(live.stream().toList(), 1);
    }

    private KeyState deleteInPrelude(Key key, KeyState before) {
        Moment last = before.last();
        long stamp = Math.max(view.inFlight().commitTime(), last.stamp() + 1);
        Moment at = new Moment(
                revision - 1, effects.prelude().size(), last.ordinal(), stamp, last.revision(), last.removalRevision());
        effects.addToPrelude(Effect.of(key, new Change.Delete(ranked(key, at)), -1));
        before.live().ifPresent(old -> leases.replaced(old.version()));
        return new KeyState(Optional.empty(), at);
    }

    /// Returns whether the transaction must wait because a key of the range or a new horizon is in
    /// flight. Whatever removes versions looks at older ones, which only the applied state has.
    boolean mustWait(KeyRange range) {
        NavigableMap<Key, KeyState> changed = LiveKeys.within(range, own.sorted());
        if (!changed.isEmpty()) {
            throw InvalidRequestException.duplicate(changed.firstKey());
        }
        deferred |= view.inFlight().horizon() != 0 || view.inFlight().changesAny(range);
        return deferred;
    }

    private void remove(Key key, KeyState before, Change.Removal removal, Optional<KeyValue> left) {
        KeyState after = new KeyState(left, removal.at());
        effects.add(Effect.of(key, removal, after.count() - before.count()));
        change(key, before, after);
    }

    private OperationResult read(Operation.Range read) throws IOException {
        if (read.keys().single().isPresent()) {
            return new OperationResult.Range(live(read.keys()), false);
        }
        List<KeyValue> found = new ArrayList<>();
        try (LiveKeys keys = view.liveKeys(read.keys(), read.order(), own.sorted())) {
            while (keys.next()) {
                found.add(gathered(keys.current()));
                if (found.size() == read.limit()) {
                    return new OperationResult.Range(found, keys.mayHaveMore());
                }
            }
        }
        return new OperationResult.Range(found, false);
    }

    private List<KeyValue> live(KeyRange range) throws IOException {
        Optional<Key> single = range.single();
        if (single.isPresent()) {
            KeyState done = own.get(single.get());
            KeyState state = done == null ? view.state(single.get()) : done;
            return state.live().map(List::of).orElse(List.of());
        }
        List<KeyValue> found = new ArrayList<>();
        try (LiveKeys keys = view.liveKeys(range, Order.ASCENDING, own.sorted())) {
            while (keys.next()) {
                found.add(gathered(keys.current()));
            }
        }
        return found;
    }

    private KeyValue gathered(KeyValue pair) {
        view.budget().gather(pair);
        return pair;
    }

    /// Returns the state of a key before this transaction changes it. A key may be changed only
    /// once.
    KeyState claim(Key key) throws IOException {
        if (own.containsKey(key)) {
            throw InvalidRequestException.duplicate(key);
        }
        return view.state(key);
    }

    private Moment moment(Moment last, long ordinal, long removalRevision) {
        return moment(last, ordinal, view.inFlight().commitTime(), removalRevision);
    }

    private Moment momentOfRemoval(Moment last) {
        return moment(last, last.ordinal(), revision);
    }

    /// Returns the moment of a removal after which a key has at least reached a rank.
    Moment momentOfRemoval(Rank rank, Moment last) {
        return moment(last, Math.max(last.ordinal(), rank.ordinal()), rank.stampMs(), revision);
    }

    /// Returns the moment of the next change of a key.
    ///
    /// @param stampMin its stamp, unless the last change has that or a later one
    Moment moment(Moment last, long ordinal, long stampMin, long removalRevision) {
        long stamp = Math.max(stampMin, last.stamp() + 1);
        int place = effects.countOnKeys();
        return new Moment(revision, place, ordinal, stamp, last.revision(), removalRevision, author.number(), false);
    }

    private Stored stored(Key key, NewValue value) {
        return switch (value) {
            case NewValue.Bytes bytes -> new Stored.Inline(bytes.bytes());
            case CompressedValue compressed -> compressed.stored();
            case UploadedValue uploaded -> {
                uploads.put(key, uploaded);
                yield uploaded.stored();
            }
            default -> throw new IllegalArgumentException("no store has made the value for " + key);
        };
    }
}
