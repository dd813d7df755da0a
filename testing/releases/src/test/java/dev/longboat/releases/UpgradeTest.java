package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.inspect.StoreDoctor;
import dev.longboat.engine.internal.inspect.StoreDump;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalOptions;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.TableOptions;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.CrashSampling;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.SimulatedCrash;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Upgrades stores of the older format through power cuts, faults, damage and a full disk.
final class UpgradeTest {
    /// Frames of the recorded stores are longer than these options allow.
    private static final StoreOptions OPTIONS =
            StoreOptions.tiny().toBuilder().memoryBytes(1 << 20).ballastBytes(0).build();

    /// A small store with a table, a journal tail, and compressed and large values.
    private static final Recording SMALL = new Recording(Recording.OLDER, "embedded-mixed");

    /// Its first versions are long runs of the first letter of their key, as a capital.
    private static final Recording HORIZON = new Recording(Recording.OLDER, "embedded-horizon");

    static Store open(SimDisk disk) {
        return Store.open(new StorePorts(disk, new SimClock(), new SimRandomness(1), false), OPTIONS);
    }

    /// UP2.
    @ParameterizedTest
    @ValueSource(strings = {"embedded-mixed", "embedded-torn-tail"})
    @Tag("ci")
    void powerCut_atEveryCall_leavesTheOldStoreOrTheNewOne(String name) throws IOException {
        Recording recording = new Recording(Recording.OLDER, name);
        SimDisk disk = recording.disk();
        Map<String, String> old = files(disk);
        Set<Long> seen = new HashSet<>();
        Set<Boolean> formats = new HashSet<>();
        disk.onEveryCall(CrashSampling.corners(12).withRandom(4, 1).visiting(left -> {
            if (seen.add(left.atRest().fingerprint())) {
                boolean isOld = Upgrade.isNeeded(left);
                formats.add(isOld);
                if (isOld) {
                    assertThat(files(left)).containsAllEntriesOf(old);
                }
                checkOpensWhole(recording, left);
            }
        }));

        open(disk).close();

        disk.rethrowListenerFailure();
        assertThat(formats).containsExactlyInAnyOrder(true, false);
    }

    /// UP2: what a killed upgrade has not synced is lost only when the next start is under way.
    @Test
    @Tag("ci")
    void kill_atEveryCallOfTheSwitch_andAPowerCutInTheNextStart_losesNothing() throws IOException {
        SimDisk trial = SMALL.disk();
        Map<String, String> old = files(trial);
        List<Long> renames = new ArrayList<>();
        trial.onEveryCall(point -> {
            if (point.kind() == CallKind.RENAME) {
                renames.add(point.call());
            }
        });
        open(trial).close();
        Set<Long> seen = new HashSet<>();
        for (long call = renames.getFirst(); call <= renames.getLast(); call++) {
            SimDisk next = killedAt(call);
            next.onEveryCall(CrashSampling.corners(6).visiting(left -> {
                if (Upgrade.isNeeded(left)) {
                    assertThat(files(left)).containsAllEntriesOf(old);
                } else if (seen.add(left.atRest().fingerprint())) {
                    checkOpensWhole(SMALL, left);
                }
            }));
            checkOpensWhole(SMALL, next);
            next.rethrowListenerFailure();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"WRITE", "SYNC", "SYNC_DIRECTORY", "RENAME", "DELETE"})
    @Tag("ci")
    void failedCall_anywhere_losesNothing(String kind) throws IOException {
        int failures = 0;
        for (boolean failed = true; failed; failures++) {
            SimDisk disk = SMALL.disk();
            disk.plan(Fault.nth(CallKind.valueOf(kind), failures + 1L, FaultEffect.inputOutput()));
            failed = !opens(disk);
            disk.clearFaults();
            checkOpensWhole(SMALL, disk.crash(CrashChoice.dropAll()));
            checkOpensWhole(SMALL, disk.killProcess());
        }
        assertThat(failures).isGreaterThan(2);
    }

