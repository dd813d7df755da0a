package dev.longboat.engine.internal.txn;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.lsm.ClockCorrections;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.StoredValue;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.engine.internal.space.JobStep;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.FormerLease;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Evaluates transactions in order, against the applied state and what is in flight before them. It
/// writes down what they do as effects, which can be applied without looking at anything.
///
/// Confined to the store-journal thread.
public final class Proposer {
    private final ProposalView view;
    private final SegmentPins pins;
    private final SpaceGuard space;
    private final int effectBytesMax;
    private final int leasesMax;
    private final LeaseUpkeep upkeep;

    /// @param view what transactions see; evaluated ones are added to what is in flight there
    /// @param payloadBytesLimit the longest payload of an entry
    public Proposer(ProposalView view, SegmentPins pins, SpaceGuard space, int payloadBytesLimit, int leasesMax) {
        this.leasesMax = leasesMax;
        this.view = view;
        this.pins = pins;
        this.space = space;
        this.effectBytesMax = payloadBytesLimit - InFlight.OVERHEAD_BYTES_MAX;
        this.upkeep = new LeaseUpkeep(view, space);
    }

    /// The outcome of an evaluation.
    public sealed interface Outcome {
        /// The transaction has been evaluated. This is its answer once the entry has been applied.
        ///
        /// @param needed the lowest limit that would have been enough for it
        record Evaluated(Commit commit, TransactionBudget.Limit needed) implements Outcome {}

        /// The transaction must wait until what is in flight has been applied.
        record Deferred() implements Outcome {}

        /// The transaction has scanned many rows. It lets others go first, and is evaluated again.
        record Yielded() implements Outcome {}

        /// The transaction costs more than its limit allows.
        ///
        /// @param needed the lowest limit that may be enough for it
        record TakesLong(TransactionBudget.Limit needed) implements Outcome {}
    }

    /// Evaluates a transaction. If it changes something, its effects are added to what is in
    /// flight. This is the last step, so if an exception is thrown, nothing has been done.
    ///
    /// @param limit what it may cost
    /// @param yields how often its outcome was [Outcome.Yielded]
    /// @throws StoreException when the transaction is refused
    /// @throws IOException when the applied state cannot be read
    public Outcome evaluate(Transaction transaction, TransactionBudget.Limit limit, int yields) throws IOException {
        view.budget().begin(limit);
        view.budget().slice(yields);
        if (isSingleMerge(transaction)) {
            view.budget().liftRows();
        }
        try {
            return evaluate(transaction);
        } catch (TransactionBudget.YieldException _) {
            return new Outcome.Yielded();
        } catch (TransactionBudget.TakesLongException _) {
            return new Outcome.TakesLong(view.budget().needed());
        } finally {
            view.budget().end();
            view.forgetForeseen();
        }
    }

    /// Whether a transaction merges one update, perhaps with some bookkeeping. Nobody can narrow
    /// it, and later updates wait for it, so it is not refused for the rows that it looks at.
    private static boolean isSingleMerge(Transaction transaction) {
        int merges = 0;
        for (Operation operation : transaction.then()) {
            merges += operation instanceof Operation.Merge ? 1 : 0;
        }
        return merges == 1;
    }

    private Outcome evaluate(Transaction transaction) throws IOException {
        Step.Group chosen = choose(transaction, 1);
        InFlight inFlight = view.inFlight();
        OptionalLong corrected = ClockCorrections.requestedBy(transaction);
        if (corrected.isPresent() && !inFlight.isEmpty()) {
            return new Outcome.Deferred(); // Those in flight have been stamped with the wrong time.
        }
        boolean marksPurges = !PurgeMark.isOmittedFrom(transaction);
        Evaluation evaluation = begin(transaction, false);
        List<OperationResult> results = evaluation.run(chosen.operations(), marksPurges);
        if (evaluation.needsPrelude()) {
            evaluation = begin(transaction, true);
            results = evaluation.run(chosen.operations(), marksPurges);
        }
        Effects effects = evaluation.effects();
        if (evaluation.isDeferred()) {
            return new Outcome.Deferred();
        }
        evaluation.note(transaction.note());
        if (!effects.isEmpty()) {
            checkRoom(transaction, effects.all(), effects.bytes());
            if (inFlight.effectBytesMax() + effects.bytes() > effectBytesMax) {
                return new Outcome.Deferred();
            }
        }
        List<OperationResult> answered = transaction.keepsPrevious() ? kept(results) : results;
        if (!effects.isEmpty()) {
            // The segments with uploaded values stay until the entry has been applied.
            evaluation.uploads().forEach((key, uploaded) -> inFlight.keep(pins.pin(key, uploaded)));
            inFlight.add(evaluation);
            corrected.ifPresent(inFlight::correctTime);
        }
        Commit commit = new Commit(inFlight.revision(), !effects.isEmpty(), chosen.held(), answered);
        return new Outcome.Evaluated(commit, view.budget().needed());
    }

