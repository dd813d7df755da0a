package dev.longboat.cli.verbs.kube;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireRevision;

import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.RunState;
import dev.longboat.cli.verbs.options.PastTime;
import dev.longboat.kube.Gaps;
import dev.longboat.kube.KubeException;
import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.Outages;
import dev.longboat.kube.Reach;
import dev.longboat.kube.Selection;
import dev.longboat.kube.Span;
import dev.longboat.kube.Storage;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say which changes are meant. Confined to the main thread.
final class SpanOptions implements RunState {
    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "How far to look back; default 1h, but none for undo.")
    private @Nullable String since;

    @Option(names = "--after-rev", paramLabel = "N", description = "Only the changes after this revision.")
    private @Nullable Long after;

    @Option(names = "--until", paramLabel = "TIME", description = "undo: when the span ends; default now.")
    private @Nullable String until;

    @Option(names = "--until-rev", paramLabel = "N", description = "undo: the last revision of the span.")
    private @Nullable Long untilRevision;

    @Option(names = "--burst", paramLabel = "ID", description = "undo: a burst, as changes lists it.")
    private @Nullable String burst;

    @Option(names = "--deleted-only", description = "undo: bring deleted objects back, and revert no edit.")
    private boolean isDeletedOnly;

    @Option(names = "--revert-secrets", description = "undo: also revert the edits of Secrets that are not named.")
    private boolean revertsSecrets;

    /// What each time meant when it was first needed, so that it stays that of its revision.
    private final Map<String, Instant> times = new HashMap<>();

    @Override
    public void reset() {
        times.clear();
    }

    /// Fails if the options contradict each other, or name no start where one is needed.
    void check(boolean needsStart) {
        long starts = given(since, after, burst);
        refuseIf(
                starts > 1 || (needsStart && starts == 0),
                "give one of --burst, --since and --after-rev; lbclient kube changes lists the bursts");
        refuseIf(given(until, untilRevision, burst) > 1, "give only one of --burst, --until and --until-rev");
        requireRevision("--after-rev", after);
    }

    private static long given(@Nullable Object... options) {
        return Arrays.stream(options).filter(Objects::nonNull).count();
    }

    /// The last hour means nothing in a backup, so there the default is all of its history.
    Instant since(Call call) {
        if (since == null && call.backup().isPresent()) {
            return Instant.EPOCH;
        }
        return time(call, "--since", since == null ? "1h" : since);
    }

    Reach start(Call call, Storage storage) {
        if (after != null) {
            return Reach.toRevision(storage, after, Instant.now());
        } else if (since == null && storage.isBackup()) {
            return Reach.toRevision(storage, 0, Instant.now());
        } else if (since(call).isAfter(Instant.now())) {
            throw new UsageException("--since is in the future: %s", since(call));
        }
        return Reach.toRevision(
                storage, revision(call, storage, "--since", since == null ? "1h" : since), Instant.now());
    }

    Span span(Call call, Storage storage, Selection selection) {
        Span.Edits edits = isDeletedOnly ? Span.Edits.NONE : revertsSecrets ? Span.Edits.ALL : Span.Edits.USUAL;
        if (burst != null) {
            return Span.ofBurst(storage, burst, selection, edits, Instant.now());
        }
        Reach start = start(call, storage);
        long end = untilRevision != null ? untilRevision : storage.revision();
        if (until != null) {
            end = revision(call, storage, "--until", until);
            ObjectPages.say(call, Gaps.of(storage).at(time(call, "--until", until)));
        }
        if (end > storage.revision()) {
            throw new KubeException(Reason.FUTURE.of(end));
        } else if (end < start.after()) {
            throw start.limit()
                    .<RuntimeException>map(KubeException::new)
                    .orElseGet(() -> new UsageException("the span ends before it begins"));
        }
        if (since != null && start.limit().isEmpty()) {
            check(call, storage, time(call, "--since", since), start.after(), selection);
        }
        if (until != null) {
            check(call, storage, time(call, "--until", until), end, selection);
        }
        Span span = new Span(start, end, false, selection, edits);
        if (since != null) {
            call.say("to repeat the command for this very span, give %s in place of its times", span.revisions());
        }
        return span;
    }

    private static void check(Call call, Storage storage, Instant time, long revision, Selection selection) {
        new Outages(storage)
                .check(time, revision, selection)
                .ifPresent(notice -> call.say("warning: %s", ObjectPages.phrase(notice)));
    }

    private long revision(Call call, Storage storage, String option, String text) {
        Instant time = time(call, option, text);
        return time.get(ChronoField.NANO_OF_SECOND) != 0 || text.contains(".")
                ? Reach.revisionBefore(storage, time)
                : storage.revisionAt(time).orElse(0);
    }

    private Instant time(Call call, String option, String text) {
        call.requireTimes(option);
        return times.computeIfAbsent(option, _ -> PastTime.parse(call, option, text));
    }
}
