package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.check.ScrubFile;
import dev.longboat.engine.internal.check.ScrubPass;
import dev.longboat.engine.internal.core.Scrub;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The scrub finds damage while the store serves its callers, and names the keys that it affects. A
/// read of such a key is refused; it never returns wrong bytes and never says that there is no
/// value.
final class ScrubTest {
    private final SimDisk disk = new SimDisk();

    private Store open(boolean threads) {
        return Store.open(
                new StorePorts(disk, threads ? Clock.system() : new SimClock(1000), new SimRandomness(7), threads),
                SmallStore.OPTIONS);
    }

    /// Returns the newest table. Older ones that have been merged may still exist for a while.
    private String newestTable() {
        return newest("tables/");
    }

    private String newest(String beginning) {
        return disk.atRest().files().stream()
                .filter(name -> name.startsWith(beginning))
                .toList()
                .getLast();
    }

    /// Flips a bit in the middle of a value whose bytes are all equal.
    ///
    /// @return the file that has the value
    private String flipIn(byte[] value) {
        for (String name : disk.atRest().files()) {
            byte[] bytes = disk.atRest().bytes(name);
            for (int at = 0; at < bytes.length - 100; at++) {
                if (Arrays.equals(bytes, at, at + 100, value, 0, 100)) {
                    disk.atRest().flipBit(name, 8L * (at + 50));
                    return name;
                }
            }
        }
        throw new AssertionError("the value is not there");
    }

    @Test
    void soundStore_isReadWhole_andNothingIsFound() {
        try (Store store = open(false)) {
            CopiedStore.fill(store, 3);
            store.core().scrub().start();
            ScrubStatus status = store.core().scrub().status();
            assertThat(status.state()).isEqualTo(ScrubStatus.State.IDLE);
            assertThat(status.passes()).isEqualTo(1);
            assertThat(status.findings()).isEmpty();
            assertThat(status.lastPassMillis()).isEqualTo(1000);
            assertThat(status.passBytes()).isGreaterThanOrEqualTo(status.passBytesTotal() * 9 / 10);
        }
        disk.requireAllClosed();
    }

    @Test
    void timeUntilTheNextPass_countsAcrossRestarts() {
        SimClock clock = new SimClock(1000);
        StorePorts ports = new StorePorts(disk, clock, new SimRandomness(7), false);
        Store.open(ports, SmallStore.OPTIONS).close();
        clock.advance(Duration.ofHours(20));
        assertThat(untilNextPass(ports, false)).isEqualTo(Duration.ofHours(4));
        clock.advance(Duration.ofHours(20));
        assertThat(untilNextPass(ports, true)).isEqualTo(Duration.ofSeconds(10));
        clock.advance(Duration.ofHours(1));
        assertThat(untilNextPass(ports, false)).isEqualTo(Duration.ofHours(23));

        clock.stepWall(Duration.ofDays(-400));
        assertThat(untilNextPass(ports, false)).isEqualTo(Duration.ofHours(24));
        clock.stepWall(Duration.ofDays(400));
        disk.atRest().flipBit(ScrubFile.NAME, 8 * 32);
        assertThat(untilNextPass(ports, false)).isEqualTo(Duration.ofSeconds(10));
    }

    private static Duration untilNextPass(StorePorts ports, boolean thenPass) {
        try (Store store = Store.open(ports, SmallStore.OPTIONS)) {
            store.core().scrub().repeatAfterHours(24);
            long millis = store.core().scrub().untilNextPassMillis().orElseThrow();
            if (thenPass) {
                store.core().scrub().start();
            }
            return Duration.ofMillis(millis);
        }
    }

