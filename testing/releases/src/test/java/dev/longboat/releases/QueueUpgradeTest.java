package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.WorkerOptions;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A worker with the jars of the last release runs a job in each state that this build leaves.
@Tag("ci")
final class QueueUpgradeTest {
    private static final List<String> QUEUES = List.of("often", "undecodable", "retried", "closed", "loop", "paused");
    private static final String WORKER = """
            import dev.longboat.client.LongboatClient;
            import dev.longboat.concurrent.*;

            void main(String[] arguments) throws Exception {
                try (LongboatClient store = LongboatClient.connect(arguments[0])) {
                    for (String name : arguments[1].split(",")) {
                        JobQueue<String> queue = store.queue(name, Codec.TEXT);
                        while (queue.size() > 0) {
                            queue.runNext(Duration.ofSeconds(1), job -> IO.println("ran " + job.value() + " " + job.tries()));
                        }
                    }
                }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void workerOfTheLastRelease_runsEveryJob_thatNewWorkersHaveTouched() throws Exception {
        assertThat(runOldWorker())
                .containsOnlyOnce(
                        "ran often 13",
                        "ran undecodable 1",
                        "ran retried 1",
                        "ran closed 1",
                        "ran loop 2",
                        "ran paused 2");
    }

    private List<String> runOldWorker() throws Exception {
        Build old = Build.lastRelease()
                .withProgram(Files.writeString(directory.resolve("Worker.java"), WORKER), directory.resolve("classes"));
        try (Store store = Store.open(
                directory.resolve("data"),
                StoreOptions.builder().ballastBytes(0).build())) {
            touch(store);
        }
        try (Processes processes = new Processes(directory)) {
            int port = Ports.free();
            processes.launch("data", port);
            processes.awaitReady("data");
            Process worker = old.program(directory, "Worker", List.of("127.0.0.1:" + port, String.join(",", QUEUES)))
                    .redirectErrorStream(true)
                    .start();
            try {
                List<String> lines = worker.inputReader().lines().toList();
                assertThat(worker.waitFor()).as("%s", lines).isZero();
                return lines;
            } finally {
                worker.destroyForcibly();
            }
        }
    }

    private static void touch(Store store) throws InterruptedException {
        QUEUES.forEach(name -> store.queue(name, Codec.TEXT).add(name));
        fail(store.queue("often", Codec.TEXT).withTries(1000), 12, Duration.ofMillis(1));

        JobQueue<Long> numbers = store.queue("undecodable", Codec.DECIMAL);
        assertThat(numbers.claim(Duration.ofMillis(1))).isEmpty();

        JobQueue<String> retried = store.queue("retried", Codec.TEXT).withTries(1);
        fail(retried, 1, Duration.ofMillis(1));
        retried.retry(retried.failed().findFirst().orElseThrow().id());

        assertThat(store.queue("closed", Codec.TEXT).claim(Duration.ZERO)).isPresent();
        store.queue("loop", Codec.TEXT).runNext(Duration.ZERO, job -> job.fail("down"));
        fail(store.queue("paused", Codec.TEXT), 1, Duration.ofSeconds(2));
    }

    private static void fail(JobQueue<String> queue, int times, Duration pause) throws InterruptedException {
        CountDownLatch failures = new CountDownLatch(times);
        try (JobWorkers _ = queue.startWorkers(WorkerOptions.of(1).withPauses(pause, pause), job -> {
            job.fail("down");
            failures.countDown();
        })) {
            failures.await();
        }
    }
}
