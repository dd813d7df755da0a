package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Value;
import dev.longboat.testkit.HangTimeout;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Cancelling a future of the async client ends its call, and so it is not sent again either.
class CancelTest {
    private static final Key KEY = Key.of("key");

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client =
            LongboatClient.connect(server.endpoint(), Faults.quick().deadline(Duration.ofHours(1)));

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void put_endsWithItsFuture() throws InterruptedException {
        assertEndsWithItsFuture(() -> client.async().put("key", "old"));
        assertEndsWithItsFuture(() -> client.async().put(KEY, Value.wrap(new byte[2 << 20])));
        assertEndsWithItsFuture(() -> client.async().put(Operation.put("key", "old")));
    }

    @Test
    void delete_endsWithItsFuture() throws InterruptedException {
        assertEndsWithItsFuture(() -> client.async().delete(KEY));
    }

    @Test
    void get_endsWithItsFuture() throws InterruptedException {
        assertEndsWithItsFuture(() -> client.async().get(KEY));
    }

    @Test
    void call_endsWithTheTimeoutOfItsCaller() throws InterruptedException {
        server.order(new Fault.Hang());
        CompletableFuture<?> future = client.async().put(Operation.put("key", "old"));
        assertThat(server.faults().hanging.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .isTrue();
        CompletableFuture<?> _ = future.orTimeout(0, TimeUnit.SECONDS);
        assertThat(server.faults().givenUp.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .isTrue();
    }

    private void assertEndsWithItsFuture(Supplier<CompletableFuture<?>> call) throws InterruptedException {
        server.order(new Fault.Hang());
        CompletableFuture<?> future = call.get();
        assertThat(server.faults().hanging.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .isTrue();
        assertThat(future.cancel(false)).isTrue();
        assertThat(server.faults().givenUp.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .as("the call has ended")
                .isTrue();
    }
}
