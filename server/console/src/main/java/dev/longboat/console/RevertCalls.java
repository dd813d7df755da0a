package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.survey.Previews;
import java.util.List;
import java.util.Optional;

/// Brings keys back to what they were, and first tells what that would do. Safe for concurrent use.
record RevertCalls(CommitTimes times) {
    private static final int ITEMS_MAX = 1000;

    /// What a revert would do.
    ///
    /// @param revision the revision to which it goes back
    /// @param atRevision the revision at which the keys were read. With it as `unchanged_since`, a
    ///     revert does exactly this, or nothing
    /// @param created how many keys would exist again
    /// @param changed how many keys would have another value again
    /// @param deleted how many keys would be deleted
    /// @param unknown how many keys would be left alone, because it is forgotten what they were
    /// @param unknownKeys the first of these keys
    /// @param items the first of the keys that would change
    private record Plan(
            long revision,
            long atRevision,
            Optional<Long> stampMs,
            long created,
            long changed,
            long deleted,
            long unknown,
            Rows unknownKeys,
            Rows items,
            Optional<List<PrefixName>> leftOut) {}

    /// A key that would change.
    ///
    /// @param kind `created`, `changed` or `deleted`
    record Item(@JsonUnwrapped KeyName name, String kind, Optional<ShownEvent> now, Optional<ShownEvent> after) {}

    Object plan(Question question) {
        Revert revert = wish(question);
        LeftOut out = LeftOut.ifAsked(question, revert.revision());
        RevertPreview preview = Previews.ofRevert(question.store(), revert.without(out.prefixes()), ITEMS_MAX);
        Reverted counts = preview.counts();
        ValueReading values = ValueReading.whole();
        Rows items = Rows.main();
        boolean _ = preview.items().stream().map(item -> item(item, values)).allMatch(items::add);
        return new Plan(
                revert.revision(),
                counts.revision(),
                times.of(question.store(), revert.revision()),
                counts.created(),
                counts.changed(),
                counts.deleted(),
                counts.unknown(),
                Rows.names(counts.unknownKeys()),
                items,
                out.shown());
    }

    static Item item(RevertPreview.Item item, ValueReading values) {
        return new Item(
                KeyName.of(item.key()),
                item.now().isEmpty() ? "created" : item.after().isEmpty() ? "deleted" : "changed",
                item.now().map(pair -> ShownEvent.of(pair, values::read)),
                item.after().map(pair -> ShownEvent.of(pair, values::read)));
    }

    static Revert wish(Question question) {
        long revision = question.exactAt();
        if (revision == 0) {
            throw Json.malformed("at is missing: say to which moment the keys are to go back");
        }
        long seen = question.condition("unchanged_since").orElse(0);
        return new Revert(question.keys(), revision, question.flag("keep_newer"), seen);
    }

    /// What a revert has done.
    ///
    /// @param revision that of the change; empty if nothing changed, so that nobody can undo the
    ///     change of somebody else
    /// @param keys how many keys were changed
    private record Done(
            Optional<Long> revision,
            long keys,
            long created,
            long changed,
            long deleted,
            long unknown,
            Rows unknownKeys,
            Optional<List<PrefixName>> leftOut) {}

    static Object revert(Question question) {
        question.requireNamedKeys();
        Revert revert = wish(question);
        LeftOut out = LeftOut.ifAsked(question, revert.revision());
        Reverted reverted = question.store().revert(revert.without(out.prefixes()));
        return new Done(
                made(reverted.revision()),
                reverted.keys(),
                reverted.created(),
                reverted.changed(),
                reverted.deleted(),
                reverted.unknown(),
                Rows.names(reverted.unknownKeys()),
                out.shown());
    }

    /// Returns the revision of a change; empty if nothing has changed.
    private static Optional<Long> made(long revision) {
        return revision == 0 ? Optional.empty() : Optional.of(revision);
    }

    /// What an undo has done.
    ///
    /// @param revision that of the undo; empty if nothing changed
    /// @param keys how many keys are again what they were
    /// @param left how many keys were left alone
    /// @param leftKeys the first of these keys
    private record Back(
            Optional<Long> revision, long keys, long left, Rows leftKeys, Optional<List<PrefixName>> leftOut) {}

    static Object undo(Question question) {
        question.requireNoEmptyPrefix();
        LeftOut out = LeftOut.ifAsked(question, revisions(question).first() - 1);
        Undone undone = question.store().undos().run(new Undo(revisions(question), question.keys(), out.prefixes()));
        return new Back(
                made(undone.revision()), undone.keys(), undone.left(), Rows.names(undone.leftKeys()), out.shown());
    }

    /// What an undo would do, as in [Back], with the first of the keys that would change.
    private record UndoPlan(long keys, long left, Rows leftKeys, Rows items, Optional<List<PrefixName>> leftOut) {}

    static Object undoPlan(Question question) {
        LeftOut out = LeftOut.ifAsked(question, revisions(question).first() - 1);
        UndoPreview preview = Previews.ofUndo(
                question.store(), new Undo(revisions(question), question.keys(), out.prefixes()), ITEMS_MAX);
        ValueReading values = ValueReading.whole();
        Rows items = Rows.main();
        boolean _ = preview.items().stream().map(item -> item(item, values)).allMatch(items::add);
        Undone counts = preview.counts();
        return new UndoPlan(counts.keys(), counts.left(), Rows.names(counts.leftKeys()), items, out.shown());
    }

    static Revisions revisions(Question question) {
        if (question.has("revision") && question.has("revisions")) {
            throw Json.malformed("give revision or revisions, not both");
        }
        return question.text("revisions")
                .map(Revisions::parse)
                .orElseGet(() -> Revisions.of(question.number("revision", 0, 1, Long.MAX_VALUE)));
    }
}
