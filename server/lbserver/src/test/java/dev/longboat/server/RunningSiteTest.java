package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.StoreException;
import dev.longboat.calls.Sites;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.server.node.RunningSite;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tries the store of a site that is served without `--site`.
final class RunningSiteTest {
    private final SimRandomness randomness = new SimRandomness(1);

    private Store open(SimDisk disk) {
        return Store.open(new StorePorts(disk, Clock.system(), randomness, true), StoreOptions.tiny());
    }

    @Test
    void olderCopyOnAFullDisk_isSeenToBeOlderAfterItHasBeenWrittenTo() throws InterruptedException {
        SimDisk disk = new SimDisk();
        SimDisk copy;
        long epoch;
        long lost;
        try (Store store = open(disk)) {
            epoch = SiteStore.begin(store, "ship").epoch();
            copy = disk.crash(CrashChoice.dropAll());
            lost = store.put("a", "only at other sites").revision();
        }
        try (Store store = open(copy)) {
            copy.capacityBytes(0);
            while (!isRefused(store)) {
                Thread.onSpinWait();
            }
            Thread trying = RunningSite.endEpoch(store).orElseThrow();
            copy.capacityBytes(Long.MAX_VALUE);
            while (isRefused(store)) {
                Thread.onSpinWait();
            }
            trying.join();
        }

        try (Store store = open(copy)) {
            assertThat(SiteStore.begin(store, "ship").hasPassed(epoch, lost)).isFalse();
        }
    }

    @Test
    void storeWhoseNameIsDamaged_isServedAsNoSite() {
        SimDisk disk = new SimDisk();
        try (Store store = open(disk)) {
            SiteStore.begin(store, "ship");
            IntStream.range(0, 100).forEach(i -> store.put("key" + i, "x".repeat(100)));
        }
        for (String file : disk.atRest().files()) {
            String bytes = new String(disk.atRest().bytes(file), StandardCharsets.ISO_8859_1);
            for (int name = bytes.indexOf("ship"); name >= 0; name = bytes.indexOf("ship", name + 1)) {
                disk.atRest().flipBit(file, 8L * name);
            }
        }

        try (Store store = open(disk)) {
            assertThatThrownBy(() -> SiteStore.knownNameOf(store)).isInstanceOf(CorruptionException.class);
            assertThat(RunningSite.withoutSite(store)).isSameAs(Sites.NONE);
        }
    }

    private static boolean isRefused(Store store) {
        try {
            store.put("b", "x".repeat(500));
            return false;
        } catch (StoreException _) {
            return true;
        }
    }
}
