package dev.longboat.bench.sites;

import dev.longboat.bench.cluster.Rack;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Isolation;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Network;
import dev.longboat.rig.Network.Machine;
import dev.longboat.rig.Node;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/// A broker and three sites, each on a machine of its own, and the faults that strike them. Each
/// kind of fault has a thread, so they overlap. Confined to the main thread.
final class SiteNemesis implements AutoCloseable {
    private static final List<String> SITES = List.of("bergen", "oslo", "tromso");
    private static final int PORT = 50051;
    private static final int BROKER_PORT = 1883;
    private static final int KINDS = 3;

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration RECONNECT_MAX = Duration.ofSeconds(3);
    private static final int BROKER_LIFE_MILLIS_MEAN = 300;
    private static final int BROKER_DOWN_MILLIS_MAX = 100;
    private static final int CALM_MILLIS_MAX = 2000;
    /// Some cuts are too short to be noticed, and some outlast the keep-alive of MQTT.
    private static final int CUT_MILLIS_MAX = 8000;

    /// How many faults of each kind there are. Immutable.
    record Faults(int brokerKills, int siteKills, int cuts) {
        int total() {
            return brokerKills + siteKills + cuts;
        }

        /// Returns one of some nearly equal parts, counted from 0.
        Faults part(int index, int parts) {
            return new Faults(part(brokerKills, index, parts), part(siteKills, index, parts), part(cuts, index, parts));
        }

        private static int part(long all, int index, int parts) {
            return Math.toIntExact(all * (index + 1) / parts - all * index / parts);
        }
    }

    /// A process ends with the thread that started it, so these threads last as long as the fleet.
    private final ExecutorService threads = Executors.newFixedThreadPool(KINDS);

    private final List<Machine> machines = new ArrayList<>();
    private final AtomicInteger idleKills = new AtomicInteger();
    private final Machine hub;
    private final Fleet fleet;

    /// Starts the broker and the sites, and waits until they are in step. This process must run in
    /// [Isolation].
    SiteNemesis(Network network, Path directory) throws IOException {
        network.join();
        hub = network.add();
        fleet = new Fleet(directory, new Mosquitto(directory, hub.address(), BROKER_PORT, on(hub)));
        try {
            for (String name : SITES) {
                Machine machine = network.add();
                machines.add(machine);
                ServerSettings settings = Rack.frugal(fleet.settings(name));
                fleet.add(
                        name,
                        new Node.Seat(machine.address(), PORT, 0, settings, on(machine)),
                        fleet.broker().url());
            }
            fleet.awaitInStep();
        } catch (IOException e) {
            fleet.close();
            throw e;
        }
    }

    private static UnaryOperator<List<String>> on(Machine machine) {
        return program -> Isolation.signalledAtOurEnd("KILL", machine.command(program));
    }

    List<Node> sites() {
        return fleet.sites();
    }

    /// Returns how often the broker was killed while no site was connected.
    int idleKills() {
        return idleKills.get();
    }

    /// Lets faults strike. Afterwards the broker and all sites run, but the last cut lasts until
    /// [#heal].
    void rage(Faults faults, Random random) throws InterruptedException, ExecutionException {
        List<Callable<Integer>> kinds = List.of(
                repeat(faults.brokerKills(), this::killBroker, random),
                repeat(faults.siteKills(), this::killSite, random),
                repeat(faults.cuts(), this::cut, random));
        for (Future<Integer> kind : threads.invokeAll(kinds)) {
            var _ = kind.get();
        }
    }

    private interface Blow {
        void strike(Random random) throws IOException, InterruptedException;
    }

    private static Callable<Integer> repeat(int times, Blow blow, Random seeds) {
        Random random = new Random(seeds.nextLong());
        return () -> {
            for (int i = 0; i < times; i++) {
                blow.strike(random);
            }
            return times;
        };
    }

    /// Waits for a site to connect first, because a broker without clients has nothing to lose.
    private void killBroker(Random random) throws IOException, InterruptedException {
        Mosquitto broker = fleet.broker();
        long end = System.nanoTime() + RECONNECT_MAX.toNanos();
        while (broker.clients() == 0 && System.nanoTime() - end < 0) {
            Thread.sleep(POLL);
        }
        Thread.sleep(Math.round(random.nextExponential() * BROKER_LIFE_MILLIS_MEAN));
        if (broker.clients() == 0) {
            idleKills.incrementAndGet();
        }
        broker.crash(Duration.ofMillis(random.nextInt(BROKER_DOWN_MILLIS_MAX)));
    }

    private void killSite(Random random) throws IOException, InterruptedException {
        Thread.sleep(random.nextInt(CALM_MILLIS_MAX));
        Node site = sites().get(random.nextInt(SITES.size()));
        if (!site.process().isAlive()) {
            throw site.process().failure("ended");
        }
        site.start();
        site.awaitSite("did not answer", _ -> true);
    }

    /// Drops all that one or two sites send to the broker.
    private void cut(Random random) throws IOException, InterruptedException {
        heal();
        Thread.sleep(random.nextInt(CALM_MILLIS_MAX));
        List<Machine> victims = new ArrayList<>(machines);
        Collections.shuffle(victims, random);
        hub.shut(BROKER_PORT, victims.subList(0, 1 + random.nextInt(2)));
        Thread.sleep(random.nextInt(CUT_MILLIS_MAX));
    }

    /// Lets all sites reach the broker again.
    void heal() throws IOException {
        hub.open();
    }

    @Override
    public void close() {
        fleet.close();
        threads.close();
    }
}