    private Evaluation begin(Transaction transaction, boolean hasPrelude) {
        Author author = view.author(transaction.author());
        return new Evaluation(view, author, transaction.leaseRights(), leasesMax, effectBytesMax, hasPrelude);
    }

    /// Whether a task of upkeep must wait for the next entry.
    public boolean mustWait(LeaseUpkeep.Task task) {
        long bytes = view.inFlight().effectBytesMax();
        return hasEnough()
                || upkeep.mustWait(task)
                || (bytes > 0 && bytes + LeaseUpkeep.TASK_BYTES_MAX > effectBytesMax);
    }

    /// Does what [LeaseUpkeep#run] says.
    public boolean run(LeaseUpkeep.Task task) throws IOException {
        return upkeep.run(task);
    }

    /// Whether the batch has cost so much that it should be committed before more is evaluated.
    public boolean hasEnough() {
        return view.budget().isBatchFull();
    }

    /// Whether the batch has cost more than one short transaction may.
    public boolean isCostly() {
        return view.budget().isBatchCostly();
    }

    /// Returns the results with their values pinned. Their versions may be removed before the
    /// caller looks at them, so the segments with the values are kept as long as the results can be
    /// reached.
    private List<OperationResult> kept(List<OperationResult> results) {
        Set<Integer> segments = new HashSet<>();
        results.forEach(result -> result.map(found -> {
            segments.addAll(StoredValue.of(found).segments(view.budget()));
            return found;
        }));
        if (segments.isEmpty()) {
            return results;
        }
        Object pin = pins.pinWhileReachable(segments);
        return results.stream()
                .map(result -> result.map(found ->
                        new KeyValue(found.version(), StoredValue.of(found).pinned(pin))))
                .toList();
    }

    /// Makes a revision the oldest that can be read.
    ///
    /// @throws RevisionException when the revision lies in the future, is trimmed already, or was
    ///     lost
    public void trimTo(long revision) {
        InFlight inFlight = view.inFlight();
        long horizon = Math.max(view.reach().horizon(), inFlight.horizon());
        if (revision > inFlight.revision()) {
            throw RevisionException.future(revision, inFlight.revision());
        }
        if (revision <= horizon) {
            throw RevisionException.trimmed(revision, horizon);
        }
        view.past().checkKnown(revision);
        inFlight.trimTo(revision);
    }

    /// Refuses effects for which there is no room. Deletes and removals need less room than puts,
    /// but they need some: for themselves, and for the merge that then frees space.
    ///
    /// @param bytes the most that they take in the entry
    private void checkRoom(Transaction transaction, List<Effect> effects, long bytes) {
        long entryBytes = view.inFlight().effectBytesMax() + bytes;
        Optional<StoreException> refusal;
        boolean isUrgent = effects.stream().anyMatch(Proposer::isUrgent) || mergesRemoval(transaction);
        if (effects.stream()
                .anyMatch(effect -> effect.change() instanceof Change.Put
                        && !(isUrgent && isNote(effect))
                        && !isSettlement(effect)
                        && !NoteRow.isKey(effect.storedKey())
                        && !NoteRow.isPartKey(effect.storedKey())
                        && !FormerLease.isKey(effect.storedKey()))) {
            refusal = space.admit(() -> JobStep.of(effects), bytes);
        } else if (isUrgent) {
            refusal = space.refusalOfRemovals(entryBytes);
        } else {
            refusal = space.refusalOfDeletes(entryBytes);
        }
        refusal.ifPresent(e -> {
            throw e;
        });
    }

    /// Whether an effect removes versions, or belongs to the change of an epoch, without which a
    /// site can neither remove nor send anything.
    private static boolean isUrgent(Effect effect) {
        return effect.change() instanceof Change.Removal
                || Arrays.equals(effect.storedKey(), SiteKeys.SELF.stored())
                || Arrays.equals(effect.storedKey(), SiteKeys.UNSHARED.stored())
                || Arrays.equals(effect.storedKey(), SiteKeys.DISOWNED.stored());
    }

