package dev.longboat.cli.verbs.options;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireRevision;
import static dev.longboat.cli.process.UsageException.requireRevisionOrZero;

import dev.longboat.api.PointInTime;
import dev.longboat.api.View;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.RunState;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that let a read see the past, by revision or by time. Confined to the main thread.
public final class ViewOptions implements RunState {
    @Option(
            names = {"--rev", "--at-rev"},
            paramLabel = "N",
            description = "Read the store as it was at this revision.")
    private @Nullable Long revision;

    @Option(
            names = "--as-of",
            paramLabel = "TIME",
            description = "Read the store as it was then: this long ago, such as 90s, 5m, 2h or 3d, or a time such as"
                    + " yesterday, 'yesterday 14:03' or 2026-01-31T12:00:00Z.")
    private @Nullable String asOf;

    /// What `asOf` meant when it was first needed, which may be a long download ago.
    private @Nullable Instant time;

    private boolean isChecked;
    private boolean isTimeChecked;
    private boolean isCoarseNoted;
    private boolean mustBeExact;

    @Override
    public void reset() {
        time = null;
        isChecked = false;
        isTimeChecked = false;
        isCoarseNoted = false;
        mustBeExact = false;
    }

    /// Returns the view for a revision given on the command line, where 0 means the newest.
    public static View at(long revision) {
        requireRevisionOrZero("--rev", revision);
        return revision == 0 ? View.NEWEST : View.at(revision);
    }

    /// Returns whether one of the options was given.
    public boolean isGiven() {
        return revision != null || asOf != null;
    }

    /// Returns the chosen view. If a time was given, asks the source for its revision at that time.
    /// Warns once if that lies in a gap or an outage of a live copy.
    public View view(Call call) {
        View view = quietView(call);
        if (isGiven() && !isChecked) {
            isChecked = true;
            new GapNotice(call).at(view.revision(), time(call));
        }
        return view;
    }

    /// Like [#view], for a verb that says itself which gaps it reads across.
    public View quietView(Call call) {
        boolean isFirst = !isTimeChecked;
        View view = uncheckedView(call);
        if (isFirst) {
            time(call).ifPresent(it -> new GapNotice(call).ofOutage(it, view.revision()));
        }
        return view;
    }

    /// Like [#quietView], for a plan that checks itself whether its time lies in an outage.
    public View uncheckedView(Call call) {
        isTimeChecked = true;
        long named = revision();
        if (asOf != null) {
            call.requireTimes("--as-of");
        }
        Optional<PointInTime> found = time(call).map(call.source()::findRevision);
        found.filter(it -> !it.isExact()).ifPresent(it -> noteCoarse(call, it));
        return View.at(found.map(PointInTime::revision).orElse(named));
    }

    /// Has a time refused from now on if it may mean several revisions, because keys will be
    /// written by it.
    public void requireExact() {
        mustBeExact = true;
    }

    private void noteCoarse(Call call, PointInTime found) {
        if (mustBeExact) {
            var _ = found.exactRevision();
        } else if (!isCoarseNoted) {
            isCoarseNoted = true;
            call.say(
                    "the store has only coarse times of that moment, so this reads revision %d, as of %s",
                    found.revision(), found.time().toString());
        }
    }

    /// Returns the revision that was given, or 0.
    long revision() {
        refuseIf(revision != null && asOf != null, "give either --rev or --as-of, not both");
        requireRevision("--rev", revision);
        return revision == null ? 0 : revision;
    }

    public Optional<Instant> time(Call call) {
        if (time == null && asOf != null) {
            time = PastTime.parse(call, "--as-of", asOf);
        }
        return Optional.ofNullable(time);
    }
}
