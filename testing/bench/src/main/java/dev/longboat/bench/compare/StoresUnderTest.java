package dev.longboat.bench.compare;

import dev.longboat.bench.load.BatchedWrites;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.JvmCounters;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.PageCache;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.systems.Contestant;
import dev.longboat.bench.systems.Product;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.Target;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The stores that take part in an experiment. They are started and loaded with the same pairs.
/// Their slices are measured in turn, so that all of them meet the same noise. Confined to one
/// thread.
final class StoresUnderTest implements Closeable {
    private static final Duration LOAD_MAX = Duration.ofHours(3);
    private static final int LOADED_AT_ONCE_MAX = 64 << 20;
    private static final int SETTLING_CLIENTS = 8;
    private static final Duration SETTLING_PIECE = Duration.ofSeconds(3);

    /// A store has settled when Java compiles for less than this time during [#SETTLING_PIECE].
    private static final double COMPILING_SECONDS_MAX = 0.3;

    private final Scratch scratch = new Scratch();
    private final Map<String, Target> targets = new LinkedHashMap<>();
    private final List<Contestant> contestants;
    private final LiveLine line;

    private StoresUnderTest(List<Contestant> contestants, LiveLine line) {
        this.contestants = contestants;
        this.line = line;
    }

    /// Starts and loads the stores of the contestants.
    ///
    /// @param workload says which pairs are loaded
    static StoresUnderTest open(List<Contestant> contestants, Workload workload, LiveLine line)
            throws IOException, InterruptedException {
        StoresUnderTest started = new StoresUnderTest(contestants, line);
        try {
            for (Contestant contestant : contestants) {
                started.start(contestant.product(), workload);
            }
            return started;
        } catch (IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private void start(Product product, Workload workload) throws IOException, InterruptedException {
        if (!targets.containsKey(product.name())) {
            Target target = product.starter().start(scratch.directory().resolve(product.name()), workload);
            targets.put(product.name(), target);
            load(product, target, workload, workload.pairs(), line);
        }
    }

    /// Gives the running stores the pairs of another workload. Those that keep no pairs are made
    /// for one length of values, and are started anew.
    ///
    /// @param settleMax how long each server that runs Java may then take to settle
    void reload(Workload workload, Duration settleMax) throws IOException, InterruptedException {
        for (Product product :
                contestants.stream().map(Contestant::product).distinct().toList()) {
            Target target = Objects.requireNonNull(targets.get(product.name()));
            if (product.loading().clients() == 0) {
                targets.remove(product.name()).close();
                Scratch.remove(scratch.directory().resolve(product.name()));
                start(product, workload);
            } else {
                load(product, target, workload, workload.pairs(), line);
            }
        }
        settle(contestants.stream().filter(each -> isJavaServer(target(each))).toList(), workload, settleMax);
    }

    private static boolean isJavaServer(Target target) {
        return target.pid() != ProcessHandle.current().pid()
                && JvmCounters.of(target.pid()).compilationSeconds() > 0;
    }

    /// Loads the first `pairs` pairs of a workload into a store.
    static void load(Product product, Target target, Workload workload, long pairs, LiveLine line)
            throws IOException, InterruptedException {
        Product.Loading loading = product.loading();
        if (loading.clients() == 0) {
            return;
        }
        int clients = Math.clamp(LOADED_AT_ONCE_MAX / workload.valueBytes(), 1, loading.clients());
        Workload load =
                workload.loading(clients).withInFlight(loading.inFlight()).withOperations(pairs);
        line.begin("loading " + product.name());
        ServerProcess.Entry entry = loading.batch() == 1
                ? target::connect
                : (door, window) -> new BatchedWrites(target.connect(door, window), loading.batch());
        try (Clients all = new Clients(target, entry, loading.door(), load)) {
            all.run(LOAD_MAX, line);
        }
    }

    Target target(Contestant contestant) {
        return Objects.requireNonNull(targets.get(contestant.product().name()), contestant.name() + " was not started");
    }

    /// Lets clients read and write on each contestant, until Java has compiled the code that is
    /// used often, in our process and in the server's if that runs Java. Before that, a store is
    /// slow, and the compiler uses the processors.
    ///
    /// @param most how long this may take for each contestant
    void settle(List<Contestant> some, Workload workload, Duration most) throws IOException, InterruptedException {
        Workload busy = busy(workload);
        for (Contestant contestant : some) {
            Target target = target(contestant);
            line.begin("settling " + contestant.name() + ", " + busy.summary());
            try (Clients clients = new Clients(target, contestant.door(), busy)) {
                long endNanos = System.nanoTime() + most.toNanos();
                double before;
                do {
                    before = compilationSeconds(target);
                    clients.run(shorter(SETTLING_PIECE, most), line);
                } while (compilationSeconds(target) - before > COMPILING_SECONDS_MAX
                        && System.nanoTime() - endNanos < 0);
            }
        }
    }

    /// Lets clients read and write on each store for the same time, in turn, as they do in
    /// [#settle]. Contestants that share a store share its time.
    void work(Workload workload, Duration each) throws IOException, InterruptedException {
        Workload busy = busy(workload);
        for (Duration left = each; left.isPositive(); left = left.minus(SETTLING_PIECE)) {
            for (Contestant contestant : contestants) {
                line.begin("traffic for " + contestant.name() + ", " + busy.summary());
                try (Clients clients = new Clients(target(contestant), contestant.door(), busy)) {
                    long sharing = contestants.stream()
                            .filter(other -> target(other).equals(target(contestant)))
                            .count();
                    clients.run(shorter(SETTLING_PIECE, left).dividedBy(sharing), line);
                }
            }
        }
    }

    private static Workload busy(Workload workload) {
        return workload.withReadPercent(50)
                .withClients(SETTLING_CLIENTS)
                .withPerSecond(0)
                .withOperations(0);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /// Returns how long the Java virtual machines of a target and of its clients have compiled.
    private static double compilationSeconds(Target target) {
        return Stream.concat(Stream.of(ProcessHandle.current().pid()), target.pids().stream())
                .distinct()
                .mapToDouble(pid -> JvmCounters.of(pid).compilationSeconds())
                .sum();
    }

    /// Brings the files of all stores into the page cache.
    void fillPageCache() throws IOException {
        PageCache.fill(scratch.directory());
    }

    /// Measures some of the contestants under a workload. Each has a slice to warm up, and then as
    /// many slices as the options say.
    List<Turn> measure(List<Contestant> some, Workload workload, LoadOptions load)
            throws IOException, InterruptedException {
        List<Turn> turns = new ArrayList<>();
        try {
            for (Contestant contestant : some) {
                Clients clients = new Clients(target(contestant), contestant.door(), workload);
                turns.add(new Turn(contestant.name(), clients, new ArrayList<>()));
            }
            for (Turn turn : turns) {
                line.begin("warming up " + turn.name() + ", " + workload.summary());
                turn.clients().run(load.warmUp(), line);
            }
            for (int slice = 1; slice <= load.slices(); slice++) {
                for (Turn turn : turns) {
                    line.begin("slice " + slice + " " + turn.name() + ", " + workload.summary());
                    turn.measured().add(turn.clients().run(load.slice(), line));
                }
            }
            return turns;
        } finally {
            turns.forEach(turn -> turn.clients().close());
        }
    }

    /// A contestant that is measured in turn with others.
    record Turn(String name, Clients clients, List<Measured> measured) {}

    @Override
    public void close() throws IOException {
        for (Target target : targets.values()) {
            target.close();
        }
        scratch.close();
    }
}
