package dev.longboat.server.health;

import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConditionType;
import dev.longboat.s3.schedule.BackupSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Says when scheduled backups fail, are damaged, or have missed a turn. Confined to the thread of
/// the [HealthMonitor].
public final class BackupCheck implements HealthCheck {
    /// The bounds of the time that an overdue backup gets while no attempt fails, as after a long
    /// stop or a jump of the clock. Between them, it is the interval.
    private static final long GRACE_SECONDS_MIN = 120;

    private static final long GRACE_SECONDS_MAX = 1800;

    private final BackupSchedule schedule;
    private final CallStatistics statistics;
    private final Duration every;
    private final String place;

    private OptionalLong takenMillis = OptionalLong.empty();

    /// When the backups were last in time, or got a new one.
    private long progressNanos;

    public BackupCheck(BackupSchedule schedule, CallStatistics statistics, Duration every, String place) {
        this.schedule = schedule;
        this.statistics = statistics;
        this.every = every;
        this.place = place;
        this.progressNanos = statistics.clock().monotonicNanos();
    }

    @Override
    public List<HealthFinding> check() {
        List<HealthFinding> found = new ArrayList<>();
        Optional<String> failure = schedule.failure();
        failure.ifPresent(why -> found.add(new HealthFinding(
                ConditionType.BACKUP_FAILING,
                HealthFinding.sentence(why),
                "Remove that cause, so that the server can use " + place + ". It tries again within a minute.")));
        if (schedule.coverage().newest().filter(newest -> !newest.isSound()).isPresent()) {
            found.add(new HealthFinding(
                    ConditionType.BACKUP_DAMAGED,
                    "the newest backup",
                    "The newest backup has the damage of the store.",
                    "Keep the older backups, and repair the store. An intact backup then follows by itself."));
        }
        schedule.upkeep()
                .damage()
                .ifPresent(what -> found.add(new HealthFinding(
                        ConditionType.BACKUP_DAMAGED,
                        HealthFinding.sentence(what),
                        "Check that storage. Once `lbclient backups " + place
                                + "` shows a later backup, delete the index of the damaged one.")));
        if (isOld(failure.isPresent())) {
            found.add(
                    new HealthFinding(
                            ConditionType.BACKUP_OLD,
                            takenMillis.isPresent()
                                    ? "No good backup has the changes since "
                                            + Instant.ofEpochSecond(takenMillis.getAsLong() / 1000) + "."
                                    : "No good backup is known in " + place + ".",
                            "Take one with `lbclient backup --to DIR`. If the scheduled ones neither fail nor are damaged, they take too long for --backup-every."));
        }
        return found;
    }

    private boolean isOld(boolean isFailing) {
        long now = statistics.clock().monotonicNanos();
        OptionalLong taken = statistics.backups().orElse(BackupStatus.UNKNOWN).takenMillis();
        boolean isOverdue = statistics.backupAgeMillis().orElse(Long.MAX_VALUE) > 2 * every.toMillis();
        if (!isOverdue || !taken.equals(takenMillis)) {
            takenMillis = taken;
            progressNanos = now;
        }
        long graceSeconds = Math.clamp(every.toSeconds(), GRACE_SECONDS_MIN, GRACE_SECONDS_MAX);
        return isOverdue && (isFailing || now - progressNanos >= TimeUnit.SECONDS.toNanos(graceSeconds));
    }
}
