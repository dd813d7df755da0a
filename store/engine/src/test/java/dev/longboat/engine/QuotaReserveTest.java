package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.TrimSettings;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.WorkerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A store at its quota refuses producers, while workers go on within a reserve.
final class QuotaReserveTest {
    private static final int MIB = 1 << 20;
    private static final int QUOTA_BYTES = 2 * MIB;
    private static final int RESERVE_BYTES = 4 * MIB;

    private final Path directory;

    QuotaReserveTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Store open() {
        return Store.open(
                directory,
                StoreOptions.builder().quotaBytes(QUOTA_BYTES).ballastBytes(0).build());
    }

    private static JobQueue<byte[]> jobs(Store store) {
        return store.queue("mail/", Codec.BYTES);
    }

    private static void fill(Store store, int jobBytes) {
        assertRefused(() -> {
            while (true) {
                store.atomically(() -> IntStream.rangeClosed(0, 50_000 / (jobBytes + 100))
                        .forEach(_ -> jobs(store).add(new byte[jobBytes])));
            }
        });
    }

    private static void assertRefused(ThrowingCallable write) {
        assertThatThrownBy(write).isInstanceOf(ResourceExhaustedException.class).hasMessageContaining("quota");
    }

    private static void finishOne(Store store, int resultBytes) throws InterruptedException {
        try (ClaimedJob<byte[]> job = jobs(store).claim(Duration.ofMinutes(1)).orElseThrow()) {
            job.finish(() -> store.map("result/", Codec.TEXT, Codec.BYTES).set(job.id(), new byte[resultBytes]));
        }
    }

    @Test
    void workers_failRetryAndFinishJobs_whileOtherPutsAreRefused() throws Exception {
        try (Store store = open()) {
            fill(store, 100_000);
        }
        try (Store store = open()) {
            JobQueue<byte[]> jobs = jobs(store);
            long added = jobs.size();
            try (ClaimedJob<byte[]> job = jobs.withTries(1).claim(Duration.ZERO).orElseThrow()) {
                job.fail("no paper");
                assertThat(jobs.retry(job.id())).isTrue();
            }
            finishOne(store, 3 * MIB / 2);
            while (jobs.size() > 0) {
                finishOne(store, 1000);
            }
            assertThat(store.map("result/", Codec.TEXT, Codec.BYTES)).hasSize((int) added);

            assertRefused(() -> jobs.add(new byte[0]));
            assertRefused(() -> jobs.add(new byte[2 * MIB]));
            assertRefused(() -> store.put("session/1", "ada", Duration.ofHours(1)));
            assertRefused(() -> store.put("insurance/open/7/claim", "no job"));
        }
    }

    @Test
    void jobsWhosePutsAreRefused_keepTheirTries_andStarveNoOther() throws Exception {
        try (Store store = open()) {
            store.atomically(
                    () -> IntStream.range(0, 4).forEach(_ -> jobs(store).add(new byte[0])));
            fill(store, 100_000);
            CountDownLatch good = new CountDownLatch(1);
            CountDownLatch refused = new CountDownLatch(4 * 5);
            WorkerOptions options = WorkerOptions.of(1).withPauses(Duration.ofMillis(20), Duration.ofSeconds(1));
            try (JobWorkers _ = jobs(store).withTries(1).startWorkers(options, job -> {
                if (job.value().length == 0) {
                    refused.countDown();
                    store.put("progress", "1");
                }
                good.countDown();
            })) {
                good.await();
                refused.await();
            }
            assertThat(jobs(store).failed()).isEmpty();
        }
    }

    @Test
    void reserve_endsForClaimsFirst_andRestartsDoNotRenewItForEver() throws Exception {
        try (Store store = open()) {
            fill(store, 10_000);
            try (ClaimedJob<byte[]> running = jobs(store).claim(Duration.ZERO).orElseThrow()) {
                assertThat(spendReserve(store))
                        .isBetween(QUOTA_BYTES + RESERVE_BYTES / 2L, (long) QUOTA_BYTES + RESERVE_BYTES);
                String claim = "mail/open/" + running.id() + "/claim";
                assertRefused(() -> store.commit(Transaction.of(
                        Operation.delete(claim), Operation.put("other/" + claim, "claimed with a finish"))));
                running.finish(() -> store.map("last/", Codec.TEXT, Codec.TEXT).set("result", "done"));
            }
        }
        for (int start = 0; start < 3; start++) {
            try (Store store = open()) {
                assertThat(spendReserve(store)).isLessThan(2 * QUOTA_BYTES + RESERVE_BYTES);
                assertThat(jobs(store).failed()).isEmpty();
            }
        }
    }

    private static long spendReserve(Store store) {
        assertThatThrownBy(() -> {
                    while (true) {
                        finishOne(store, 200_000);
                    }
                })
                .isInstanceOf(ResourceExhaustedException.class)
                .hasMessageContainingAll("quota", "reserve");
        return store.statistics().space().usedBytes();
    }

    @ParameterizedTest
    @CsvSource({"64, 900000", "64, 50000", "16, 3000000", "1, 100"})
    @Tag("long")
    void queueThatHasFilledItsStore_isEmptied_andProducersComeBack(int quotaMebibytes, int jobBytes) throws Exception {
        StoreOptions options = StoreOptions.builder()
                .quotaBytes((long) quotaMebibytes * MIB)
                .retention(new Retention.Age(Duration.ofSeconds(1)))
                .build();
        try (Store store = Store.open(directory, options)) {
            store.configureTrimming(new TrimSettings(Optional.empty(), true));
            fill(store, jobBytes);
            long added = jobs(store).size();
            StoreMap<String, Long> counts = store.map("count/", Codec.TEXT, Codec.DECIMAL);
            for (long done = 0; done < added; ) {
                try {
                    jobs(store).runNext(Duration.ZERO, job -> job.finish(() -> counts.merge("done", 1L, Long::sum)));
                    done++;
                } catch (ResourceExhaustedException e) {
                    // A fast disk uses up so small a reserve between two compactions.
                    assertThat(quotaMebibytes).as(e.getMessage()).isOne();
                    Thread.sleep(100); // The next compaction frees the reserve.
                }
            }
            assertThat(counts).containsEntry("done", added);
            while (catchThrowableOfType(
                            ResourceExhaustedException.class, () -> jobs(store).add(new byte[jobBytes]))
                    != null) {
                Thread.sleep(100); // Housekeeping frees the space.
            }
            assertThat(jobs(store).size()).isOne();
        }
    }
}
