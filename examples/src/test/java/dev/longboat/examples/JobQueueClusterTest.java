package dev.longboat.examples;

import static dev.longboat.examples.SerializableClusterTest.launcher;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.rig.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Four processes work on a queue (OC7) at three real nodes. Each result is an increment, so a
/// second one would show. Each run appends a line to a file outside the store.
@Tag("long")
final class JobQueueClusterTest {
    private static final int CALM_JOBS = 400;
    private static final int JOBS = 2000;
    private static final Duration HANG = Duration.ofMinutes(5);

    @Test
    void eachResultIsStoredOnce_throughKillsOfWorkersAndTheLeader_andWithoutThemEachJobRunsOnce(@TempDir Path directory)
            throws Exception {
        Path witness = Files.createFile(directory.resolve("witness"));
        Deque<Process> workers = new ArrayDeque<>();
        try (Cluster cluster = Cluster.found(directory, launcher(directory, "dev.longboat.server.LbServer"));
                LongboatClient client = Worker.connect(cluster.endpoints())) {
            ProcessBuilder worker = new ProcessBuilder(
                            launcher(directory, Worker.class.getName()).toString(),
                            cluster.endpoints(),
                            witness.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()));
            for (int i = 0; i < 4; i++) {
                workers.add(worker.start());
            }
            JobQueue<Long> queue = client.queue("job/", Codec.DECIMAL);
            await().atMost(HANG)
                    .until(() -> client.map("ready/", Codec.LONG, Codec.TEXT).size() == 4);
            client.atomically(() -> LongStream.range(-CALM_JOBS, 0).forEach(queue::add));
            await().atMost(HANG).until(() -> queue.size() == 0);
            assertThat(Files.readAllLines(witness)).hasSize(CALM_JOBS).doesNotHaveDuplicates();

            client.atomically(() -> LongStream.range(0, JOBS).forEach(queue::add));
            for (long stuck : Worker.STUCK) {
                StoreMap<Long, Long> holders = client.map("stuck/", Codec.LONG, Codec.DECIMAL);
                long pid = await().atMost(HANG).until(() -> holders.getOrDefault(stuck, 0L), found -> found != 0);
                for (Process victim :
                        workers.stream().filter(each -> each.pid() == pid).toList()) {
                    victim.destroyForcibly().waitFor();
                    workers.remove(victim);
                    workers.add(worker.start());
                }
                if (stuck == Worker.STUCK.getFirst()) {
                    cluster.awaitWhole().process().kill();
                }
            }
            await().atMost(HANG).until(() -> queue.size() == 0);

            assertThat(workers).as(Files.readString(directory.resolve("log"))).allMatch(Process::isAlive);
            assertThat(queue.failed()).isEmpty();
            assertThat(Map.copyOf(Worker.results(client)))
                    .isEqualTo(
                            LongStream.range(-CALM_JOBS, JOBS).boxed().collect(Collectors.toMap(job -> job, _ -> 1L)));
            assertThat(Files.readAllLines(witness)).hasSizeGreaterThanOrEqualTo(CALM_JOBS + JOBS + Worker.STUCK.size());
        } finally {
            workers.forEach(Process::destroyForcibly);
        }
    }

    /// Works until it is killed, and catches no exception. Immutable.
    static final class Worker {
        /// The first worker on each of these jobs waits there to be killed.
        static final List<Long> STUCK = List.of(300L, 700L, 1100L);

        private Worker() {}

        static LongboatClient connect(String endpoints) {
            return WorkersClusterTest.Worker.connect(endpoints);
        }

        static StoreMap<Long, Long> results(LongboatClient client) {
            return client.map("result/", Codec.LONG, Codec.DECIMAL);
        }

        public static void main(String[] arguments) throws InterruptedException {
            try (LongboatClient client = connect(arguments[0])) {
                long pid = ProcessHandle.current().pid();
                client.map("ready/", Codec.LONG, Codec.TEXT).set(pid, "");
                boolean hasWorked = true;
                while (hasWorked) {
                    hasWorked = client.queue("job/", Codec.DECIMAL).runNext(HANG, job -> {
                        Files.writeString(Path.of(arguments[1]), job.value() + "\n", StandardOpenOption.APPEND);
                        if (STUCK.contains(job.value())
                                && client.map("stuck/", Codec.LONG, Codec.DECIMAL)
                                                .putIfAbsent(job.value(), pid)
                                        == null) {
                            Thread.sleep(HANG); // The kill ends this.
                        }
                        job.finish(() -> results(client).merge(job.value(), 1L, Long::sum));
                    });
                }
            }
        }
    }
}
