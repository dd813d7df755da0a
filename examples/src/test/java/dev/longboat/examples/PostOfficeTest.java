package dev.longboat.examples;

import static dev.longboat.examples.JobWorkersContract.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobCounts;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import dev.longboat.examples.PostOffice.Postage;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Takes [PostOffice] through an ordinary week (X1, X2). Each letter has a user of its own, so a
/// bill other than 1 shows a result that was lost or stored twice.
final class PostOfficeTest {
    private final Map<String, Long> accepted = new HashMap<>();
    private volatile boolean isCarrierDown;
    private volatile CompletableFuture<?> carrierAnswer = CompletableFuture.completedFuture(null);

    @TempDir
    private Path directory;

    private enum OldPostage {
        STANDARD
    }

    /// The record of the application's previous version.
    private record OldLetter(OldPostage postage, String user) {
        byte[] encode() {
            return Codec.TEXT.encode(postage + "\n" + user + "\n");
        }

        static OldLetter decode(byte[] bytes) {
            String[] parts = Codec.TEXT.decode(bytes).split("\n", 3);
            return new OldLetter(OldPostage.valueOf(parts[0]), parts[1]);
        }
    }

    /// The server keeps one second of history, so the queue cannot rely on any.
    @Test
    @Tag("ci")
    void atAServer_eachLetterIsBilledOnce_throughAnOutageADeploymentARestartAndAFullStore() throws IOException {
        try (ServedStore server =
                        ServedStore.start(directory, "--quota=64MiB", "--retention=1s", "--deleted-keys=drop");
                LongboatClient client = LongboatClient.connect(server.endpoint())) {
            deploy(server, client);
            try (PostOffice office = open(client)) {
                isCarrierDown = true;
                post(office, 20, "in an outage");
                until(() -> letters(client).pending().allMatch(job -> job.tries() >= 2));
                isCarrierDown = false;
                assertAllBilledOnce(client);

                carrierAnswer = new CompletableFuture<>();
                post(office, 20, "before a restart");
                until(() -> letters(client).counts().running() == 4);
                server.restart(() -> carrierAnswer.complete(null));
                assertAllBilledOnce(client);

                carrierAnswer = new CompletableFuture<>();
                assertThatThrownBy(() -> post(office, 200, "x".repeat(900_000))).hasMessageContaining("quota");
                carrierAnswer.complete(null);
                assertAllBilledOnce(client);
                await().atMost(JobQueueContract.HANG)
                        .ignoreException(LongboatException.ResourceExhausted.class)
                        .untilAsserted(() -> post(office, 1, "there is room again"));
                assertAllBilledOnce(client);
            }
        }
    }

    /// The old version sees every letter while the new one is busy, and is then stopped in a job.
    private void deploy(ServedStore server, LongboatClient client) {
        carrierAnswer = new CompletableFuture<>();
        try (PostOffice newer = open(client)) {
            post(newer, 20, "in a deployment");
            until(() -> letters(client).counts().running() == 4);
            try (LongboatClient older = LongboatClient.connect(server.endpoint())) {
                JobQueue<OldLetter> queue = older.queue("letter/", Codec.of(OldLetter::encode, OldLetter::decode));
                CompletableFuture<Void> isAtTheLast = new CompletableFuture<>();
                queue.add(new OldLetter(OldPostage.STANDARD, "last"));
                accepted.put("last", 1L);
                JobWorkers workers = queue.startWorkers(1, job -> {
                    if (job.value().user().equals("last")) {
                        isAtTheLast.complete(null);
                        carrierAnswer.get();
                    }
                    job.finish(() -> bills(older).merge(job.value().user(), 1L, Long::sum));
                });
                isAtTheLast.join();
                assertThat(workers.stop(Duration.ZERO)).isFalse();
                assertThat(queue.pending()).anyMatch(job -> job.reason().contains("OldPostage.EXPRESS"));
            }
            carrierAnswer.complete(null);
            assertAllBilledOnce(client);
        }
    }

    @Test
    @Tag("ci")
    void embedded_comesBackFromItsBackups_afterItsDirectoryIsDeleted() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        UUID session;
        try (Store store = openStore()) {
            PostOffice.run(store, new PrintStream(out, true, UTF_8));
            isCarrierDown = true;
            try (PostOffice office = open(store)) {
                session = office.logIn("ada");
                post(office, 10, "not yet sent");
            }
        }
        assertThat(out.toString(UTF_8).lines())
                .containsExactly("ada writes: Land ahead! Sent by boat.", "letters on ada's bill: 1");
        try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        isCarrierDown = false;
        try (Store store = openStore();
                PostOffice office = open(store)) {
            assertThat(office.settings()).containsEntry("footer", "Sent by boat.");
            office.post(session, Postage.STANDARD, "still logged in");
            accepted.put("ada", 2L);
            assertAllBilledOnce(store);
        }
    }

    @Test
    @Tag("long")
    @Timeout(1800)
    void outageOfTenMinutes_setsNoLetterAside() {
        try (Store store = openStore();
                PostOffice office = open(store)) {
            isCarrierDown = true;
            post(office, 200, "patience");
            await().during(Duration.ofMinutes(10))
                    .atMost(Duration.ofMinutes(11))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> letters(store).size() == 200);
            isCarrierDown = false;
            assertAllBilledOnce(store);
        }
    }

    private Store openStore() {
        ScheduledBackups.init(BackupPlan.to(directory.resolve("backups")));
        return PostOffice.openStore(
                directory.resolve("data"), directory.resolve("backups").toString());
    }

    private PostOffice open(TypedStore store) {
        return new PostOffice(store, (_, _, _) -> {
            carrierAnswer.join();
            if (isCarrierDown) {
                throw new IOException("the carrier is down");
            }
        });
    }

    private void post(PostOffice office, int count, String text) {
        for (int i = 0; i < count; i++) {
            String user = "user " + accepted.size();
            office.post(office.logIn(user), i % 2 == 0 ? Postage.STANDARD : Postage.EXPRESS, text);
            accepted.put(user, 1L);
        }
    }

    private void assertAllBilledOnce(TypedStore store) {
        await().atMost(JobQueueContract.HANG)
                .ignoreException(LongboatException.Unavailable.class)
                .until(() -> letters(store).size() == 0);
        assertThat(letters(store).counts()).isEqualTo(new JobCounts(0, 0, 0, 0));
        assertThat(Map.copyOf(bills(store))).isEqualTo(accepted);
    }

    private static JobQueue<byte[]> letters(TypedStore store) {
        return store.queue("letter/", Codec.BYTES);
    }

    private static StoreMap<String, Long> bills(TypedStore store) {
        return store.map("bill/", Codec.TEXT, Codec.DECIMAL);
    }
}
