package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.BackupException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.VacuumStatus;
import dev.longboat.api.View;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// After a vacuum, removed values are in no file, and all others can be read as before. A vacuum
/// that cannot do this says so.
final class VacuumTest {
    private static final String SECRET = "LEAKED123";
    private static final Key TOKEN = Key.of("key/5/token");
    private static final StoreOptions OPTIONS =
            StoreOptions.tiny().toBuilder().tableBytesMax(4096).build();

    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private SimDisk disk = new SimDisk();

    /// The lengths are those of a value in a row, in a frame, and in extents.
    @ParameterizedTest
    @CsvSource({
        "1, 0, purge",
        "1, 400, purge",
        "100, 40, purge",
        "3000, 40, purge",
        "100, 40, trim",
        "1, 40, horizon",
        "100, 400, horizon"
    })
    @Tag("ci")
    void removedValue_isInNoFile_andTheRestStays(int repeats, int others, String way) {
        Map<Key, String> before;
        try (Store store = open(OPTIONS)) {
            write(store, others);
            store.put(TOKEN, SECRET.repeat(repeats).getBytes(ISO_8859_1));
            write(store, others);
            store.put(TOKEN, new byte[1]);
            switch (way) {
                case "purge" -> purge(store);
                case "trim" -> store.commit(Transaction.of(new Operation.Trim(KeyRange.only(TOKEN), 1)));
                default -> store.trimTo(store.revision());
            }
            long oldest = store.oldestRevision();
            before = SmallStore.contents(store);
            assertThat(leaks()).isNotEmpty();

            assertThat(finish(store).state()).isEqualTo(VacuumStatus.State.DONE);

            assertThat(leaks()).isEmpty();
            assertThat(store.oldestRevision()).isEqualTo(oldest);
            disk = disk.crash(CrashChoice.dropAll());
        }
        assertThat(leaks()).isEmpty();
        try (Store store = open(OPTIONS)) {
            assertThat(SmallStore.contents(store)).isEqualTo(before);
        }
    }

    @Test
    void history_andValuesThatARevertHasBroughtBack_stay() {
        try (Store store = open(OPTIONS)) {
            long first = store.put("kept", "a".repeat(500)).revision();
            store.put("kept", "b".repeat(500));
            leak(store);
            store.revert(KeyRange.prefix("kept"), first);
            purge(store);

            assertThat(finish(store).state()).isEqualTo(VacuumStatus.State.DONE);

            assertThat(leaks()).isEmpty();
            assertThat(store.get("kept").orElseThrow().value().text()).startsWith("a");
            assertThat(store.get(Key.of("kept"), View.at(first + 1))
                            .orElseThrow()
                            .value()
                            .text())
                    .startsWith("b");
        }
    }

    @Test
    void earlierReader_isWaitedFor() {
        try (Store store = open(OPTIONS)) {
            leak(store);
            try (Snapshot earlier = store.snapshot()) {
                purge(store);

                assertThat(finish(store).detail()).startsWith("waits for reads");
                assertThat(earlier.get(TOKEN).orElseThrow().value().text()).startsWith(SECRET);
            }

            assertThat(finish(store).state()).isEqualTo(VacuumStatus.State.DONE);
            assertThat(leaks()).isEmpty();
        }
    }

    @Test
    void backups_thatFollowEachOtherWithoutAGap_keepTheirFiles_andLetItEnd() {
        try (Store store = open(OPTIONS)) {
            leak(store);
            purge(store);
            Image image = store.core().image();
            assertThat(finish(store).detail()).contains("backups");

            for (int round = 0; round < 5; round++) {
                assertThat(image.files())
                        .filteredOn(file -> file.kind() != ImageFile.Kind.MADE)
                        .map(ImageFile::name)
                        .isSubsetOf(disk.atRest().files());
                Image next = store.core().image();
                image.close();
                image = next;
                finish(store);
            }

            assertThat(finish(store).state()).isEqualTo(VacuumStatus.State.DONE);
            assertThat(leaks()).isEmpty();
            image.close();
        }
    }

    @Test
    void storeBeyondItsQuota_isVacuumed() {
        try (Store store = open(OPTIONS)) {
            leak(store);
        }
        try (Store store = open(OPTIONS.toBuilder().quotaBytes(10_000).build())) {
            purge(store);

            assertThat(finish(store).state()).isEqualTo(VacuumStatus.State.DONE);
            assertThat(leaks()).isEmpty();
        }
    }

    @Test
    void fullDisk_failsIt_andLosesNothing() {
        try (Store store = open(OPTIONS)) {
            leak(store);
            purge(store);
            Map<Key, String> before = SmallStore.contents(store);
            disk.capacityBytes(0);

            assertThat(finish(store).detail()).contains("too little free space");

            disk.capacityBytes(1 << 30);
            assertThat(store.space().vacuum(2).state()).isEqualTo(VacuumStatus.State.DONE);
            assertThat(SmallStore.contents(store)).isEqualTo(before);
        }
    }

