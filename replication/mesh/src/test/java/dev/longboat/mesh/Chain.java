package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Retention;
import dev.longboat.engine.StoreOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A simulated hub with shops, each of which is introduced only to the hub. Confined to the test's
/// thread.
final class Chain implements AutoCloseable {
    final World world;
    final SimulatedBroker broker;
    final SimulatedSite hub;
    final List<SimulatedSite> shops = new ArrayList<>();
    private final List<SimulatedSite> all = new ArrayList<>();
    private final Map<String, SiteGrants> grants = new HashMap<>();

    /// @param heartbeatMillis that of the shops
    Chain(long seed, int count, long heartbeatMillis) {
        world = new World(seed);
        broker = new SimulatedBroker(world, all);
        hub = add("hub", seed % 3 == 2);
        for (int i = 0; i < count; i++) {
            shops.add(add("shop" + i, seed > 0 && world.samples().oneIn(2)));
            shops.getLast().configure(new Trust(Set.of("hub"), Map.of(), false), heartbeatMillis);
        }
    }

    private SimulatedSite add(String name, boolean forgets) {
        StoreOptions store = StoreOptions.tiny().toBuilder()
                .memoryBytes(1 << 20)
                .memtableRowsMax(1000)
                .zeroAheadBytes(0)
                .ballastBytes(0)
                .retention(forgets ? new Retention.Versions(1) : Retention.all())
                .build();
        all.add(new SimulatedSite(
                name, world, broker, new SimulatedSite.Habits(store, new MessageLimits(8000, 4000, 8000, 2, 3))));
        return all.getLast();
    }

    /// Lets each shop read `prices/`, and write `common/` and the keys below its name.
    Chain confined() {
        shops.forEach(shop -> grant(
                shop,
                SiteGrants.of(
                        List.of(KeyRange.prefix("prices/")),
                        List.of(KeyRange.prefix(shop.name() + "/"), KeyRange.prefix("common/")),
                        List.of())));
        return this;
    }

    void grant(SimulatedSite shop, SiteGrants given) {
        grants.put(shop.name(), given);
        introduce();
    }

    private void introduce() {
        hub.configure(
                new Trust(
                        shops.stream().map(SimulatedSite::name).collect(Collectors.toSet()), Map.copyOf(grants), false),
                UpdatePublisher.HEARTBEAT_MILLIS);
    }

    Chain started() {
        introduce();
        all.forEach(SimulatedSite::start);
        settle();
        return this;
    }

    /// Mends the network, and checks that all are in step some seconds later.
    void settle() {
        broker.mend();
        world.pass(15_000);
        all.forEach(site -> assertThat(site.peers())
                .as(site.name())
                .isNotEmpty()
                .allMatch(it -> it.state() == PeerStatus.State.IN_STEP));
    }

    static Optional<String> value(SimulatedSite site, String key) {
        return site.store().get(Key.of(key)).map(it -> it.value().text());
    }

    static String verdict(SimulatedSite site) {
        return new SiteStatus(true, Optional.empty(), Optional.empty(), Optional.empty(), site.peers(), List.of())
                .verdict();
    }

    @Override
    public void close() {
        all.forEach(SimulatedSite::cutPower);
    }
}
