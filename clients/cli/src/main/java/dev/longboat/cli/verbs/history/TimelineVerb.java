package dev.longboat.cli.verbs.history;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.internal.Activity;
import dev.longboat.cli.output.Bars;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.LargeChanges;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.PastTime;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient timeline`. Confined to the main thread.
@Command(
        name = "timeline",
        description = {
            "Show how much has changed and when, and which revisions changed many keys.",
            "lbclient undo can undo such a revision."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient timeline                            (the last day)",
            "  lbclient timeline config/ --from 7d --parts 7",
            "  lbclient timeline --from 'yesterday 14:00' --to 'yesterday 15:00'",
            "  lbclient timeline --from 30d --large -o csv  (who changed many keys at once)"
        })
public final class TimelineVerb implements Verb {
    private static final int BAR_WIDTH = 40;
    private static final Duration USUAL = Duration.ofDays(1);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "Only keys that start so; default all.")
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "The beginning, such as 7d, 'yesterday 14:03' or 2026-01-31; default a day before the end.")
    private String from = "";

    @Option(names = "--to", paramLabel = "TIME", description = "The end; default now.")
    private String to = "";

    @Option(names = "--parts", paramLabel = "N", description = "Into how many parts to divide the time; default 24.")
    private int parts = 24;

    @Option(
            names = "--large",
            description = "Only list large changes: for each part, the revision that changed the most keys, if it"
                    + " changed at least 5.")
    private boolean large;

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(parts < 1 || parts > 1000, "--parts: 1 to 1000, not %d", parts);
        ZonedDateTime now = ZonedDateTime.now(call.here().zone());
        Instant end = to.isEmpty() ? now.toInstant().plusSeconds(1) : PastTime.parse("--to", to, now);
        Instant begin = from.isEmpty() ? end.minus(USUAL) : PastTime.parse("--from", from, now);
        refuseIf(!begin.isBefore(end), "--from is a time before --to");
        Activity activity = call.client().survey().activity(call.prefix(prefix), begin, end, parts);
        if (large) {
            call.report().records(LargeChanges.rows(activity.large()));
        } else if (call.isTable()) {
            picture(call, activity, begin, end);
        } else {
            call.report().records(new Facts().flag("exact", activity.isExact()), rows(activity, begin, end, false));
        }
        call.stdout().flush();
        nameForgotten(call, call.prefix(prefix), begin);
        return ExitCode.OK;
    }

    private static void nameForgotten(Call call, KeyRange keys, Instant begin) {
        List<PrefixHorizon> shorter = call.source().forgottenAt(keys, 1);
        long first = shorter.isEmpty() ? 0 : firstRevision(call, begin);
        shorter.stream()
                .filter(it -> first != 0 && first < it.oldestRevision())
                .forEach(it -> sayWhereHistoryBegins(call, it));
    }

    static void sayWhereHistoryBegins(Call call, PrefixHorizon horizon) {
        call.say(
                "the history of '%s' begins with revision %d; its earlier changes cannot be undone, and may be left out here",
                ShownText.of(horizon.prefix()), horizon.oldestRevision());
    }

    /// Returns the revision of a time, or the next one that the store still has.
    private static long firstRevision(Call call, Instant time) {
        try {
            return call.client().findRevision(time).revision();
        } catch (LongboatException.InvalidRequest e) {
            return Long.parseLong(e.details().getOrDefault("oldest", e.details().getOrDefault("resumed", "1")));
        }
    }

    /// Returns a row for each part of the time.
    private static Records rows(Activity activity, Instant begin, Instant end, boolean hasBars) {
        List<Activity.Part> parts = activity.parts();
        long most = parts.stream()
                .mapToLong(part -> part.puts() + part.deletes())
                .max()
                .orElse(0);
        Records rows = hasBars
                ? new Records("parts", "time", "puts", "deletes", "changes")
                : new Records("parts", "time", "puts", "deletes");
        for (int i = 0; i < parts.size(); i++) {
            Activity.Part part = parts.get(i);
            Instant time = begin.plusMillis(Duration.between(begin, end).toMillis() * i / parts.size());
            rows.rowOfFirst(
                    time, part.puts(), part.deletes(), Bars.lying(part.puts() + part.deletes(), most, BAR_WIDTH));
        }
        return rows;
    }

    /// Draws a bar for each part of the time. Below stand the changes of many keys.
    private static void picture(Call call, Activity activity, Instant begin, Instant end) throws IOException {
        call.report().records(rows(activity, begin, end, true));
        if (!activity.isExact()) {
            call.say("there are too many changes to count; these numbers are estimated");
        }
        if (!activity.large().isEmpty()) {
            call.stdout().line("");
            call.report().records(LargeChanges.rows(activity.large()));
        }
    }
}
