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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Brings keys back to what they were, and first tells what that would do. Safe for concurrent use.
record RevertCalls(CommitTimes times) {
    private static final int ITEMS_MAX = 1000;

    /// Matches what may be one number with its thousands set apart, or several.
    private static final Pattern GROUPED = Pattern.compile("(?<![\\d,])\\d{1,3}(?:,\\d{3}){1,5}(?![\\d,])");

    /// What a revert would do.
    ///
    /// @param revision the revision to which it goes back
    /// @param atRevision the revision at which the keys were read. With it as `unchanged_since`, a
    ///     revert does exactly this, or nothing
    /// @param items the first of the keys that would change
    private record Plan(
            long revision,
            long atRevision,
            Optional<Long> stampMs,
            @JsonUnwrapped Counts counts,
            Rows items,
            Optional<List<PrefixName>> leftOut) {}

    /// How many keys a revert changes, or would change.
    ///
    /// @param created how many keys exist again
    /// @param changed how many keys have another value again
    /// @param unknown how many keys are left alone
    /// @param unknownKeys the first of these keys
    private record Counts(
            long created,
            long changed,
            long deleted,
            long unknown,
            Rows unknownKeys,
            Optional<ShownLeftAlone> leftAlone) {
        static Counts of(Reverted it) {
            return new Counts(
                    it.created(),
                    it.changed(),
                    it.deleted(),
                    it.unknown(),
                    Rows.names(it.unknownKeys()),
                    ShownLeftAlone.of(it.leftAlone()));
        }
    }

    /// A key that would change.
    ///
    /// @param kind `created`, `changed` or `deleted`
    private record Item(
            @JsonUnwrapped KeyName name, String kind, Optional<ShownEvent> now, Optional<ShownEvent> after) {}

    Object plan(Question question) {
        Revert revert = wish(question);
        LeftOut out = LeftOut.ifAsked(question, revert.revision());
        RevertPreview preview = Previews.ofRevert(question.store(), revert.without(out.prefixes()), ITEMS_MAX);
        Reverted counts = preview.counts();
        Rows items = items(preview.items().stream());
        Optional<Long> stampMs = times.of(question.store(), revert.revision());
        return new Plan(revert.revision(), counts.revision(), stampMs, Counts.of(counts), items, out.shown());
    }

    static Rows items(Stream<RevertPreview.Item> items) {
        ValueReading values = ValueReading.whole();
        return Rows.main(items.map(item -> new Item(
                KeyName.of(item.key()),
                item.now().isEmpty() ? "created" : item.after().isEmpty() ? "deleted" : "changed",
                item.now().map(pair -> ShownEvent.of(pair, values::read)),
                item.after().map(pair -> ShownEvent.of(pair, values::read)))));
    }

    static Revert wish(Question question) {
        long revision = question.exactAt();
        Json.refuseIf(revision == 0, "at is missing: say to which moment the keys are to go back");
        long seen = question.condition("unchanged_since").orElse(0);
        return new Revert(question.keys(), revision, question.flag("keep_newer"), seen);
    }

    /// What a revert has done.
    ///
    /// @param change the number that undoes it; empty if nothing changed, so that nobody can undo
    ///     the change of somebody else
    /// @param revision the last of its revisions
    /// @param keys how many keys were changed
    private record Done(
            Optional<Long> change,
            Optional<Long> revision,
            long keys,
            @JsonUnwrapped Counts counts,
            Optional<List<PrefixName>> leftOut) {}

    static Object revert(Question question) {
        question.requireNamedKeys();
        Revert revert = wish(question);
        LeftOut out = LeftOut.ifAsked(question, revert.revision());
        Reverted reverted = question.store().revert(revert.without(out.prefixes()));
        Optional<Long> change = number(question, reverted.change(), reverted.revision());
        return new Done(change, Json.ifNotZero(reverted.revision()), reverted.keys(), Counts.of(reverted), out.shown());
    }

    /// Returns the number that takes all of a change back. While a cluster has an older node,
    /// several revisions are not joined, and have no such number.
    private static Optional<Long> number(Question question, long change, long last) {
        return Json.ifNotZero(change)
                .filter(_ -> change == last || question.store().undos().keepsNotes());
    }

    /// What an undo has done.
    ///
    /// @param change the number that takes the undo back; empty if nothing changed
    /// @param revision the last of its revisions
    /// @param keys how many keys were changed back
    /// @param left how many keys were left alone
    /// @param leftKeys the first of these keys
    private record Back(
            Optional<Long> change,
            Optional<Long> revision,
            long keys,
            long left,
            Rows leftKeys,
            Optional<ShownLeftAlone> leftAlone,
            Optional<List<PrefixName>> leftOut) {}

    static Object undo(Question question) {
        question.requireNoEmptyPrefix();
        Revisions revisions = revisions(question);
        LeftOut out = LeftOut.ifAsked(question, revisions.first() - 1);
        Undo undo = Undo.of(revisions).within(question.keys()).without(out.prefixes());
        Undone undone = question.store().undos().run(question.flag("skip_conflicts") ? undo.skippingConflicts() : undo);
        return new Back(
                number(question, undone.change(), undone.revision()),
                Json.ifNotZero(undone.revision()),
                undone.keys(),
                undone.left(),
                Rows.names(undone.leftKeys()),
                ShownLeftAlone.of(undone.leftAlone()),
                out.shown());
    }

    /// What an undo would do, as in [Back], with the first of the keys that would change.
    ///
    /// @param conflicts how many keys refuse it, unless they are skipped
    private record UndoPlan(
            long keys,
            long conflicts,
            long left,
            Rows leftKeys,
            Optional<ShownLeftAlone> leftAlone,
            Rows items,
            Optional<List<PrefixName>> leftOut) {}

    static Object undoPlan(Question question) {
        Revisions revisions = revisions(question);
        LeftOut out = LeftOut.ifAsked(question, revisions.first() - 1);
        UndoPreview preview = Previews.ofUndo(
                question.store(), Undo.of(revisions).within(question.keys()).without(out.prefixes()), ITEMS_MAX);
        Rows items = items(preview.items().stream());
        Undone counts = preview.counts();
        return new UndoPlan(
                counts.keys(),
                counts.leftAlone().conflicts(),
                counts.left(),
                Rows.names(counts.leftKeys()),
                ShownLeftAlone.of(counts.leftAlone()),
                items,
                out.shown());
    }

    static Revisions revisions(Question question) {
        if (Stream.of("change", "revision", "revisions").filter(question::has).count() > 1) {
            throw Json.malformed("give change, revision or revisions, not both");
        }
        Optional<String> text = question.text("revisions");
        if (text.isEmpty()) {
            return Revisions.of(question.number(question.has("change") ? "change" : "revision", 0, 1, Long.MAX_VALUE));
        }
        GROUPED.matcher(text.get()).results().map(MatchResult::group).forEach(digits -> {
            long asOne = Long.parseLong(digits.replace(",", ""));
            if (digits.contains(",0") || asOne <= question.store().revision()) {
                throw FileProblem.of(
                                "REVISIONS_AMBIGUOUS",
                                "%s is ambiguous; write %s for one revision, or a space after each comma for several",
                                digits,
                                asOne)
                        .malformed();
            }
        });
        return Revisions.parse(text.get());
    }
}
