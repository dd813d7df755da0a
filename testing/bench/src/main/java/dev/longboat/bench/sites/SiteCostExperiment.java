package dev.longboat.bench.sites;

import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.LiveLine;
import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Tables;
import dev.longboat.labs.Labs;
import dev.longboat.rig.Door;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.SiteServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures what a put costs two servers that are sites, beside two that are not. They take turns,
/// and make the same puts in each round. The two plain servers differ only by noise. Both sites
/// send every update to a broker, but only one has a listener, whose work takes processors of the
/// same machine. Confined to the main thread.
///
/// Only the process that takes the puts is counted. The run fails if a broker gets too few bytes
/// for the puts of a slice, as with values so long that a site only announces them. A server writes
/// to its disk in lumps, so trust the sums more than single slices, and do not leave out the warm-
/// up.
@Command(
        name = "site-cost",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "CPU time and bytes written for each put, at a site and at a server that is not a site.")
public final class SiteCostExperiment implements Callable<Integer> {
    private static final long PAIRS = 100_000;
    private static final Duration SLICE_MAX = Duration.ofMinutes(10);
    /// What a server does in this time after its last put still counts for the slice. A busy
    /// site sends its last updates within 0.6 s.
    private static final Duration AFTERMATH = Duration.ofMillis(700);

    /// An update in a letter has more than this besides its value.
    private static final int UPDATE_BYTES_MIN = 100;

    @Option(names = "--clients", paramLabel = "N", description = "Clients at once (default ${DEFAULT-VALUE}).")
    private int clients = 8;

    @Option(names = "--value-bytes", paramLabel = "SIZE", description = "Length of a value (default ${DEFAULT-VALUE}).")
    private String valueBytes = "100";

    @Option(names = "--slices", paramLabel = "N", description = "Of each server (default ${DEFAULT-VALUE}).")
    private int slices = 9;

