package dev.longboat.cli.verbs.history;

import dev.longboat.api.KeyRange;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Revisions;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Lists the changes of many keys, newest first. Confined to the main thread.
///
/// @param limit the most changes; 0 for all
/// @param by only the changes that were made by or for this name; empty for all
record ChangeLog(Call call, int limit, String by) {
    private static final int PAGE_CHANGES = LogQuery.LIMIT_MAX;

    /// @param before only changes with a lower number; 0 for all
    /// @param revision the moment of the view; 0 for the newest
    ExitCode list(KeyRange keys, long before, long revision) throws IOException {
        long left = limit == 0 ? Long.MAX_VALUE : limit;
        long listed = 0;
        Optional<LogQuery> next = Optional.of(new LogQuery(keys, before, revision, PAGE_CHANGES));
        while (next.isPresent() && listed < left) {
            LogQuery query = next.get();
            int most = by.isEmpty() ? (int) Math.min(PAGE_CHANGES, left - listed) : PAGE_CHANGES;
            LogPage page = call.source()
                    .log(query.limit(most))
                    .orElseThrow(() -> new UsageException("this source records no changes; name one KEY"));
            List<LogEntry> wanted =
                    page.entries().stream().filter(this::isWanted).toList();
            List<LogEntry> shown = wanted.subList(0, (int) Math.min(wanted.size(), left - listed));
            next = shown.size() < wanted.size() ? Optional.of(after(query, page, shown.getLast())) : page.next();
            listed += shown.size();
            call.report().page(rows(shown), next.isEmpty() || listed == left);
        }
        call.stdout().flush();
        if (next.isPresent()) {
            LogQuery rest = next.get();
            call.say(
                    "for older changes, add %s",
                    "--before " + rest.before() + (rest.revision() == 0 ? "" : " --rev " + rest.revision()));
        } else if (listed == 0) {
            return call.fail(ExitCode.NOT_FOUND, "not found: the history has no such change of these keys");
        }
        return ExitCode.OK;
    }

    /// Returns the query that goes on within a page. An older change may have ended later.
    private static LogQuery after(LogQuery query, LogPage page, LogEntry last) {
        long end = page.entries().stream()
                .filter(it -> it.change() < last.change())
                .mapToLong(LogEntry::revision)
                .max()
                .orElse(0);
        end = Math.max(end, page.next().map(LogQuery::revision).orElse(0L));
        return query.before(last.change()).at(end > last.change() ? end : 0);
    }

    private boolean isWanted(LogEntry entry) {
        return by.isEmpty() || by.equals(entry.author()) || by.equals(entry.onBehalfOf());
    }

    /// A table names the last revision only of a change that took several.
    private Records rows(List<LogEntry> entries) {
        Records rows = new Records(
                "changes",
                "change",
                "last_revision",
                "time",
                "author",
                "on_behalf_of",
                "added",
                "changed",
                "deleted",
                "undoes",
                "reverts_to",
                "message");
        for (LogEntry it : entries) {
            rows.row(
                    it.change(),
                    call.isTable() && it.revision() == it.change() ? "" : it.revision(),
                    it.time(),
                    it.author(),
                    it.onBehalfOf(),
                    it.added(),
                    it.changed(),
                    it.deleted(),
                    it.undoes().map(Revisions::toString).orElse(""),
                    it.revertsTo() > 0 ? it.revertsTo() : "",
                    it.message());
        }
        return rows;
    }
}
