package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryUpload;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.peers.FoundingRule;
import dev.longboat.s3.BackupKey;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.s3.schedule.BackupSchedule;
import dev.longboat.server.backup.Founding;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.Setting;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Copies, rolled-back directories and empty servers beside the backups of a store, in real
/// directories.
@Tag("ci")
final class BackupHistoriesTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build();
    private static final S3Options NO_BUCKET = new S3Options(Map.of(), Optional.empty(), false);

    @TempDir
    private Path folder;

    private BackupStatus status = BackupStatus.UNKNOWN;

    private BackupLocation place() {
        return BackupLocation.parse(folder + "/kept").orElseThrow();
    }

    @BeforeEach
    void initialise() throws IOException {
        place().initialise(NO_BUCKET);
    }

    /// Frees the destination, as a stop does.
    private void release() {
        try {
            ObjectStore objects = place().open(NO_BUCKET);
            for (String lease : objects.list(BackupRepository.OWNER).keySet()) {
                objects.delete(BackupRepository.OWNER + "/" + lease);
            }
            place().initialise(NO_BUCKET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Store open(String name, String... keys) {
        Store store = Store.open(folder.resolve(name), OPTIONS);
        store.core().schedule().leaveToServer();
        Stream.of(keys).forEach(key -> store.put(key, name));
        return store;
    }

    private BackupSchedule schedule(Store store, String name) {
        return schedule(new BackupOrigin.OfServer(store, folder.resolve(name)));
    }

    private BackupSchedule schedule(BackupOrigin origin) {
        return new BackupSchedule(
                origin,
                () -> place().openToWrite(NO_BUCKET),
                new BackupPolicy(Duration.ZERO, new KeepPolicy(1, Duration.ZERO), Duration.ofDays(7)),
                Clock.system(),
                next -> status = next);
    }

    /// Writes keys, takes one backup if it may, and returns the number of failures.
    private long run(String name, String... keys) {
        try (Store store = open(name, keys)) {
            BackupSchedule schedule = schedule(store, name);
            schedule.step();
            schedule.upkeep().step();
            release();
            return status.failures();
        }
    }

    private void restore(String name) throws IOException {
        try (BackupLocation.OpenBackup backup = place().openBackup(NO_BUCKET, Optional.empty())) {
            StoreRestore.restore(FinishedBackup.on(backup.disk()), folder.resolve(name), OptionalLong.empty(), _ -> {});
        }
    }

    private void copy(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(to).resolve(folder.resolve(from).relativize(file)));
            }
        }
    }

    private List<Long> numbers() throws IOException {
        return BackupListing.numbersAfter(place().open(NO_BUCKET), 0);
    }

    private void assertRestoreHas(String key) throws IOException {
        restore("check");
        try (Store store = open("check")) {
            assertThat(store.get(key)).isPresent();
        }
    }

    @Test
    void successor_needsNoChoice_andKeepsTheOldLine() throws IOException {
        run("lost", "a");
        restore("next");

        assertThat(run("next", "b") + run("next", "c")).isZero();

        assertThat(numbers()).containsExactly(1L, 3L);
        assertRestoreHas("c");
    }

    @Test
    void restoredCopy_keepsItsLineBesideItsOriginal_andARestoreWantsAChoice() throws IOException {
        run("production", "a");
        restore("staging");
        assertBothLinesStay();
    }

    @Test
    void plainCopy_keepsItsLineBesideItsOriginal_andARestoreWantsAChoice() throws IOException {
        run("production", "a");
        copy("production", "staging");
        assertBothLinesStay();
    }

    private void assertBothLinesStay() throws IOException {
        run("staging", "b");

        assertThat(run("production", "first")).isOne();
        assertThat(run("staging", "c")).isOne();
        assertThat(run("production", "order")).isOne();

        assertThat(numbers()).containsExactly(4L, 5L);
        assertThatThrownBy(() -> restore("check")).hasMessageContainingAll("overlap", "0000000004", "0000000005");
    }

    @Test
    void copyThatOutlivesItsOriginal_doesNotReplaceIt() throws IOException {
        run("production", "a");
        restore("staging");
        run("production", "order");

        assertThat(run("staging", "b")).isOne();

        assertThatThrownBy(() -> restore("check")).hasMessageContaining("overlap");
    }

    @Test
    void rolledBackDirectory_supersedesNothing_howeverFarItHasGoneSince() throws IOException {
        try (Store store = open("data", "a")) {
            BackupSchedule schedule = schedule(store, "data");
            schedule.step();
            cloneDisk("data", "snapshot");
            store.put("order", "7");
            schedule.step();
        }

        try (Store store = open("snapshot", "b", "c", "d")) {
            store.trimTo(store.revision());
        }

        assertThat(run("snapshot", "e")).isOne();

        assertThat(run("snapshot", "f")).isOne();
        assertChoiceBetween(2, 4);
    }

    private void assertChoiceBetween(long one, long other) {
        assertThatThrownBy(() -> restore("check"))
                .hasMessageContainingAll("overlap", BackupIndex.placeOf(one), BackupIndex.placeOf(other));
    }

    /// Copies a directory as a clone of its disk does, which keeps the inodes.
    private void cloneDisk(String from, String to) throws IOException {
        copy(from, to);
        Files.delete(folder.resolve(to + "/IDENTITY"));
        Files.createLink(folder.resolve(to + "/IDENTITY"), folder.resolve(from + "/IDENTITY"));
    }

    @Test
    void originalWhoseCloneWasFaster_goesOnInAFork() throws IOException {
        run("production", "a");
        cloneDisk("production", "clone");
        run("clone", "b");

        assertThat(run("production")).isOne();
        assertThat(run("clone", "c")).isOne();
        assertThat(run("production", "order")).isOne();

        assertChoiceBetween(4, 5);
    }

    @Test
    void manualBackup_isSupersededOnlyByAStoreThatHasItsChanges() throws IOException {
        backUpByHand("data", "first");
        assertThat(run("data", "a")).isZero();
        cloneDisk("data", "snapshot");
        backUpByHand("data", "order");

        assertThat(run("snapshot")).isOne();
        run("snapshot", "b", "c");

        assertChoiceBetween(3, 5);
    }

    @Test
    void cloneThatBacksUpFirst_prunesNothingOfItsOriginal_andARestoreSaysSo() throws IOException {
        run("production", "a");
        cloneDisk("production", "clone");
        run("clone", "b");
        run("clone", "c");
        run("clone", "d");

        assertThat(numbers()).containsExactly(1L, 2L, 4L);
        try (BackupLocation.OpenBackup backup = place().openBackup(NO_BUCKET, Optional.empty())) {
            assertThat(backup.reader().warning().orElseThrow()).contains("clone", BackupIndex.placeOf(1));
        }
        assertThat(prunableInAWeek()).containsExactly(1L, 2L, 4L);

        run("production");

        assertThat(prunableInAWeek()).containsExactly(4L);
        assertChoiceBetween(4, 5);
    }

    private Stream<Long> prunableInAWeek() throws IOException {
        Lines lines = BackupListing.of(place().open(NO_BUCKET)).lines();
        IndexHeader first = lines.headers().getFirst();
        return lines
                .prunable(
                        first.series(), first.takenMillis() + Duration.ofDays(7).toMillis())
                .stream()
                .map(IndexHeader::number);
    }

    @Test
    void backupDirectory_isReplacedOnlyByADescendant_whateverWasTrimmed() throws IOException {
        Path backup = folder.resolve("daily");
        try (Store store = open("data", "a")) {
            store.backup(backup);
            copy("data", "rolled-back");
            store.checkpoint(folder.resolve("checkpoint"));
            StoreRestore.restore(backup, folder.resolve("restored"));
            store.put("order", "7");
            store.backup(backup);
        }
        for (String name : List.of("rolled-back", "checkpoint", "restored")) {
            try (Store store = open(name, "b", "c", "d")) {
                store.trimTo(store.revision());
                assertThatThrownBy(() -> store.backup(backup), name).hasMessageContaining("may lack changes");
            }
        }
        try (Store store = open("data", "e")) {
            store.trimTo(store.revision());
            assertThat(store.backup(backup).revision()).isEqualTo(store.revision());
        }
    }

    private void backUpByHand(String name, String key) throws IOException {
        RepositoryUpload upload =
                new BackupRepository(place().openToWrite(NO_BUCKET)).upload(IndexHeader.MANUAL, Clock.system());
        try (Store store = open(name, key);
                BackupSource source = new BackupSource(store.core().image(), upload.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                upload.accept(part.get());
            }
        }
        upload.publish(() -> {});
    }

    @Test
    void formerOwnerThatBootsAgain_makesARestoreAsk_andStopsNoBackup() throws IOException {
        run("lost", "a");
        restore("next");
        run("next", "b");

        assertThat(run("lost")).isOne();

        run("next", "c");
        assertChoiceBetween(3, 4);
    }

    @Test
    void outdatedCopyOfADirectory_keepsItsWrites_andReplacesNothing() throws IOException {
        run("production", "a");
        copy("production", "staging");
        run("production", "order");

        run("staging", "b");

        assertChoiceBetween(2, 3);
    }

    @Test
    void damagedRunsFile_endsNoBackups() throws IOException {
        run("data", "a");
        Files.writeString(folder.resolve("data/RUNS"), "damage");

        assertThat(run("data", "b") + run("data", "c")).isEqualTo(2);

        assertChoiceBetween(1, 3);
    }

    @Test
    void placeThatHasLostItsIndexes_isNotEmpty() throws Exception {
        run("data", "a");
        run("data", "b");
        Files.move(folder.resolve("kept/backups"), folder.resolve("elsewhere"));

        assertThat(decision(place().toString(), 0).toString()).contains("no index");
    }

    @Test
    void ownPurgeAndTrim_andFilesOfTheSystem_stopNothing() throws IOException {
        Files.createDirectories(folder.resolve("data/.snapshot"));
        Files.createDirectories(folder.resolve("kept/.snapshot"));
        Files.createDirectories(folder.resolve("check/.snapshot"));
        run("data", "a");
        Files.writeString(folder.resolve("kept/README"), "");
        try (Store store = open("data", "b")) {
            store.sweep(KeyRange.prefix("a"), new Sweep.Purge());
            store.trimTo(store.revision());
        }

        assertThat(run("data")).isZero();

        assertThat(numbers()).containsExactly(2L);
        assertRestoreHas("b");
    }

    @Test
    void killedServer_continuesAndPrunesItsLine() throws IOException {
        try (Store store = open("data", "a")) {
            schedule(store, "data").step();
            store.put("b", "in no backup");
            cloneDisk("data", "killed");
        }
        Files.move(folder.resolve("data"), folder.resolve("closed"));
        Files.move(folder.resolve("killed"), folder.resolve("data"));

        assertThat(run("data")).isZero();

        assertThat(numbers()).containsExactly(2L);
        assertRestoreHas("b");
    }

    @Test
    void manySmallRounds_leaveFewPiecesInABackup() throws IOException {
        try (Store store = open("data")) {
            BackupSchedule schedule = schedule(store, "data");
            for (int round = 0; round < 50; round++) {
                store.put("key" + round, "value");
                schedule.step();
            }
        }

        assertThat(new IndexCodec(place().open(NO_BUCKET)).read(50).storedPieces())
                .hasSizeLessThan(22);
        assertRestoreHas("key49");
    }

    private FoundingRule.Decision decision(String source, long revision) throws ConfigException {
        try (EtcdServers servers = new EtcdServers(folder)) {
            BackupConfig config = servers.config(
                            Map.of(Setting.BACKUP_TO, place().toString(), Setting.FOUND_FROM, source))
                    .backups();
            FoundingRule.Decision decision =
                    new Founding(config, folder.resolve("empty"), Optional.empty()).decide(OptionalLong.of(revision));
            if (!(decision instanceof FoundingRule.Wait)) {
                release();
            }
            return decision;
        }
    }

    @Test
    void founding_waitsBesideNewerBackups_unlessAnOlderOneIsChosen() throws Exception {
        assertThat(decision("off", 0)).isEqualTo(new FoundingRule.Empty());
        run("lost", "a", "b");
        String named = place() + "/backups/0000000001";

        assertThat(decision("off", 0).toString()).contains("Wait", "--found-from", "begin anew");
        assertThat(decision(folder + "/first-day", 2).toString()).contains("Wait", "has the newer");
        assertThat(decision(named, 2)).isEqualTo(new FoundingRule.FromSource());

        restore("next");
        run("next", "c");
        assertThat(decision(named, 3)).isInstanceOf(FoundingRule.Wait.class);
    }

    @Test
    void founding_fromADamagedBackup_namesTheLastSoundOne() throws Exception {
        try (Store store = open("lost", "a")) {
            schedule(store, "lost").step();
            store.put("long", "long".repeat(1 << 19));
            Path segment = folder.resolve("lost/journal/00000001.seg");
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(4), 1 << 19);
            }
            schedule(store, "lost").step();
        }
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        Logger logger = (Logger) LoggerFactory.getLogger(BackupLog.LOGGER.getName());
        Level before = logger.getLevel();
        logger.setLevel(Level.WARN);
        logger.addAppender(events);
        try (EtcdServers servers = new EtcdServers(folder);
                Founding founding = new Founding(
                        servers.config(Map.of(Setting.FOUND_FROM, place().toString()))
                                .backups(),
                        folder.resolve("empty"),
                        Optional.empty())) {
            var _ = founding.open(_ -> {});
        } finally {
            logger.detachAppender(events);
            logger.setLevel(before);
        }

        assertThat(events.list.toString())
                .contains("journal/00000001.seg", "--found-from " + place() + "/backups/0000000001");
    }

    @Test
    void placeOutOfReach_isNotEmpty_andStopsNoServerWithData() throws Exception {
        Files.move(folder.resolve("kept"), folder.resolve("away"));
        Files.writeString(folder.resolve("kept"), "");
        assertThat(decision(place().toString(), 0).toString()).contains("cannot tell");

        open("data", "a").close();
        try (EtcdServers servers = new EtcdServers(folder)) {
            assertThat(servers.start(Map.of(Setting.BACKUP_TO, place().toString()))
                            .store()
                            .get("a"))
                    .isPresent();
        }
    }

    @Test
    void oneConfiguration_servesTheFirstDayAndTheDisaster() throws Exception {
        Path key = folder.resolve("key");
        BackupKey.create(key);
        Map<Setting, String> settings = Map.of(
                Setting.BACKUP_TO,
                place().toString(),
                Setting.FOUND_FROM,
                place() + "/",
                Setting.BACKUP_EVERY,
                "1s",
                Setting.BACKUP_KEY_FILE,
                key.toString());
        try (EtcdServers servers = new EtcdServers(folder)) {
            long revision = servers.start(settings).store().put("a", "1").revision();
            ObjectStore objects = place().withKeyFile(Optional.of(key)).open(NO_BUCKET);
            await().atMost(HangTimeout.DURATION)
                    .until(() -> BackupListing.of(objects).headers().stream()
                            .anyMatch(backup -> backup.revision() >= revision));
        }
        Files.move(folder.resolve("data"), folder.resolve("lost"));

        try (EtcdServers servers = new EtcdServers(folder)) {
            assertThat(servers.start(settings).store().get("a")).isPresent();
        }
    }
}
