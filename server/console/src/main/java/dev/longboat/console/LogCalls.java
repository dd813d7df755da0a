package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Difference;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Revisions;
import dev.longboat.survey.LastAction;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Answers who has changed a folder and why, and what differs between two moments. Immutable; holds
/// no state.
final class LogCalls {
    private static final int CHANGES = 50;

    /// So many fit into an answer, whatever their messages are.
    private static final int CHANGES_MAX = 200;

    private static final int DIFFERENCES = 200;

    /// Where a log goes on: the `before` and the `revision` of its query.
    private static final Pattern LOG_PLACE = Pattern.compile("(\\d{1,18})\\.(\\d{1,18})");

    /// Where a diff goes on: its second revision, and a key as a [Question#token].
    private static final Pattern DIFF_PLACE = Pattern.compile("(\\d{1,18})\\.((?:[\\w-]{4})*+(?:[\\w-]{2,3})?)");

    private LogCalls() {}

    /// A [LogEntry] in a document.
    private record Change(
            long change,
            long revision,
            long stampMs,
            Optional<String> by,
            Optional<String> onBehalfOf,
            Optional<String> message,
            Optional<String> undoes,
            Optional<Long> revertsTo,
            long added,
            long changed,
            long deleted) {
        static Change of(LogEntry entry) {
            return new Change(
                    entry.change(),
                    entry.revision(),
                    entry.time().toEpochMilli(),
                    Json.ifText(entry.author()),
                    Json.ifText(entry.onBehalfOf()),
                    Json.ifText(entry.message()),
                    entry.undoes().map(Revisions::toString),
                    Json.ifNotZero(entry.revertsTo()),
                    entry.added(),
                    entry.changed(),
                    entry.deleted());
        }
    }

    private record Log(List<Change> changes, Optional<String> next) {}

    static Object log(Question question) {
        int limit = (int) question.number("limit", CHANGES, 1, CHANGES_MAX);
        Optional<Matcher> place = place(question, LOG_PLACE);
        KeyRange keys = question.keys();
        long before = place.map(it -> Long.parseLong(it.group(1)))
                .orElseGet(() -> question.number("before", 0, 0, Long.MAX_VALUE));
        long revision = place.map(it -> Long.parseLong(it.group(2))).orElseGet(() -> revision(question));
        LogPage page = question.store().log(new LogQuery(keys, before, revision, limit));
        return new Log(
                page.entries().stream().map(Change::of).toList(),
                page.next().map(next -> next.before() + "." + next.revision()));
    }

    private static long revision(Question question) {
        long at = question.at();
        return at == 0 ? question.store().revision() : at;
    }

    private static Optional<Matcher> place(Question question, Pattern form) {
        Optional<Matcher> place = question.text("from").map(form::matcher);
        Json.refuseIf(place.isPresent() && !place.get().matches(), "from must be the next of the page before");
        return place;
    }

    /// What was done last to some keys; both are empty if the store knows of nothing.
    ///
    /// @param before the revision before all of it, or else the oldest that can be read
    private record Last(Optional<Change> last, Optional<Long> before) {}

    static Object last(Question question) {
        GuardedStore store = question.store();
        Optional<LogEntry> last = LastAction.of(store, question.keys(), revision(question));
        return new Last(last.map(Change::of), last.map(it -> Math.max(store.oldestRevision(), it.change() - 1)));
    }

    /// A key that differs.
    ///
    /// @param kind `created`, `changed` or `deleted`
    private record Item(
            @JsonUnwrapped KeyName name, String kind, Optional<ShownEvent> before, Optional<ShownEvent> after) {
        static Item of(Difference it, ValueReading values) {
            return new Item(
                    KeyName.of(it.key()),
                    it.before().isEmpty() ? "created" : it.after().isEmpty() ? "deleted" : "changed",
                    it.before().map(pair -> ShownEvent.of(pair, values::read)),
                    it.after().map(pair -> ShownEvent.of(pair, values::read)));
        }
    }

    /// @param revision the second of the two revisions, or the last one of the change
    private record Diff(long revision, Rows items, Optional<String> next) {}

    static Object diff(Question question) {
        DiffQuery whole = asked(question).limit((int) question.number("limit", DIFFERENCES, 1, DiffQuery.LIMIT_MAX));
        DiffPage page = question.store()
                .diff(place(question, DIFF_PLACE)
                        .map(place -> whole.startingAt(
                                Key.of(Base64.getUrlDecoder().decode(place.group(2))), Long.parseLong(place.group(1))))
                        .orElse(whole));
        List<Difference> found = page.differences();
        ValueReading values = ValueReading.whole();
        Rows items = Rows.main(found.stream().map(it -> Item.of(it, values)));
        Optional<Key> next = items.size() == found.size()
                ? page.next().map(rest -> Key.of(rest.keys().first()))
                : Optional.of(found.get(items.size()).key());
        return new Diff(page.revision(), items, next.map(key -> page.revision() + "." + Question.token(key)));
    }

    private static DiffQuery asked(Question question) {
        Optional<String> since = question.text("since");
        Json.refuseIf(
                since.isPresent() == question.has("change") || (since.isEmpty() && question.has("at")),
                "give either change, or since and perhaps at");
        return since.isPresent()
                ? DiffQuery.between(question.keys(), question.revision(since.get()), question.at())
                : DiffQuery.ofChange(question.keys(), question.number("change", 0, 1, Long.MAX_VALUE));
    }

    private record Erased(boolean erased) {}

    static Object eraseMessage(Question question) {
        return new Erased(question.store().eraseMessage(question.number("change", 0, 1, Long.MAX_VALUE)));
    }
}
