package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What a client tells a node of how fresh its reads must be (K14).
class FreshnessTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), Faults.quick());
    private final LongboatClient own = client.reading(Freshness.OWN_WRITES);

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private String askedBy(LongboatClient reader) {
        reader.get("a");
        return server.freshness();
    }

    @Test
    void freshness_isThatOfTheView_andOtherwiseOfTheOptions() {
        assertThat(askedBy(client.reading(Freshness.within(Duration.ofNanos(2_999_999)))))
                .isEqualTo("age-ms=2");
        assertThat(askedBy(client)).isEmpty();
        try (LongboatClient other =
                LongboatClient.connect(server.endpoint(), Faults.quick().freshness(Freshness.atLeast(7)))) {
            assertThat(askedBy(other)).isEqualTo("revision=7");
            assertThat(askedBy(other.reading(Freshness.NEWEST))).isEmpty();
            other.async().get("a").join();
            assertThat(server.freshness()).isEqualTo("revision=7");
        }
    }

    @Test
    void closingAView_leavesTheClientOpen() {
        own.close();
        assertThat(client.get("a")).isEmpty();
    }

    @Test
    void ownWrites_areThoseOfCallsSessionsAndUploads() {
        long put = client.put("a", "one").revision();
        assertThat(askedBy(own)).isEqualTo("revision=" + put);
        try (Session session = own.session()) {
            session.put(Key.of("b"), Value.of("two")).join();
            assertThat(server.freshness()).isEmpty();
        }
        assertThat(askedBy(own)).isEqualTo("revision=" + (put + 1));
        client.put(Key.of("c"), Value.wrap(new byte[2 << 20]));
        assertThat(askedBy(own)).isEqualTo("revision=" + (put + 2));
        client.delete("a");
        assertThat(askedBy(own)).isEqualTo("revision=" + (put + 3));
    }

    @Test
    void ownWrites_includeWhatWasSeen() {
        try (LongboatClient other = TestClients.connect(server.endpoint())) {
            long revision = other.put("a", "one").revision();
            assertThat(askedBy(own)).isEqualTo("revision=0");
            assertThat(askedBy(own)).isEqualTo("revision=" + revision);
        }
    }

    @Test
    void afterAWriteOfUnknownOutcome_ownWritesAreReadAsTheNewest_untilThePresentWasSeen() {
        long known = client.put("a", "one").revision();
        server.order(new Fault.LoseAnswer(Faults.lost()));
        assertThatThrownBy(() -> client.put("a", "two")).isInstanceOf(LongboatException.OutcomeUnknown.class);

        own.get(Key.of("a"), View.at(known));
        assertThat(askedBy(own)).isEmpty();
        assertThat(askedBy(own)).isEqualTo("revision=" + (known + 1));
    }

    @Test
    void afterAFailureInASession_ownWritesAreReadAsTheNewest() {
        try (Session session = client.session()) {
            assertThatThrownBy(
                            session.commit(Transaction.of(Operation.put("twice", "1"), Operation.put("twice", "2")))
                                    ::join)
                    .hasCauseInstanceOf(LongboatException.class);
            assertThat(askedBy(own)).isEmpty();
        }
    }

    @Test
    void ownWrites_areAskedForByRangesAndDownloadsToo() throws IOException {
        String expected = "revision=" + client.put("a", "one").revision();
        own.count(RangeQuery.prefix(""));
        assertThat(server.freshness()).isEqualTo(expected);
        own.getStream(Key.of("a"), View.NEWEST, OutputStream.nullOutputStream(), Progress.SILENT);
        assertThat(server.freshness()).isEqualTo(expected);
    }
}
