package dev.longboat.examples;

import static dev.longboat.examples.SerializableClusterTest.launcher;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.rig.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three processes share a lock (OC6), a queue and a counter on three real nodes, whose leader is
/// killed. The witness is a file outside the store, to which all of them append.
@Tag("ci")
final class WorkersClusterTest {
    private static final int JOBS = 90;
    private static final Duration HANG = Duration.ofMinutes(5);

    @Test
    void lockIsExclusive_andEachJobIsTakenOnce_throughAKillOfTheLeader(@TempDir Path directory) throws Exception {
        Path witness = Files.createFile(directory.resolve("witness"));
        Path log = directory.resolve("workers.log");
        String worker = launcher(directory, Worker.class.getName()).toString();
        List<Process> workers = new ArrayList<>();
        try (Cluster cluster = Cluster.found(directory, launcher(directory, "dev.longboat.server.LbServer"));
                LongboatClient client = Worker.connect(cluster.endpoints())) {
            for (String name : List.of("a", "b", "c")) {
                workers.add(new ProcessBuilder(worker, cluster.endpoints(), witness.toString(), name)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start());
            }
            StoreMap<String, Long> tally = client.map("tally/", Codec.TEXT, Codec.DECIMAL);
            await().atMost(HANG).until(() -> tally.getOrDefault("ready", 0L) == 3);
            var leader = cluster.awaitWhole();
            client.map("job/", Codec.LONG, Codec.DECIMAL)
                    .putAll(LongStream.range(0, JOBS + 3).boxed().collect(Collectors.toMap(job -> job, job -> job)));
            await().atMost(HANG)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> Files.readAllLines(witness).size() > JOBS / 2);
            leader.process().kill();

            for (Process each : workers) {
                assertThat(each.waitFor()).as(Files.readString(log)).isZero();
            }
            assertThat(tally.get("done")).isEqualTo(JOBS);
        } finally {
            workers.forEach(Process::destroyForcibly);
        }
        check(Files.readAllLines(witness));
    }

    private static void check(List<String> lines) {
        List<String[]> turns = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 2) {
            assertThat(lines.get(i + 1))
                    .as("nobody enters before the holder leaves")
                    .isEqualTo(lines.get(i));
            turns.add(lines.get(i).split(" ", -1));
        }
        assertThat(turns).map(turn -> turn[0]).contains("a", "b", "c");
        assertThat(turns)
                .map(turn -> Long.valueOf(turn[1]))
                .as("tokens")
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(turns).map(turn -> turn[2]).as("jobs").hasSize(JOBS).doesNotHaveDuplicates();
    }

    /// Takes jobs until it gets one beyond the last, and catches no exception. Immutable.
    static final class Worker {
        private Worker() {}

        static LongboatClient connect(String endpoints) {
            return LongboatClient.connect(endpoints, ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(1)));
        }

        public static void main(String[] arguments) throws Exception {
            try (LongboatClient client = connect(arguments[0])) {
                StoreMap<String, Long> tally = client.map("tally/", Codec.TEXT, Codec.DECIMAL);
                tally.merge("ready", 1L, Long::sum);
                for (long job = take(client); job < JOBS; job = take(client)) {
                    try (FencedLock lock =
                            client.tryLock("lock", HANG, Duration.ofMinutes(1)).orElseThrow()) {
                        String line = arguments[2] + " " + lock.token() + " " + job + "\n";
                        Files.writeString(Path.of(arguments[1]), line, StandardOpenOption.APPEND);
                        lock.requireHeld();
                        Files.writeString(Path.of(arguments[1]), line, StandardOpenOption.APPEND);
                    }
                    tally.merge("done", 1L, Long::sum);
                }
            }
        }

        private static long take(LongboatClient client) throws InterruptedException {
            return Long.parseLong(
                    client.takeFirst("job/", HANG).orElseThrow().value().text());
        }
    }
}
