package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Transaction;
import dev.longboat.formats.Pair;
import dev.longboat.grpc.Failure;
import dev.longboat.grpc.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Stores the pairs of a file at one revision, and first tells what that would do. Immutable; holds
/// no state.
final class ImportCalls {
    private static final int ITEMS_MAX = 200;

    private ImportCalls() {}

    /// What an import does to a key. A preview lists keys in this order, so that it shows first
    /// what would be overwritten.
    private enum Effect {
        CHANGED,
        CREATED,
        UNCHANGED
    }

    /// A pair of the file, and what its key has now.
    private record Step(Pair pair, Optional<KeyValue> now, Effect effect) {
        /// A key that would lose its lease counts as changed. May block on disk.
        static Step of(Pair pair, GuardedSnapshot snapshot) {
            Optional<KeyValue> now = snapshot.get(Key.of(pair.key()));
            Effect effect = now.map(found -> found.version().lease() == 0
                                    && found.value().size() == pair.value().length
                                    && Arrays.equals(found.value().bytes(), pair.value())
                            ? Effect.UNCHANGED
                            : Effect.CHANGED)
                    .orElse(Effect.CREATED);
            return new Step(pair, now, effect);
        }
    }

    /// What an import would do.
    ///
    /// @param linesSkipped the lines with text above the header of a table
    /// @param atRevision the revision at which the keys were read, for `unchanged_since`
    /// @param items the first of the keys
    private record Plan(
            String format,
            Optional<Long> linesSkipped,
            long atRevision,
            long created,
            long changed,
            long unchanged,
            Rows items) {}

    /// A key of the file, with the beginning of its value.
    private record Item(
            @JsonUnwrapped KeyName name,
            String kind,
            @JsonUnwrapped ShownValue content,
            Optional<ShownEvent> now) {}

    static Object preview(Question question) {
        ImportFile file = ImportFile.read(question);
        question.store().requireAllowed(new Transaction(List.of(), file.puts(), List.of()));
        try (GuardedSnapshot snapshot = question.store().snapshot()) {
            List<Step> steps = new ArrayList<>();
            file.pairs().forEach(pair -> steps.add(Step.of(pair, snapshot)));
            steps.sort(Comparator.comparing(Step::effect));
            ValueReading values = ValueReading.cut();
            Rows items = Rows.main();
            boolean _ = steps.stream()
                    .limit(ITEMS_MAX)
                    .map(step -> item(step, values))
                    .allMatch(items::add);
            return new Plan(
                    file.summary().format().toString(),
                    Json.ifNotZero(file.summary().linesSkipped()),
                    snapshot.revision(),
                    count(steps, Effect.CREATED),
                    count(steps, Effect.CHANGED),
                    count(steps, Effect.UNCHANGED),
                    items);
        }
    }

    private static Item item(Step step, ValueReading values) {
        return new Item(
                KeyName.of(Key.of(step.pair().key())),
                Json.word(step.effect()),
                ValueReading.beginning(step.pair().value()),
                step.now().map(pair -> ShownEvent.of(pair, values::read)));
    }

    private static long count(List<Step> steps, Effect effect) {
        return steps.stream().filter(step -> step.effect() == effect).count();
    }

    /// What an import has done.
    ///
    /// @param revision that of the change; empty if the file has no keys (I5)
    private record Imported(Optional<Long> revision, long keys, String format) {}

    static Object store(Question question) {
        ImportFile file = ImportFile.read(question);
        List<Condition> conditions = new ArrayList<>();
        question.condition("unchanged_since").ifPresent(seen -> {
            long next = Math.max(seen, seen + 1); // Does not overflow.
            file.pairs()
                    .forEach(pair ->
                            conditions.add(Condition.on(Key.of(pair.key())).revision(Condition.Is.LESS, next)));
        });
        Commit commit = question.commit(new Transaction(conditions, file.puts(), List.of()));
        if (!commit.succeeded()) {
            throw new RefusedException(Failure.of(
                    ErrorReason.CONFLICT, "nothing was imported, because a key of the file was written meanwhile"));
        }
        return new Imported(
                commit.changed() ? Optional.of(commit.revision()) : Optional.empty(),
                file.pairs().size(),
                file.summary().format().toString());
    }
}
