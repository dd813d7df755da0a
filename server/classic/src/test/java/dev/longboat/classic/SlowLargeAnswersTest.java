package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.calls.StallTimeout;
import dev.longboat.calls.StreamControl;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: callers who read very large answers slowly do not keep others waiting for ever (C4).
/// Method: the gate has room for two answers, and the test tells how fast they leave.
final class SlowLargeAnswersTest implements StreamControl {
    private static final int BYTES_A_LOOK = 100_000;

    private final ClassicServer server = new ClassicServer();
    private final StallTimeout stallTimeout =
            new StallTimeout(server.resources.budget(), Duration.ofMinutes(1), Duration.ofSeconds(1));
    private final List<ManagedChannel> connections = new ArrayList<>();
    private final AtomicInteger dropped = new AtomicInteger();
    private long bytesLeft;

    @AfterEach
    void close() {
        connections.forEach(ManagedChannel::shutdownNow);
        server.close();
    }

    @Test
    void slowReaders_areCutOff_onlyWhileAnotherWaits() {
        server.streams = this;
        IntStream.range(0, 30).forEach(i -> server.store.put(Key.of("k" + i), new byte[1 << 20]));
        ask().begun.join();
        ask().begun.join();
        look(150);
        assertThat(dropped).hasValue(0);

        var _ = ask();
        await().until(() -> server.resources.statistics().prefixes().sum() == 3);
        server.awaitIdleReaders();
        look(150);

        assertThat(dropped).hasPositiveValue();
    }

    @Test
    @Tag("ci")
    void slowReaders_areCutOff_althoughThoseWhoWaitGiveUpSooner() {
        server.streams = this;
        IntStream.range(0, 30).forEach(i -> server.store.put(Key.of("k" + i), new byte[1 << 20]));
        ask().begun.join();
        ask().begun.join();

        for (int asked = 3; asked < 8; asked++) {
            int expected = asked;
            Unread<?> impatient = ask();
            await().until(() -> server.resources.statistics().prefixes().sum() == expected);
            server.awaitIdleReaders();
            look(30);
            connections.getLast().shutdownNow();
            impatient.ended.join();
            server.awaitIdleReaders();
            look(1);
        }

        assertThat(dropped).hasPositiveValue();
    }

    private Unread<?> ask() {
        connections.add(server.connect());
        GetPrefixRequest request = GetPrefixRequest.newBuilder().setPrefix("k").build();
        return Unread.ask(connections.getLast(), KeyValueGrpc.getGetPrefixMethod(), request);
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            bytesLeft += BYTES_A_LOOK;
            stallTimeout.look();
        }
    }

    @Override
    public void tellBytesLeft(int stream, LongConsumer told) {
        told.accept(bytesLeft);
    }

    @Override
    public void drop(int stream) {
        dropped.incrementAndGet();
    }

    @Override
    public int beginning() {
        return 0;
    }

    @Override
    public void admit(int stream) {}

    @Override
    public void slowDown() {}

    @Override
    public void inTurn(Runnable work) {
        work.run();
    }
}
