package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyRange;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.Tally;
import dev.longboat.api.internal.Activity;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConditionReport;
import dev.longboat.calls.Measurement;
import dev.longboat.calls.SlowCalls;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.survey.Survey;
import dev.longboat.survey.Timeline;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Answers the calls for the server's status, health, slow calls and settings. The records here
/// become JSON, so their components must match `openapi.yaml`. Safe for concurrent use.
///
/// @param whole the store, with the right to read everything. It is used only for what every caller
///     may know, such as that the disk is full
/// @param measurement knows what the files hold
record ServerCalls(
        CallResources resources,
        GuardedStore whole,
        Supplier<ServerSettings> settings,
        Measurement measurement,
        CommitTimes times) {
    private static final long SLOW_MILLIS = 20;
    private static final int CALLS_MAX = 200;

    /// The state of the server in a few figures.
    ///
    /// @param verdict `well`, `empty`, `full`, `over_quota` or `damaged`
    /// @param estimated true if `value_bytes` is an estimate, and in the past `keys` too
    /// @param changes how many puts and deletes there were up to the moment, as far as the store
    ///     can look back; only for those who may read everything, like `disk`
    private record Status(
            long revision,
            String verdict,
            Optional<Integer> damagedFiles,
            String version,
            long startedMs,
            long keys,
            long valueBytes,
            Optional<Boolean> estimated,
            Optional<Long> changes,
            Optional<Disk> disk,
            Optional<Backup> backup,
            Optional<List<PrefixName>> leftOut) {}

    /// The backups that the server or its cluster takes by itself.
    ///
    /// @param takenMs when the last good one was taken
    private record Backup(Optional<Long> takenMs, boolean failing) {
        static Backup of(BackupStatus status) {
            return new Backup(status.takenMillis().stream().boxed().findAny(), status.isFailing());
        }
    }

    /// How the disk space is used. The last three are missing until they have been measured.
    ///
    /// @param used the size of the store's live files
    private record Disk(
            long used,
            Optional<Long> free,
            Optional<Long> quota,
            Optional<Long> live,
            Optional<Long> history,
            Optional<Long> garbage) {}

    Object status(Question question) {
        GuardedStore store = question.store();
        boolean seesAll = store.principal().seesAll();
        boolean isNow = question.text("at").isEmpty();
        try (Survey survey = question.survey()) {
            Tally holds = survey.tally(new byte[0]);
            StoreStatistics figures = whole.statistics();
            long keys = seesAll && isNow ? figures.keys() : holds.keys();
            return new Status(
                    survey.revision(),
                    verdict(figures, store, keys),
                    figures.damagedFiles() == 0 ? Optional.empty() : Optional.of(figures.damagedFiles()),
                    resources.serverVersion(),
                    resources.statistics().startMillis(),
                    keys,
                    holds.valueBytes(),
                    Json.ifTrue(!holds.isExact()),
                    seesAll ? Optional.of(changes(store, survey.revision(), isNow)) : Optional.empty(),
                    seesAll ? Optional.of(disk(figures.space())) : Optional.empty(),
                    resources.statistics().backups().filter(_ -> seesAll).map(Backup::of),
                    LeftOut.of(survey, new byte[0]).shown());
        }
    }

    private static String verdict(StoreStatistics figures, GuardedStore store, long keys) {
        if (figures.damagedFiles() > 0) {
            return "damaged";
        }
        return switch (figures.space().alarm()) {
            case DISK_FULL -> "full";
            case OVER_QUOTA -> "over_quota";
            case NONE -> keys == 0 && isNew(store) ? "empty" : "well";
        };
    }

    /// Whether nothing that the caller may read has ever been written.
    private static boolean isNew(GuardedStore store) {
        try (GuardedSnapshot now = store.snapshot()) {
            return now.readable(KeyRange.all()).stream()
                    .allMatch(range -> now.lastChange(range).isEmpty());
        }
    }

    /// Returns how many puts and deletes there were, to the second in which the revision was
    /// committed.
    private long changes(GuardedStore store, long revision, boolean isNow) {
        long end = isNow ? Timeline.MILLIS_MAX : times.of(store, revision).orElse(Timeline.MILLIS_MAX);
        try (GuardedSnapshot now = store.snapshot()) {
            Activity activity = now.activity(0, end + 1000, 1);
            return activity.parts().stream()
                    .mapToLong(part -> part.puts() + part.deletes())
                    .sum();
        }
    }

    private Disk disk(SpaceStatistics space) {
        Optional<Measurement.Measured> measured = measurement.newest();
        return new Disk(
                space.usedBytes(),
                Json.ifKnown(space.freeBytes()),
                Json.ifNotZero(space.quotaBytes()),
                measured.map(Measurement.Measured::liveBytes),
                measured.map(Measurement.Measured::historyBytes),
                measured.map(Measurement.Measured::garbageBytes));
    }

    /// What needs a person.
    ///
    /// @param partial true if the caller may learn only some names
    private record Conditions(List<ShownCondition> conditions, Optional<Boolean> partial) {}

    private record ShownCondition(
            String name, String severity, Optional<String> node, Optional<String> message, Optional<String> nextStep) {
        static ShownCondition of(ReportedCondition it) {
            return new ShownCondition(
                    it.getName(),
                    it.getCritical() ? "critical" : "warning",
                    Json.ifText(it.getNode()),
                    Json.ifText(it.getMessage()),
                    Json.ifText(it.getNextStep()));
        }
    }

    Object health(Question question) {
        question.store().requireAnyRight();
        boolean seesAll = question.store().principal().seesAll();
        ConditionReport report = resources.statistics().conditions().join();
        List<ReportedCondition> shown = seesAll ? report.conditions() : report.unrestricted();
        return new Conditions(shown.stream().map(ShownCondition::of).toList(), Json.ifTrue(!seesAll));
    }

    /// The calls that took long, newest first.
    private record Slow(long overMs, List<SlowCall> calls) {}

    /// A call that took long.
    ///
    /// @param stages what took how many milliseconds
    private record SlowCall(
            long stampMs,
            String operation,
            Optional<String> key,
            Optional<String> by,
            double totalMs,
            Map<String, Double> stages) {
        static SlowCall of(SlowCalls.Call call) {
            return new SlowCall(
                    call.startedMillis(),
                    call.operation(),
                    Json.ifText(call.key()),
                    Json.ifText(call.user()),
                    call.totalMillis(),
                    call.stages());
        }
    }

    Object slow(Question question) {
        question.store().requireReadingAll();
        long over = question.number("over_ms", SLOW_MILLIS, 0, Integer.MAX_VALUE);
        return slow(over, resources.slowCalls().longerThan((double) over, CALLS_MAX));
    }

    static Object slow(long overMillis, List<SlowCalls.Call> calls) {
        return new Slow(overMillis, calls.stream().map(SlowCall::of).toList());
    }

    Object settings(Question question) {
        question.store().requireReadingAll();
        return settings.get();
    }
}