    @Test
    void damagedValue_isFound_namedAndRefused() {
        try (Store store = open(false)) {
            store.put(Key.of("before"), new byte[3000]);
            byte[] value = new byte[3000];
            Arrays.fill(value, (byte) 0x5a);
            store.put(Key.of("rotten"), value);
            store.put(Key.of("after"), new byte[3000]);
            for (int i = 0; i < 20; i++) {
                store.put(Key.of("padding" + i), new byte[1]);
            }
            String segment = flipIn(value);
            store.core().scrub().start();
            assertThat(store.core().scrub().status().findings()).singleElement().satisfies(finding -> {
                assertThat(finding.file()).isEqualTo(segment);
                assertThat(finding.keys())
                        .contains("\"rotten\"")
                        .doesNotContain("before")
                        .doesNotContain("after");
                assertThat(finding.problem()).contains("sums to");
            });
        }
        assertThatThrownBy(() -> {
                    try (Store store = open(false)) {
                        store.get(Key.of("rotten")).orElseThrow().value().bytes();
                    }
                })
                .isInstanceOf(CorruptionException.class);
    }

    @Test
    void largeValueWhoseMapIsDamaged_isNamedWithTheFileOfTheMap_andNoOther() throws IOException {
        try (Store store = open(false)) {
            byte[] value = new byte[3000];
            Arrays.fill(value, (byte) 0x5a);
            store.put(Key.of("rotten"), value);
            Key large = Key.of("large");
            for (int i = 0; i < 4; i++) {
                store.put(large, new byte[30_000]);
            }
            Pointer map = OwnMistakesTest.mapOf(store, large, store.revision());
            String fileOfMap = JournalFiles.nameOf(map.segment());
            disk.atRest().flipBit(fileOfMap, 8L * map.offset());
            String other = flipIn(value);
            Map<String, String> keys = new TreeMap<>();
            new ScrubPass(store.parts.files(), _ -> {}, new ScrubPass.Listener() {
                        @Override
                        public void begins(String file) {}

                        @Override
                        public void sound(String file) {}

                        @Override
                        public void damaged(String file, long offset, String problem, String concerned) {
                            keys.put(file, concerned);
                        }
                    })
                    .run();
            assertThat(keys).containsOnlyKeys(other, fileOfMap);
            assertThat(keys.get(other)).startsWith("\"rotten\" at revision").doesNotContain("large");
            assertThat(keys.get(fileOfMap)).startsWith("\"large\" at revision").doesNotContain("rotten");
        }
    }

    @Test
    void tableOfAnotherStore_isFound_whereTheVerifierFindsIt() throws IOException {
        SimDisk other = new SimDisk(); // Its tables have the same names, but other times in them.
        StorePorts ports = new StorePorts(other, new SimClock(2000), new SimRandomness(7), false);
        try (Store store = Store.open(ports, SmallStore.OPTIONS)) {
            CopiedStore.fill(store, 3);
        }
        try (Store store = open(false)) {
            CopiedStore.fill(store, 3);
            String table = newestTable();
            disk.atRest().put(table, other.atRest().bytes(table));
            store.core().scrub().start();
            ScrubFinding found = store.core().scrub().status().findings().getFirst();
            assertThat(found.problem()).contains("not the table that the manifest lists");
            assertThat(StoreVerifier.verify(disk, _ -> {}).findings()).anySatisfy(finding -> {
                assertThat(finding.file()).isEqualTo(table);
                assertThat(finding.offset()).isEqualTo(found.offset());
            });
        }
    }

    @Test
    void damagedTable_isFound_withTheKeysBetweenWhichItLies() {
        try (Store store = open(false)) {
            CopiedStore.fill(store, 3);
            String table = newestTable();
            disk.atRest().flipBit(table, 8 * 100);
            store.core().scrub().start();
            assertThat(store.core().scrub().status().findings()).singleElement().satisfies(finding -> {
                assertThat(finding.file()).isEqualTo(table);
                assertThat(finding.keys()).startsWith("some from ").containsPattern(" to (3:)?\"");
            });
        }
    }

    /// These two files say nothing that the running store does not know, so it writes them anew.
    @ParameterizedTest
    @ValueSource(strings = {"IDENTITY", "manifest/"})
    void damagedFileThatTheStoreKnowsByHeart_isFoundAndHealed(String name) {
        try (Store store = open(false)) {
            CopiedStore.fill(store, 3);
            for (int pass = 1; pass <= 2; pass++) {
                String file = newest(name);
                long last = disk.atRest().bytes(file).length - 1L;
                disk.atRest().flipBit(file, 8L * (pass == 1 ? 60 : last));
                store.core().scrub().start();
                assertThat(store.core().scrub().status().findings()).isEmpty();
                assertThat(store.core().scrub().status().healed()).isEqualTo(pass);
            }
            store.put(Key.of("later"), new byte[1]);
            try (Store next = SmallStore.open(disk.crash(CrashChoice.keepAll()))) {
                assertThat(SmallStore.contents(next)).isEqualTo(SmallStore.contents(store));
            }
        }
    }

