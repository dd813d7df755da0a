package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Finding;
import dev.longboat.api.Key;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.View;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.RunsFile;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.internal.check.EndMarker;
import dev.longboat.engine.internal.inspect.StoreDoctor;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store whose files show that commits are missing is refused and left as it is (E7), and the
/// doctor says the same. Without such proof it opens.
final class MissingCommitsTest {
    private static final String END = EndMarker.NAME;
    private static final String SEGMENT = "journal/00000001.seg";
    private static final String MANIFEST = "manifest/00000001.man";
    private static final String TABLE = "tables/00000001.tbl";
    private static final int BLOCK = 4096;
    private static final StoreOptions OPTIONS = StoreOptions.tiny();
    private static final StoreOptions ACCEPTING =
            OPTIONS.toBuilder().acceptShortJournal(true).build();

    @Test
    void withoutManifestAndJournal_anyOtherFileRefuses() throws IOException {
        SimDisk whole = withFivePuts(true);
        new RunsFile(whole).noteBackup(1, 6);
        for (String left : List.of(TABLE, END, "RUNS", "BALLAST")) {
            SimDisk disk = new SimDisk();
            for (String name : List.of("IDENTITY", "LOCK", left)) {
                disk.atRest().put(name, whole.atRest().bytes(name));
            }
            assertRefused(disk, ACCEPTING, "manifest");
        }
    }

    @Test
    void journalCutOrZeroed_isRefusedUnlessOnlyItsLastMarkIsLost() throws IOException {
        SimDisk whole = withFivePuts(false);
        for (int end : List.of(BLOCK, 3 * BLOCK, 5 * BLOCK + 70, 5 * BLOCK + 1000, 6 * BLOCK)) {
            for (int size : List.of(end, 8 * BLOCK)) {
                SimDisk disk = copy(whole);
                disk.atRest().resize(SEGMENT, end);
                disk.atRest().resize(SEGMENT, size);
                if (end < 5 * BLOCK + 1000) {
                    assertThat(assertRefused(disk, OPTIONS, SEGMENT))
                            .contains("at revision 6", "--accept-short-journal");
                } else {
                    assertOpensAt(disk, 6);
                }
            }
        }
    }

    @Test
    void lostCommitWithoutARevision_isRefused() throws IOException {
        SimDisk disk = withFivePuts(false);
        open(disk, OPTIONS.toBuilder().leasesMax(7).build()).close();
        disk.atRest().resize("journal/00000002.seg", BLOCK);
        assertRefused(disk, OPTIONS, "journal/00000002.seg");
    }

    @Test
    void backupAheadOfTheJournal_refusesWithoutAMarker() throws IOException {
        SimDisk disk = cutAfterTwoPuts();
        new RunsFile(disk).noteBackup(1, 5);
        assertThat(EndMarker.provenRevision(disk)).isEqualTo(6);
        disk.atRest().remove(END);
        assertThat(EndMarker.provenRevision(disk)).isEqualTo(5);
        assertThat(assertRefused(disk, OPTIONS, SEGMENT)).contains("RUNS names a backup of revision 5");
        assertJumped(disk, ACCEPTING);
    }

    @Test
    void unlistedTable_isDeletedOnlyIfTheJournalHasItsRows() throws IOException {
        SimDisk disk = withFivePuts(true);
        disk.atRest().remove(END);
        disk.atRest().resize(MANIFEST, disk.atRest().bytes(MANIFEST).length - 1);
        assertOpensAt(copy(disk), 6);
        disk.atRest().resize(SEGMENT, 3 * BLOCK);
        assertRefused(disk, ACCEPTING, TABLE);
    }

    @Test
    void journalCutBeforeTheEndOfTheTables_isRefusedByTheDoctorToo() throws IOException {
        SimDisk disk = withFivePuts(true);
        disk.atRest().resize(SEGMENT, 3 * BLOCK);
        assertRefused(disk, ACCEPTING, SEGMENT);
    }

    @Test
    void unrecognisableFile_namesTheSalvage() {
        for (String name : List.of("IDENTITY", MANIFEST, TABLE)) {
            SimDisk disk = withFivePuts(true);
            disk.atRest().put(name, new byte[disk.atRest().bytes(name).length]);
            assertThatThrownBy(() -> open(disk, OPTIONS)).hasMessageContainingAll(name, "lbserver recover --data");
        }
    }

