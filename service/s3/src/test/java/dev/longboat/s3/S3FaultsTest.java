package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a bucket does, over TLS, about faults that SeaweedFS cannot be made to have (SB3).
final class S3FaultsTest {
    private static final byte[] BYTES = {1, 2, 3};
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(1);

    /// On a slow machine healthy attempts may stall too, and are then repeated.
    private static final S3Timeouts IMPATIENT = new S3Timeouts(SHORT, LONG, LONG, LONG);

    @AutoClose
    private final MockS3 service;

    S3FaultsTest(@TempDir Path directory) throws Exception {
        service = new MockS3(directory);
    }

    /// Opens a bucket that has the object `f/first`, and whose conditional writes are tested.
    private S3Bucket openUsed(S3Timeouts timeouts) throws IOException {
        try (S3Bucket bucket = service.open()) {
            assertThat(bucket.create("f/first", BYTES)).isTrue();
        }
        service.methods.clear();
        return service.open(timeouts);
    }

    @Test
    @Tag("ci")
    void uploadThatIsNotRead_isEnded_logged_andSentAgain() throws IOException {
        byte[] piece = new byte[8 << 20];
        new Random(1).nextBytes(piece);
        try (S3Bucket bucket = openUsed(IMPATIENT)) {
            service.faults.add(_ -> service.hang());

            assertThat(bucket.create("f/x", piece)).isTrue();

            assertThat(service.log.lines.getFirst()).contains("cannot write f/x", "stalled");
            assertThat(bucket.read("f/x")).isEqualTo(piece);
        }
    }

    @Test
    @Tag("ci")
    void downloadThatStopsOrIsCutShort_isFetchedAgain() throws IOException {
        try (S3Bucket bucket = openUsed(IMPATIENT)) {
            for (Runnable end : List.<Runnable>of(service::hang, () -> {})) {
                service.faults.add(exchange -> {
                    exchange.sendResponseHeaders(200, BYTES.length);
                    exchange.getResponseBody().write(9);
                    exchange.getResponseBody().flush();
                    end.run();
                });
            }

            assertThat(bucket.read("f/first")).isEqualTo(BYTES);
            assertThat(service.log.lines.getFirst()).contains("cannot read f/first", "stalled");
        }
    }

    @Test
    void handshakeThatNeverEnds_isEndedByTheLimitOfAnAttempt() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            service.variables.put("AWS_ENDPOINT_URL", "https://127.0.0.1:" + silent.getLocalPort());
            try (S3Bucket bucket = service.open(new S3Timeouts(LONG, Duration.ofMillis(100), LONG, Duration.ZERO))) {
                assertThatThrownBy(() -> bucket.delete("f/x")).hasMessageContaining("too slow");
            }
        }
    }

    @Test
    void interrupt_endsARequestThatHangs() throws IOException {
        Thread caller = Thread.currentThread();
        service.faults.add(_ -> {
            caller.interrupt();
            service.hang();
        });
        try (S3Bucket bucket = service.open()) {
            assertThatThrownBy(() -> bucket.delete("f/x")).hasMessageContaining("interrupted");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void create_whoseResponseWasLost_succeeds_alsoRightAfterAReopening() throws IOException {
        try (S3Bucket bucket = openUsed(new S3Timeouts(LONG, LONG, LONG, Duration.ZERO))) {
            service.faults.add(service::store);

            assertThat(bucket.create("f/x", BYTES)).isTrue();
            assertThat(service.methods).containsExactly("PUT", "PUT", "GET");
        }
    }

    @ParameterizedTest
    @CsvSource({"409,ConditionalRequestConflict", "412,PreconditionFailed", "400,RequestTimeout", "503,SlowDown"})
    @Tag("ci")
    void create_thatIsRefusedThoughTheNameIsFree_isRepeated(int status, String code) throws IOException {
        try (S3Bucket bucket = openUsed(S3Timeouts.DEFAULTS)) {
            service.faults.add(MockS3.error(status, code));

            assertThat(bucket.create("f/x", BYTES)).isTrue();
            assertThat(bucket.read("f/x")).isEqualTo(BYTES);
        }
    }

    @ParameterizedTest
    @CsvSource({"HONOURED,0", "IGNORED,1", "REFUSED,1"})
    void takenName_isNeverOverwritten_andMissingConditionsAreReportedOnce(MockS3.Conditions conditions, int warnings)
            throws IOException {
        service.conditions = conditions;
        try (S3Bucket bucket = openUsed(S3Timeouts.DEFAULTS)) {
            assertThat(bucket.create("f/first", new byte[] {9})).isFalse();
            assertThat(bucket.create("f/second", BYTES)).isTrue();

            assertThat(bucket.read("f/first")).isEqualTo(BYTES);
            assertThat(bucket.read("f/second")).isEqualTo(BYTES);
            assertThat(service.log.lines).hasSize(warnings).allMatch(line -> line.contains("If-None-Match"));
        }
    }

    @ParameterizedTest
    @CsvSource({"HONOURED,0", "IGNORED,1"})
    void secondWriteOfAName_thatIsThrottled_isRepeatedAlone(MockS3.Conditions conditions, int warnings)
            throws IOException {
        service.conditions = conditions;
        service.faults.add(MockS3.error(404, "NoSuchKey"));
        service.faults.add(exchange -> {
            service.store(exchange);
            MockS3.respond(exchange, 200, "");
        });
        service.faults.add(MockS3.error(429, "SlowDown"));
        try (S3Bucket bucket = service.open()) {
            assertThat(bucket.create("f/first", BYTES)).isTrue();
            assertThat(service.methods).containsExactly("GET", "PUT", "PUT", "PUT");
            service.methods.clear();

            assertThat(bucket.create("f/second", BYTES)).isTrue();

            assertThat(service.methods).containsOnlyOnce("PUT");
            assertThat(service.log.lines).hasSize(warnings);
        }
    }

    @Test
    void delete_ofAMissingObject_isDone_butNotInAMissingBucket() throws IOException {
        service.faults.add(MockS3.error(404, "NoSuchKey"));
        service.faults.add(MockS3.error(404, "NoSuchBucket"));

        service.request();

        assertThatThrownBy(service::request).hasMessageContaining("NoSuchBucket");
    }

    @Test
    void webPageInPlaceOfAListing_isNoEmptyBucket() throws IOException {
        service.faults.add(exchange -> MockS3.respond(exchange, 200, "<html><body>Welcome</body></html>"));
        try (S3Bucket bucket = service.open()) {
            assertThatThrownBy(() -> bucket.list("backups")).hasMessageContaining("no listing");
        }
    }
}
