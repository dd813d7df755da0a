package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Multiplexing;
import dev.longboat.testkit.HangTimeout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Java client's shared session at a real server.
@Tag("ci")
final class MultiplexingTest {
    private static final String CARRIED = "longboat_multiplexed_calls_total";
    private static final ClientOptions ONCE =
            ClientOptions.DEFAULTS.deadline(HangTimeout.DURATION).retryAttemptsMax(1);

    @Test
    void stopUnderLoad_leavesNoOutcomeUnknown(@TempDir Path data) throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        try (ExecutorService threads = Executors.newCachedThreadPool();
                ServerChild server = ServerChild.start(data, "--http-port=0");
                LongboatClient client = LongboatClient.connect(server.endpoint(), ONCE)) {
            List<Future<?>> writers = new ArrayList<>();
            assertThat(server.metric(CARRIED)).isZero();
            for (int i = 0; i < 8; i++) {
                writers.add(threads.submit(() -> {
                    while (true) {
                        client.put("k", "v");
                        acknowledged.incrementAndGet();
                    }
                }));
            }
            await().until(() -> server.metric(CARRIED) > 200);
            int before = acknowledged.get();
            assertThat(server.metric("longboat_call_seconds_count{method=\"longboat.v1.Longboat/Set\",status=\"OK\"}"))
                    .isGreaterThanOrEqualTo(before);
            server.terminate();
            for (Future<?> writer : writers) {
                assertThatThrownBy(writer::get).hasCauseInstanceOf(LongboatException.Unavailable.class);
            }
            assertThat(server.exitStatus()).isZero();
        }
        // A session would take the only stream, so this server grants none.
        try (ServerChild server = ServerChild.start(data, "--http-port=0", "--streams-max=1");
                LongboatClient client = LongboatClient.connect(server.endpoint(), ONCE, Multiplexing.ALWAYS)) {
            assertThat(client.get("k").orElseThrow().version().version()).isEqualTo(acknowledged.get());
            assertThat(server.metric(CARRIED)).isZero();
        }
    }
}
