package dev.longboat.cli.verbs.history;

import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.output.Detail;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.GapNotice;
import dev.longboat.cli.verbs.options.ViewOptions;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient history`. Confined to the main thread.
@Command(
        name = "history",
        description = "List what happened to a key, newest first: every version that is kept, and deletes.",
        footer = {
            "",
            "Examples:",
            "  lbclient history user/7",
            "  lbclient history user/7 --limit 5 -o json",
            "  lbclient history user/7 --by ada       (what ada did)",
            "  lbclient history user/7 --as-of 1d     (what was known of it a day ago)"
        })
public final class HistoryVerb implements Verb {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Option(names = "--limit", paramLabel = "N", description = "The most events; default all.")
    private int limit;

    @Option(names = "--by", paramLabel = "NAME", description = "Only what this user did.")
    private String by = "";

    @Option(names = "--keys-only", description = "Leave the values out.")
    private boolean keysOnly;

    @Override
    public Target target(GlobalOptions options) {
        return backup.target(options);
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        if (limit < 0) {
            throw new UsageException("--limit: a limit is never negative: %d", limit);
        }
        return backup.read(call, past, List.of(KeyRange.only(call.key(key))), this::list);
    }

    private ExitCode list(Call call) throws IOException {
        Key asked = call.key(key);
        View view = past.view(call);
        HistoryQuery query = HistoryQuery.of(asked).in(view).limit(by.isEmpty() ? limit : 0);
        query = keysOnly ? query.withoutValues() : query;
        HistoryPage page = call.source().history(query);
        call.source().forgottenAt(KeyRange.only(asked), 1).forEach(it -> TimelineVerb.sayWhereHistoryBegins(call, it));
        if (page.events().isEmpty()) {
            new GapNotice(call).across(KeyRange.only(asked), 0, view.revision());
            return call.notFound(asked);
        }
        Report.Rows rows = call.report().rows(keysOnly, Detail.LONG);
        long oldest = 0;
        long left = limit == 0 ? Long.MAX_VALUE : limit;
        while (true) {
            for (KeyEvent event : page.events()) {
                if (left == 0 || !(by.isEmpty() || by.equals(author(event)))) {
                    continue;
                }
                left--;
                oldest = event.revision();
                switch (event) {
                    case KeyEvent.Put written ->
                        rows.row(keysOnly ? written.pair() : call.report().complete(written.pair()));
                    case KeyEvent.Deleted ended -> rows.ended(ended);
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
        if (call.format() == OutputFormat.table && view.equals(View.NEWEST) && !backup.isGiven()) {
            new ConflictTable(call.client().sites().conflictsOf(asked))
                    .showLosers(call, by, limit == 0 ? Long.MAX_VALUE : limit, keysOnly);
        }
        if (!by.isEmpty() && left == (limit == 0 ? Long.MAX_VALUE : limit)) {
            call.say("%s did nothing to this key, as far back as its history is kept", by);
            return ExitCode.NOT_FOUND;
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
