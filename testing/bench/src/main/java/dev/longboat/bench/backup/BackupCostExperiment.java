package dev.longboat.bench.backup;

import dev.longboat.bench.load.Bytes;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures what a backup every second costs: a round for one key in a store and in one ten times
/// as large, and the speed of writers beside that of a server without backups. Confined to the main
/// thread.
@Command(
        name = "backup-cost",
        mixinStandardHelpOptions = true,
        description = "What a backup every second costs at two sizes of a store, and what it takes from writers.")
public final class BackupCostExperiment implements Callable<Integer> {
    private static final int ROUNDS = 15;
    private static final int WARM_UP_SLICES = 2;
    private static final int SLICES = 5;
    private static final int SLICE_SECONDS = 6;

    @Option(
            names = "--to",
            paramLabel = "PLACE",
            description =
                    "An empty directory or s3://BUCKET/PREFIX for the backups, which stay there (default: a temporary directory).")
    private String to = "";

    @Option(names = "--size", paramLabel = "SIZE", description = "Of the smaller store (default ${DEFAULT-VALUE}).")
    private String size = "300m";

    @Override
    public Integer call() throws IOException, InterruptedException {
        long bytes = Bytes.parse(size);
        try (Scratch scratch = new Scratch();
                BackedUpServer backed = BackedUpServer.launch(
                        scratch.directory().resolve("backed"), to.isEmpty() ? scratch.directory() + "/kept" : to);
                BackedUpServer plain = BackedUpServer.launch(scratch.directory().resolve("plain"), "off");
                LongboatClient withBackups = connect(backed);
                LongboatClient without = connect(plain)) {
            BackedUpServer.fill(without, bytes);
            BackedUpServer.fill(withBackups, bytes);
            rounds(backed, withBackups);
            writers(List.of(without, withBackups));
            BackedUpServer.fill(withBackups, 9 * bytes);
            rounds(backed, withBackups);
        }
        return 0;
    }

    private static LongboatClient connect(BackedUpServer server) throws IOException {
        server.awaitStart();
        return LongboatClient.connect(server.process().endpoint());
    }

    /// Counts all that the process reads and writes, on files and sockets, the put included.
    private static void rounds(BackedUpServer server, LongboatClient client) throws IOException, InterruptedException {
        var _ = BackedUpServer.awaitBackup(List.of(server));
        List<Long> read = new ArrayList<>();
        List<Long> written = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long readBefore = counter(server, "rchar: ");
            long writtenBefore = counter(server, "wchar: ");
            client.put("one", "round " + round);
            Thread.sleep(2000);
            read.add(counter(server, "rchar: ") - readBefore);
            written.add(counter(server, "wchar: ") - writtenBefore);
        }
        System.out.printf(
                Locale.ROOT,
                "%,d MiB: a put and its backup read %,d and write %,d bytes (medians); age %.1f s%n",
                client.stat().diskBytes() >> 20,
                median(read),
                median(written),
                server.ageSeconds());
    }

    private static long counter(BackedUpServer server, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + server.process().pid() + "/io")).stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length())))
                .sum();
    }

    private static void writers(List<LongboatClient> sides) throws InterruptedException {
        List<List<Long>> micros = List.of(new ArrayList<>(), new ArrayList<>());
        for (int slice = -WARM_UP_SLICES; slice < SLICES; slice++) {
            for (int turn = 0; turn < sides.size(); turn++) {
                int side = Math.floorMod(slice + turn, sides.size());
                try (PacedWriters writers = new PacedWriters(sides.get(side))) {
                    Thread.sleep(Duration.ofSeconds(SLICE_SECONDS));
                    if (slice >= 0) {
                        writers.acknowledged()
                                .values()
                                .forEach(put ->
                                        micros.get(side).add((put.acknowledgedNanos() - put.sentNanos()) / 1000));
                    }
                }
            }
        }
        for (int side = 0; side < sides.size(); side++) {
            List<Long> sorted = micros.get(side).stream().sorted().toList();
            System.out.printf(
                    Locale.ROOT,
                    "%s backups: %,d puts a second, mean %,.0f us, p50 %,d us, p99 %,d us%n",
                    side == 0 ? "without" : "with",
                    sorted.size() / (SLICES * SLICE_SECONDS),
                    sorted.stream().mapToLong(Long::longValue).average().orElseThrow(),
                    median(sorted),
                    sorted.get(sorted.size() * 99 / 100));
        }
    }

    private static long median(List<Long> figures) {
        return figures.stream().sorted().toList().get(figures.size() / 2);
    }
}
