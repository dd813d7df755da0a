package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.BackupException;
import dev.longboat.backup.Restored;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Successors and copies of a program meet at one destination.
@Tag("ci")
final class RollingUpdateTest {
    private final Logger logger = Logger.getLogger(BackupLog.LOGGER.getName());
    private final CompletableFuture<String> waiting = new CompletableFuture<>();
    private final Path directory;
    private BackupPlan plan;

    RollingUpdateTest(@TempDir Path directory) {
        this.directory = directory;
        this.plan = BackupPlan.to(directory.resolve("copies"));
        ScheduledBackups.init(plan);
        logger.setFilter(line -> line.getMessage().contains("waits") && !waiting.complete(line.getMessage()));
    }

    @AfterEach
    void stopListening() {
        logger.setFilter(null);
    }

    private record Instance(Store store, ScheduledBackups backups) implements AutoCloseable {
        @Override
        public void close() {
            store.close();
        }
    }

    private Instance start(String name) {
        Path data = directory.resolve(name);
        ScheduledBackups.restoreIfEmpty(plan, data);
        Store store = Store.open(data, StoreOptions.builder().ballastBytes(0).build());
        return new Instance(store, ScheduledBackups.start(store, plan.closeTimeout(Duration.ofMinutes(5))));
    }

    private void run(String name, String price) {
        try (Instance instance = start(name)) {
            instance.store().put("price", price);
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20); // The schedule runs on the real clock.
        }
    }

    private void assertARestoreAsks() {
        assertThatThrownBy(() -> ScheduledBackups.restore(plan, directory.resolve("probe")))
                .hasMessageContaining("overlap");
    }

    private void update() throws Exception {
        CompletableFuture<Optional<Restored>> restored;
        try (Instance old = start("old")) {
            await(() -> old.backups().age().isPresent());
            restored = CompletableFuture.supplyAsync(
                    () -> ScheduledBackups.restoreIfEmpty(plan, directory.resolve("new")),
                    work -> Thread.ofPlatform().start(work));
            CompletableFuture.anyOf(waiting, restored).join();
            assertThat(restored).isNotDone();
            assertThat(waiting.join()).contains("belongs to server-", directory + "/old", "Recreate");
            ScheduledBackups.restore(plan, directory.resolve("by-hand"));
            old.store().put("order", "7");
        }
        assertThat(restored.join()).isPresent();
        start("new").close();
        try (Instance third = start("third")) {
            assertThat(third.store().get("order")).isPresent();
        }
    }

    @Test
    void successor_waitsForTheLastBackupInADirectory_andARestoreByHandDoesNot() throws Exception {
        update();
    }

    @Test
    void successor_waitsForTheLastBackupInABucket() throws Exception {
        try (MockS3 s3 = new MockS3(directory)) {
            plan = BackupPlan.to("s3://bucket/" + directory.getFileName()).s3Environment(s3.variables);
            assertThatThrownBy(() -> start("old")).hasMessageContaining("not initialised");
            ScheduledBackups.init(plan);
            update();
        }
    }

    @Test
    void formerOwner_thatRunsAgainWithoutAWrite_makesARestoreAsk() {
        run("original", "100");
        run("test", "TEST");

        Instance original = start("original");
        original.close();

        assertThat(original.backups().failure().orElseThrow()).contains("overlap");
        assertARestoreAsks();
    }

    @Test
    void copyBesideItsOwner_takesNoBackup_andSaysSo() throws Exception {
        try (Instance original = start("original")) {
            await(() -> original.backups().age().isPresent());
            Restored first = ScheduledBackups.restore(plan, directory.resolve("copy"));

            assertThatThrownBy(() -> run("copy", "TEST"))
                    .isInstanceOf(BackupException.class)
                    .hasMessageContainingAll("belongs to", directory + "/original", "Keep the data directory");

            assertThat(ScheduledBackups.restore(plan, directory.resolve("probe"))
                            .backupRevision())
                    .isEqualTo(first.backupRevision());
        }
    }

    @Test
    void copyThatOutlivesItsIdleOwner_doesNotReplaceIt() throws Exception {
        try (Instance original = start("original")) {
            await(() -> original.backups().age().isPresent());
            ScheduledBackups.restore(plan, directory.resolve("copy"));
            try (Instance copy = start("copy")) {
                copy.store().put("price", "TEST");
                await(() -> copy.backups().failure().isPresent());
                original.store().close();
            }
        }
        assertARestoreAsks();
    }
}
