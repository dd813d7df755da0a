package dev.longboat.mesh;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Retention;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Whole sites in one thread, drawn from a seed. They are written to while faults strike. Then the
/// faults cease, and within ten seconds all must be equal and keep what they have promised (ME1 to
/// ME4, E24). Confined to the test's thread.
final class Simulation {
    private static final int EPISODES = 5;
    private static final int HEALING_MILLIS_MAX = 10_000;
    private static final long MEETING_MILLIS = 5000;
    private static final long LOOK_MILLIS = 500;

    /// After so many looks without a change, every site has tidied.
    private static final int CALM_LOOKS = 3;

    private final World world;
    private final Samples samples;
    private final List<SimulatedSite> stations = new ArrayList<>();
    private final SimulatedBroker broker;
    private final Ledger ledger;
    private final SiteClient client;
    private final SimulatedSite.Habits habits;

    /// What the sites keep, in turn.
    private final List<Retention> retentions = new ArrayList<>();

    private final List<Blow> blows = new ArrayList<>();
    private final boolean keepsAll;

    /// Whether the first site wants a slower heartbeat, and so has direct links.
    private final boolean hasQuietSite;

    /// A kind of fault. Each seed has only some of them, so that those come often.
    enum Blow {
        CUT,
        DEAFNESS,
        STORM,
        BROKER_FORGETS,
        POWER_CUT,
        TORN_WRITE,
        RESTORE,
        CLOCK_JUMP,
        OTHER_SHARE,
        NEW_SITE,
        SITE_ENDS
    }

    private Simulation(long seed) {
        world = new World(seed);
        samples = world.samples();
        broker = new SimulatedBroker(world, stations);
        ledger = new Ledger(world);
        boolean renews = Math.floorMod(seed, 6) == 1;
        boolean mixesRetentions = Math.floorMod(seed, 12) == 2;
        hasQuietSite = Math.floorMod(seed, 7) == 3;
        client = new SiteClient(world, ledger, renews);
        Retention retention = samples.oneIn(10) ? new Retention.Versions(1 + samples.below(2)) : Retention.all();
        retentions.add(retention);
        if (mixesRetentions) {
            retentions.add(new Retention.Versions(1 + samples.below(2)));
        }
        keepsAll = !client.forgets() && retentions.equals(List.of(Retention.all()));
        StoreOptions store = StoreOptions.tiny().toBuilder()
                .memoryBytes(1 << 20)
                .zeroAheadBytes(0)
                .ballastBytes(0)
                .memtableRowsMax(renews ? 24 : samples.oneOf(24, 100, 1000, 1000))
                .build();
        habits = new SimulatedSite.Habits(
                store,
                new MessageLimits(samples.oneOf(400, 8000), samples.oneOf(300, 4000), 8000, samples.oneOf(4, 50), 3));
        for (int left = 2 + samples.below(4); left > 0; left--) {
            blows.add(samples.oneOf(Blow.values()));
        }
    }

    /// Runs the simulation of a seed.
    ///
    /// @throws AssertionError when a promise is broken
    static World.Story run(long seed) {
        Simulation simulation = new Simulation(seed);
        try (LoggedBugs _ = new LoggedBugs()) {
            simulation.live();
            return simulation.world.story();
        } finally {
            simulation.stations.forEach(SimulatedSite::cutPower);
        }
    }

    /// Runs a simulation in which a site is resumed from a snapshot with its memory. The snapshot
    /// is the same site of a second simulation, which has had the same seed and has stopped there.
    static World.Story runWithSnapshot(long seed) {
        Simulation frozen = new Simulation(seed);
        Simulation simulation = new Simulation(seed);
        try (LoggedBugs _ = new LoggedBugs()) {
            frozen.liveUntilSnapshot();
            simulation.liveUntilSnapshot();
            simulation.liveAndResume(simulation.world.anyOf(frozen.stations));
            return simulation.world.story();
        } finally {
            Stream.concat(frozen.stations.stream(), simulation.stations.stream())
                    .forEach(SimulatedSite::cutPower);
        }
    }

    private void live() {
        addFirstSites();
        episodes(EPISODES);
        heal();
    }

    /// No clock jumps here. Stamps would stand still, and both lives of the site would give the
    /// same rank to different versions, which nobody can tell apart.
    private void liveUntilSnapshot() {
        blows.replaceAll(blow -> blow == Blow.CLOCK_JUMP ? Blow.CUT : blow);
        addFirstSites();
        episodes(1);
        meet();
    }

    /// The site often writes so much without a line that no revision shows what it has lost.
    private void liveAndResume(SimulatedSite snapshot) {
        meet();
        episodes(2);
        for (SimulatedSite lost : List.copyOf(stations)) {
            if (lost.name().equals(snapshot.name())) {
                ledger.lost(lost.name());
                lost.retire();
                world.pass(LOOK_MILLIS);
                stations.set(stations.indexOf(lost), snapshot);
                if (!samples.oneIn(4)) {
                    broker.cut(snapshot);
                }
                snapshot.resumeIn(world, broker);
                for (int left = samples.oneOf(0, 10, 40); left > 0; left--) {
                    use(snapshot);
                }
                world.pass(MEETING_MILLIS);
            }
        }
        episodes(2);
        heal();
    }

    /// Lets all sites hear each other for long enough that their rallies move.
    private void meet() {
        broker.mend();
        stations.forEach(SimulatedSite::spare);
        stations.forEach(SimulatedSite::start);
        world.pass(MEETING_MILLIS);
    }

    private void addFirstSites() {
        for (int left = samples.oneOf(2, 3, 3); left > 0; left--) {
            addSite();
        }
    }

    private void episodes(int count) {
        for (int i = 0; i < count; i++) {
            episode();
        }
    }