    /// UP3.
    @Test
    @Tag("ci")
    void flippedBit_anywhere_isReportedAndChangesNothing_orDoesNoHarm() throws IOException {
        Recording recording = new Recording(Recording.OLDER, "embedded-ends");
        SimDisk whole = recording.disk();
        Set<String> refused = new TreeSet<>();
        for (String file : files(whole).keySet()) {
            byte[] bytes = whole.atRest().bytes(file);
            int step = 1 + bytes.length / 4096 * 2;
            for (int at = 0; at < bytes.length && file.contains("/"); at += file.endsWith(".man") ? 7 : step * 3) {
                if (bytes[at] != 0 && isRefusedWithFlippedBit(recording, whole, file, at)) {
                    refused.add(file.substring(0, file.indexOf('/')));
                }
            }
        }
        assertThat(refused).containsExactly("journal", "manifest", "tables");
    }

    /// UP3.
    @Test
    void damagedValue_isNamed_andNothingIsUpgraded(@TempDir Path directory) throws IOException {
        SimDisk disk = new Recording(Recording.OLDER, "clean").disk();
        disk.atRest().flipBit("journal/00000001.seg", 8L << 20);
        Map<String, String> before = files(disk);

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContainingAll("journal/00000001.seg", "\"large\"");

        assertThat(files(disk)).isEqualTo(before);
        disk.requireAllClosed();
        disk.atRest().save(directory);
        StoreReport report = StoreVerifier.verify(directory, _ -> {});
        assertThat(report.isOlderFormat()).isTrue();
        assertThat(report.isSound()).isFalse();
    }

    /// UP3.
    @Test
    void upgrade_withoutRoom_isRefusedBeforeItWrites_andWorksWithTheRoomThatItAsksFor() throws IOException {
        Recording recording = new Recording(Recording.OLDER, "killed");
        SimDisk disk = recording.disk();
        Map<String, String> before = files(disk);
        List<String> written = new ArrayList<>();
        disk.onEveryCall(point -> written.add(point.name()));
        disk.capacityBytes(disk.atRest().size() + (4 << 20));

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(ResourceExhaustedException.class)
                .hasMessageContainingAll("older format", "needs 4.", "4.0 MiB are free");
        assertThat(written).noneMatch(name -> name.startsWith(Upgrade.STAGING_DIRECTORY));
        assertThat(files(disk)).isEqualTo(before);

        disk.capacityBytes(disk.atRest().size() + (5 << 20));
        checkOpensWhole(recording, disk);
    }

    @Test
    void damagedValue_whoseKeyWasPurged_doesNotStopTheUpgrade() throws IOException {
        Recording recording = new Recording(Recording.OLDER, "embedded-purged");
        SimDisk disk = recording.disk();
        damageValueOf(disk, "P");

        checkOpensWhole(recording, disk);
    }

    /// The key `old` was replaced below the horizon, `edge` at it, and `gone` was deleted below it.
    @Test
    void damagedValue_belowTheHorizon_doesNotStopTheUpgrade_andIsNeverServed() throws IOException {
        SimDisk disk = HORIZON.disk();
        List.of("O", "E", "G").forEach(letter -> damageValueOf(disk, letter));

        checkOpensWhole(HORIZON, disk);

        try (Store store = open(disk);
                Snapshot snapshot = store.snapshot()) {
            assertThat(snapshot.history(Key.of("old"), Long.MAX_VALUE, 10)).hasSize(1);
            assertThat(snapshot.history(Key.of("edge"), Long.MAX_VALUE, 10)).hasSize(1);
        }
    }

    /// UP3. The key `seen` was replaced just above the horizon.
    @Test
    void damagedValue_thatIsReadAtTheHorizon_stopsTheUpgrade() throws IOException {
        SimDisk disk = HORIZON.disk();
        damageValueOf(disk, "S");

        assertThatThrownBy(() -> open(disk)).hasMessageContaining("\"seen\" at revision 4");
    }

