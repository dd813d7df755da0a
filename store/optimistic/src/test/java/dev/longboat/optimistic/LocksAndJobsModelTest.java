package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Outcome;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.WorkerOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

/// Threads of several processes share locks (OC6) and a queue (OC7), while commits are late, groups
/// are refused, and requests and answers are lost. A seed chooses the load and the faults; the
/// threads are real, so it does not fix their order.
final class LocksAndJobsModelTest {
    private static final Duration HANG = Duration.ofMinutes(1);

    /// Obeys the system properties of the testkit's `Seeds`, which this module cannot import.
    private static void forSeeds(ThrowingConsumer<Long> property) {
        Countdown time = new Countdown(Duration.ofMinutes(Long.getLong("longboat.minutes", 24 * 60)));
        Long only = Long.getLong("longboat.seed");
        int count = Integer.getInteger("longboat.count", System.getProperty("longboat.long") == null ? 10 : 80);
        Random seeds = new Random(Long.getLong("longboat.base", 1));
        for (int i = 0; i < (only == null ? count : 1) && !time.isOver(); i++) {
            long seed = only == null ? seeds.nextLong() >>> 16 : only;
            assertThatCode(() -> property.accept(seed))
                    .as("-Dlongboat.seed=" + seed)
                    .doesNotThrowAnyException();
        }
    }

    private static List<MemoryClient> clients(MemoryPort server, Random random) {
        int faultsIn100 = random.nextInt(3) * 2;
        return Stream.generate(() -> new MemoryClient(server))
                .limit(1 + random.nextInt(3))
                .peek(client -> client.network = (transaction, committing) -> {
                    int fault = random.nextInt(100) < faultsIn100 ? random.nextInt(3) : -1;
                    LockSupport.parkNanos(random.nextInt(200_000));
                    if (fault == 0 && transaction.then().getFirst() instanceof Operation.Nested) {
                        throw new MemoryPort.Failure(StoreException.Kind.INVALID, Outcome.NOT_APPLIED, "refused");
                    } else if (fault == 1) {
                        throw new MemoryPort.Failure(StoreException.Kind.UNAVAILABLE, Outcome.UNKNOWN, "not sent");
                    }
                    Commit commit = committing.get();
                    LockSupport.parkNanos(random.nextInt(200_000));
                    if (fault == 2) {
                        throw new MemoryPort.Failure(StoreException.Kind.UNAVAILABLE, Outcome.UNKNOWN, "no answer");
                    }
                    return commit;
                })
                .toList();
    }

    private static void runAll(List<Callable<Object>> tasks) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Object> task : tasks.stream().map(threads::submit).toList()) {
                assertThat(task).succeedsWithin(HANG);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void lock_hasOneHolderAtATime_withRisingTokens_andLeavesNoKey() {
        forSeeds(seed -> {
            Random random = new Random(seed);
            MemoryPort server = new MemoryPort();
            List<MemoryClient> clients = clients(server, random);
            int names = 1 + random.nextInt(8);
            Set<String> held = ConcurrentHashMap.newKeySet();
            Map<String, Long> tokens = new ConcurrentHashMap<>();
            List<Callable<Object>> threads = new ArrayList<>();
            for (int thread = 2 + random.nextInt(14); thread > 0; thread--) {
                MemoryClient client = clients.get(thread % clients.size());
                threads.add(() -> {
                    for (int i = 0; i < 10; i++) {
                        String name = "lock/" + random.nextInt(names);
                        try (FencedLock lock = client.lock(name)) {
                            assertThat(held.add(name)).as("is alone").isTrue();
                            assertThat(lock.token()).isGreaterThan(tokens.getOrDefault(name, 0L));
                            tokens.put(name, lock.token());
                            lock.requireHeld();
                            held.remove(name);
                        }
                    }
                    return true;
                });
            }
            runAll(threads);
            assertThat(server.store().count(RangeQuery.prefix("lock/"))).isZero();
            clients.forEach(MemoryClient::close);
        });
    }

    @Test
    void everyJobRuns_onOneWorkerAtATime_andItsResultIsStoredOnce() {
        forSeeds(seed -> {
            Random random = new Random(seed);
            MemoryPort server = new MemoryPort();
            JobQueue<String> producer = new MemoryClient(server).queue();
            List<String> ids = new ArrayList<>();
            IntStream.range(0, random.nextInt(100)).forEach(_ -> ids.add(producer.add("")));
            Set<String> running = ConcurrentHashMap.newKeySet();
            Set<String> ran = ConcurrentHashMap.newKeySet();
            Set<String> withResult = ConcurrentHashMap.newKeySet();
            List<String> faults = new CopyOnWriteArrayList<>();
            List<MemoryClient> clients = clients(server, random);
            List<JobWorkers> workers = new ArrayList<>();
            List<Callable<Object>> loops = new ArrayList<>();
            CompletableFuture<Void> isAdded = new CompletableFuture<>();
            for (MemoryClient client : clients) {
                JobQueue<String> queue = client.queue().withTries(1000);
                JobQueue.JobHandler<String> handler = job -> {
                    if (!running.add(job.id())) {
                        faults.add(job + " runs twice at a time");
                    }
                    LockSupport.parkNanos(random.nextInt(300_000));
                    running.remove(job.id());
                    ran.add(job.id());
                    if (random.nextInt(20) == 0) {
                        job.fail("down");
                    } else if (Math.floorMod(job.id().hashCode(), 3) == 0) {
                        withResult.add(job.id());
                        job.finish(() -> client.transact(attempt -> {
                            byte[] key = Key.of("result/" + job.id() + "/" + random.nextLong())
                                    .stored();
                            attempt.write(new Write.Put(key, key, 0, 0));
                            return true;
                        }));
                    }
                };
                Duration pause = Duration.ofMillis(1);
                workers.add(queue.startWorkers(
                        WorkerOptions.of(1 + random.nextInt(8)).withPauses(pause, pause), handler));
                for (int loop = random.nextInt(3); loop > 0; loop--) {
                    loops.add(() -> {
                        while (!isAdded.isDone() || producer.size() > 0) {
                            try {
                                queue.runNext(pause, handler);
                            } catch (MemoryPort.Failure _) {
                                // A claim after the timeout is not repeated.
                            }
                        }
                        return true;
                    });
                }
            }
            loops.add(() -> {
                IntStream.range(0, 1 + random.nextInt(30)).forEach(_ -> ids.add(producer.add("")));
                isAdded.complete(null);
                while (producer.size() > 0) {
                    Thread.sleep(2); // The workers of other loops empty the queue.
                }
                return true;
            });
            try {
                runAll(loops);
            } finally {
                workers.forEach(JobWorkers::close);
                clients.forEach(MemoryClient::close);
            }
            assertThat(faults).isEmpty();
            assertThat(ran).containsExactlyInAnyOrderElementsOf(ids);
            assertThat(producer.failed()).isEmpty();
            assertThat(server.store().count(RangeQuery.prefix("q/open/"))).isZero();
            assertThat(withResult)
                    .allSatisfy(id -> assertThat(server.store().count(RangeQuery.prefix("result/" + id)))
                            .isOne());
        });
    }
}
