package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.proto.v1.WatchRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: a watch asks for a turn when it has work, and leaves nothing behind (G5). Method: the test
/// takes the place of the pump.
final class WatchSourceTest {
    private final AtomicInteger signals = new AtomicInteger();

    private WatchSource watch(StillService service, String fields) {
        WatchRequest request = MessageText.parse("prefix:'k' progress_ms:3600000 " + fields, WatchRequest.class);
        return new WatchSource(
                service.resources,
                service.access.withoutCredentials(),
                service.connectionBudget,
                request,
                signals::incrementAndGet);
    }

    @Test
    void watchThatWaits_isWokenWhenTheServerStops() {
        try (StillService service = new StillService(StoreOptions.tiny());
                WatchSource _ = watch(service, "")) {
            service.resources.draining().begin();

            assertThat(signals).hasValue(1);
        }
    }

    @Test
    void closedWatch_isNeitherCountedNorWoken() {
        try (StillService service = new StillService(StoreOptions.tiny())) {
            WatchSource watch = watch(service, "");
            assertThat(watch.next()).isPresent();

            watch.close();
            watch.close();
            service.store.put("k", "v");
            service.resources.draining().begin();

            assertThat(signals).hasValue(0);
            assertThat(service.resources.statistics().watches().sum()).isZero();
        }
    }

    /// The service fails to close if a file is still open.
    @Test
    void watchThatEndsWithinABatch_letsGoOfItsFiles() {
        try (StillService service = new StillService(StoreOptions.tiny());
                WatchSource watch = watch(service, "from_revision:2")) {
            for (int i = 0; i < 40; i++) {
                service.store.put(Key.of("k" + i), new byte[4000]);
            }

            assertThat(service.store.statistics().tables()).isPositive();
            assertThat(watch.next()).isPresent();
            assertThat(watch.keptBytes()).isPositive();
        }
    }

    /// One step passes 4,096 revisions at most.
    @Test
    void watchThatHasFoundNothingYet_asksForAnotherTurn() {
        try (StillService service = new StillService(StoreOptions.defaults().withMemoryBytes(32 << 20));
                WatchSource watch = watch(service, "no_puts:true")) {
            assertThat(watch.next()).isPresent();
            for (int i = 0; i < 4100; i++) {
                service.store.put("k" + i, "");
            }
            signals.set(0);

            assertThat(watch.next()).isEmpty();
            assertThat(signals).hasValue(1);
        }
    }

    @Test
    void watchOfThePast_saysWhenItHasCaughtUp() {
        try (StillService service = new StillService(StoreOptions.defaults().withMemoryBytes(32 << 20));
                WatchSource watch = watch(service, "no_puts:true from_revision:2")) {
            for (int i = 0; i < 4100; i++) {
                service.store.put("k" + i, "");
            }

            assertThat(Stream.generate(watch::next).limit(10).flatMap(Optional::stream))
                    .as("its start, and the present")
                    .hasSize(2);
        }
    }

    /// With less memory, the other watch would find fewer events in each pass over the rows.
    @Test
    void manyWatchesOfThePast_shareTheMemoryOfOneCaller() {
        try (StillService service = new StillService(StoreOptions.defaults().withMemoryBytes(8 << 20))) {
            for (int i = 0; i < 600; i++) {
                service.store.put("k".repeat(2000) + i, "v");
            }
            List<WatchSource> many = Stream.generate(() -> watch(service, "from_revision:2"))
                    .limit(20)
                    .toList();
            for (WatchSource watch : many) {
                watch.noteRoom(0);
                assertThat(watch.next()).isPresent();
            }

            try (StoreWatch other =
                            service.store.core().watch(WatchQuery.prefix("k").from(2));
                    PinnedBatch batch = other.poll()) {
                assertThat(batch.events()).as("keys in half of 128 KiB").hasSizeGreaterThan(25);
            } finally {
                many.forEach(WatchSource::close);
            }
        }
    }
}