    @Test
    void missingSegmentWithValues_isRefused_orReportedIfThatIsAccepted(@TempDir Path backup) {
        SimDisk disk = withFivePuts(true);
        try (Store store = open(
                disk,
                OPTIONS.toBuilder()
                        .closingFlushBytesMin(1)
                        .collectBelowPercent(0)
                        .build())) {
            store.put(Key.of("later"), new byte[1]);
        }
        disk.atRest().remove(SEGMENT);
        long before = disk.atRest().fingerprint();
        assertThatThrownBy(() -> open(disk, OPTIONS)).hasMessageContainingAll(SEGMENT, "lbserver recover --data");
        assertThat(disk.atRest().fingerprint()).isEqualTo(before);
        try (Store store =
                open(disk, OPTIONS.toBuilder().acceptShortJournal(true).build())) {
            assertThatThrownBy(() -> store.backup(backup)).hasMessageContainingAll("no copy", "lbserver recover");
            assertThat(store.parts.damaged().list())
                    .extracting(ScrubFinding::file)
                    .containsExactly(SEGMENT);
        }
    }

    @Test
    void shortJournal_foundsNoCluster() {
        assertThatThrownBy(() -> StoreSeed.make(cutAfterTwoPuts(), ports(new SimDisk(), 3), "seed", "note", _ -> {}))
                .hasMessageContaining("commits are missing");
    }

    @Test
    void markerThatIsStaleTornOrForeign_isReplaced() throws IOException {
        SimDisk whole = withFivePuts(false);
        byte[] stale = whole.atRest().bytes(END);
        try (Store store = open(whole, OPTIONS)) {
            put(store, 1);
        }
        SimDisk other = new SimDisk();
        try (Store store = Store.open(ports(other, 9), OPTIONS)) {
            put(store, 10);
        }
        for (byte[] marker :
                List.of(stale, new byte[0], new byte[5000], other.atRest().bytes(END))) {
            SimDisk disk = copy(whole);
            disk.atRest().put(END, marker);
            assertOpensAt(disk, 7);
            assertThat(EndMarker.provenRevision(disk)).isEqualTo(7);
        }
    }

    @Test
    void markerWithASecondName_staysAsItWasThere() throws IOException {
        SimDisk disk = withFivePuts(false);
        byte[] before = disk.atRest().bytes(END);
        disk.link(END, "copy");
        try (Store store = open(disk, OPTIONS)) {
            put(store, 1);
        }
        assertThat(disk.atRest().bytes("copy")).isEqualTo(before);
        assertThat(EndMarker.provenRevision(disk)).isEqualTo(7);
    }

    @Test
    void fullDisk_takesTheMarkerOrDoesWithoutIt() throws IOException {
        for (boolean hasMarker : List.of(true, false)) {
            SimDisk disk = new SimDisk();
            try (Store store = open(disk, OPTIONS)) {
                put(store, 5);
                if (!hasMarker) {
                    disk.delete(END);
                }
                disk.capacityBytes(0);
            }
            assertThat(EndMarker.provenRevision(disk)).isEqualTo(hasMarker ? 6 : 0);
            disk.capacityBytes(1 << 30);
            assertOpensAt(disk, 6);
        }
    }

    @Test
    void openStore_recordsItsEndByItself(@TempDir Path directory) {
        try (Store store = Store.open(directory, OPTIONS)) {
            put(store, 5);
            await().until(() -> EndMarker.provenRevision(LinuxDisk.at(directory)) == 6);
        }
    }

    @Test
    @Tag("ci")
    void acceptedLoss_jumpsOnceWhereverThePowerIsCut() {
        SimDisk disk = cutAfterTwoPuts();
        List<SimDisk> crashed = new ArrayList<>();
        disk.onEveryCall(point -> point.disk()
                .distinct(List.of(CrashChoice.keepAll(), CrashChoice.dropAll(), CrashChoice.random(point.call())))
                .forEach(choice -> crashed.add(point.disk().crash(choice))));
        open(disk, ACCEPTING).close();
        disk.rethrowListenerFailure();
        int refused = 0;
        for (SimDisk each : crashed) {
            try {
                assertJumped(each, OPTIONS);
            } catch (CorruptionException _) {
                refused++;
            }
            assertJumped(each, ACCEPTING);
        }
        assertThat(refused).isBetween(10, crashed.size() - 10);
    }

