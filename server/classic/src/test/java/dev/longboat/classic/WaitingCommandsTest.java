package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.testkit.HangTimeout;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a connection of the text protocol holds few commands when the budget is used up (N3).
/// Method: its commands cannot begin, and it gets the bytes that it asks for.
final class WaitingCommandsTest {
    private final ClassicServer server = new ClassicServer();
    private final ConnectionBudget others = server.resources.budget().open();
    private boolean asked;
    private final EmbeddedChannel channel = new EmbeddedChannel(new Reads(), server.text);

    /// Notes when the connection asks for input.
    private final class Reads extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {
            asked = true;
        }
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        others.close();
        server.close();
    }

    @Test
    void commandsBehindADump_areNotReadWithoutRoom() throws Exception {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (AutoCloseable _ = () -> released.complete(true)) {
            for (int i = 0; i < ClassicServer.READERS; i++) {
                server.readers.execute(released::join);
            }
            send("DUMP\n");
            useUpTheBudget();
            assertThat(send(("GET " + "k".repeat(1000) + "\n").repeat(1000))).isLessThan(16 << 10);
        }
    }

    @Test
    void shortCommands_doNotKeepTheBufferOfALongOne() {
        send("x\n");
        channel.writeInbound(Unpooled.copiedBuffer("x".repeat(1 << 20), UTF_8));
        useUpTheBudget();
        long before = server.resources.budget().bytesOfConnections();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        channel.writeInbound(Unpooled.copiedBuffer("\nx".repeat(1000), UTF_8));
        assertThat(server.resources.budget().bytesOfConnections()).isLessThan(before + (32 << 10));
    }

    @Test
    void writeThatWaitedWithoutRoom_isNotSkipped() throws Exception {
        ByteBudget budget = server.resources.budget();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (AutoCloseable _ = () -> released.complete(true);
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.textPort())) {
            socket.setSoTimeout(HangTimeout.MILLIS);
            for (int i = 0; i < ClassicServer.READERS; i++) {
                server.readers.execute(released::join);
            }
            socket.getOutputStream().write("DUMP\n".getBytes(UTF_8));
            await().until(() -> budget.bytesHeld() > 0);
            useUpTheBudget();
            long before = budget.bytesHeld();
            socket.getOutputStream().write(("POST k " + "v".repeat(4000) + "\n").getBytes(UTF_8));
            await().until(() -> budget.bytesHeld() > before);
            others.give(budget.bytesMax());
            released.complete(true);
            await().until(() -> budget.bytesHeld() == 0);
            socket.getOutputStream().write("DELETE k\n".getBytes(UTF_8));
            socket.shutdownOutput();
            assertThat(socket.getInputStream().readAllBytes()).asString(UTF_8).isEqualTo("{}\nOK\nOK\n");
        }
    }

    @Test
    void manyCommandsOfOneRead_letOtherConnectionsHaveATurn() {
        channel.freezeTime();
        channel.writeInbound(Unpooled.copiedBuffer("GET k\n".repeat(1000), UTF_8));
        assertThat(server.resources.statistics().gets().sum()).isLessThan(100);
        for (int turn = 0; turn < 100; turn++) {
            channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
        assertThat(channel.outboundMessages()).hasSize(1000);
    }

    private void useUpTheBudget() {
        others.take(server.resources.budget().bytesMax());
    }

    /// Hands over text like a socket, and returns how much of it the connection has read.
    @SuppressWarnings("deprecation") // Netty has no other way to ask for the size of a read.
    private int send(String text) {
        ByteBuf rest = Unpooled.copiedBuffer(text, UTF_8);
        var sizes = channel.unsafe().recvBufAllocHandle();
        while (asked && rest.isReadable()) {
            asked = false;
            int bytes = Math.min(sizes.guess(), rest.readableBytes());
            sizes.attemptedBytesRead(sizes.guess());
            sizes.lastBytesRead(bytes);
            channel.writeInbound(rest.readBytes(bytes));
        }
        return rest.readerIndex();
    }
}
