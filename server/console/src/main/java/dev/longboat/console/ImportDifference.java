package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.calls.RefusedException;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.Pair;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Fills an [ImportPlan] from a snapshot, and turns it into a transaction. May block on disk.
/// Immutable; holds no state.
final class ImportDifference {
    private ImportDifference() {}

    /// Returns a plan whose stored values can be read while the snapshot is open.
    ///
    /// @param replaced the range whose other keys are deleted, if any
    /// @throws RefusedException when that is too much for one revision
    static ImportPlan<KeyValue> of(ImportFile file, GuardedSnapshot snapshot, Optional<KeyRange> replaced) {
        ImportPlan<KeyValue> plan = new ImportPlan<>();
        for (Pair pair : file.pairs()) {
            plan.add(pair);
            snapshot.get(Key.of(pair.key())).ifPresent(stored -> compare(plan, stored));
        }
        replaced.ifPresent(range -> visitLacking(plan, snapshot, range, stored -> {
            compare(plan, stored);
            return plan.fitsOneRevision();
        }));
        if (!plan.fitsOneRevision()) {
            throw FileProblem.of(
                            "REPLACEMENT_TOO_LARGE",
                            "a replacement is one revision of at most %d keys and %d MiB, deletes included;"
                                    + " replace smaller folders",
                            ImportPlan.KEYS_MAX,
                            ImportPlan.BYTES_MAX >> 20)
                    .refusal(ErrorReason.TRANSACTION_TOO_LARGE);
        }
        return plan;
    }

    private static void compare(ImportPlan<KeyValue> plan, KeyValue stored) {
        KeyVersion version = stored.version();
        plan.compare(stored.key().bytes(), version.valueBytes(), version.lease() != 0, stored.value()::bytes, stored);
    }

    /// Shows a visitor the keys of a range that the file lacks, until it returns false.
    static void visitLacking(
            ImportPlan<?> plan, GuardedSnapshot snapshot, KeyRange range, Predicate<KeyValue> visitor) {
        try (KeyCursor cursor = snapshot.keys(range, Order.ASCENDING)) {
            boolean goesOn = true;
            while (goesOn && cursor.next()) {
                goesOn = plan.has(cursor.current().key().bytes()) || visitor.test(cursor.current());
            }
        }
    }

    /// Returns the transaction that makes a range equal to the file. It fails if a key was written
    /// there after a revision, or if a key that it leaves alone is gone.
    static Transaction replacing(ImportPlan<?> plan, KeyRange range, long seen, long nowMillis) {
        List<Condition> conditions = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        conditions.add(new Condition.Numeric(range, Condition.Field.REVISION, Condition.Is.LESS, seen + 1));
        for (ImportPlan.Step<?> step : plan.steps()) {
            Key key = Key.of(step.key());
            switch (step.effect()) {
                case UNCHANGED -> conditions.add(Condition.on(key).exists());
                case DELETED -> operations.add(Operation.delete(key));
                case CHANGED, CREATED ->
                    operations.add(new Operation.Put(
                            key, NewValue.of(step.value().orElseThrow()), 0, plan.ttlMillis(step.key(), nowMillis)));
            }
        }
        return new Transaction(conditions, operations, List.of());
    }
}
