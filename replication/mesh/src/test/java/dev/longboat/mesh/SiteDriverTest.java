package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tries the thread of a site that cannot start, or cannot go on.
final class SiteDriverTest {
    private static final BrokerOptions BROKER =
            new BrokerOptions("127.0.0.1", 1, "longboat", Optional.empty(), Optional.empty());

    /// Tells when the site is about to start, or to make a step.
    private record Watching(Runnable asked) implements SiteOptions.Surroundings {
        @Override
        public boolean speaks() {
            asked.run();
            return true;
        }

        @Override
        public boolean acceptsAnybody() {
            return false;
        }

        @Override
        public List<Introduction> exchange(Introduction own) {
            return List.of();
        }
    }

    @Test
    @Tag("ci")
    void siteWhoseThreadWaits_canBeClosed() throws InterruptedException {
        StorePorts ports = new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(1), true);
        CompletableFuture<Void> released = new CompletableFuture<Void>().completeOnTimeout(null, 60, TimeUnit.SECONDS);
        CountDownLatch waits = new CountDownLatch(1);
        Watching holding = new Watching(() -> {
            waits.countDown();
            released.join();
        });

        try (Store store = Store.open(ports, StoreOptions.tiny());
                SiteDriver _ = SiteDriver.start(
                        store, new SiteOptions("bergen", Share.ALL, BROKER, SiteOptions.HEARTBEAT_USUAL, holding))) {
            waits.await();
        }

        assertThat(released.complete(null)).isTrue();
    }

    @Test
    void siteWithoutRoomForItsKey_beginsOnlyOneEpoch() throws InterruptedException {
        StorePorts ports = new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(1), true);
        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            store.put("a", "x".repeat(5000));
        }
        CountDownLatch starts = new CountDownLatch(5);
        SiteOptions options = new SiteOptions(
                "bergen", Share.ALL, BROKER, SiteOptions.HEARTBEAT_USUAL, new Watching(starts::countDown));

        try (Store full =
                Store.open(ports, StoreOptions.tiny().toBuilder().quotaBytes(1).build())) {
            long before = full.revision();
            try (SiteDriver driver = SiteDriver.start(full, options)) {
                starts.await();
                assertThat(driver.status().storeTrouble()).isPresent();
            }

            assertThat(full.revision()).isEqualTo(before + 1);
        }
    }
}