    /// UP3.
    @Test
    void table_withFewerRowsThanItsManifestLists_stopsTheUpgrade() throws IOException {
        SimDisk disk = HORIZON.disk();
        String name = ManifestFile.nameOf(1);
        ByteBuffer manifest = ByteBuffer.wrap(disk.atRest().bytes(name)).order(ByteOrder.LITTLE_ENDIAN);
        int flushed = 3;
        int rowsOffset = 17;
        for (int at = ManifestFile.HEAD_BYTES, sequence = 1; at < manifest.limit(); sequence++) {
            ByteBuffer payload =
                    manifest.slice(at + ManifestFile.RECORD_HEAD_BYTES, manifest.getInt(at + Integer.BYTES));
            if (payload.get(0) == flushed) {
                payload.put(rowsOffset, (byte) (payload.get(rowsOffset) + 1));
            }
            ByteBuffer record = ManifestFile.record(1, sequence, payload);
            manifest.put(at, record, 0, record.limit());
            at += record.limit();
        }
        disk.atRest().put(name, manifest.array());
        Map<String, String> before = files(disk);

        assertThatThrownBy(() -> open(disk)).hasMessageContainingAll("tables/00000001.tbl", "the manifest lists");
        assertThat(files(disk)).isEqualTo(before);
    }

    /// UP3.
    @ParameterizedTest
    @ValueSource(strings = {"journal/", "tables/", "manifest/"})
    void directory_onAnotherFileSystem_isRefusedWithARemedy_andNothingIsLeft(String directory) throws IOException {
        SimDisk disk = SMALL.disk();
        Map<String, String> before = files(disk);
        Disk linked = new DelegatingDisk(disk) {
            @Override
            public void rename(String from, String to) throws IOException {
                if (to.startsWith(directory)) {
                    throw new AtomicMoveNotSupportedException(from, to, "Invalid cross-device link");
                }
                super.rename(from, to);
            }
        };

        assertThatThrownBy(
                        () -> Store.open(new StorePorts(linked, new SimClock(), new SimRandomness(1), false), OPTIONS))
                .hasMessageContainingAll("file system of the data directory", "unchanged");
        assertThat(files(disk)).isEqualTo(before);
    }

