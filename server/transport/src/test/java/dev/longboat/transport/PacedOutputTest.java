package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// However a response ends, its buffers go back to the network.
final class PacedOutputTest {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(true);
    private final Channel connection = new LocalChannel();
    private final byte[] bytes = new byte[3_000_000];

    @BeforeEach
    void connect() {
        new SplittableRandom(1).nextBytes(bytes);
        connection.config().setAllocator(buffers);
        var _ = loop.register(connection).syncUninterruptibly();
    }

    @AfterEach
    void noBufferIsLeft() {
        var _ = loop.submit(() -> {}).syncUninterruptibly();
        var _ = loop.shutdownGracefully();
        assertThat(buffers.metric().usedDirectMemory() + buffers.metric().usedHeapMemory())
                .isZero();
    }

    @Test
    void finishedResponse_hasArrivedWhole() throws IOException {
        ByteArrayOutputStream arrived = new ByteArrayOutputStream();
        try (PacedOutput body = new PacedOutput(connection, chunk -> {
            arrived.writeBytes(ByteBufUtil.getBytes(chunk));
            return connection.newSucceededFuture();
        })) {
            body.write(bytes);
            body.finish(connection::newSucceededFuture);
        }
        assertThat(arrived.toByteArray()).isEqualTo(bytes);
    }

    @Test
    void responseThatIsGivenUp_dropsItsRest() throws IOException {
        try (PacedOutput body = new PacedOutput(connection, _ -> connection.newSucceededFuture())) {
            body.write(bytes, 0, 10);
            assertThat(buffers.metric().usedDirectMemory() + buffers.metric().usedHeapMemory())
                    .isPositive();
        }
    }

    @Test
    void clientThatHasLeft_failsTheWriter() {
        try (PacedOutput body = new PacedOutput(connection, _ -> connection.newFailedFuture(new IOException()))) {
            assertThatIOException().isThrownBy(() -> body.write(bytes));
        }
    }
}
