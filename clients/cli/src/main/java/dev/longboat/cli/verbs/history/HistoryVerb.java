package dev.longboat.cli.verbs.history;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.requireLimit;
import static dev.longboat.cli.process.UsageException.requireRevisionOrZero;

import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.View;
import dev.longboat.cli.output.Detail;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.GapNotice;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.cli.verbs.options.ViewOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient history`. Confined to the main thread.
@Command(
        name = "history",
        description = {
            "List what happened to a key, newest first: every version that is kept, and deletes.",
            "For many keys, list their changes, with the number that undo takes, and with who made them and why."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient history user/7",
            "  lbclient history --prefix user/",
            "  lbclient history --all --limit 100",
            "  lbclient history user/7 --limit 5 -o json",
            "  lbclient history user/7 --by ada       (what ada did)",
            "  lbclient history user/7 --as-of 1d     (what was known of it a day ago)"
        })
public final class HistoryVerb implements Verb {
    private static final int CHANGES_DEFAULT = 20;

    @Mixin
    private KeyChoice keys = new KeyChoice();

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The most rows, or 0 for all; default all versions of a key, and 20 changes of many keys.")
    private @Nullable Integer most;

    @Option(names = "--before", paramLabel = "N", description = "For many keys: only the changes with a lower number.")
    private long before;

    @Option(
            names = "--by",
            paramLabel = "NAME",
            description = "Only what this user did, or what was done for this person.")
    private String by = "";

    @Option(names = "--keys-only", description = "Leave the values out.")
    private boolean keysOnly;

    @Override
    public boolean isLocal() {
        return backup.isGiven();
    }

    @Override
    public boolean takesAll() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        requireLimit(most);
        requireRevisionOrZero("--before", before);
        KeyRange range = keys.keys(call);
        Optional<Key> one = keys.key(call);
        refuseArgument(one.isPresent() && before > 0, "KEY", "--before");
        return backup.read(
                call,
                past,
                List.of(range),
                reading -> one.isPresent()
                        ? versions(reading, one.get(), Objects.requireNonNullElse(most, 0))
                        : changes(reading, range));
    }

    private ExitCode changes(Call call, KeyRange range) throws IOException {
        long revision = past.view(call).revision();
        call.source().forgottenAt(range, 1).forEach(it -> TimelineVerb.sayWhereHistoryBegins(call, it));
        return new ChangeLog(call, Objects.requireNonNullElse(most, CHANGES_DEFAULT), by).list(range, before, revision);
    }

    private ExitCode versions(Call call, Key asked, int limit) throws IOException {
        View view = past.view(call);
        HistoryQuery query = HistoryQuery.of(asked).in(view).limit(by.isEmpty() ? limit : 0);
        query = keysOnly ? query.withoutValues() : query;
        HistoryPage page = call.source().history(query);
        call.source().forgottenAt(KeyRange.only(asked), 1).forEach(it -> TimelineVerb.sayWhereHistoryBegins(call, it));
        if (page.events().isEmpty()) {
            new GapNotice(call).across(KeyRange.only(asked), 0, view.revision());
            return call.notFound(asked);
        }
        Report.Rows rows = call.report().rows(keysOnly, Detail.NOTED);
        KeyNotes notes = new KeyNotes(call.source(), asked);
        long oldest = 0;
        long rowsMax = limit == 0 ? Long.MAX_VALUE : limit;
        long left = rowsMax;
        while (true) {
            for (KeyEvent event : page.events()) {
                Note note = left == 0 ? Note.NONE : notes.at(event.revision());
                if (left == 0 || !(by.isEmpty() || by.equals(author(event)) || by.equals(note.onBehalfOf()))) {
                    continue;
                }
                left--;
                oldest = event.revision();
                switch (event) {
                    case KeyEvent.Put written ->
                        rows.row(keysOnly ? written.pair() : call.report().complete(written.pair()), note);
                    case KeyEvent.Deleted ended -> rows.ended(ended, note);
                }
            }
            if (!page.more() || left <= 0) {
                break;
            }
            query = query.before(page.events().getLast()).limit(by.isEmpty() ? (int) Math.min(left, 1000) : 0);
            page = call.source().history(query);
        }
        rows.end();
        new GapNotice(call).across(KeyRange.only(asked), left == 0 ? oldest - 1 : 0, view.revision());
        if (call.isTable() && view.equals(View.NEWEST) && !backup.isGiven()) {
            new ConflictTable(call.client().sites().conflictsOf(asked)).showLosers(call, by, rowsMax, keysOnly);
        }
        if (!by.isEmpty() && left == rowsMax) {
            return call.fail(ExitCode.NOT_FOUND, "%s did nothing to this key, as far back as its history is kept", by);
        }
        return ExitCode.OK;
    }

    private static String author(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Put written -> written.pair().version().author();
            case KeyEvent.Deleted ended -> ended.author();
        };
    }
}
