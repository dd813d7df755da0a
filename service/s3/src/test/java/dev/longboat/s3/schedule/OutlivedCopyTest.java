package dev.longboat.s3.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An idle original runs on while restored stores come and go. The test steps their schedules.
@Tag("ci")
final class OutlivedCopyTest implements Clock {
    @TempDir
    private Path directory;

    private long nanos;

    @Override
    public long wallMillis() {
        return Clock.system().wallMillis();
    }

    @Override
    public long monotonicNanos() {
        return nanos;
    }

    /// Its close takes no last backup, as if it were killed.
    private final class Instance implements AutoCloseable {
        final Store store;
        final BackupSchedule schedule;

        Instance(String name) {
            Path data = directory.resolve(name);
            restore(name);
            store = Store.open(data, StoreOptions.builder().ballastBytes(0).build());
            BackupLocation place = BackupLocation.parse(directory + "/copies").orElseThrow();
            schedule = new BackupSchedule(
                    new BackupOrigin.OfServer(store, data),
                    () -> place.openToWrite(new S3Options(Map.of(), Optional.empty(), false)),
                    new BackupPolicy(Duration.ZERO, new KeepPolicy(100, Duration.ZERO), Duration.ofDays(1)),
                    OutlivedCopyTest.this,
                    _ -> {});
            lookAfter(2);
        }

        void lookAfter(int minutes) {
            nanos += Duration.ofMinutes(minutes).toNanos();
            schedule.step();
        }

        void write(String key) {
            store.put(key, "1");
            lookAfter(2);
        }

        void stop() {
            schedule.beginStop();
            assertThat(schedule.finish()).isEmpty();
        }

        @Override
        public void close() {
            schedule.stop();
            schedule.disconnect();
            store.close();
        }
    }

    private void restore(String name) {
        ScheduledBackups.restoreIfEmpty(BackupPlan.to(directory.resolve("copies")), directory.resolve(name));
    }

    private void assertTheNextHas(String key) {
        try (Instance next = new Instance("next")) {
            assertThat(next.store.get(key)).isPresent();
        }
    }

    @Test
    void killedCopyWithWrites_isContested_onceARollingUpdateWouldHaveEnded() {
        try (Instance original = new Instance("old")) {
            try (Instance copy = new Instance("copy")) {
                copy.write("test");
            }
            original.lookAfter(2);
            original.lookAfter(14);
            assertThat(original.schedule.overlap()).isEmpty();
            original.lookAfter(2);
            assertThat(original.schedule.overlap()).isPresent();
            assertThatThrownBy(() -> restore("next")).hasMessageContaining("overlap");
        }
    }

    @Test
    void successorThatIsKilledAndRestarted_keepsTheBackups() {
        try (Instance old = new Instance("old")) {
            try (Instance killed = new Instance("new")) {
                killed.write("first");
            }
            old.lookAfter(2);
            try (Instance again = new Instance("new")) {
                old.stop();
                again.write("second");
                assertThat(again.schedule.failure()).isEmpty();
            }
        }
        assertTheNextHas("second");
    }

    @Test
    void successorThatIsStoppedAndRestarted_noLongerCountsAsStopped() {
        try (Instance old = new Instance("old")) {
            try (Instance stopped = new Instance("new")) {
                stopped.write("first");
                stopped.stop();
            }
            try (Instance _ = new Instance("new")) {
                old.stop();
            }
        }
        assertTheNextHas("first");
    }

    @Test
    void killedSuccessorWithoutWrites_isReplacedByItsOriginal() {
        try (Instance old = new Instance("old")) {
            new Instance("failed").close();
            old.write("late");
            old.lookAfter(2);
            assertThat(old.schedule.overlap()).isPresent();
            old.lookAfter(16);
            assertThat(old.schedule.overlap()).isEmpty();
            assertThat(old.schedule.failure()).isEmpty();
        }
        assertTheNextHas("late");
    }

    @Test
    void updateLongAfterAFailedUpdate_hasItsOwnTime() {
        try (Instance old = new Instance("old")) {
            new Instance("failed").close();
            old.lookAfter(2);
            old.lookAfter(600);
            try (Instance successor = new Instance("new")) {
                successor.write("first");
                old.stop();
            }
        }
        assertTheNextHas("first");
    }
}
