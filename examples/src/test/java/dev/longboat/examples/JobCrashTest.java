package dev.longboat.examples;

import static dev.longboat.examples.JobQueueContract.HANG;
import static dev.longboat.examples.JobWorkersContract.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.PendingJob;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which ends of a process or a store cost a job a try (OC8, OC9).
@Tag("ci")
final class JobCrashTest {
    private static final int CRASH = 7;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"runNext, halt, 3", "startWorkers, exit, 2"})
    void jobThatEndsItsJvm_isSetAside_withoutItsNeighbours(String call, String poison, int tries) throws Exception {
        add("good", poison, "good", "good");
        for (int run = 0; run < tries; run++) {
            assertThat(start(call, tries).waitFor()).isEqualTo(CRASH);
        }
        try (Store store = open(directory);
                JobWorkers _ = queue(store).withTries(tries).startWorkers(1, _ -> {})) {
            until(() -> queue(store).size() == 0);
            assertThat(queue(store).failed().map(job -> Codec.TEXT.decode(job.bytes()) + job.tries()))
                    .containsExactly(poison + tries);
        }
    }

    @Test
    void exitByAnotherThread_costsNoTry_onlyThreeTimes() throws Exception {
        add("other thread");
        for (int tries : List.of(0, 0, 0, 1)) {
            assertThat(start("runNext", 1).waitFor()).isEqualTo(CRASH);
            try (Store store = open(directory)) {
                assertThat(queue(store).pending().map(PendingJob::tries)).containsExactly(tries);
            }
        }
    }

    @Test
    @Tag("long")
    void suspectsThatWaitForEachOther_areFinished() {
        add("parent", "child");
        CountDownLatch together = new CountDownLatch(2);
        try (Store store = open(directory)) {
            queue(store).pending().forEach(job -> store.put("q/open/" + job.id(), "0 [2,2,0,0,0]"));
            try (JobWorkers _ = queue(store).startWorkers(2, job -> {
                assertThat(job.tries()).isEqualTo(3);
                together.countDown();
                together.await();
            })) {
                until(() -> queue(store).size() == 0);
            }
            assertThat(queue(store).failed()).isEmpty();
        }
    }

    @Test
    void sigterm_andTheCloseOfTheStore_costNoTry() throws Exception {
        add("endless");
        Process program = start("runNext", 1);
        assertThat(program.inputReader().lines().anyMatch("running"::equals)).isTrue();
        program.destroy();
        program.waitFor();

        CountDownLatch began = new CountDownLatch(1);
        JobWorkers workers;
        try (Store store = open(directory)) {
            workers = queue(store).startWorkers(2, _ -> {
                began.countDown();
                new CountDownLatch(1).await();
            });
            began.await();
        }
        assertThat(workers.stop(HANG)).isFalse();
        try (Store store = open(directory)) {
            assertThat(store.map("q/open/", Codec.TEXT, Codec.TEXT).values()).containsExactly("0 [0,0,0,1,0]");
        }
    }

    @Test
    void closeOfTheStore_duringTheBackoff_leavesTheFailureCounted() throws Exception {
        add("a");
        FutureTask<Boolean> worker;
        try (Store store = open(directory)) {
            queue(store).pending().forEach(job -> store.put("q/open/" + job.id(), "9 busy"));
            CountDownLatch thrown = new CountDownLatch(1);
            worker = new FutureTask<>(() -> queue(store).withTries(100).runNext(HANG, _ -> {
                thrown.countDown();
                throw new IOException("busy");
            }));
            Thread thread = Thread.ofPlatform().start(worker);
            thrown.await();
            until(() -> worker.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        }
        assertThat(worker.get()).isTrue();
        try (Store store = open(directory)) {
            assertThat(store.map("q/open/", Codec.TEXT, Codec.TEXT).values())
                    .containsExactly("10 java.io.IOException: busy");
        }
    }

    /// Each client has its own queue. A short lease can end while the server starts, and a job that
    /// another client then takes counts as crashed.
    @Test
    void serverThatIsAwayForLongerThanLeasesAndDeadlines_costsNoTry_andEndsNoWorker() throws Exception {
        Duration brief = Duration.ofSeconds(2);
        List<ClaimedJob<String>> runs = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> away = new CompletableFuture<>();
        try (ServedStore server = ServedStore.start(directory);
                LongboatClient patient =
                        LongboatClient.connect(server.endpoint(), ClientOptions.DEFAULTS.deadline(HANG));
                LongboatClient client =
                        LongboatClient.connect(server.endpoint(), ClientOptions.DEFAULTS.deadline(brief))) {
            JobQueue<String> producer = patient.queue("q/", Codec.TEXT);
            Stream.of("a", "b").forEach(producer::add);
            JobQueue<String> manual = patient.queue("manual/", Codec.TEXT).withTries(1);
            manual.add("by hand");
            ClaimedJob<String> byHand = manual.withLease(brief).claim(HANG).orElseThrow();
            try (JobWorkers _ = client.queue("q/", Codec.TEXT)
                    .withTries(1)
                    .withLease(brief)
                    .startWorkers(3, job -> {
                        runs.add(job);
                        away.get();
                    })) {
                until(() -> runs.size() >= 2);
                server.restart(() -> {
                    away.complete(null);
                    until(() -> !byHand.isHeld() && runs.stream().noneMatch(ClaimedJob::isHeld));
                });
                await().atMost(HANG) // The client may still pause before it connects again.
                        .ignoreExceptionsInstanceOf(LongboatException.Unavailable.class)
                        .until(() -> producer.size() == 0);
            }
            assertThat(producer.failed()).isEmpty();
            assertThat(runs).hasSizeGreaterThanOrEqualTo(4).allMatch(job -> job.tries() == 1);
            assertThat(manual.claim(HANG).map(ClaimedJob::tries)).contains(1);
        }
    }

    private void add(String... jobs) {
        try (Store store = open(directory)) {
            Stream.of(jobs).forEach(queue(store)::add);
        }
    }

    private Process start(String call, int tries) throws IOException {
        Path launcher = SerializableClusterTest.launcher(directory, Program.class.getName());
        return new ProcessBuilder(launcher.toString(), directory.toString(), call, Integer.toString(tries))
                .redirectErrorStream(true)
                .start();
    }

    private static Store open(Path directory) {
        return Store.open(
                directory.resolve("data"),
                StoreOptions.builder().memoryBytes(16 << 20).ballastBytes(0).build());
    }

    private static JobQueue<String> queue(Store store) {
        return store.queue("q/", Codec.TEXT);
    }

    /// Runs four workers. Good jobs never end if all four jobs run together. Immutable.
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            Store store = open(Path.of(arguments[0]));
            JobQueue<String> queue = queue(store).withTries(Integer.parseInt(arguments[2]));
            CountDownLatch together = new CountDownLatch(4);
            JobQueue.JobHandler<String> handler = job -> {
                System.out.println("running");
                together.countDown();
                boolean isCrowded = together.await(500, TimeUnit.MILLISECONDS)
                        && queue.counts().running() == 4;
                if (job.value().equals("halt")) {
                    Runtime.getRuntime().halt(CRASH);
                } else if (job.value().equals("exit")) {
                    System.exit(CRASH);
                } else if (job.value().equals("other thread")) {
                    boolean isFirst =
                            store.map("runs/", Codec.TEXT, Codec.DECIMAL).merge("all", 1L, Long::sum) == 1;
                    Thread.Builder thread = isFirst ? Thread.ofPlatform() : Thread.ofVirtual();
                    thread.start(() -> System.exit(CRASH)).join();
                } else if (isCrowded || job.value().equals("endless")) {
                    new CountDownLatch(1).await();
                }
            };
            if (arguments[1].equals("startWorkers")) {
                JobWorkers workers = queue.startWorkers(4, handler);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    workers.close();
                    store.close();
                }));
            } else {
                for (int i = 0; i < 4; i++) {
                    new Thread(new FutureTask<>(() -> queue.runNext(HANG, handler))).start();
                }
            }
        }
    }
}