    @Test
    void damagedValueBesideTheSecret_failsIt() {
        try (Store store = open(OPTIONS)) {
            store.put("neighbour", "rotten".repeat(100));
            store.put(TOKEN, SECRET.repeat(100).getBytes(ISO_8859_1));
            assertThat(finish(store).state()).isEqualTo(VacuumStatus.State.DONE);
        }
        String file = leaks().getFirst();
        disk.atRest().flipBit(file, 8L * text(file).indexOf("rotten"));
        try (Store store = open(OPTIONS)) {
            purge(store);

            VacuumStatus status = finish(store);

            assertThat(status.state()).isEqualTo(VacuumStatus.State.FAILED);
            assertThat(status.detail()).contains("damaged");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, purge, stays open", "100, erase, stays open", "100, purge, closes", "1, erase, crashes"})
    void purgedOrErasedValue_leavesTheFiles_withoutACall(int repeats, String way, String then) {
        Store store = open(OPTIONS);
        write(store, 20);
        long revision =
                store.put(TOKEN, SECRET.repeat(repeats).getBytes(ISO_8859_1)).revision();
        store.commit(Transaction.of(
                way.equals("purge")
                        ? new Operation.Purge(KeyRange.only(TOKEN))
                        : new Operation.Erase(TOKEN, revision)));
        Map<Key, String> before = SmallStore.contents(store);
        if (!then.equals("stays open")) {
            SimDisk left = then.equals("crashes") ? disk.crash(CrashChoice.dropAll()) : disk;
            if (then.equals("closes")) {
                store.close();
            }
            disk = left;
            store = open(OPTIONS);
        }
        assertThat(leaks()).isNotEmpty();

        run(store, 3);

        assertThat(leaks()).isEmpty();
        assertThat(SmallStore.contents(store)).isEqualTo(before);
        store.close();
    }

    @Test
    void steadyPurges_shareFewVacuums_andARestartRepeatsNone() {
        Set<List<String>> layouts = new HashSet<>();
        try (Store store = open(StoreOptions.defaults().toBuilder()
                .ballastBytes(0)
                .zeroAheadBytes(0)
                .build())) {
            for (int second = 0; second < 30; second++) {
                store.put(TOKEN, SECRET.getBytes(ISO_8859_1));
                purge(store);
                run(store, 1);
                layouts.add(segments());
            }
            run(store, 11);
        }
        assertThat(layouts).hasSizeBetween(2, 4);
        assertThat(leaks()).isEmpty();

        try (Store store = open(OPTIONS)) {
            List<String> before = segments();
            run(store, 30);
            assertThat(segments()).isEqualTo(before);
        }
    }

    @Test
    void trim_purgeOfNothing_andDeleteOfAClassicApi_startNoVacuum() {
        try (Store store = open(OPTIONS)) {
            store.put(TOKEN, SECRET.getBytes(ISO_8859_1));
            store.put(TOKEN, new byte[1]);
            store.sweep(KeyRange.only(TOKEN), new Sweep.Keep(1));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("missing"))));
            store.commit(PurgeMark.omittedFrom(Transaction.of(new Operation.Purge(KeyRange.only(TOKEN))), TOKEN));

            run(store, 30);

            assertThat(store.get(TOKEN)).isEmpty();
            assertThat(leaks()).isNotEmpty();
        }
    }

    @Test
    void readerAndScheduledBackup_delayAnUnaskedVacuum_andAreNotCutOff() {
        try (Store store = open(OPTIONS)) {
            leak(store);
            try (Snapshot earlier = store.snapshot();
                    Image scheduled = new StoreImages(store.core()).take(false)) {
                purge(store);
                run(store, 30);

                assertThat(StoreImages.isInTheWay(scheduled)).isFalse();
                assertThat(earlier.get(TOKEN).orElseThrow().value().text()).startsWith(SECRET);
            }
            run(store, 3);
            assertThat(leaks()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"backup", "checkpoint"})
    void copyByHand_lacksWhatWasPurgedBefore(String kind, @TempDir Path folder) throws IOException {
        Path copy = folder.resolve("copy");
        try (Store store = Store.open(folder.resolve("data"), OPTIONS)) {
            store.put("kept", "public");
            store.put(TOKEN, SECRET.repeat(100).getBytes(ISO_8859_1));
            purge(store);

            var _ = kind.equals("backup") ? store.backup(copy) : store.checkpoint(copy);
        }
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1));
            }
        }
        assertThat(all).contains("public").doesNotContain(SECRET);
    }

    @Test
    void backupByHand_isRefusedWhileTheVacuumFails_whichIsTriedAgain(@TempDir Path copy) {
        try (Store store = open(OPTIONS)) {
            leak(store);
            purge(store);
            disk.capacityBytes(0);

            assertThatThrownBy(() -> store.backup(copy))
                    .isInstanceOf(BackupException.class)
                    .hasMessageContaining("too little free space");

            assertThat(copy).isEmptyDirectory();
            disk.capacityBytes(1 << 30);
            run(store, 65);
            assertThat(leaks()).isEmpty();
        }
    }

    private void run(Store store, int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            store.parts.background().wake();
        }
    }

    private List<String> segments() {
        return disk.atRest().files().stream()
                .filter(it -> it.startsWith("journal/"))
                .sorted()
                .toList();
    }

    /// Gives a vacuum some seconds. A store without threads works when its statistics are read.
    private VacuumStatus finish(Store store) {
        for (int i = 0; i < 5 && store.space().vacuum(1).state() == VacuumStatus.State.RUNNING; i++) {
            clock.advance(Duration.ofSeconds(1));
            var _ = store.statistics();
        }
        return store.space().vacuum(1);
    }

    private static void leak(Store store) {
        store.put(TOKEN, SECRET.repeat(100).getBytes(ISO_8859_1));
        write(store, 40);
    }

    private static void purge(Store store) {
        store.sweep(KeyRange.only(TOKEN), new Sweep.Purge());
    }

    private static void write(Store store, int count) {
        Random random = new Random(store.revision());
        for (int i = 0; i < count; i++) {
            store.put("key/" + random.nextInt(1000), "v".repeat(random.nextInt(4000)));
        }
    }

    private List<String> leaks() {
        return disk.atRest().files().stream()
                .filter(file -> text(file).contains(SECRET))
                .toList();
    }

    private String text(String file) {
        return new String(disk.atRest().bytes(file), ISO_8859_1);
    }

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }
}