    /// This happens when a sector is bad. The pass goes on with the other files.
    @ParameterizedTest
    @ValueSource(strings = {"IDENTITY", "manifest/", "tables/"})
    void fileThatTheDiskDoesNotGive_isFound_andHealedIfTheStoreKnowsIt(String name) {
        try (Store store = open(false)) {
            CopiedStore.fill(store, 3);
            disk.plan(Fault.nth(CallKind.READ, 1, FaultEffect.inputOutput()).under(name));

            store.core().scrub().start();

            ScrubStatus status = store.core().scrub().status();
            boolean isTable = name.equals("tables/");
            assertThat(status.passes()).isEqualTo(1);
            assertThat(status.findings())
                    .hasSize(isTable ? 1 : 0)
                    .allSatisfy(finding -> assertThat(finding.file()).startsWith(name));
            assertThat(status.healed()).isEqualTo(isTable ? 0 : 1);
        }
    }

    @Test
    void missingFile_isFound_andAFindingGoesWithItsFile() throws IOException {
        try (Store store = open(false)) {
            CopiedStore.fill(store, 3);
            String table = newestTable();
            byte[] bytes = disk.atRest().bytes(table);
            disk.delete(table);
            store.core().scrub().start();
            assertThat(store.core().scrub().status().findings())
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.problem()).contains("missing"));
            disk.atRest().put(table, bytes);
            store.core().scrub().start();
            assertThat(store.core().scrub().status().findings()).isEmpty();
            assertThat(store.core().scrub().status().passes()).isEqualTo(2);
        }
    }

    /// Flips bits all over segments and tables. The scrub finds the damage, or it harms no read.
    @Test
    @Tag("ci")
    void flippedBit_isFoundOrHarmless() {
        SmallStore small = SmallStore.make();
        Set<String> found = new TreeSet<>();
        for (int file = 0; file < 12; file++) {
            for (int part = 0; part < 25; part++) {
                SimDisk harmed = small.copy();
                try (Store store = SmallStore.open(harmed)) {
                    List<String> names = harmed.atRest().files();
                    String name = names.get(file % names.size());
                    if (!name.startsWith("journal/") && !name.startsWith("tables/")) {
                        continue;
                    }
                    long bits = 8L * harmed.atRest().bytes(name).length;
                    long bit = Math.min(11 + part * bits / 25, bits - 1);
                    harmed.atRest().flipBit(name, bit);
                    store.core().scrub().start();
                    if (store.core().scrub().status().findings().isEmpty()) {
                        assertThat(catchThrowable(() -> SmallStore.contents(store)))
                                .describedAs("bit %d of %s", bit, name)
                                .isNull();
                    } else {
                        found.add(name);
                    }
                }
            }
        }
        assertThat(found).hasSizeGreaterThan(2);
    }

    @Test
    void pacedSearch_isPausedAndGoesOn_whileTheStoreIsWritten() {
        try (Store store = open(true)) {
            CopiedStore.fill(store, 3);
            Scrub scrub = store.core().scrub();
            scrub.bytesPerSecond(1);
            scrub.start();
            assertThat(scrub.status().state()).isEqualTo(ScrubStatus.State.RUNNING);
            scrub.pause();
            assertThat(scrub.status().state()).isEqualTo(ScrubStatus.State.PAUSED);
            CopiedStore.fill(store, 6);
            scrub.bytesPerSecond(1L << 40);
            assertThat(scrub.status().passes()).isZero();
            scrub.start();
            while (scrub.status().passes() == 0) {
                Thread.onSpinWait();
            }
            assertThat(scrub.status().findings()).isEmpty();
            scrub.bytesPerSecond(1);
            scrub.start();
        }
        disk.requireAllClosed();
        assertThatThrownBy(() -> open(false).core().scrub().bytesPerSecond(0))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
