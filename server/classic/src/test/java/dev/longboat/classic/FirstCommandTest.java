package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.testkit.HangTimeout;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: before the first newline, only the silence of the client ends a command (N1). Method: the
/// server is late, or does not read, while the rest of a command waits for it.
final class FirstCommandTest {
    private final ClassicServer server = new ClassicServer();

    /// Keeps the event loop busy after each read, as other connections would.
    private static final class Busy extends ChannelInboundHandlerAdapter {
        @Override
        public void channelReadComplete(ChannelHandlerContext context) throws InterruptedException {
            context.fireChannelReadComplete();
            TimeUnit.MILLISECONDS.sleep(20); // Longer than the quiet that ends a command.
        }
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void commandThatABusyServerReadsInParts_isNotCut() throws Exception {
        String value = "v".repeat(12_000);
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (Socket socket = new Socket()) {
            socket.connect(listen(loop).localAddress());
            socket.setSoTimeout(HangTimeout.MILLIS);
            socket.getOutputStream().write(("POST k " + value).getBytes(UTF_8));
            assertThat(socket.getInputStream().readNBytes(2)).asString(UTF_8).isEqualTo("OK");
            assertThat(server.store.get(Key.of("k")).orElseThrow().value().size())
                    .isEqualTo(value.length());
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void commandOfAConnectionThatIsNotRead_isNotCut() {
        EmbeddedChannel channel = new EmbeddedChannel(server.text);
        channel.freezeTime();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        channel.writeInbound(Unpooled.copiedBuffer("GE", UTF_8));
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        channel.runPendingTasks();
        assertThat(channel.outboundMessages()).isEmpty();
        channel.finishAndReleaseAll();
    }

    /// Or each part would get an answer, and later commands would be told these.
    @Test
    void longCommandThatIsDropped_hasOneAnswer() {
        EmbeddedChannel channel = new EmbeddedChannel(server.text);
        channel.freezeTime();
        try (ConnectionBudget others = server.resources.budget().open()) {
            others.take(server.resources.budget().bytesMax());
            channel.writeInbound(Unpooled.copiedBuffer("POST k ", UTF_8));
            for (int part = 0; part < 3; part++) {
                channel.writeInbound(Unpooled.copiedBuffer("v".repeat(30_000), UTF_8));
                channel.advanceTimeBy(20, TimeUnit.MILLISECONDS);
                channel.runPendingTasks();
            }
        }
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(channel.outboundMessages()).hasSize(1);
        channel.finishAndReleaseAll();
    }

    private Channel listen(EventLoopGroup loop) throws InterruptedException {
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connection.pipeline().addLast(new Busy(), server.text);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
    }
}