    @Option(names = "--warm-up", paramLabel = "N", description = "Slices before these (default ${DEFAULT-VALUE}).")
    private int warmUp = 6;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "About how long a slice is (default ${DEFAULT-VALUE}).")
    private int seconds = 3;

    private final LiveLine line = LiveLine.here();

    /// @param sentBytes what the broker has got meanwhile
    private record Slice(long puts, double seconds, Usage usage, long sentBytes) {}

    /// @param broker that of a site
    private record Side(String name, ServerProcess server, Optional<Mosquitto> broker, List<Slice> slices) {
        Side(String name, ServerProcess server, Optional<Mosquitto> broker) {
            this(name, server, broker, new ArrayList<>());
        }

        long sentBytes() throws IOException {
            return broker.isPresent() ? broker.get().bytesRead() : 0;
        }

        double sum(ToDoubleFunction<Slice> figure) {
            return slices.stream().mapToDouble(figure).sum();
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (slices < 1 || seconds < 1 || warmUp < 0) {
            throw new IllegalArgumentException("--slices and --seconds must be positive, and --warm-up not negative");
        }
        Workload workload = Workload.of(PAIRS, Math.toIntExact(Bytes.parse(valueBytes)))
                .withReadPercent(0)
                .withClients(clients);
        Optional<String> missing = Mosquitto.missing();
        if (missing.isPresent()) {
            System.out.println("Not run: " + missing.get());
            return Labs.NOT_RUN;
        }
        try (Scratch scratch = new Scratch();
                Fleet fleet = Fleet.onLoopback(scratch.directory());
                Fleet single = Fleet.onLoopback(
                        Files.createDirectory(scratch.directory().resolve("single")));
                ServerProcess plain = plain(fleet, "plain");
                ServerProcess again = plain(fleet, "again");
                ServerProcess site = site(single);
                ServerProcess heard = site(fleet)) {
            fleet.add("listener");
            plain.awaitRead();
            again.awaitRead();
            fleet.awaitInStep();
            single.awaitInStep();
            List<Side> sides = List.of(
                    new Side("plain", plain, Optional.empty()),
                    new Side("plain again", again, Optional.empty()),
                    new Side("site", site, Optional.of(single.broker())),
                    new Side("site beside its listener", heard, Optional.of(fleet.broker())));
            for (int round = 0; round < warmUp + slices; round++) {
                round(round, sides, workload, fleet);
            }
            line.end();
            print(workload, sides);
        }
        return 0;
    }

    private static ServerProcess plain(Fleet fleet, String name) throws IOException {
        return ServerProcess.launch(fleet.settings(name).arguments("--http-port=off"));
    }

    private static ServerProcess site(Fleet fleet) throws IOException {
        SiteServer writer = fleet.add("writer");
        return new ServerProcess(
                writer.process(),
                fleet.settings("writer").data(),
                writer.port(),
                0,
                "",
                (_, window) -> Door.NATIVE.open(writer.endpoint(), window));
    }

    /// Each round begins with another server. That one works for a time, and the others make as
    /// many puts, so all stores grow alike.
    private void round(int round, List<Side> sides, Workload workload, Fleet fleet)
            throws IOException, InterruptedException {
        long puts = 0;
        for (int i = 0; i < sides.size(); i++) {
            Side side = sides.get((round + i) % sides.size());
            line.begin(side.name() + ", slice " + (round + 1) + " of " + (warmUp + slices));
            try (Clients writers =
                    new Clients(side.server(), "", workload.withSeed(round).withOperations(puts))) {
                Usage before = Usage.of(side.server());
                long sentBefore = side.sentBytes();
                Measured measured = writers.run(i == 0 ? Duration.ofSeconds(seconds) : SLICE_MAX, line);
                Thread.sleep(AFTERMATH);
                fleet.awaitInStep();
                puts = measured.operations();
                if (round >= warmUp) {
                    Usage usage = Usage.of(side.server()).since(before);
                    Slice slice = new Slice(puts, measured.seconds(), usage, side.sentBytes() - sentBefore);
                    if (side.broker().isPresent()) {
                        checkSent(slice.sentBytes(), puts, workload.valueBytes());
                    }
                    side.slices().add(slice);
                }
            }
        }
    }

    /// A site that leaves updates to the pulls of others would look cheap where nobody pulls.
    static void checkSent(long sentBytes, long puts, int valueBytes) {
        if (sentBytes < puts * (valueBytes + UPDATE_BYTES_MIN)) {
            throw new IllegalArgumentException(("a site has sent only %d bytes for %d puts, so its cost would be too"
                            + " low. It only announces long values; try a shorter --value-bytes")
                    .formatted(sentBytes, puts));
        }
    }

    private static void print(Workload workload, List<Side> sides) {
        List<String> header = List.of(
                workload.summary(),
                "puts",
                "puts/s",
                "processor us/put",
                "beside plain (least, median, most of the slices)",
                "written B/put",
                "beside plain (least, median, most of the slices)",
                "sent B/put");
        new Grid(header, sides.stream().map(side -> row(side, sides.getFirst())).toList()).print();
    }

    private static List<String> row(Side side, Side plain) {
        double puts = side.sum(Slice::puts);
        ToDoubleFunction<Slice> micros = slice -> slice.usage().cpuSeconds() * 1e6;
        ToDoubleFunction<Slice> written = slice -> slice.usage().writtenBytes();
        return List.of(
                side.name(),
                Tables.count(Math.round(puts)),
                Tables.number(puts / side.sum(Slice::seconds)),
                Tables.number(side.sum(micros) / puts),
                beside(side, plain, micros),
                Tables.number(side.sum(written) / puts),
                beside(side, plain, written),
                Tables.number(side.sum(Slice::sentBytes) / puts));
    }

    /// Says how much more a server has used than the plain one: in all, and slice by slice.
    private static String beside(Side side, Side plain, ToDoubleFunction<Slice> figure) {
        double[] ratios = IntStream.range(0, side.slices().size())
                .mapToDouble(i -> figure.applyAsDouble(side.slices().get(i))
                        / figure.applyAsDouble(plain.slices().get(i)))
                .sorted()
                .toArray();
        return "%s (%s, %s, %s)"
                .formatted(
                        percent(side.sum(figure) / plain.sum(figure)),
                        percent(ratios[0]),
                        percent(ratios[ratios.length / 2]),
                        percent(ratios[ratios.length - 1]));
    }

    private static String percent(double ratio) {
        return String.format(Locale.ROOT, "%+.1f %%", 100 * (ratio - 1));
    }
}
