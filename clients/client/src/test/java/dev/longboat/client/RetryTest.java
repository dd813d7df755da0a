package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.testkit.TestPorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Only calls that are safe to repeat are sent again (K1), and a write whose answer was lost is
/// reported as unknown (K2). The tests use a server that breaks on order, and an endpoint without a
/// server.
class RetryTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), Faults.quick());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void call_withEndlessTimes_isAnswered() {
        Duration endless = ChronoUnit.FOREVER.getDuration();
        ClientOptions options =
                Faults.quick().deadline(endless).idleDeadline(endless).retryDelays(Duration.ofMillis(1), endless);
        try (LongboatClient patient = LongboatClient.connect(server.endpoint(), options)) {
            server.order(new Fault.Refuse(Faults.overloaded()));
            patient.put("a", "one");
            assertThat(patient.count(RangeQuery.prefix(""))).isEqualTo(1);
        }
    }

    @Test
    void read_whoseServerIsLost_isSentAgain() {
        client.put("a", "one");
        server.order(new Fault.Refuse(Faults.lost()), new Fault.LoseAnswer(Faults.lost()));
        assertThat(client.get("a").orElseThrow().value().text()).isEqualTo("one");
        assertThat(server.calls()).isEqualTo(1 + 3);
    }

    @Test
    void read_thatNeverSucceeds_failsAfterItsAttempts() {
        Fault lost = new Fault.Refuse(Faults.lost());
        server.order(lost, lost, lost, lost, lost, lost);
        assertThatThrownBy(() -> client.get("a")).isInstanceOf(LongboatException.Unavailable.class);
        assertThat(server.calls()).isEqualTo(Faults.quick().retryAttemptsMax());
    }

    /// K1 allows this, because the server has said that it changed nothing.
    @Test
    void write_thatCertainlyChangedNothing_isSentAgain() {
        server.order(new Fault.Refuse(Faults.stopping()), new Fault.Refuse(Faults.overloaded()));
        client.put("a", "one");
        assertThat(server.calls()).isEqualTo(3);
        assertThat(server.store().revision()).isEqualTo(1);
    }

    /// The write was applied, but the client cannot know that (K1, K2).
    @Test
    void write_whoseAnswerIsLost_isUnknownAndNotSentAgain() {
        server.order(new Fault.LoseAnswer(Faults.lost()));
        assertThatThrownBy(() -> client.put("a", "one")).isInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThat(server.calls()).isEqualTo(1);
        assertThat(server.store().revision()).isEqualTo(1);
    }

    @Test
    void write_thatTheServerCallsUnknown_isUnknown() {
        server.order(new Fault.Refuse(Faults.storeFailed()));
        assertThatThrownBy(() -> client.delete("a"))
                .isInstanceOfSatisfying(
                        LongboatException.OutcomeUnknown.class,
                        unknown -> assertThat(unknown.reason()).isEqualTo("STORE_FAILED"));
    }

    /// Sending the write again would apply it twice (K1).
    @Test
    void write_thatWasDoneAndCannotBeAnswered_isNeverSentAgain() {
        Fault unanswered = new Fault.LoseAnswer(Faults.doneUnanswered());
        server.order(unanswered, unanswered, unanswered);
        assertThatThrownBy(() -> client.put("a", "one")).isInstanceOf(LongboatException.AnswerLost.class);
        assertThatThrownBy(() -> client.async().put("b", "one").join())
                .hasCauseInstanceOf(LongboatException.AnswerLost.class);
        assertThatThrownBy(() -> client.put(Key.of("c"), Value.wrap(new byte[2 << 20])))
                .isInstanceOf(LongboatException.AnswerLost.class);
        assertThat(server.calls()).isEqualTo(3);
        assertThat(server.store().revision()).isEqualTo(3);
    }

    @Test
    void callsOfAClosedClient_areCancelledAtOnce() {
        client.put("a", "one");
        int calls = server.calls();
        client.close();
        assertThatThrownBy(() -> client.get("a"))
                .isInstanceOf(LongboatException.Cancelled.class)
                .hasMessage("the client is closed");
        assertThatThrownBy(() -> client.put("a", "two")).isInstanceOf(LongboatException.Cancelled.class);
        assertThatThrownBy(() -> client.async().get("a").join()).hasCauseInstanceOf(LongboatException.Cancelled.class);
        assertThatThrownBy(() -> client.prefix("").hasNext()).isInstanceOf(LongboatException.Cancelled.class);
        assertThat(server.calls()).isEqualTo(calls);
    }

    /// A write in flight may have been applied, so it is reported as unknown (K2).
    @Test
    void callsInFlight_endWithTheirClient() {
        client.stat(); // This opens the connection.
        server.order(new Fault.Hang(), new Fault.Hang());
        var read = client.async().get("a");
        var write = client.async().put("a", "one");
        while (server.calls() < 3) {
            Thread.onSpinWait(); // The calls are still on their way.
        }
        client.close();
        assertThatThrownBy(read::join).hasCauseInstanceOf(LongboatException.Cancelled.class);
        assertThatThrownBy(write::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
    }

    @Test
    void write_toFullDisk_failsAtOnceWithTheNumbers() {
        server.order(new Fault.Refuse(Faults.diskFull()));
        assertThatThrownBy(() -> client.put("a", "one"))
                .isInstanceOfSatisfying(LongboatException.ResourceExhausted.class, full -> {
                    assertThat(full.reason()).isEqualTo("DISK_FULL");
                    assertThat(full.details()).containsEntry("free_bytes", "4096");
                });
        assertThat(server.calls()).isEqualTo(1);
    }

    @Test
    void write_toNobody_isUnavailableNotUnknown() throws IOException {
        int port = TestPorts.free();
        try (LongboatClient lonely = LongboatClient.connect("127.0.0.1:" + port, Faults.quick())) {
            assertThatThrownBy(() -> lonely.put("a", "one"))
                    .isInstanceOf(LongboatException.Unavailable.class)
                    .hasMessage("127.0.0.1:" + port + ": Connection refused");
            assertThatThrownBy(() -> lonely.async().put("a", "one").join())
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(LongboatException.Unavailable.class);
        }
    }

    @Test
    void write_whileTheServerRestarts_arrivesOnce() throws IOException {
        int port = TestPorts.free();
        ClientOptions patient = ClientOptions.DEFAULTS
                .retryDelays(Duration.ofMillis(20), Duration.ofMillis(100))
                .retryAttemptsMax(50);
        try (LongboatClient early = LongboatClient.connect("127.0.0.1:" + port, patient)) {
            var set = early.async().put("a", "one");
            server.stop();
            server.restart(port);
            assertThat(set.join().revision()).isEqualTo(1);
        }
    }

    @Test
    void read_thatHangs_endsAtItsDeadline() {
        server.order(new Fault.Hang());
        try (LongboatClient hasty =
                LongboatClient.connect(server.endpoint(), Faults.quick().deadline(Duration.ofMillis(200)))) {
            assertThatThrownBy(() -> hasty.get("a")).isInstanceOf(LongboatException.DeadlineExceeded.class);
        }
    }

    /// The write was sent before the deadline passed, so it is reported as unknown (K2). The
    /// connection exists beforehand, so that sending takes almost no time.
    @Test
    @Tag("ci")
    void write_thatHangs_isUnknownAtItsDeadline() {
        try (LongboatClient hasty =
                LongboatClient.connect(server.endpoint(), Faults.quick().deadline(Duration.ofSeconds(2)))) {
            Awaitility.await()
                    .ignoreException(LongboatException.DeadlineExceeded.class)
                    .untilAsserted(hasty::stat);
            server.order(new Fault.Hang());
            assertThatThrownBy(() -> hasty.put("a", "one")).isInstanceOf(LongboatException.OutcomeUnknown.class);
        }
    }

    @Test
    void async_retriesAlike() {
        client.put("a", "one");
        server.order(new Fault.Refuse(Faults.lost()), new Fault.Refuse(Faults.lost()));
        assertThat(client.async().get("a").join()).isPresent();
        server.order(new Fault.LoseAnswer(Faults.lost()));
        assertThatThrownBy(() -> client.async().put("a", "two").join())
                .hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
    }

    @Test
    void interrupt_endsACallAndStaysRaised() {
        server.order(new Fault.Hang());
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> client.get("a")).isInstanceOf(LongboatException.Cancelled.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void pauses_doubleUpToTheirMaximum_andChanceTakesUpToHalf() {
        RetryPolicy policy = new RetryPolicy(10, 50, 2000);
        assertThat(policy.delayMs(1, 0)).isEqualTo(50);
        assertThat(policy.delayMs(3, 0)).isEqualTo(200);
        assertThat(policy.delayMs(3, 0.999_999)).isEqualTo(101);
        assertThat(policy.delayMs(60, 0)).isEqualTo(2000);
    }

    @Test
    void upload_thatHasNotReadItsSource_isSentAgain() throws Exception {
        int port = TestPorts.free();
        ClientOptions patient =
                ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(1)).retryAttemptsMax(100);
        try (LongboatClient early = LongboatClient.connect("127.0.0.1:" + port, patient)) {
            var upload = new FutureTask<>(
                    () -> early.putStream(Key.of("a"), new ByteArrayInputStream(new byte[3]), 3, Progress.SILENT));
            try (ServerSocket rude = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                Thread.ofPlatform().start(upload);
                rude.accept().close();
            }
            server.stop();
            server.restart(port);
            assertThat(upload.get().valueBytes()).isEqualTo(3);
        }
    }

    @Test
    void upload_toNobody_failsAfterItsAttempts() {
        server.stop();
        assertThatThrownBy(() -> client.putStream(Key.of("a"), InputStream.nullInputStream(), 0, Progress.SILENT))
                .isInstanceOf(LongboatException.Unavailable.class);
    }
}