    /// With these numbers, the older decoder happens to use up the first record too.
    @Test
    void presentManifest_withACompressionOfSixLetters_needsNoUpgrade() {
        StoreSettings settings = StoreSettings.defaults().withCompression(Optional.of("snappy"));
        Applied empty = ManifestState.EMPTY.applied();
        ManifestState state = new ManifestState(
                List.of(
                        new ChainedSegment(1, 1, 8192),
                        new ChainedSegment(2, 1, 8192),
                        new ChainedSegment(3, 1, ChainedSegment.OPEN)),
                List.of(),
                new Applied(empty.position(), 30, 30, empty.totals(), 2, settings),
                ManifestState.EMPTY.past(),
                4,
                1,
                0);

        assertThat(Upgrade.isNeeded(ManifestFile.whole(new UUID(1, 2), 1, state)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "zstd"})
    void upgrade_ofAStoreWithCompressedValues_keepsThatFeature(String name) throws IOException {
        SimDisk disk = new Recording(Recording.OLDER, name).disk();

        upgrade(disk, new SimClock(), new ArrayList<>());

        try (Manifest manifest =
                Manifest.open(disk, DataDirectory.identityOn(disk).orElseThrow().store())) {
            assertThat(manifest.state().features()).isEqualTo(ManifestState.COMPRESSED_VALUES);
        }
    }

    @Test
    void upgrade_thatTakesLong_reportsItsProgress() throws IOException {
        SimDisk disk = new Recording(Recording.OLDER, "clean").disk();
        SimClock clock = new SimClock();
        disk.onEveryCall(_ -> clock.advance(Duration.ofSeconds(5)));
        List<String> lines = new ArrayList<>();

        upgrade(disk, clock, lines);

        assertThat(lines.getFirst()).contains("older format");
        assertThat(lines).anyMatch(line -> line.matches("upgrading the store: [1-9]\\d % of 3\\.\\d MiB"));
        assertThat(lines.getLast()).contains("is upgraded");
    }

    @Test
    void doctorAndDump_sayOlderFormat_andChangeNothing(@TempDir Path directory) throws IOException {
        Path data = SMALL.unpack(directory).resolve("data");
        List<String> doctor = new ArrayList<>();
        List<String> dump = new ArrayList<>();

        StoreDoctor.examine(data, true, doctor::add);
        StoreDump.describe(data, dump::add);

        for (List<String> lines : List.of(doctor, dump)) {
            assertThat(String.join("\n", lines))
                    .contains("older format", "the next start upgrades it")
                    .doesNotContainIgnoringCase("damage");
        }
        SimDisk after = new SimDisk();
        after.atRest().load(data);
        assertThat(files(after)).isEqualTo(files(SMALL.disk()));
    }

    @Test
    void restore_afterOneThatWasCutShortInItsUpgrade_beginsAgain(@TempDir Path directory) throws IOException {
        Path backup =
                new Recording(Recording.OLDER, "backup-full").unpack(directory).resolve("backup");
        Path left = directory.resolve("data/.making").resolve(Upgrade.STAGING_DIRECTORY);
        Files.writeString(Files.createDirectories(left.resolve("journal")).resolve("00000009.seg"), "half");

        StoreRestore.restore(backup, directory.resolve("data"));

        assertThat(StoreVerifier.verify(directory.resolve("data"), _ -> {}).findings())
                .isEmpty();
    }

    /// Flips a bit of the value that repeats a letter.
    private static void damageValueOf(SimDisk disk, String letter) {
        String segment = "journal/00000001.seg";
        int value = new String(disk.atRest().bytes(segment), StandardCharsets.ISO_8859_1).indexOf(letter.repeat(300));
        disk.atRest().flipBit(segment, 8L * value);
    }

    private static boolean isRefusedWithFlippedBit(Recording recording, SimDisk whole, String file, int at) {
        SimDisk disk = whole.crash(CrashChoice.keepAll());
        disk.atRest().flipBit(file, 8L * at);
        Map<String, String> before = files(disk);
        try (Store store = open(disk)) {
            StoreContents.check(recording, store);
            return false;
        } catch (StoreException e) {
            assertThat(files(disk)).as("%s at %d: %s", file, at, e).isEqualTo(before);
            return true;
        }
    }

    /// Returns the disk as a process leaves it that is killed before a call.
    private static SimDisk killedAt(long call) throws IOException {
        SimDisk disk = SMALL.disk();
        disk.crashAtCall(call, CrashMoment.BEFORE);
        assertThatThrownBy(() -> open(disk)).isInstanceOf(SimulatedCrash.class);
        return disk.killProcess();
    }

    private static void upgrade(SimDisk disk, Clock clock, List<String> progress) throws IOException {
        Upgrade.runIfNeeded(
                disk,
                DataDirectory.identityOn(disk).orElseThrow().store(),
                new Upgrade.Options(
                        JournalOptions.defaults(),
                        TableOptions.defaults(),
                        clock,
                        new SimRandomness(1),
                        progress::add));
    }

    private static boolean opens(SimDisk disk) {
        try (Store _ = open(disk)) {
            return true;
        } catch (StoreException _) {
            return false;
        }
    }

    private static void checkOpensWhole(Recording recording, SimDisk disk) {
        try (Store store = open(disk)) {
            StoreContents.check(recording, store);
        }
        assertThat(disk.atRest().files()).noneMatch(name -> name.startsWith(Upgrade.STAGING_DIRECTORY));
        disk.requireAllClosed();
    }

    /// Returns the digest of every file but the lock, by its name.
    private static Map<String, String> files(SimDisk disk) {
        Map<String, String> files = new TreeMap<>();
        for (String name : disk.atRest().files()) {
            files.put(name, Recording.sha256(disk.atRest().bytes(name)));
        }
        files.remove(DataDirectory.LOCK);
        return files;
    }
}
