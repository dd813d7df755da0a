package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Transaction;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.ImportPlan.Effect;
import dev.longboat.formats.ImportPlan.Step;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Stores the pairs of a file at one revision, and first tells what that would do. Immutable; holds
/// no state.
final class ImportCalls {
    private static final int ITEMS_MAX = 200;
    private static final int LEFT_OVER_MAX = 5;

    private ImportCalls() {}

    /// What an import would do.
    ///
    /// @param linesSkipped the lines with text above the header of a table
    /// @param atRevision the revision at which the keys were read, for `unchanged_since`
    /// @param leftOver the first keys of the prefix that the file lacks, and that would stay
    /// @param items the first of the keys
    private record Plan(
            String format,
            Optional<Long> linesSkipped,
            long atRevision,
            long created,
            long changed,
            long unchanged,
            Optional<Long> deleted,
            Optional<List<KeyName>> leftOver,
            Optional<List<String>> warnings,
            Optional<List<Map<String, String>>> warningDetails,
            Rows items) {}

    /// A key, with the beginning of its value if the file has it.
    private record Item(
            @JsonUnwrapped KeyName name,
            String kind,
            @JsonUnwrapped @Nullable ShownValue content,
            Optional<ShownEvent> now) {}

    static Object preview(Question question) {
        ImportFile file = ImportFile.read(question);
        question.store().requireAllowed(new Transaction(List.of(), file.puts(), List.of()));
        try (GuardedSnapshot snapshot = question.store().snapshot()) {
            Optional<KeyRange> replaced = question.flag("replace") ? Optional.of(question.keys()) : Optional.empty();
            ImportPlan<KeyValue> difference = ImportDifference.of(file, snapshot, replaced);
            ValueReading values = ValueReading.cut();
            Rows items = Rows.main(difference.steps().stream().limit(ITEMS_MAX).map(step -> item(step, values)));
            return new Plan(
                    file.summary().format().toString(),
                    Json.ifNotZero(file.summary().linesSkipped()),
                    snapshot.revision(),
                    difference.count(Effect.CREATED),
                    difference.count(Effect.CHANGED),
                    difference.count(Effect.UNCHANGED),
                    replaced.map(_ -> difference.count(Effect.DELETED)),
                    replaced.isPresent() ? Optional.empty() : leftOver(question, difference, snapshot),
                    file.warnings(FileProblem::message),
                    file.warnings(FileProblem::details),
                    items);
        }
    }

    private static Optional<List<KeyName>> leftOver(Question question, ImportPlan<?> plan, GuardedSnapshot snapshot) {
        if (!question.mayStillRead(List.of(question.keys()))) {
            return Optional.empty();
        }
        List<Key> keys = new ArrayList<>();
        ImportDifference.visitLacking(
                plan, snapshot, question.keys(), stored -> keys.add(stored.key()) && keys.size() < LEFT_OVER_MAX);
        return Json.ifAny(keys.stream().map(KeyName::of));
    }

    private static Item item(Step<KeyValue> step, ValueReading values) {
        return new Item(
                KeyName.of(Key.of(step.key())),
                Json.word(step.effect()),
                step.value().map(ValueReading::beginning).orElse(null),
                step.stored().map(pair -> ShownEvent.of(pair, values::read)));
    }

    /// What an import has done.
    ///
    /// @param revision that of the change; empty if nothing was written (I5)
    private record Imported(
            Optional<Long> revision,
            long keys,
            String format,
            Optional<Long> deleted,
            Optional<List<String>> warnings) {
        static Imported of(ImportFile file, Commit commit, Optional<Long> deleted) {
            return new Imported(
                    commit.changed() ? Optional.of(commit.revision()) : Optional.empty(),
                    file.pairs().size(),
                    file.summary().format().toString(),
                    deleted,
                    file.warnings(FileProblem::message));
        }
    }

    static Object store(Question question) {
        ImportFile file = ImportFile.read(question);
        if (question.flag("replace")) {
            return replace(question, file);
        }
        List<Condition> conditions = new ArrayList<>();
        question.condition("unchanged_since").ifPresent(seen -> {
            long next = Math.max(seen, seen + 1); // Does not overflow.
            file.pairs()
                    .forEach(pair ->
                            conditions.add(Condition.on(Key.of(pair.key())).revision(Condition.Is.LESS, next)));
        });
        Commit commit = question.commit(new Transaction(conditions, file.puts(), List.of()));
        if (!commit.succeeded()) {
            throw FileProblem.of("KEY_WRITTEN", "nothing was imported, because a key of the file was written meanwhile")
                    .refusal(ErrorReason.CONFLICT);
        }
        return Imported.of(file, commit, Optional.empty());
    }

    private static void requireConfirmed(Question question, Optional<ImportPlan.Danger> danger) {
        if (!question.flag("yes") && danger.isPresent()) {
            String why = switch (danger.get()) {
                case NO_KEYS -> "the file has no keys, so replace deletes the whole folder";
                case NO_FOLDER -> "the prefix does not end with /, so replace also deletes in other folders";
                case PREFIX_TWICE -> "the keys of the file begin with the prefix already, and would get it twice";
            };
            throw Json.malformed(why + "; give yes=true if that is meant");
        }
    }

    private static Imported replace(Question question, ImportFile file) {
        question.requireNamedKeys();
        requireConfirmed(
                question, ImportPlan.Danger.of(question.prefix(), file.pairs().size()));
        ImportPlan<KeyValue> difference;
        long seen;
        try (GuardedSnapshot snapshot = question.store().snapshot()) {
            difference = ImportDifference.of(file, snapshot, Optional.of(question.keys()));
            seen = Math.min(
                    snapshot.revision(), question.condition("unchanged_since").orElse(Long.MAX_VALUE));
        }
        requireConfirmed(question, difference.danger(question.prefix()));
        Commit commit =
                question.commit(ImportDifference.replacing(difference, question.keys(), seen, file.nowMillis()));
        if (!commit.succeeded()) {
            throw FileProblem.of("FOLDER_WRITTEN", "nothing was imported, because the folder was written meanwhile")
                    .refusal(ErrorReason.CONFLICT);
        }
        return Imported.of(file, commit, Optional.of(difference.count(Effect.DELETED)));
    }
}
