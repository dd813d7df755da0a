package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.requireLimit;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.output.Detail;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.FreshnessOption;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import java.io.IOException;
import java.util.Iterator;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A verb that lists pairs: its options, and the listing itself. Confined to the main thread.
abstract class ListVerb implements Verb {
    @Option(names = "--limit", paramLabel = "N", description = "The most pairs; default all.")
    private long limit;

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private SkipOption skip = new SkipOption();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Mixin
    private FreshnessOption fresh = new FreshnessOption();

    @Option(names = "--reverse", description = "From the last key down.")
    private boolean reverse;

    @Option(names = "--keys-only", description = "Leave the values out.")
    private boolean keysOnly;

    @Option(names = "--count", description = "Only the number of keys; --limit does not apply.")
    private boolean count;

    @Option(names = "--long", description = "Also say when each version was written, and by whom.")
    private boolean detailed;

    @Override
    public boolean isLocal() {
        return backup.isGiven();
    }

    /// Lists or counts the pairs.
    ///
    /// @param hasNoValues whether values are left out even without `--keys-only`
    ExitCode list(Call call, KeyRange selector, boolean hasNoValues) throws IOException {
        requireLimit(limit);
        return skip.list(call, backup, past, selector, reading -> read(reading, selector, hasNoValues || keysOnly));
    }

    private ExitCode read(Call whole, KeyRange selector, boolean withoutValues) throws IOException {
        View view = skip.applyTo(past.view(whole));
        return skip.read(whole, selector, view.revision(), kept -> read(kept, selector, view, withoutValues));
    }

    private ExitCode read(Call call, KeyRange selector, View view, boolean withoutValues) throws IOException {
        RangeQuery query = RangeQuery.of(selector)
                .in(view)
                .limit(limit)
                .valueBytesMax(call.report().valueBytesMax());
        query = reverse ? query.reversed() : query;
        query = withoutValues ? query.withoutValues() : query;
        if (count) {
            call.report().count(fresh.apply(call).source().count(query));
            return ExitCode.OK;
        }
        write(fresh.apply(call), query, withoutValues, detailed ? Detail.LONG : Detail.PLAIN);
        return ExitCode.OK;
    }

    /// Writes the pairs while they arrive.
    static void write(Call call, RangeQuery query, boolean withoutValues, Detail detail) throws IOException {
        try (Stream<KeyValue> range = call.source().range(query)) {
            Iterator<KeyValue> pairs = range.iterator();
            boolean more = pairs.hasNext(); // If the server refuses, nothing is written.
            Report.Rows rows = call.report().rows(withoutValues, detail);
            for (; more; more = pairs.hasNext()) {
                rows.row(pairs.next());
            }
            rows.end();
        }
    }
}
