package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.check.DamageFile;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Known damage is reported until it is gone, also by every store that inherits it.
final class KnownDamageTest {
    private static final String SEGMENT = "journal/00000001.seg";
    private static final String VALUE = "z".repeat(3000);

    private SimDisk disk = new SimDisk();
    private long bit;

    private static StorePorts ports(Disk on) {
        return new StorePorts(on, new SimClock(1000), new SimRandomness(7), false);
    }

    private Store open() {
        return Store.open(
                ports(disk),
                SmallStore.OPTIONS.toBuilder().collectBelowPercent(0).build());
    }

    private static List<String> listed(Store store) {
        return store.core().scrub().status().findings().stream()
                .map(ScrubFinding::file)
                .toList();
    }

    private static void meet(Store store) {
        assertThatThrownBy(() -> store.get("rotten").orElseThrow().value().text())
                .isInstanceOf(CorruptionException.class);
    }

    @BeforeEach
    void damageAValue() throws IOException {
        try (Store store = open()) {
            store.core().scrub().repeatAfterHours(24);
            store.put("rotten", VALUE);
            for (int i = 0; i < 30; i++) {
                store.put("other" + i, "y".repeat(3000));
            }
            store.parts.settle();
        }
        bit = 8L * new String(disk.atRest().bytes(SEGMENT), StandardCharsets.ISO_8859_1).indexOf(VALUE);
        disk.atRest().flipBit(SEGMENT, bit);
    }

    @Test
    void findingOfARead_outlastsAKill_evenOnAFullDisk() {
        Store killed = open();
        assertThat(listed(killed)).isEmpty();
        disk.capacityBytes(disk.atRest().files().stream()
                .mapToLong(file -> disk.atRest().bytes(file).length)
                .sum());
        meet(killed);
        disk = disk.killProcess();
        disk.capacityBytes(1L << 40);

        try (Store store = open()) {
            assertThat(listed(store)).containsExactly(SEGMENT);
            assertThat(store.core().scrub().status().findings()).allMatch(DamagedFiles::isRemembered);
            meet(store);
            assertThat(store.core().scrub().status().findings()).noneMatch(DamagedFiles::isRemembered);
        }
    }

    @Test
    void finding_endsWhenTheGoodFileIsPutBack() {
        try (Store store = open()) {
            store.core().scrub().start();
        }
        disk.atRest().flipBit(SEGMENT, bit);

        try (Store store = open()) {
            assertThat(listed(store)).containsExactly(SEGMENT);
            store.core().scrub().repeatAfterHours(0);
            assertThat(listed(store)).isEmpty();
        }
        try (Store store = open()) {
            assertThat(listed(store)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listThatIsMissingOrTorn_isMadeAgain(boolean isTorn) {
        try (Store store = open()) {
            store.core().scrub().start();
        }
        if (isTorn) {
            disk.atRest().flipBit(DamageFile.NAME, 300);
        } else {
            disk.atRest().remove(DamageFile.NAME);
        }

        try (Store store = open()) {
            store.core().scrub().repeatAfterHours(24);
            assertThat(listed(store)).containsExactly(SEGMENT);
            assertThat(store.core().scrub().status().findings().getFirst().keys())
                    .contains("rotten");
        }
    }

    @Test
    void restoredStore_knowsTheDamageOfItsBackup(@TempDir Path backup) {
        try (Store store = open()) {
            assertThat(store.backup(backup).damaged()).containsExactly(SEGMENT);
        }
        SimDisk target = new SimDisk();
        StoreRestore.restore(FinishedBackup.at(backup), ports(target), "new", 100, SmallStore.OPTIONS);

        try (Store store = Store.open(ports(new Subtree(target, "new")), SmallStore.OPTIONS)) {
            assertThat(listed(store)).containsExactly(SEGMENT);
        }
    }

    @Test
    void seedOfACluster_knowsTheDamageOfItsSource() throws IOException {
        SimDisk target = new SimDisk();
        StoreSeed.make(disk, ports(target), "seed", "note", _ -> {});

        assertThat(DamageFile.read(new Subtree(target, "seed"))).containsExactly(SEGMENT);
    }
}
