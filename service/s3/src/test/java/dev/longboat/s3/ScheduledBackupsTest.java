package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.BackupException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.concurrent.Codec;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An embedded store comes back from its scheduled backups, and its program learns when they fail.
@Tag("ci")
final class ScheduledBackupsTest {
    private final Path directory;
    private final Path data;
    private final Path place;
    private final BackupPlan plan;
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final List<Logger> loggers =
            List.of(Logger.getLogger(BackupLog.LOGGER.getName()), Logger.getLogger("dev.longboat.engine"));

    ScheduledBackupsTest(@TempDir Path directory) {
        this.directory = directory;
        this.data = directory.resolve("data");
        this.place = directory.resolve("copies");
        this.plan = BackupPlan.to(place).closeTimeout(Duration.ofMinutes(1));
        ScheduledBackups.init(plan);
        loggers.forEach(logger -> logger.setFilter(line -> !logged.add(line.getLevel() + " " + line.getMessage())));
    }

    @AfterEach
    void stopListening() {
        loggers.forEach(logger -> logger.setFilter(null));
    }

    private Store open() {
        return Store.open(data, StoreOptions.builder().ballastBytes(0).build());
    }

    private void loseData() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20); // The schedule runs on the real clock.
        }
    }

    /// Runs a program three times that loses its directory after each run.
    private void liveThreeLives(BackupPlan chosen) throws IOException {
        for (long life = 1; life <= 3; life++) {
            assertThat(ScheduledBackups.restoreIfEmpty(chosen, data).isPresent())
                    .isEqualTo(life > 1);
            ScheduledBackups backups;
            try (Store store = open()) {
                backups = ScheduledBackups.start(store, chosen);
                assertThat(store.map("count/", Codec.TEXT, Codec.DECIMAL).merge("lives", 1L, Long::sum))
                        .isEqualTo(life);
            }
            assertThat(backups.failure()).isEmpty();
            assertThat(backups.age()).isPresent();
            assertThat(ScheduledBackups.restoreIfEmpty(chosen, data)).isEmpty();
            loseData();
        }
        assertThat(logged).noneMatch(line -> line.startsWith("SEVERE"));
    }

    @Test
    void store_comesBackFromADirectory() throws IOException {
        liveThreeLives(plan);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reopened", "restored", "salvaged"})
    void writeWithoutTheFormerSchedule_failsTheClose_untilBackupsAreTurnedOff(String how) {
        try (Store store = open()) {
            ScheduledBackups.start(store, plan);
            store.put("order/1", "oar");
            assertThatThrownBy(() -> ScheduledBackups.turnOff(store)).isInstanceOf(IllegalStateException.class);
        }
        Path next = how.equals("reopened") ? data : directory.resolve(how);
        if (how.equals("restored")) {
            ScheduledBackups.restore(plan, next);
        } else if (how.equals("salvaged")) {
            StoreRecovery.salvage(data, next, _ -> {}, _ -> {});
        }
        StoreOptions options = StoreOptions.builder().ballastBytes(0).build();
        try (Store reading = Store.open(next, options)) {
            assertThat(reading.get("order/1")).isPresent();
        }

        Store forgetful = Store.open(next, options);
        forgetful.put("order/2", "sail");
        assertThatThrownBy(forgetful::close)
                .isInstanceOf(BackupException.class)
                .hasMessageContainingAll(place.toString(), "ScheduledBackups.turnOff");

        try (Store store = Store.open(next, options)) {
            ScheduledBackups.turnOff(store);
        }
        try (Store store = Store.open(next, options)) {
            store.put("order/3", "mast");
            assertThat(store.get("order/2")).isPresent();
        }
    }

    @Test
    void emptyMountPoint_isNoNewDestination_andNothingIsMadeThere() throws IOException {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        for (Path missing : List.of(volume, volume.resolve("a/backups"))) {
            assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(BackupPlan.to(missing), data))
                    .isInstanceOf(BackupException.class)
                    .hasMessageContainingAll("not initialised", "ScheduledBackups.init");
        }
        assertThat(data).doesNotExist();
        Store store = open();
        var _ = ScheduledBackups.start(store, BackupPlan.to(volume));
        assertThatThrownBy(store::close).hasMessageContaining("not initialised");
        assertThat(volume).isEmptyDirectory();
    }

    @Test
    void destinationWithBackups_needsNoMarker() throws IOException {
        assertThat(failureAfterAWrite(data)).isEmpty();
        Files.move(place.resolve("owner"), directory.resolve("gone"));
        loseData();

        assertThat(ScheduledBackups.init(plan)).isFalse();
        assertThat(ScheduledBackups.restoreIfEmpty(plan, data)).isPresent();
    }

    @Test
    void volumeThatIsEmptiedUnderAStore_getsNoBackup() throws Exception {
        Store store = open();
        ScheduledBackups backups = ScheduledBackups.start(store, plan.every(Duration.ofSeconds(1)));
        await(() -> backups.age().isPresent());
        Files.move(place, directory.resolve("unmounted"));
        Files.createDirectory(place);
        store.put("a", "1");

        await(() -> backups.failure().orElse("").contains("not initialised"));

        assertThatThrownBy(store::close).isInstanceOf(BackupException.class);
        assertThat(place).isEmptyDirectory();
    }

    @Test
    void historiesThatOverlap_areAFailure_atEveryStart_untilOneIsChosen() throws IOException {
        Path copy = directory.resolve("copy");
        Path chosen = directory.resolve("chosen");
        assertThat(failureAfterAWrite(data)).isEmpty();
        ScheduledBackups.restore(plan, copy);
        assertThat(failureAfterAWrite(copy)).isEmpty();
        for (int start = 0; start < 2; start++) {
            assertThat(failureAfterAWrite(data).orElseThrow()).contains("overlap");
        }
        assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(plan, chosen))
                .hasMessageContainingAll("overlap", "ScheduledBackups.restore(");
        ScheduledBackups.restore(BackupPlan.to(place.resolve("backups/0000000001")), chosen);
        assertThat(failureAfterAWrite(chosen)).isEmpty();
    }

    private Optional<String> failureAfterAWrite(Path path) {
        ScheduledBackups backups;
        try (Store store =
                Store.open(path, StoreOptions.builder().ballastBytes(0).build())) {
            store.increment("runs", 1);
            backups = ScheduledBackups.start(store, plan);
        }
        return backups.failure();
    }

    @Test
    void store_comesBackFromABucket_butOnlyWithItsKey() throws Exception {
        try (MockS3 s3 = new MockS3(directory)) {
            BackupPlan bucket = BackupPlan.to("s3://bucket/" + directory.getFileName())
                    .s3Environment(s3.variables)
                    .closeTimeout(Duration.ofMinutes(1));
            ScheduledBackups.createKeyFile(directory.resolve("key"));
            ScheduledBackups.createKeyFile(directory.resolve("other"));
            ScheduledBackups.init(bucket);
            liveThreeLives(bucket.keyFile(directory.resolve("key")));
            for (BackupPlan wrong : List.of(bucket, bucket.keyFile(directory.resolve("other")))) {
                assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(wrong, data))
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining("key");
            }
            assertThat(data).doesNotExist();
        }
    }

    @Test
    void lastBackup_hasEveryAcknowledgedWrite_ofThreadsThatWriteOn() throws Exception {
        AtomicLong acknowledged = new AtomicLong();
        CompletableFuture<Void> writer;
        try (Store store = open()) {
            var _ = ScheduledBackups.start(store, plan);
            writer = CompletableFuture.runAsync(() -> {
                while (true) {
                    acknowledged.set(store.put("busy", "x").revision());
                }
            });
            await(() -> acknowledged.get() > 10);
            for (int i = 0; i < 2000; i++) {
                var _ = store.commitAsync(
                        Transaction.of(new Operation.Put(Key.of("async/" + i), NewValue.of(new byte[1]), 0)));
            }
        }
        assertThatThrownBy(writer::join).hasCauseInstanceOf(StoreClosedException.class);
        loseData();
        assertThat(ScheduledBackups.restore(plan, data).backupRevision()).isGreaterThanOrEqualTo(acknowledged.get());
        try (Store store = open()) {
            assertThat(store.map("async/", Codec.TEXT, Codec.BYTES).size()).isEqualTo(2000);
        }
    }

    @Test
    void failure_isLoggedAndTold_andTheScheduleGoesOn_withGenerations() throws Exception {
        Files.move(place, directory.resolve("away"));
        Files.writeString(place, "a file is in the way");
        assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(plan, data)).isInstanceOf(BackupException.class);
        Instant between;
        try (Store store = open()) {
            store.put("a", "first");
            ScheduledBackups backups = ScheduledBackups.start(store, plan.every(Duration.ofSeconds(1)));
            await(() -> logged.stream().anyMatch(line -> line.startsWith("WARNING the backup has failed")));
            await(() -> backups.failure().isPresent());
            assertThat(backups.age()).isEmpty();
            Files.delete(place);
            Files.move(directory.resolve("away"), place);
            await(() -> backups.age().isPresent() && backups.failure().isEmpty());
            between = Instant.now();
            await(() -> Instant.now().isAfter(between.plusMillis(1))); // A moment has its whole millisecond.
            store.delete("a");
            await(() -> Files.exists(place.resolve("backups/0000000002")));
        }
        assertThat(ScheduledBackups.restore(
                                BackupPlan.to(place.resolve("backups/0000000001")), directory.resolve("first"))
                        .backupRevision())
                .isEqualTo(2);
        loseData();
        ScheduledBackups.restoreAsOf(plan, data, between);
        try (Store store = open()) {
            assertThat(store.get("a")).isPresent();
        }
    }

    @Test
    void endOfTheSchedule_takesABackup_andLeavesTheStoreWorking() throws Exception {
        try (Store store = open()) {
            try (ScheduledBackups _ = ScheduledBackups.start(store, plan)) {
                assertThatThrownBy(() -> ScheduledBackups.start(store, plan)).hasMessageContaining("already");
                store.put("a", "first");
            }
            assertThat(ScheduledBackups.restore(plan, directory.resolve("first"))
                            .backupRevision())
                    .isEqualTo(2);
            store.put("session", "ada", Duration.ofMillis(100));
            await(() -> store.get("session").isEmpty());
            var _ = ScheduledBackups.start(store, plan);
        }
        assertThat(ScheduledBackups.restore(plan, directory.resolve("second")).backupRevision())
                .isEqualTo(4);
    }

    @Test
    void storeThatBeginsEmpty_leavesTheBackupsOfTheLostOneAlone() throws IOException {
        UUID lost;
        try (Store store = open()) {
            lost = store.id();
            var _ = ScheduledBackups.start(store, plan);
        }
        loseData();
        Store store = open();
        var _ = ScheduledBackups.start(store, plan.keep(1));
        assertThatThrownBy(store::close).hasMessageContaining("holds backups of store " + lost);
        assertThat(ScheduledBackups.restore(plan, directory.resolve("again")).store())
                .isEqualTo(lost);
    }

    @Test
    void bucketThatHangs_holdsUpTheCloseOnlyForItsTimeout() throws Exception {
        try (MockS3 s3 = new MockS3(directory)) {
            IntStream.range(0, 10).forEach(_ -> s3.faults.add(_ -> s3.hang()));
            Store store = open();
            ScheduledBackups backups = ScheduledBackups.start(
                    store,
                    BackupPlan.to("s3://bucket/hung")
                            .s3Environment(s3.variables)
                            .closeTimeout(Duration.ofSeconds(1)));
            assertThatThrownBy(store::close)
                    .isInstanceOf(BackupException.class)
                    .hasMessageContaining("Keep the data directory");
            assertThat(backups.failure()).contains("the last backup took more than 1 s (closeTimeout)");
            assertThat(logged).anyMatch(line -> line.startsWith("WARNING the store closes"));
            open().close();
        }
    }

    @Test
    void missingKeys_nameTheMethodForARole() {
        String none = directory.resolve("none").toString();
        BackupPlan bucket = BackupPlan.to("s3://bucket/shop")
                .s3Environment(Map.of(
                        "AWS_ENDPOINT_URL", "http://127.0.0.1:22999",
                        "AWS_CONFIG_FILE", none,
                        "AWS_SHARED_CREDENTIALS_FILE", none));
        assertThatThrownBy(() -> ScheduledBackups.restoreIfEmpty(bucket, data))
                .hasMessageContainingAll("there are no keys", "BackupPlan.s3InstanceRole()");
    }

    @Test
    void mistakes_areRefusedAtOnce() throws IOException {
        assertThatThrownBy(() -> BackupPlan.to(Path.of("s3://backups/prod")))
                .hasMessageContaining("looks like a bucket");
        assertThatThrownBy(() -> BackupPlan.to("gs://backups")).hasMessageContaining("s3://bucket/prefix");
        assertThatThrownBy(() -> BackupPlan.to(" ")).hasMessageContaining("neither a directory");
        assertThatThrownBy(() -> plan.every(Duration.ZERO)).hasMessageContaining("must be from");
        assertThatThrownBy(() -> plan.keep(0)).hasMessageContaining("from 1 to 1000");
        assertThatThrownBy(() -> ScheduledBackups.restore(plan, data)).isInstanceOf(BackupException.class);
        Store store = open();
        try (store;
                Store inMemory = Store.inMemory()) {
            Path link = Files.createSymbolicLink(directory.resolve("link"), data);
            assertThatThrownBy(() -> ScheduledBackups.start(store, BackupPlan.to(link.resolve("copies"))))
                    .hasMessageContaining("lost with it");
            assertThatThrownBy(() -> ScheduledBackups.start(store, plan.keyFile(data.resolve("key"))))
                    .hasMessageContaining("lost with it");
            assertThatThrownBy(() -> ScheduledBackups.start(store, plan.keyFile(directory.resolve("none"))))
                    .isInstanceOf(BackupException.class);
            assertThatThrownBy(() -> ScheduledBackups.start(inMemory, plan)).hasMessageContaining("in memory");
        }
        assertThatThrownBy(() -> ScheduledBackups.start(store, plan)).isInstanceOf(StoreClosedException.class);
    }

    @Test
    void manualBackup_refusesAPathThatLooksLikeABucket() {
        try (Store store = open()) {
            store.backup(directory.resolve("at-14:03/s3"));
            assertThatThrownBy(() -> store.backup(directory.resolve("s3://backups/prod")))
                    .hasMessageContaining("looks like a bucket");
            assertThatThrownBy(() -> store.checkpoint(directory.resolve("GS://backups")))
                    .hasMessageContaining("looks like a bucket");
            assertThat(directory.resolve("s3:")).doesNotExist();
        }
    }
}
