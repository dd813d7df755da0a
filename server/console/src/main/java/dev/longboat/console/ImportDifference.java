package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Limits;
import dev.longboat.formats.Pair;
import dev.longboat.grpc.Failure;
import dev.longboat.grpc.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// How a file differs from the store at one revision. Immutable; its values can be read while its
/// snapshot is open.
///
/// @param steps in the order of their effects
record ImportDifference(List<Step> steps) {
    /// What an import does to a key. A preview lists keys in this order, so that it shows first
    /// what would be lost.
    enum Effect {
        DELETED,
        CHANGED,
        CREATED,
        UNCHANGED
    }

    /// A key, what the file has for it, and what the store has.
    record Step(Key key, Optional<Pair> pair, Optional<KeyValue> now, Effect effect) {
        /// A key that would lose its lease counts as changed.
        static Step of(Pair pair, GuardedSnapshot snapshot) {
            Key key = Key.of(pair.key());
            Optional<KeyValue> now = snapshot.get(key);
            Effect effect = now.map(found -> found.version().lease() == 0
                                    && found.value().size() == pair.value().length
                                    && Arrays.equals(found.value().bytes(), pair.value())
                            ? Effect.UNCHANGED
                            : Effect.CHANGED)
                    .orElse(Effect.CREATED);
            return new Step(key, Optional.of(pair), now, effect);
        }

        Operation operation() {
            return pair.<Operation>map(found -> new Operation.Put(key, NewValue.of(found.value())))
                    .orElseGet(() -> new Operation.Delete(KeyRange.only(key)));
        }
    }

    /// May block on disk.
    ///
    /// @param replaced the range whose other keys are deleted, if any
    /// @throws RefusedException when that is too much for one revision
    static ImportDifference of(ImportFile file, GuardedSnapshot snapshot, Optional<KeyRange> replaced) {
        List<Step> steps = new ArrayList<>();
        file.pairs().forEach(pair -> steps.add(Step.of(pair, snapshot)));
        if (replaced.isPresent()) {
            long deletesMax = Limits.BULK_PUTS_MAX
                    - steps.stream()
                            .filter(step -> step.effect() != Effect.UNCHANGED)
                            .count();
            List<Key> others = lacking(file, snapshot, replaced.get(), deletesMax + 1);
            if (others.size() > deletesMax
                    || others.stream().mapToLong(key -> key.bytes().length).sum() > ImportFile.BYTES_MAX) {
                throw new RefusedException(Failure.of(
                        ErrorReason.TRANSACTION_TOO_LARGE,
                        "a replacement is one revision of at most " + Limits.BULK_PUTS_MAX + " keys and "
                                + (ImportFile.BYTES_MAX >> 20) + " MiB, deletes included; replace smaller folders"));
            }
            others.forEach(key -> steps.add(new Step(key, Optional.empty(), snapshot.get(key), Effect.DELETED)));
        }
        steps.sort(Comparator.comparing(Step::effect));
        return new ImportDifference(List.copyOf(steps));
    }

    /// Returns the first keys of a range that a file lacks, until they have more bytes than a
    /// file may have. May block on disk.
    static List<Key> lacking(ImportFile file, GuardedSnapshot snapshot, KeyRange range, long countMax) {
        Set<Key> own = file.pairs().stream().map(pair -> Key.of(pair.key())).collect(Collectors.toSet());
        List<Key> others = new ArrayList<>();
        long bytes = 0;
        try (KeyCursor cursor = snapshot.keys(range, Order.ASCENDING)) {
            while (others.size() < countMax && bytes <= ImportFile.BYTES_MAX && cursor.next()) {
                Key key = cursor.current().key();
                if (!own.contains(key)) {
                    others.add(key);
                    bytes += key.bytes().length;
                }
            }
        }
        return others;
    }

    long count(Effect effect) {
        return steps.stream().filter(step -> step.effect() == effect).count();
    }

    /// Returns the transaction that makes a range equal to the file. It fails if a key was written
    /// there after a revision, or if a key that it leaves alone is gone.
    Transaction replacing(KeyRange range, long seen) {
        List<Condition> conditions = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        conditions.add(new Condition.Numeric(range, Condition.Field.REVISION, Condition.Is.LESS, seen + 1));
        for (Step step : steps) {
            if (step.effect() == Effect.UNCHANGED) {
                conditions.add(Condition.on(step.key()).exists());
            } else {
                operations.add(step.operation());
            }
        }
        return new Transaction(conditions, operations, List.of());
    }
}
