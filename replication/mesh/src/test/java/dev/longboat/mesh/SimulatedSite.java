package dev.longboat.mesh;

import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.SimulatedCrash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;

/// A simulated site: a real store and mesh on a simulated disk, with clocks of its own. Confined to
/// the test's thread.
final class SimulatedSite implements Clock, MessageSender {
    private final String name;
    private World world;
    private SimulatedBroker broker;
    private final Habits habits;
    private Randomness randomness;
    private SimDisk disk = new SimDisk();
    private Optional<SimDisk> backup = Optional.empty();
    private Optional<Running> running = Optional.empty();
    private long wallOffsetMillis = 1_767_225_600_000L;
    private Share share = Share.ALL;
    private boolean isRetired;
    private Trust trust = Trust.ANYBODY;
    private long heartbeatMillis = UpdatePublisher.HEARTBEAT_MILLIS;

    /// How all sites of a simulation are set up.
    record Habits(StoreOptions store, MessageLimits limits) {}

    private record Running(SiteStore site, Mesh mesh) {}

    SimulatedSite(String name, World world, SimulatedBroker broker, Habits habits) {
        this.name = name;
        this.world = world;
        this.broker = broker;
        this.habits = habits;
        this.randomness = new SimRandomness(world.samples().below(Integer.MAX_VALUE));
    }

    /// Whether a text is in any file.
    boolean holds(String text) {
        return disk.atRest().files().stream()
                .anyMatch(file -> new String(disk.atRest().bytes(file), StandardCharsets.ISO_8859_1).contains(text));
    }

    String name() {
        return name;
    }

    Optional<SiteStore> site() {
        return running.map(Running::site);
    }

    List<PeerStatus> peers() {
        return running.orElseThrow().mesh().peers();
    }

    Optional<String> stall() {
        return running.orElseThrow().mesh().stall();
    }

    void forgetRemoved() {
        running.orElseThrow().mesh().forgetRemoved();
    }

    /// Sets the keys that the site shares from its next start on.
    void share(Share next) {
        share = next;
    }

    /// Sets whom the site trusts, and its heartbeat.
    void configure(Trust trusted, long heartbeat) {
        trust = trusted;
        heartbeatMillis = heartbeat;
        running.ifPresent(now -> now.mesh().configure(trusted, heartbeat));
    }

    /// Whether the site has subscribed to the topic of a message that is for it or for all.
    boolean listensTo(Envelope envelope) {
        return envelope.to().isPresent()
                || running.stream().allMatch(now -> now.mesh().needsBroadcasts());
    }

    Store store() {
        return site().orElseThrow().store();
    }

    /// Uses the store before it becomes a site.
    void alone(Consumer<Store> use) {
        try (Store store = Store.open(new StorePorts(disk, this, () -> randomness.nextLong(), false), habits.store())) {
            use.accept(store);
        }
    }

    void start() {
        if (running.isEmpty() && !isRetired) {
            world.note("starts", name);
            beginEpoch(Store.open(new StorePorts(disk, this, () -> randomness.nextLong(), false), habits.store()));
        }
    }

    private void beginEpoch(Store store) {
        SiteStore site = SiteStore.begin(store, name);
        Running now = new Running(site, new Mesh(site, share, this, this, habits.limits()));
        running = Optional.of(now);
        configure(trust, heartbeatMillis);
        step(now);
    }

    /// Goes on in a world that has left this site behind, as a machine does that is resumed from a
    /// snapshot with its memory. It has the time of that world, and new chance.
    void resumeIn(World later, SimulatedBroker laterBroker) {
        world = later;
        broker = laterBroker;
        randomness = new SimRandomness(world.samples().below(Integer.MAX_VALUE));
        running.ifPresent(this::step);
    }

    private void step(Running then) {
        if (running.equals(Optional.of(then))) {
            attempt(() -> world.after(Math.max(1, then.mesh().step()), () -> step(then)));
        }
    }

    void take(Envelope envelope) {
        running.filter(_ -> trust.accepts(envelope.from()))
                .ifPresent(now -> attempt(() -> now.mesh().take(envelope)));
    }

    /// Does something that may meet the end of the power, and nothing else.
    ///
    /// @return whether it has been done
    boolean attempt(Runnable work) {
        try {
            work.run();
        } catch (EpochEndedException _) {
            world.note("epochs that are disowned", name);
            Running ended = running.orElseThrow();
            ended.mesh().close();
            return attempt(() -> beginEpoch(ended.site().store()));
        } catch (RuntimeException | SimulatedCrash e) {
            if (!disk.crashed()) {
                throw new AssertionError("at " + world.millis() + " ms: " + name + " has failed: " + e, e);
            }
        }
        if (!disk.crashed()) {
            return true;
        }
        cutPower();
        world.after(world.samples().below(1000), this::start);
        return false;
    }

    /// Has the power go off within one of the next calls of the disk.
    void doom() {
        if (running.isPresent()) {
            disk.crashAtCall(
                    disk.calls() + 1 + world.samples().below(20),
                    world.samples().oneOf(CrashMoment.values()));
        }
    }

    void spare() {
        disk.crashAtCall(Long.MAX_VALUE, CrashMoment.BEFORE);
    }

    void cutPower() {
        disk.cutPower();
        goOnWith(disk.crash(CrashChoice.random(randomness.nextLong())));
    }

    /// Damages the first byte of a text, wherever the disk has it.
    void rot(String text) {
        rot(text, String::indexOf);
    }

    /// @param search finds the place of the text in a file
    void rot(String text, ToIntBiFunction<String, String> search) {
        AtRest stored = disk.atRest();
        for (String file : stored.files()) {
            int at = search.applyAsInt(new String(stored.bytes(file), StandardCharsets.ISO_8859_1), text);
            if (at >= 0) {
                stored.flipBit(file, (long) Byte.SIZE * at);
            }
        }
    }

    /// Ends the site for good.
    void retire() {
        isRetired = true;
        cutPower();
    }

    /// Keeps a copy of the directory as it is now.
    void backUp() {
        backup = Optional.of(disk.crash(CrashChoice.dropAll()));
    }

    /// Goes back to the copy, or to an empty directory. Revisions are then used a second time.
    void restore() {
        disk.cutPower();
        goOnWith(backup.map(copy -> copy.crash(CrashChoice.dropAll())).orElseGet(SimDisk::new));
    }

    /// Stops the site, damages its files, and goes on with what a salvage gets out of them.
    ///
    /// @return whether anything was lost
    boolean salvage(Consumer<AtRest> damage, Path scratch) throws IOException {
        cutPower();
        damage.accept(disk.atRest());
        disk.atRest().save(scratch.resolve("damaged"));
        long losses = StoreRecovery.salvage(scratch.resolve("damaged"), scratch.resolve("salvaged"), _ -> {}, _ -> {})
                .losses();
        disk = new SimDisk();
        disk.atRest().load(scratch.resolve("salvaged"));
        return losses > 0;
    }

    private void goOnWith(SimDisk next) {
        running.ifPresent(ended -> {
            try {
                ended.mesh().close();
                ended.site().store().close();
            } catch (StoreException | SimulatedCrash _) {
                // Its disk has no power.
            }
        });
        running = Optional.empty();
        disk = next;
    }

    void jumpWall(long millis) {
        wallOffsetMillis += millis;
    }

    @Override
    public boolean isOpen() {
        return broker.reaches(this);
    }

    @Override
    public void send(Envelope envelope) {
        if (isOpen()) {
            broker.send(envelope);
        }
    }

    @Override
    public long wallMillis() {
        return world.millis() + wallOffsetMillis;
    }

    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(world.millis());
    }
}
