package dev.longboat.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.WorkerOptions;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store, its workers and its backups are closed in any order, as Spring does with beans. The
/// last writes then reach a backup, or the program is told.
@Tag("ci")
final class ClosingOrderTest {
    /// The orders of the store, the workers and the backups.
    private static final List<String> ORDERS = List.of("SWB", "SBW", "WSB", "WBS", "BSW", "BWS");

    @TempDir
    private Path directory;

    private static Store open(Path data) {
        return Store.open(
                data,
                StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build());
    }

    private static BackupPlan planOf(Path home) {
        return BackupPlan.to(home.resolve("copies")).closeTimeout(Duration.ofMinutes(5));
    }

    /// An application whose job runs until its workers are told to stop.
    private record Beans(Store store, JobWorkers workers, ScheduledBackups backups, CountDownLatch stopping) {
        static Beans start(Path home) throws InterruptedException {
            Store store = open(home.resolve("data"));
            CountDownLatch running = new CountDownLatch(1);
            CountDownLatch stopping = new CountDownLatch(1);
            JobQueue<String> jobs = store.queue("job/", Codec.TEXT);
            jobs.add("oar");
            JobWorkers workers = jobs.startWorkers(WorkerOptions.of(1), job -> {
                running.countDown();
                stopping.await();
                job.finish(() -> store.map("result/", Codec.TEXT, Codec.TEXT).set(job.value(), "shipped"));
            });
            running.await();
            ScheduledBackups.init(planOf(home));
            return new Beans(store, workers, ScheduledBackups.start(store, planOf(home)), stopping);
        }

        void close(String order) {
            for (int at = 0; at < order.length(); at++) {
                switch (order.charAt(at)) {
                    case 'S' -> store.close();
                    case 'B' -> backups.close();
                    default -> {
                        stopping.countDown();
                        workers.close();
                    }
                }
            }
        }
    }

    /// Closes an application for each order in a shutdown hook, and one whose bucket hangs.
    static final class Program {
        public static void main(String[] arguments) throws Exception {
            Path root = Path.of(arguments[0]);
            List<Runnable> closes = new ArrayList<>();
            for (String order : ORDERS) {
                Beans beans = Beans.start(root.resolve(order));
                closes.add(() -> beans.close(order));
            }
            Store unsaved = open(root.resolve("data"));
            unsaved.put("a", "1");
            MockS3 s3 = new MockS3(root);
            IntStream.range(0, 10).forEach(_ -> s3.faults.add(_ -> s3.hang()));
            var _ = ScheduledBackups.start(
                    unsaved,
                    BackupPlan.to("s3://bucket/hung")
                            .s3Environment(s3.variables)
                            .closeTimeout(Duration.ofSeconds(8)));
            afterTheLogHasEnded(() -> closes.forEach(Runnable::run));
            afterTheLogHasEnded(unsaved::close);
            System.exit(0);
        }

        private static void afterTheLogHasEnded(Runnable hook) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                while (Logger.getLogger("").getHandlers().length > 0) {
                    LockSupport.parkNanos(1_000_000); // The JDK's own hook removes them.
                }
                hook.run();
            }));
        }
    }

    @Test
    void shutdown_backsUpTheLastJobInAnyOrder_andAFailureReachesStandardError() throws IOException {
        Process program = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        directory.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        String printed = new String(program.getErrorStream().readAllBytes(), UTF_8);

        assertThat(program.onExit().join().exitValue()).as(printed).isZero();
        List<String> shipped = new ArrayList<>();
        for (String order : ORDERS) {
            Path home = directory.resolve(order);
            ScheduledBackups.restore(planOf(home), home.resolve("restored"));
            try (Store store = open(home.resolve("restored"))) {
                store.get("result/oar").ifPresent(_ -> shipped.add(order));
            }
        }
        assertThat(printed.lines().filter(line -> line.startsWith("Longboat") && line.contains("Keep the data")))
                .as("the jobs of %s are backed up, and the program printed %s", shipped, printed)
                .singleElement()
                .asString()
                .contains("the store closes, and in s3://bucket/hung no backup", "revisions 1 to 2");
        assertThat(printed).contains("the last backup to s3://bucket/hung is still under way");
        assertThat(shipped).containsExactly("WSB", "WBS", "BWS");
    }

    @Test
    void writesAfterTheSchedule_areNamedWhenTheStoreCloses() throws InterruptedException {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(BackupLog.LOGGER.getName());
        logger.setFilter(line -> !logged.add(line.getLevel() + " " + line.getMessage()));
        try {
            Beans complete = Beans.start(directory.resolve("complete"));
            complete.close("WBS");
            assertThat(complete.backups().failure()).isEmpty();
            assertThat(logged).noneMatch(line -> line.contains("Keep the data directory"));

            Beans beans = Beans.start(directory);
            long saved = beans.store().revision();
            beans.close("BWS");

            String gap = "no backup has revisions " + (saved + 1) + " to "
                    + beans.store().revision();
            assertThat(logged).anyMatch(line -> line.startsWith("WARNING the store closes") && line.contains(gap));
            assertThat(beans.backups().failure().orElseThrow()).contains("closed before the store");
            assertThat(ScheduledBackups.restore(planOf(directory), directory.resolve("restored"))
                            .backupRevision())
                    .isEqualTo(saved);
        } finally {
            logger.setFilter(null);
        }
    }
}
