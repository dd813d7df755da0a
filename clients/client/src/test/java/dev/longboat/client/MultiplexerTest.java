package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which calls share a session, and what becomes of them when it ends (K17).
final class MultiplexerTest {
    private static final ClientOptions ONCE = Faults.quick().retryAttemptsMax(1);

    private final MemoryServer server = MemoryServer.start();
    private final MemorySessions sessions = server.sessions();
    private final LongboatClient client = LongboatClient.connect(server.endpoint(), ONCE, Multiplexing.ALWAYS);

    @BeforeEach
    void grant() {
        sessions.grants = true;
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private CompletableFuture<KeyVersion> hangingPut() {
        server.order(new Fault.Hang());
        CompletableFuture<KeyVersion> put = client.async().put("slow", "v");
        server.faults().hanging.acquireUninterruptibly();
        return put;
    }

    @Test
    void fewCalls_openNoSession_andManyDo() {
        try (LongboatClient auto = TestClients.connect(server.endpoint())) {
            for (int i = 1; i < Multiplexer.CALLS_MIN; i++) {
                auto.put("k", "v");
            }
            assertThat(sessions.asked).hasValue(0);
            await().until(() -> auto.get("k").isPresent() && sessions.carried.get() > 0);
        }
    }

    @Test
    void never_opensNone() {
        try (LongboatClient never = LongboatClient.connect(server.endpoint(), ONCE, Multiplexing.NEVER)) {
            for (int i = 0; i < 2 * Multiplexer.CALLS_MIN; i++) {
                never.put("k", "v");
            }
            assertThat(sessions.asked).hasValue(0);
        }
    }

    @Test
    void serverThatGrantsNone_isAskedOnce_andGetsUnaryCalls() {
        sessions.grants = false;
        client.put("k", "v");
        assertThat(client.put("k", "w").version()).isEqualTo(2);
        assertThat(sessions.asked).hasValue(1);
        assertThat(sessions.carried).hasValue(0);
        assertThat(sessions.open).isEmpty();
    }

    @Test
    void longRequestsAndResponses_areUnary() {
        String value = "v".repeat(20_000);
        client.put("k", value);
        client.commit(Transaction.of(Operation.put("other", "v"), Operation.get(Key.of("k")))
                .keepingPrevious());
        assertThat(sessions.carried).hasValue(0);
        for (int i = 0; i < 3; i++) {
            assertThat(client.get("k").orElseThrow().value().text()).isEqualTo(value);
        }
        assertThat(sessions.carried).as("the first get of each session").hasValueBetween(1, sessions.asked.get());
    }

    @Test
    void commitThatReturnsOneValue_sharesTheSession_unlessTheLastOneWasLong() {
        Transaction swap = Transaction.of(Operation.put("k", "v")).keepingPrevious();
        client.put("k", "v".repeat(20_000));

        client.commit(swap);
        client.commit(swap);

        assertThat(sessions.carried).as("the first of each session").hasValueBetween(1, sessions.asked.get());
    }

    @Test
    void threads_getTheirOwnResponses_besideASlowCall() throws Exception {
        CompletableFuture<?> slow = hangingPut();
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                String key = "k" + i;
                all.add(threads.submit(() -> {
                    client.put(key, key);
                    assertThat(client.get(key).orElseThrow().value().text()).isEqualTo(key);
                }));
            }
            for (Future<?> each : all) {
                each.get();
            }
        }
        assertThat(sessions.carried).hasValueGreaterThan(100);
        assertThat(slow.cancel(false)).isTrue();
        server.faults().givenUp.acquire();
    }

    @Test
    void writeThatTheEndingSessionHasNotBegun_isSentAlone() {
        CompletableFuture<KeyVersion> put = hangingPut();
        sessions.open.forEach(stream -> stream.end(Faults.stopping()));
        assertThat(put.join().version()).isEqualTo(1);
    }

    @Test
    void writeInABrokenSession_isUnknown_whateverTheStatus() {
        CompletableFuture<KeyVersion> put = hangingPut();
        sessions.open.forEach(stream -> stream.end(Faults.denied()));
        assertThatThrownBy(put::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThat(client.get("slow")).isEmpty();
    }

    @Test
    void afterGoAway_newCallsLeaveTheSession_andOldOnesStay() {
        CompletableFuture<KeyVersion> put = hangingPut();
        server.goAway();
        await().untilAsserted(() ->
                assertThatThrownBy(() -> client.put("k", "v")).isInstanceOf(LongboatException.Unavailable.class));
        assertThat(put).isNotDone();
        sessions.open.forEach(stream -> stream.end(Faults.stopping()));
        assertThatThrownBy(put::join).hasCauseInstanceOf(LongboatException.Unavailable.class);
    }

    @Test
    void contextOfTheOpeningCall_endsOnlyThatCall() throws Exception {
        CompletableFuture<KeyVersion> own;
        CompletableFuture<KeyVersion> other;
        try (Context.CancellableContext context = Context.current().withCancellation()) {
            own = context.call(this::hangingPut);
            other = hangingPut();
        }
        assertThatThrownBy(own::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        server.faults().givenUp.acquire();
        assertThat(other).isNotDone();
    }

    @Test
    void interruptedWrite_isUnknown_andCancelledAtTheServer() throws InterruptedException {
        server.order(new Fault.Hang());
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> put = thread.submit(() -> client.put("k", "v"));
            server.faults().hanging.acquire();
            thread.shutdownNow();
            assertThatThrownBy(put::get).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        }
        server.faults().givenUp.acquire();
        assertThat(sessions.carried).hasValue(1);
    }

    @Test
    void lateCall_endsAndResetsItsSession_whileTheDelayThreadOfTheJdkIsBlocked() {
        ManagedChannel channel = Channels.builder(Endpoint.parse(server.endpoint()), ONCE, Optional.empty())
                .intercept(new Multiplexer(true, Duration.ofDays(1)))
                .build();
        CompletableFuture<Void> release = new CompletableFuture<>();
        try {
            var put = UnaryCall.set(Operation.put("k", "v"));
            var unused = new CallDriver(channel, ONCE, false, new OpenStreams()).run(put);
            CallDriver hasty = new CallDriver(channel, ONCE.deadline(Duration.ofMillis(200)), false, new OpenStreams());
            sessions.isDeaf = true;
            CallDriver.later(0, release::join);

            // On a stalled machine, a call can be late before it reaches the session.
            await().untilAsserted(() -> {
                assertThatThrownBy(() -> hasty.run(put)).isInstanceOf(LongboatException.class);
                assertThat(sessions.reset).hasPositiveValue();
            });
        } finally {
            release.complete(null);
            channel.shutdownNow();
        }
    }

    @Test
    void noSession_exceedsTheBodyLimitOfAProxy() {
        for (int i = 0; i < 150; i++) {
            client.put("k", "v".repeat(16_000));
        }
        assertThat(sessions.carried).hasValueGreaterThan(100);
        assertThat(sessions.longestBody).hasValueLessThan(1 << 20);
    }

    @Test
    void afterAReset_callsAreUnary() {
        CompletableFuture<KeyVersion> put = hangingPut();
        sessions.open.forEach(stream -> stream.end(Status.INTERNAL.asRuntimeException()));
        assertThatThrownBy(put::join).hasCauseInstanceOf(LongboatException.OutcomeUnknown.class);
        client.put("k", "v");
        assertThat(sessions.carried).hasValue(1);
    }

    @Test
    void sessions_endWithTheirLifetime_andNoWriteIsLostOrDoubled() {
        ManagedChannel channel = Channels.builder(Endpoint.parse(server.endpoint()), ONCE, Optional.empty())
                .intercept(new Multiplexer(true, Duration.ofMillis(50)))
                .build();
        try {
            CallDriver calls = new CallDriver(channel, ONCE, false, new OpenStreams());
            for (int version = 1; sessions.asked.get() < 4 || sessions.carried.get() == 0; version++) {
                assertThat(calls.run(UnaryCall.set(Operation.put("k", "v")))
                                .written()
                                .version())
                        .isEqualTo(version);
            }
            await().until(sessions.open::isEmpty);
        } finally {
            channel.shutdownNow();
        }
    }
}