    /// A delete needs no room for values, even if it settles the write of another site.
    private static boolean isSettlement(Effect effect) {
        return isNote(effect) && SiteKeys.SETTLED_ANY.contains(Key.ofStored(effect.storedKey()));
    }

    /// Whether a transaction merges a removal of another site. Even if that removes nothing here,
    /// later ones wait for it.
    private static boolean mergesRemoval(Transaction transaction) {
        for (Operation operation : transaction.then()) {
            if (operation instanceof Operation.Merge merge
                    && (merge.update().kind() == Update.Kind.ERASE
                            || merge.update().kind() == Update.Kind.TRIM)) {
                return true;
            }
        }
        return false;
    }

    /// Whether an effect may be what a site notes of a removal or an epoch, or the lease that an
    /// erase brings back.
    private static boolean isNote(Effect effect) {
        return effect.storedKey()[0] == Keyspace.SITES.id() || StoredKeys.isOwn(effect.storedKey());
    }

    /// An operation, or the side that is taken of a transaction. All conditions are checked before
    /// anything is done, also those of nested transactions.
    sealed interface Step {
        record Single(Operation operation) implements Step {}

        record Group(boolean held, List<Step> operations) implements Step {}
    }

    private Step.Group choose(Transaction transaction, int depth) throws IOException {
        if (depth > Transaction.DEPTH_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_DEEP,
                    "transactions are nested deeper than " + Transaction.DEPTH_MAX);
        }
        boolean held = true;
        view.foresee(NamedKeys.ofConditions(transaction.conditions()));
        for (Condition condition : transaction.conditions()) {
            view.budget().step();
            held &= holds(condition);
        }
        List<Step> steps = new ArrayList<>();
        for (Operation operation : held ? transaction.then() : transaction.otherwise()) {
            view.budget().step();
            steps.add(
                    operation instanceof Operation.Nested nested
                            ? choose(nested.transaction(), depth + 1)
                            : new Step.Single(operation));
        }
        return new Step.Group(held, steps);
    }

    private boolean holds(Condition condition) throws IOException {
        Optional<Key> single = condition.keys().single();
        if (single.isPresent()) {
            return holds(condition, view.state(single.get()).live());
        }
        try (LiveKeys keys = view.liveKeys(condition.keys(), Order.ASCENDING, Collections.emptyNavigableMap())) {
            while (keys.next()) {
                if (!holds(condition, Optional.of(keys.current()))) {
                    return false;
                }
            }
            return true;
        }
    }

    private boolean holds(Condition condition, Optional<KeyValue> found) {
        return switch (condition) {
            case Condition.Numeric number -> {
                long actual =
                        found.map(live -> number.field().of(live.version())).orElse(0L);
                yield number.is().holds(Long.compare(actual, number.operand()));
            }
            case Condition.Content content ->
                found.isPresent() && holds(content, found.get().value());
            case Condition.WrittenBy author ->
                found.isPresent() && holds(author, found.get().version().author());
        };
    }

    /// Compares names by Unicode, which is the order of their bytes in UTF-8. If the operand is
    /// longer than any name, its beginning decides, and the rest is not looked at.
    private static boolean holds(Condition.WrittenBy condition, String author) {
        String operand = condition.operand();
        byte[] beginning = operand.substring(0, Math.min(operand.length(), Transaction.AUTHOR_BYTES_MAX + 1))
                .getBytes(StandardCharsets.UTF_8);
        return condition.is().holds(Arrays.compareUnsigned(author.getBytes(StandardCharsets.UTF_8), beginning));
    }

    /// Reads only as much of a value as the answer needs. A test for equality reads nothing when
    /// the lengths differ.
    private boolean holds(Condition.Content content, Value value) {
        return switch (content.is()) {
            case EQUAL -> value.size() == content.operand().length && compare(value, content.operand()) == 0;
            case NOT_EQUAL -> value.size() != content.operand().length || compare(value, content.operand()) != 0;
            case GREATER, LESS -> content.is().holds(compare(value, content.operand()));
        };
    }

    /// Compares a value with an operand as unsigned bytes, one piece of the value at a time.
    private int compare(Value value, byte[] operand) {
        int offset = 0;
        for (byte[] piece : value.pieces()) {
            view.budget().read(piece.length);
            int length = Math.min(piece.length, operand.length - offset);
            int order = Arrays.compareUnsigned(piece, 0, length, operand, offset, offset + length);
            if (order != 0 || length < piece.length) {
                return order == 0 ? 1 : order;
            }
            offset += length;
        }
        return offset - operand.length;
    }
}
