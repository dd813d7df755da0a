package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.StoreException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupPolicy;
import dev.longboat.s3.schedule.BackupRepair;
import dev.longboat.s3.schedule.BackupSchedule;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Damages the files of a store with scheduled backups, and compares it with a model afterwards.
final class BackupRepairTest {
    private final SimClock clock = new SimClock();
    private final Random random = new Random(1);
    private final Map<String, byte[]> model = new TreeMap<>();
    private final ObjectStore objects = ObjectStore.on(new SimDisk());
    private SimDisk disk = new SimDisk();
    private Runnable duringNextPiece = () -> {};
    private boolean isReadOnly;
    private Store store = open();
    private BackupSchedule schedule = schedule();

    private record Origin(Store store, String series) implements BackupOrigin {}

    private final class Bucket implements ObjectStore {
        @Override
        public SortedMap<String, Long> list(String folder) throws IOException {
            return objects.list(folder);
        }

        @Override
        public byte[] read(String name) throws IOException {
            if (name.startsWith(Piece.FOLDER)) {
                Runnable now = duringNextPiece;
                duringNextPiece = () -> {};
                now.run();
            }
            return objects.read(name);
        }

        @Override
        public boolean create(String name, byte[] bytes) throws IOException {
            if (isReadOnly) {
                throw new IOException("no right to write");
            }
            return objects.create(name, bytes);
        }

        @Override
        public void delete(String name) throws IOException {
            objects.delete(name);
        }
    }

    private Store open() {
        return Store.open(
                new StorePorts(disk, clock, new SimRandomness(random.nextLong()), false),
                StoreOptions.tiny().toBuilder().collectBelowPercent(0).build());
    }

    private BackupSchedule schedule() {
        return new BackupSchedule(
                new Origin(store, "test"),
                Bucket::new,
                new BackupPolicy(Duration.ofHours(1), new KeepPolicy(2, Duration.ZERO), Duration.ofDays(7)),
                clock,
                _ -> {});
    }

