package dev.longboat.bench.sites;

import dev.longboat.api.RangeQuery;
import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.Dataset;
import dev.longboat.bench.load.Fill;
import dev.longboat.bench.load.Pair;
import dev.longboat.bench.load.ResidentMemory;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Tables;
import dev.longboat.client.LongboatClient;
import dev.longboat.labs.Labs;
import dev.longboat.proto.v1.OtherSite;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Peer;
import dev.longboat.rig.RedisReplica;
import dev.longboat.rig.Relay;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.SiteServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Fills a site while its link is cut, heals it, and measures until another site has it all.
/// Then a replica of Redis copies the same pairs. Confined to the main thread.
///
/// The clock runs from the moment at which the site calls the broker again until the other site
/// says that it is in step. Then its pairs are counted, and a thousand are read. The bytes are
/// those between the sender and the broker in both directions, without the headers of TCP; the
/// receiver's link carries the updates once more. Peak memory is the resident size while they copy,
/// so the sender's includes what it kept from being filled. Redis does a simpler job: it sends one
/// unsigned snapshot straight to a replica that gives up what it had, and is done when the replica
/// has written its own log. The processes that Redis forks for both are in its time, but not in its
/// memory and CPU time. The broker's are not counted either.
@Command(
        name = "catch-up",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Updates that a site made offline reach another one, beside a new replica of Redis: time, bytes"
                + " on the line, and memory.")
public final class CatchUpExperiment implements Callable<Integer> {
    private static final Duration COPY_MAX = Duration.ofMinutes(30);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int BATCH = 1000;
    private static final int SAMPLES = 1000;
    private static final double MB = 1e6;

    @Option(names = "--updates", paramLabel = "N", description = "Puts of new keys (default ${DEFAULT-VALUE}).")
    private long updates = 1_000_000;