    /// The marker stays, so every loss must be noticed.
    @Test
    @Tag("ci")
    void filesMissingCutZeroedOrOlder_areRefusedOrLoseNothingSilently() {
        Seeds.of(MissingCommitsTest.class).run(400, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            SimDisk disk = new SimDisk();
            List<SimDisk> earlier = new ArrayList<>();
            long revision = 0;
            TreeMap<Key, String> contents = new TreeMap<>();
            for (int run = random.nextInt(3); run >= 0; run--) {
                try (Store store = SmallStore.open(disk)) {
                    for (int i = random.nextInt(20); i >= 0; i--) {
                        earlier.add(copy(disk));
                        store.put(Key.of("k" + random.nextInt(12)), new byte[1 << random.nextInt(14)]);
                        store.parts.endRecorder().orElseThrow().record();
                    }
                    revision = store.revision();
                    contents = SmallStore.contents(store);
                    disk = copy(disk);
                }
            }
            SimDisk older = earlier.get(random.nextInt(earlier.size()));
            SmallStore.open(copy(older)).close(); // A whole copy of any moment opens.
            harm(disk.atRest(), older.atRest(), random);
            boolean isSound = StoreVerifier.verify(disk, _ -> {}).isSound();
            List<StoreException> refusals = new SmallStore(disk, revision, contents).readEverything(copy(disk));
            assertThat(isSound && !refusals.isEmpty())
                    .as("sound despite %s", refusals)
                    .isFalse();
            try (Store store = open(disk, ACCEPTING)) {
                assertThat(store.revision()).isGreaterThanOrEqualTo(revision);
            } catch (CorruptionException | StoreFormatException e) {
                assertThat(e).hasMessageContaining("lbserver recover");
            }
        });
    }

    private static void harm(AtRest files, AtRest older, SplittableRandom random) {
        int odds = 1 + random.nextInt(5);
        for (String name : files.files()) {
            if (name.contains("/") && random.nextInt(odds) == 0) {
                int size = files.bytes(name).length;
                int at = random.nextInt(size);
                switch (random.nextInt(3)) {
                    case 0 -> files.remove(name);
                    case 1 -> files.resize(name, at);
                    default -> files.overwrite(name, at, new byte[size - at]);
                }
            }
        }
        older.files().stream()
                .filter(name -> name.contains("/") && random.nextInt(odds) == 0)
                .forEach(name -> files.put(name, older.bytes(name)));
    }

    /// Returns the message of the refusal.
    private static String assertRefused(SimDisk disk, StoreOptions options, String file) throws IOException {
        long before = disk.atRest().fingerprint();
        CorruptionException refusal = catchThrowableOfType(CorruptionException.class, () -> open(disk, options));
        assertThat(refusal).hasMessageContainingAll("lbserver recover --data", "StoreRecovery.salvage");
        assertThat(refusal.getCause())
                .isInstanceOfSatisfying(
                        DamagedFileException.class, it -> assertThat(it.file()).isEqualTo(file));
        assertThat(StoreDoctor.examine(disk, true, _ -> {}).findings())
                .filteredOn(it -> it.file().equals(file))
                .singleElement()
                .matches(it -> it.kind() == Finding.Kind.DAMAGE && !it.advice().contains("does not need"));
        assertThat(disk.atRest().fingerprint()).isEqualTo(before);
        disk.requireAllClosed();
        return String.valueOf(refusal.getMessage());
    }

    private static void assertOpensAt(SimDisk disk, long revision) throws IOException {
        assertThat(StoreVerifier.verify(disk, _ -> {}).isSound()).isTrue();
        for (StoreOptions options : List.of(OPTIONS, ACCEPTING)) {
            try (Store store = open(disk, options)) {
                assertThat(store.revision()).isEqualTo(revision);
                assertThat(SmallStore.contents(store)).hasSize(5);
            }
        }
    }

    private static void assertJumped(SimDisk disk, StoreOptions options) {
        try (Store store = open(disk, options)) {
            assertThat(store.revision()).isGreaterThan(1_000_000);
            assertThat(store.parts.state().past().restorations()).hasSize(1);
            assertThat(SmallStore.contents(store)).containsOnlyKeys(Key.of("k0"), Key.of("k1"));
            assertThatThrownBy(() -> store.snapshot(View.at(4))).isInstanceOf(RevisionException.class);
        }
        disk.requireAllClosed();
    }

    /// Returns a store at revision 6, whose segment has a block for each put after its header.
    private static SimDisk withFivePuts(boolean isFlushed) {
        SimDisk disk = new SimDisk();
        try (Store store = open(
                disk, isFlushed ? OPTIONS.toBuilder().closingFlushBytesMin(1).build() : OPTIONS)) {
            put(store, 5);
        }
        return copy(disk);
    }

    private static SimDisk cutAfterTwoPuts() {
        SimDisk disk = withFivePuts(false);
        disk.atRest().resize(SEGMENT, 3 * BLOCK);
        return disk;
    }

    private static void put(Store store, int keys) {
        for (int i = 0; i < keys; i++) {
            store.put(Key.of("k" + i), new byte[100]);
        }
    }

    private static SimDisk copy(SimDisk disk) {
        return disk.crash(CrashChoice.keepAll());
    }

    private static Store open(SimDisk disk, StoreOptions options) {
        return Store.open(ports(disk, 7), options);
    }

    private static StorePorts ports(SimDisk disk, long seed) {
        return new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(seed), false);
    }
}