    @BeforeEach
    void initialise() throws IOException {
        new BackupRepository(objects).initialise();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[3000];
            random.nextBytes(value);
            String key = "key" + model.size();
            store.put(Key.of(key), value);
            model.put(key, value);
        }
    }

    private void backUp() {
        clock.advance(Duration.ofHours(1));
        schedule.step();
        schedule.upkeep().step();
    }

    private void stop() {
        schedule.beginStop();
        assertThat(schedule.finish()).isEmpty();
        store.close();
    }

    private void start() {
        store = open();
        schedule = schedule();
    }

    private List<String> repair() {
        try (BackupRepair repair = BackupRepair.of(store, "data", Bucket::new, clock)) {
            return repair.step();
        }
    }

    private List<String> repairStopped() throws IOException {
        try (BackupRepair repair = BackupRepair.open(disk, List.of(), Bucket::new, clock)) {
            return repair.step();
        }
    }

    private List<String> files(String directory) {
        return disk.atRest().files().stream()
                .filter(file -> file.startsWith(directory + "/"))
                .sorted()
                .toList();
    }

    private void damage(String file, String how) {
        AtRest files = disk.atRest();
        switch (how) {
            case "head" -> files.flipBit(file, 8 * 20);
            case "body" -> files.flipBit(file, 8L * (file.startsWith("tables/") ? 70 : Disk.BLOCK_BYTES + 70));
            case "footer" -> files.flipBit(file, 8L * files.bytes(file).length - 100);
            case "cut" -> files.resize(file, Disk.BLOCK_BYTES + 10);
            default -> files.remove(file);
        }
    }

    private List<IndexHeader> backups() throws IOException {
        return BackupListing.of(objects).headers();
    }

    private void assertWhole() {
        assertThat(store.core().scrub().status().findings()).isEmpty();
        model.forEach((key, value) ->
                assertThat(store.get(Key.of(key)).orElseThrow().value().bytes()).isEqualTo(value));
        store.core().scrub().start();
        assertThat(store.core().scrub().status().findings()).isEmpty();
        assertThat(disk.atRest().files()).noneMatch(file -> file.contains("scratch"));
    }

    @ParameterizedTest
    @CsvSource({
        "tables,head",
        "tables,body",
        "tables,footer",
        "tables,cut",
        "tables,gone",
        "journal,head",
        "journal,body",
        "journal,cut",
        "journal,gone"
    })
    void damagedFile_isRepairedWhileTheStoreServes(String directory, String how) throws IOException {
        write(60);
        stop();
        start();
        write(1);
        long revision = store.revision();
        String file = files(directory).getFirst();
        damage(file, how);
        store.core().scrub().start();
        backUp();

        assertThat(repair()).containsExactly(file);

        assertThat(store.revision()).isEqualTo(revision);
        assertWhole();
        clock.advance(Duration.ofSeconds(5));
        schedule.step();
        assertThat(backups().getLast().isSound()).isTrue();
        assertThat(backups().getLast().revision()).isEqualTo(revision);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tables", "journal"})
    void damagedFile_onWindows_isRepairedWhileItIsOpen(String directory) throws IOException {
        disk.likeWindows();
        damagedFile_isRepairedWhileTheStoreServes(directory, "body");
    }

    @ParameterizedTest
    @ValueSource(strings = {"head", "cut", "gone"})
    void stoppedStore_getsAllTablesBack(String how) throws IOException {
        write(60);
        stop();
        List<String> tables = files("tables");
        tables.forEach(file -> damage(file, how));
        assertThatThrownBy(this::open).isInstanceOf(StoreException.class);

        assertThat(repairStopped()).containsExactlyInAnyOrderElementsOf(tables);

        start();
        assertWhole();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void openSegment_isRepaired_andKeepsWhatCameAfterTheBackup(boolean isKilled) throws IOException {
        write(2);
        backUp();
        write(2);
        String file = files("journal").getLast();
        damage(file, "body");
        if (isKilled) {
            disk = disk.killProcess();
            assertThat(repairStopped()).containsExactly(file);
            start();
        } else {
            store.core().scrub().start();
            assertThat(repair()).containsExactly(file);
        }
        assertWhole();
    }

    @Test
    void wipedLastSegment_isNotPassedOffAsItsShorterBackup() throws IOException {
        write(2);
        backUp();
        write(2);
        SimDisk running = disk;
        disk = new SimDisk();
        copy(running, disk);
        String file = files("journal").getLast();
        disk.atRest().overwrite(file, 0, new byte[disk.atRest().bytes(file).length]);

        assertThat(repairStopped()).isEmpty();
    }

    private static void copy(SimDisk from, SimDisk to) {
        List.of("journal", "tables", "manifest").forEach(to.atRest()::putDirectory);
        from.atRest()
                .files()
                .forEach(file -> to.atRest().put(file, from.atRest().bytes(file)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void missingSegment_isNotReplacedByTheNamesakeOfAClone(boolean losesRuns) throws IOException {
        store.close();
        SimDisk original = disk;
        SimDisk clone = new SimDisk();
        copy(original, clone);
        start();
        String file = files("journal").getLast();
        write(3);
        stop();
        Map<String, byte[]> written = Map.copyOf(model);
        model.clear();
        disk = clone;
        start();
        write(3);
        stop();
        assertThat(clone.atRest().bytes(file)).hasSameSizeAs(original.atRest().bytes(file));
        disk = original;
        model.putAll(written);
        damage(file, "gone");
        if (losesRuns) {
            damage("RUNS", "gone");
        }

        assertThat(repairStopped()).containsExactly(file);

        start();
        assertWhole();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void lastBackup_sendsALostPieceAgain(int laterWrites) throws IOException {
        loseAPiece();
        write(laterWrites);
        long revision = store.revision();
        stop();

        assertThat(schedule.coverage().gap(revision)).isEmpty();
        assertThat(FinishedBackup.on(new BackupRepository(objects)
                                .open(backups().getLast().number()))
                        .verify()
                        .revision())
                .isEqualTo(revision);
    }

    @Test
    void lastBackup_thatCannotReplaceALostPiece_isNotCalledComplete() throws IOException {
        loseAPiece();
        isReadOnly = true;
        schedule.beginStop();

        assertThat(schedule.finish()).isPresent();
        assertThat(schedule.coverage().gap(store.revision())).isPresent();
    }

    private void loseAPiece() throws IOException {
        write(60);
        backUp();
        BackupIndex index = new IndexCodec(objects).read(backups().getLast().number());
        objects.delete(index.pieces()
                .getOrDefault(files("journal").getFirst(), List.of())
                .getFirst()
                .place());
    }

    @Test
    void outlook_saysToWait_untilNoBackupHasACopy() {
        write(60);
        damage(files("journal").getFirst(), "body");
        store.core().scrub().start();

        try (BackupRepair repair = BackupRepair.of(store, "data", Bucket::new, clock)) {
            assertThat(repair.outlook()).isEqualTo(BackupRepair.Outlook.PENDING);
            assertThat(repair.step()).isEmpty();
            assertThat(repair.outlook()).isEqualTo(BackupRepair.Outlook.NO_COPY);
        }
    }

    @Test
    void mergeThatHasFailed_goesOnAfterTheRepair() {
        write(60);
        stop();
        start();
        String file = files("tables").getFirst();
        damage(file, "cut");
        var _ = store.space().vacuum();
        assertThat(repair()).containsExactly(file);
        var _ = store.space().vacuum();
        assertThat(files("tables")).doesNotContain(file);
        assertWhole();
    }

    @Test
    void damageThatNoBackupCanRepair_changesNothing_andDisplacesNoSoundBackup() throws IOException {
        write(2);
        backUp();
        write(1);
        backUp();
        List<IndexHeader> sound = backups();
        store.close();
        start();
        String file = files("journal").getLast();
        write(2);
        damage(file, "body");
        for (int round = 0; round < 5; round++) {
            write(1);
            backUp();
        }
        byte[] before = disk.atRest().bytes(file);

        assertThat(repair()).isEmpty();

        assertThat(disk.atRest().bytes(file)).isEqualTo(before);
        assertThat(backups()).hasSize(4).filteredOn(IndexHeader::isSound).isEqualTo(sound);
        for (IndexHeader backup : sound) {
            assertThat(FinishedBackup.on(new BackupRepository(objects).open(backup.number()))
                            .verify()
                            .damaged())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damageThatComesWhileAFileIsSent_isMarked_evenIfItIsRepairedMeanwhile(boolean isRepaired) {
        write(60);
        stop();
        start();
        String file = files("tables").getFirst();
        try (BackupSource source = new BackupSource(store.core().image(), List.of())) {
            BackupPart part;
            do {
                part = source.next().orElseThrow();
            } while (!(part instanceof BackupPart.FileBegin begin
                    && begin.name().equals(file)));
            damage(file, "body");
            assertThat(source.next()).containsInstanceOf(BackupPart.Chunk.class);
            if (isRepaired) {
                store.core().scrub().start();
                assertThat(repair()).containsExactly(file);
            }
            assertThat(((BackupPart.FileEnd) source.next().orElseThrow()).damage())
                    .isPresent();
        }
    }

    @Test
    void repairThatIsClosedWhileItFetches_leavesTheDirectoryAsItWas() throws IOException {
        write(3);
        stop();
        damage(files("tables").getFirst(), "cut");
        long before = disk.atRest().fingerprint();
        try (BackupRepair repair = BackupRepair.open(disk, List.of(), Bucket::new, clock)) {
            duringNextPiece = repair::close;
            assertThat(repair.step()).isEmpty();
        }
        assertThat(disk.atRest().fingerprint()).isEqualTo(before);
    }

    @Test
    @Tag("ci")
    void manualBackupWithDamage_keepsTheLastSoundOne_untilThereIsAnother(@TempDir Path folder) throws IOException {
        write(3);
        long revision = store.revision();
        store.backup(folder);
        write(60);
        stop();
        start();
        damage(files("tables").getLast(), "body");
        for (int round = 0; round < 2; round++) {
            assertThat(store.backup(folder).damaged()).isNotEmpty();
            assertThat(FinishedBackup.at(folder).damageWarning().orElseThrow())
                    .endsWith("is in " + folder.resolve("last-sound"));
            BackupCatalogue kept = FinishedBackup.on(LinuxDisk.at(folder.resolve("last-sound")))
                    .verify();
            assertThat(kept.revision()).isEqualTo(revision);
            assertThat(kept.damaged()).isEmpty();
        }

        assertThat(repair()).hasSize(1);

        assertThat(store.backup(folder).damaged()).isEmpty();
        assertThat(folder.resolve("last-sound")).doesNotExist();
    }
}