    @Option(names = "--value-bytes", paramLabel = "SIZE", description = "Length of a value (default ${DEFAULT-VALUE}).")
    private String valueBytes = "100";

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (updates < 1) {
            throw new IllegalArgumentException("--updates must be positive");
        }
        Optional<String> missing = Mosquitto.missing();
        if (missing.isPresent()) {
            System.out.println("Not run: " + missing.get());
            return Labs.NOT_RUN;
        }
        Dataset dataset =
                new Dataset("away/", updates, Dataset.KEY_BYTES_MIN, Math.toIntExact(Bytes.parse(valueBytes)));
        List<List<String>> rows = new ArrayList<>(List.of(sites(dataset)));
        Optional<String> noRedis = Peer.REDIS.missing();
        if (noRedis.isEmpty()) {
            rows.add(redis(dataset));
        }
        List<String> header = List.of(
                Tables.count(updates) + " updates, " + Tables.number(dataset.bytes() / MB) + " MB",
                "seconds",
                "MB on the sender's line",
                "sender: peak MB",
                "receiver: peak MB",
                "sender: processor s",
                "receiver: processor s");
        new Grid(header, rows).print();
        System.out.println("\nredis: " + noRedis.map(why -> "not run: " + why).orElseGet(Peer.REDIS::settings));
        return 0;
    }

    private static List<String> sites(Dataset dataset) throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch();
                Fleet fleet = Fleet.onLoopback(scratch.directory());
                Relay line = Relay.to(fleet.broker().port())) {
            SiteServer ship = fleet.add("ship", line);
            SiteServer shore = fleet.add("shore");
            fleet.awaitInStep();
            line.cut();
            System.err.println("Filling a site that is cut off ...");
            Fill.store(dataset, ship.endpoint());
            shore.await("does not miss the other site", status -> !isInStep(status));
            Copy copy = new Copy(line, ship.process().pid(), shore.process().pid());
            line.heal();
            // The clock starts when the site has called again, which it does only now and then.
            await(() -> copy.bytes() > 0);
            long begun = System.nanoTime();
            await(() -> isInStep(shore.status())
                    || !shore.process().isAlive()
                    || !ship.process().isAlive());
            List<String> row = copy.row("longboat", begun);
            try (LongboatClient client = LongboatClient.connect(shore.endpoint());
                    Connection connection = Door.NATIVE.open(shore.endpoint(), 1)) {
                long count = client.count(RangeQuery.prefix(dataset.prefix()));
                if (count != dataset.pairs()) {
                    throw ship.process().failure("has passed on only " + count + " of " + dataset.pairs() + " pairs");
                }
                sample(connection, dataset);
            }
            return row;
        }
    }

    private static boolean isInStep(SiteStatus status) {
        return status.getSitesList().stream().anyMatch(other -> other.getState() == OtherSite.State.IN_STEP);
    }

    private static List<String> redis(Dataset dataset) throws IOException, InterruptedException {
        try (Scratch scratch = new Scratch();
                ServerProcess primary = redis(scratch.directory().resolve("primary"));
                ServerProcess replica = redis(scratch.directory().resolve("replica"));
                Relay line = Relay.to(primary.port())) {
            primary.awaitRead();
            replica.awaitRead();
            System.err.println("Filling Redis ...");
            fill(primary, dataset);
            Copy copy = new Copy(line, primary.pid(), replica.pid());
            long begun = System.nanoTime();
            try (RedisReplica copying = new RedisReplica(replica, primary, line);
                    Connection connection = replica.connect("", 1)) {
                await(copying::isInStep);
                List<String> row = copy.row("redis", begun);
                sample(connection, dataset);
                return row;
            }
        }
    }

    private static ServerProcess redis(Path directory) throws IOException {
        return Peer.REDIS.launch(Files.createDirectories(directory), directory.resolve("log"));
    }

    private static void fill(ServerProcess server, Dataset dataset) throws IOException {
        try (Connection connection = server.connect("", 1)) {
            for (long from = 0; from < dataset.pairs(); from += BATCH) {
                List<Change> batch = LongStream.range(from, Math.min(from + BATCH, dataset.pairs()))
                        .mapToObj(i -> dataset.pair(i).change())
                        .toList();
                Answer answer = connection.write(batch).join();
                if (!(answer instanceof Answer.Done)) {
                    throw new IOException("a write is answered with " + answer);
                }
            }
        }
    }

    private static void sample(Connection connection, Dataset dataset) {
        for (int turn = 0; turn < SAMPLES; turn++) {
            Pair pair = dataset.pick(0, turn);
            pair.check(connection.read(pair.key()).join());
        }
    }

    private static void await(BooleanSupplier condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + COPY_MAX.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("the copy is not complete after " + COPY_MAX.toMinutes() + " minutes");
            }
            Thread.sleep(POLL);
        }
    }

    /// What a line and the processes at its ends use from now on.
    private static final class Copy {
        private final Relay line;
        private final long bytesBefore;
        private final List<Long> pids;
        private final List<Usage> before;

        Copy(Relay line, long sender, long receiver) throws IOException {
            this.line = line;
            this.bytesBefore = line.bytes();
            this.pids = List.of(sender, receiver);
            this.before = pids.stream().map(Usage::of).toList();
            for (long pid : pids) {
                ResidentMemory.forgetPeak(pid);
            }
        }

        long bytes() {
            return line.bytes() - bytesBefore;
        }

        List<String> row(String system, long begunNanos) throws IOException {
            List<String> row = new ArrayList<>(List.of(
                    system, Tables.number((System.nanoTime() - begunNanos) / 1e9), Tables.number(bytes() / MB)));
            for (long pid : pids) {
                row.add(Tables.number(ResidentMemory.of(pid).peakBytes() / MB));
            }
            for (int i = 0; i < pids.size(); i++) {
                row.add(Tables.number(Usage.of(pids.get(i)).since(before.get(i)).cpuSeconds()));
            }
            return row;
        }
    }
}
