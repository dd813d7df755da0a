package dev.longboat.bench.growth;

import dev.longboat.api.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures a work queue as its workers and its history grow, and what a store in memory costs a
/// unit test. At a server each worker has a client of its own, as processes have. The run fails
/// unless each job runs once. Confined to the main thread.
@Command(
        name = "jobs",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Jobs a second for one worker and for eight, after many finished jobs, and the cost of a store in memory.")
public final class JobsExperiment implements Callable<Integer> {
    private static final int WORKERS = 8;
    private static final Duration WORK = Duration.ofMillis(50);
    private static final int JOBS_PER_WORKER = 40;
    private static final int BATCH = 1000;
    private static final int OPENINGS = 100;

    @Option(
            names = "--finished",
            paramLabel = "N",
            description = "Jobs that make the history of the old queue (default ${DEFAULT-VALUE}).")
    private int finished = 10_000;

    @Option(
            names = "--churn",
            paramLabel = "N",
            description = "Measure only the space of N jobs and N sessions, from 10000, under a short rule.")
    private int churn;

    @Option(names = "--failing", description = "Measure only what failing jobs cost the good ones.")
    private boolean isFailing;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (isFailing) {
            measureFailing();
            return 0;
        } else if (churn != 0) {
            if (churn < 10_000) {
                throw new IllegalArgumentException("--churn must be at least 10000");
            }
            new Churn().run(churn);
            return 0;
        }
        long[] nanos = LongStream.generate(JobsExperiment::openAndClose)
                .limit(2 * OPENINGS)
                .toArray();
        Arrays.sort(nanos, OPENINGS, nanos.length);
        System.out.printf(
                Locale.ROOT,
                "in memory: open, put and close take %.1f ms (median), at most %.1f ms%n",
                nanos[OPENINGS * 3 / 2] / 1e6,
                nanos[nanos.length - 1] / 1e6);
        try (Scratch scratch = new Scratch();
                Store store = Store.open(scratch.directory().resolve("embedded"), StoreOptions.defaults())) {
            measureWorkers("embedded", Collections.nCopies(WORKERS, store));
            try (ServerProcess server =
                    ServerProcess.start(ServerSettings.below(scratch.directory()), Key.of("none"))) {
                List<LongboatClient> clients = Stream.generate(() -> LongboatClient.connect(server.endpoint()))
                        .limit(WORKERS)
                        .toList();
                try {
                    rate(clients, "warm-up", BATCH, Duration.ZERO);
                    measureWorkers("server", clients);
                } finally {
                    clients.forEach(LongboatClient::close);
                }
            }
            measureHistory(store);
        }
        return 0;
    }

    private static void measureFailing() throws IOException, InterruptedException, ExecutionException {
        try (Scratch scratch = new Scratch()) {
            try (Store store = Store.open(scratch.directory().resolve("embedded"), StoreOptions.defaults())) {
                new FailingJobs("embedded", store).measure();
            }
            try (ServerProcess server = ServerProcess.start(ServerSettings.below(scratch.directory()), Key.of("none"));
                    LongboatClient client = LongboatClient.connect(server.endpoint())) {
                new FailingJobs("server", client).measure();
            }
        }
    }

    private static long openAndClose() {
        long began = System.nanoTime();
        try (Store store = Store.inMemory()) {
            store.put("key", "value");
        }
        return System.nanoTime() - began;
    }

    /// The two queues take turns, so that both meet the same JIT and disk.
    private void measureHistory(Store store) throws InterruptedException, ExecutionException {
        for (int done = 0; done < finished; done += BATCH) {
            rate(Collections.nCopies(WORKERS / 2, store), "old", Math.min(BATCH, finished - done), Duration.ZERO);
        }
        double[] fresh = new double[5];
        double[] old = new double[fresh.length];
        for (int i = 0; i < fresh.length; i++) {
            fresh[i] = rate(List.of(store), "new-" + i, BATCH / 5, Duration.ZERO);
            old[i] = rate(List.of(store), "old", BATCH / 5, Duration.ZERO);
        }
        Arrays.sort(fresh);
        Arrays.sort(old);
        System.out.printf(
                Locale.ROOT,
                "embedded, empty jobs, 1 worker: %.0f a second in a new queue, %.0f after %d finished jobs%n",
                fresh[fresh.length / 2],
                old[old.length / 2],
                finished);
    }

    private static void measureWorkers(String system, List<? extends TypedStore> workers)
            throws InterruptedException, ExecutionException {
        double one = rate(workers.subList(0, 1), "work", JOBS_PER_WORKER, WORK);
        double all = rate(workers, "work", WORKERS * JOBS_PER_WORKER, WORK);
        System.out.printf(
                Locale.ROOT,
                "%s, jobs of %d ms: %.1f a second with 1 worker, %.1f with %d, ratio %.2f%n",
                system,
                WORK.toMillis(),
                one,
                all,
                WORKERS,
                all / one);
    }

    /// Adds jobs, and returns how many the workers finish in a second.
    private static double rate(List<? extends TypedStore> workers, String name, int jobs, Duration work)
            throws InterruptedException, ExecutionException {
        JobQueue<Long> queue = workers.getFirst().queue(name, Codec.DECIMAL);
        workers.getFirst().atomically(() -> LongStream.range(0, jobs).forEach(queue::add));
        List<Callable<Integer>> loops = workers.stream()
                .<Callable<Integer>>map(store -> () -> drain(store.queue(name, Codec.DECIMAL), work))
                .toList();
        long began = System.nanoTime();
        int runs = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(workers.size())) {
            for (Future<Integer> each : threads.invokeAll(loops)) {
                runs += each.get();
            }
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        if (runs != jobs || queue.size() != 0) {
            throw new IllegalStateException(jobs + " jobs ran " + runs + " times, and " + queue.size() + " are left");
        }
        return jobs / seconds;
    }

    private static int drain(JobQueue<Long> queue, Duration work) throws InterruptedException {
        int runs = 0;
        while (queue.runNext(Duration.ZERO, _ -> Thread.sleep(work))) {
            runs++;
        }
        return runs;
    }
}