    private void heal() {
        broker.mend();
        stations.forEach(SimulatedSite::spare);
        if (blows.contains(Blow.OTHER_SHARE)) {
            stations.forEach(this::shareAll);
        }
        stations.forEach(SimulatedSite::start);
        converge();
        checkPromises();
    }

    private void shareAll(SimulatedSite station) {
        station.cutPower();
        station.share(Share.ALL);
        station.start();
        world.pass(samples.below(200));
    }

    private void addSite() {
        StoreOptions store = habits.store().toBuilder()
                .retention(retentions.get(stations.size() % retentions.size()))
                .build();
        SimulatedSite station = new SimulatedSite(
                "s" + world.millis() + "-" + stations.size(),
                world,
                broker,
                new SimulatedSite.Habits(store, habits.limits()));
        if (hasQuietSite && stations.isEmpty()) {
            station.configure(Trust.ANYBODY, UpdatePublisher.HEARTBEAT_MILLIS + 1);
        }
        stations.add(station);
        station.start();
    }

    private void episode() {
        int millis = samples.oneOf(150, 600, 1500);
        if (samples.oneIn(2)) {
            broker.mend();
        }
        for (int left = 2 + samples.below(8); left > 0; left--) {
            world.after(samples.below(millis), () -> use(world.anyOf(stations)));
        }
        if (blows.contains(Blow.RESTORE)) {
            world.after(samples.below(millis), () -> world.anyOf(stations).backUp());
        }
        world.after(samples.below(millis), () -> strike(world.anyOf(stations)));
        world.pass(millis);
    }

    private void use(SimulatedSite station) {
        station.site().ifPresent(site -> station.attempt(() -> client.use(site)));
    }

    private void strike(SimulatedSite victim) {
        Blow blow = world.anyOf(blows);
        world.note("faults: " + blow, victim.name());
        switch (blow) {
            case CUT -> broker.cut(victim);
            case DEAFNESS -> broker.deafen(victim);
            case STORM -> broker.storm();
            case BROKER_FORGETS -> broker.forget();
            case POWER_CUT -> restart(victim, victim::cutPower);
            case TORN_WRITE -> victim.doom();
            case RESTORE -> {
                ledger.lost(victim.name());
                restart(victim, victim::restore);
            }
            case CLOCK_JUMP ->
                restart(victim, () -> {
                    victim.jumpWall(samples.oneOf(-3_600_000L, 3_600_000L));
                    victim.cutPower(); // A store believes the clock with which it starts.
                });
            case OTHER_SHARE -> {
                victim.share(new Share(List.of(samples.oneOf("", "a", "ab", "b"))));
                restart(victim, victim::cutPower);
            }
            case NEW_SITE -> {
                if (stations.size() < 4) {
                    addSite();
                }
            }
            case SITE_ENDS -> {
                if (stations.size() > 2) {
                    ledger.lost(victim.name());
                    victim.retire();
                    stations.remove(victim);
                }
            }
        }
    }

    private void restart(SimulatedSite victim, Runnable ending) {
        ending.run();
        world.after(samples.below(samples.oneOf(20, 1000)), victim::start);
    }

    /// Waits until the sites say that they are in step, have had time to tidy, and are equal.
    private void converge() {
        long end = world.millis() + HEALING_MILLIS_MAX + CALM_LOOKS * LOOK_MILLIS;
        for (int calm = 0; calm < CALM_LOOKS || difference().isPresent(); ) {
            world.require(world.millis() < end, () -> difference().orElse("the sites are not in step"));
            List<Long> before = revisions();
            world.pass(LOOK_MILLIS);
            calm = stations.stream().allMatch(this::isInStep) && before.equals(revisions()) ? calm + 1 : 0;
        }
    }

    private List<Long> revisions() {
        return sites().map(site -> site.store().revision()).toList();
    }

    private boolean isInStep(SimulatedSite station) {
        return stations.size() - 1
                == station.peers().stream()
                        .filter(peer ->
                                stations.stream().anyMatch(it -> it.name().equals(peer.name())))
                        .filter(peer -> peer.state() == PeerStatus.State.IN_STEP)
                        .count();
    }

    private Stream<SiteStore> sites() {
        return stations.stream().map(station -> station.site().orElseThrow());
    }

    private Optional<String> difference() {
        List<List<String>> views = sites().map(this::sight).toList();
        return views.stream().distinct().count() == 1
                ? Optional.empty()
                : Optional.of("the sites differ in " + SiteViews.differences(views));
    }

    private List<String> sight(SiteStore site) {
        return Stream.concat(
                        SiteViews.newest(site.store()).stream(), keepsAll ? SiteViews.past(site).stream() : Stream.of())
                .toList();
    }

    private void checkPromises() {
        SiteStore site = world.anyOf(stations).site().orElseThrow();
        Conflicts.visit(site.store(), KeyRange.all(), conflict -> {
            world.note("conflicts", conflict.key());
            return true;
        });
        for (Key key : SiteClient.KEYS) {
            Optional<String> newest = site.store().get(key).map(pair -> SiteClient.nameOf(pair.value()));
            List<Ledger.Written> kept = SiteViews.kept(site, key);
            List<Ledger.Written> originals = SiteViews.originals(site, key);
            ledger.check(key, kept, keepsAll);
            sites().forEach(each -> ledger.checkLastWrites(key, SiteViews.shown(each.store(), key)));
            ledger.checkWinner(key, keepsAll && !originals.isEmpty() ? originals : kept, newest);
            if (newest.isPresent()) {
                ledger.checkUnbeaten(SiteViews.winner(site, key));
            }
            if (originals.size() < kept.size()) {
                world.note("keys with reprises", key);
            }
            ledger.checkNext(key, site.store().put(key, new byte[0]).ordinal());
        }
    }
}
