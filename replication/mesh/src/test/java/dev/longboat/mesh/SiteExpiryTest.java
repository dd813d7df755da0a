package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyEvent;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Every site can tell the expiry of a key from its delete.
final class SiteExpiryTest {
    private static final StoreOptions ROOMY = StoreOptions.tiny().toBuilder()
            .memoryBytes(16 << 20)
            .segmentBytes(8 << 20)
            .frameBytesMax(2 << 20)
            .build();

    private final World world = new World(1);
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker = new SimulatedBroker(world, stations);

    @AfterEach
    void stop() {
        stations.forEach(SimulatedSite::cutPower);
    }

    @Test
    void expiry_arrivesAsOne() {
        for (String name : List.of("bergen", "oslo")) {
            stations.add(new SimulatedSite(name, world, broker, new SimulatedSite.Habits(ROOMY, MessageLimits.USUAL)));
        }
        stations.forEach(SimulatedSite::start);
        world.pass(3000);
        Store bergen = store(stations.getFirst());
        bergen.put("expired", "", Duration.ofSeconds(1));
        bergen.put("deleted", "", Duration.ofHours(1));
        world.pass(3000);

        bergen.delete("deleted");
        bergen.core().parts().lessor().step();
        world.pass(3000);

        assertThat(stations).extracting(it -> end(it, "expired").isExpiry()).containsOnly(true);
        assertThat(stations).extracting(it -> end(it, "deleted").isExpiry()).containsOnly(false);
        assertThat(end(stations.getLast(), "expired").author()).isEqualTo("lease expiry (bergen)");
    }

    private static KeyEvent.Deleted end(SimulatedSite station, String key) {
        return (KeyEvent.Deleted)
                store(station).history(HistoryQuery.of(key)).events().getFirst();
    }

    private static Store store(SimulatedSite station) {
        return station.site().orElseThrow().store();
    }
}
