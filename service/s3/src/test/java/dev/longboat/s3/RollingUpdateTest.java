package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The new instance of a program starts from the backups while the old one still runs.
@Tag("ci")
final class RollingUpdateTest {
    private final Path directory;
    private BackupPlan plan;

    RollingUpdateTest(@TempDir Path directory) {
        this.directory = directory;
        this.plan = BackupPlan.to(directory.resolve("copies"));
    }

    private record Instance(Store store, ScheduledBackups backups) implements AutoCloseable {
        @Override
        public void close() {
            store.close();
        }
    }

    private interface Work {
        void on(Store store) throws Exception;
    }

    /// Starts an instance in a directory of its own, and waits for a backup of its work.
    private Instance start(String name, Work work) throws Exception {
        Path data = directory.resolve(name);
        ScheduledBackups.restoreIfEmpty(plan, data);
        Store store = Store.open(data, StoreOptions.builder().ballastBytes(0).build());
        work.on(store);
        ScheduledBackups backups =
                ScheduledBackups.start(store, plan.every(Duration.ofSeconds(1)).closeTimeout(Duration.ofMinutes(5)));
        await(() -> backups.age().isPresent());
        return new Instance(store, backups);
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20); // The schedule runs on the real clock.
        }
    }

    private void assertTheNextHasTheWritesOf(Instance successor) throws Exception {
        successor.store().put("order", "7");
        successor.close();
        assertThat(successor.backups().failure()).isEmpty();
        try (Instance next = start("next", _ -> {})) {
            assertThat(next.store().get("order")).isPresent();
        }
    }

    private void updateAnIdleInstance() throws Exception {
        try (Instance old = start("old", store -> store.put("a", "1"));
                Instance successor = start("new", _ -> {})) {
            old.store().close();
            assertThat(old.backups().failure()).isEmpty();
            assertTheNextHasTheWritesOf(successor);
        }
    }

    @Test
    void idleInstance_leavesADirectoryToItsSuccessor() throws Exception {
        updateAnIdleInstance();
    }

    @Test
    void idleInstance_leavesABucketToItsSuccessor() throws Exception {
        try (MockS3 s3 = new MockS3(directory)) {
            plan = BackupPlan.to("s3://bucket/" + directory.getFileName()).s3Environment(s3.variables);
            updateAnIdleInstance();
        }
    }

    @Test
    void leasesThatAreRenewedOrEnd_andCompaction_areNothingNew() throws Exception {
        try (Instance old = start("old", store -> {
                    JobQueue<String> jobs = store.queue("job/", Codec.TEXT);
                    jobs.add("its lease stays for the next job");
                    jobs.claim(Duration.ofMinutes(1)).orElseThrow().finish();
                    var _ = store.lock("dock");
                });
                Instance successor = start("new", _ -> {})) {
            Store store = old.store();
            store.renew(store.leases(0, 1).getFirst().lease().id());
            store.trimTo(store.revision());
            await(() -> old.backups().failure().orElse("").contains("successor"));
            long revision = store.revision();
            old.store().close();
            assertThat(store.revision()).isGreaterThan(revision);
            assertThat(old.backups().failure()).isEmpty();
            assertTheNextHasTheWritesOf(successor);
        }
    }

    @Test
    void lateWrite_isBackedUp_andBothInstancesAreTold() throws Exception {
        try (Instance old = start("old", store -> store.put("a", "1"));
                Instance successor = start("new", _ -> {})) {
            old.store().put("late", "1");
            var _ = old.store().lock("dock");
            old.store().close();
            successor.store().close();
            assertThat(old.backups().failure().orElseThrow()).startsWith(directory + "/copies has histories that");
            assertThat(successor.backups().failure()).isPresent();
            assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(plan, directory.resolve("next")))
                    .hasMessageContaining("overlap");
        }
    }

    @Test
    void original_thatOutlivesACopyWithWrites_makesARestoreAskForAChoice() throws Exception {
        try (Instance original = start("old", store -> store.put("a", "1"))) {
            start("copy", store -> store.put("a", "1001")).close();
            original.store().close();
            assertThat(original.backups().failure().orElseThrow()).contains("overlap");
            assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(plan, directory.resolve("next")))
                    .hasMessageContaining("overlap");
        }
    }

    @Test
    void original_thatClosesBeforeASuccessorWithWrites_saysWhichLineRestoresUse() throws Exception {
        try (Instance old = start("old", store -> store.put("a", "1"));
                Instance successor = start("new", store -> store.put("b", "1"))) {
            old.store().close();
            assertThat(old.backups().failure().orElseThrow()).contains("restores now use that line");
            assertTheNextHasTheWritesOf(successor);
        }
    }

    @Test
    void updateThatIsRolledBack_beforeItHasWritten_leavesTheBackupsToTheOldInstance() throws Exception {
        try (Instance old = start("old", store -> store.put("a", "1"))) {
            start("failed", _ -> {}).close();
            assertTheNextHasTheWritesOf(old);
        }
    }

    @Test
    void leaseEnd_thatIsBackedUpAfterTheSuccessorsRestore_isNoConflict() throws Exception {
        try (Instance old = start("old", store -> store.lock("dock"))) {
            ScheduledBackups.restoreIfEmpty(plan, directory.resolve("new"));
            old.store().close();
            try (Instance successor = start("new", _ -> {})) {
                assertTheNextHasTheWritesOf(successor);
            }
        }
    }

    @Test
    void replacedInstance_thatIsOpenedAgain_remembersThatItHasOnlyEndedLeases() throws Exception {
        try (Instance old = start("old", store -> store.lock("dock"));
                Instance successor = start("new", _ -> {})) {
            old.store().close();
            start("old", _ -> {}).close();
            assertTheNextHasTheWritesOf(successor);
        }
    }

    /// An instance of 1.4.0 does that when it closes.
    @Test
    void revisionThatIsPublishedAgain_doesNotStopTheSuccessor() throws Exception {
        start("old", store -> store.put("a", "1")).close();
        try (Instance successor = start("new", _ -> {})) {
            publishTheFirstAgain();
            assertThat(ScheduledBackups.restore(plan, directory.resolve("probe"))
                            .backupRevision())
                    .isEqualTo(successor.store().revision());
            assertTheNextHasTheWritesOf(successor);
        }
    }

    private void publishTheFirstAgain() throws IOException {
        ObjectStore objects = BackupLocation.parse(directory + "/copies")
                .orElseThrow()
                .open(new S3Options(Map.of(), Optional.empty(), false));
        BackupIndex first = new IndexCodec(objects).read(1);
        IndexHeader header = IndexHeader.of(
                BackupListing.of(objects).nextNumber(),
                first.header().series(),
                first.catalogue(),
                first.header().provenance());
        BackupIndex again = new BackupIndex(header, first.catalogue(), first.pieces(), Map.of(), Optional.empty());
        assertThat(BackupListing.publish(objects, again)).isTrue();
    }
}
