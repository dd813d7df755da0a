package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.Principal;
import dev.longboat.api.Key;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: the text protocol keeps its promises about connections (N1, N2, N3) with large commands,
/// many connections at once, garbage, silence and the end of the server. Method: sockets, and
/// random input from a seed.
final class TextServiceTest {
    private static final int PATIENCE_MS = HangTimeout.MILLIS;

    /// N1: commands are never cut at a segment's or a buffer's border.
    @Test
    void longCommand_isOneCommand_withAndWithoutNewline() throws IOException {
        String value = "0123456789".repeat(6_000);
        String more = value.repeat(50);
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            assertThat(ask(socket, "POST large " + value, 2)).isEqualTo("OK");
            assertThat(ask(socket, "GET large", value.length())).isEqualTo(value);
            assertThat(ask(socket, "GET none\nPUT large " + more + "\nGET large\n", more.length() + 9))
                    .isEqualTo("NULL\nOK\n" + more + "\n");
        }
    }

    @Test
    void commandBeyondTheLimit_isRefused_andTheConnectionGoesOn() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            String expected = "NULL\nERROR VALUE_TOO_LARGE a command has at most " + TextService.COMMAND_BYTES_MAX
                    + " bytes here\nNULL\n";
            assertThat(ask(socket, "GET k\nPOST k " + "y".repeat(20 << 20) + "\nGET k\n", expected.length()))
                    .isEqualTo(expected);
            assertThat(server.resources.budget().bytesOfConnections()).isLessThan(1 << 20);
        }
    }

    @Test
    void commandWithoutRoomInTheBudget_isRefused_forGoodIfItNeverFits() throws IOException {
        try (ClassicServer server = new ClassicServer(0, 256 << 10);
                Socket socket = open(server)) {
            server.exhaustBudget();
            String expected = "NULL\nERROR OVERLOADED the server is at its limit of 52428 bytes under way for this"
                    + " connection, try again\nERROR VALUE_TOO_LARGE a command has at most 49152 bytes here\nNULL\n";
            String commands = "GET k\nPOST k " + "z".repeat(45_000) + "\nPOST k " + "z".repeat(1 << 20) + "\nGET k\n";
            assertThat(ask(socket, commands, expected.length())).isEqualTo(expected);
        }
    }

    @Test
    void limitThatARefusalNames_isExact() throws IOException {
        try (ClassicServer server = new ClassicServer(0, 16 << 20);
                Socket socket = open(server)) {
            String longest = "POST k " + "z".repeat((3 << 20) - "POST k ".length());
            String expected = "NULL\nERROR VALUE_TOO_LARGE a command has at most 3145728 bytes here\nOK\n";
            assertThat(ask(socket, "GET k\n" + longest + "z\n" + longest + "\n", expected.length()))
                    .isEqualTo(expected);

            server.store.put("long", "z".repeat(4 << 20));
            String refusal = "ERROR ANSWER_TOO_LARGE the answer is longer than 3145728 bytes";
            assertThat(ask(socket, "GET long\n", refusal.length())).startsWith(refusal);
        }
    }

    @Test
    void longestValue_findsRoomInTheBudgetOfASmallHeap() throws IOException {
        try (ClassicServer server = new ClassicServer(0, 86 << 20);
                Socket socket = open(server)) {
            assertThat(ask(socket, "GET k\nPOST k " + "z".repeat(TextService.VALUE_BYTES_MAX) + "\n", 8))
                    .isEqualTo("NULL\nOK\n");
        }
    }

    /// N2.
    @Test
    @Tag("ci")
    void tenThousandPipelinedCommands_areAnsweredInOrder() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            StringBuilder commands = new StringBuilder();
            StringBuilder expected = new StringBuilder();
            Map<String, String> model = new TreeMap<>();
            Random random = new Random(1);
            for (int i = 0; i < 10_000; i++) {
                step(random, "k" + random.nextInt(20), "v" + i, model, commands, expected);
            }
            assertThat(ask(socket, commands.toString(), expected.length())).isEqualTo(expected.toString());
        }
    }

    /// N2: a long value is brought into the store before it takes its place among the commits.
    @Test
    @Tag("ci")
    void writeBehindALongOne_winsOverIt() throws IOException {
        String first = "B".repeat(3 << 20);
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            assertThat(ask(socket, "GET none\n", 5)).isEqualTo("NULL\n"); // Commands end with their lines.
            for (int i = 0; i < 5; i++) {
                assertThat(ask(socket, "POST k" + i + " " + first + "\nPUT k" + i + " newest\nGET k" + i + "\n", 13))
                        .isEqualTo("OK\nOK\nnewest\n");
                assertThat(ask(socket, "PUT k" + i + " " + first + "\nDELETE k" + i + "\nGET k" + i + "\n", 11))
                        .isEqualTo("OK\nOK\nNULL\n");
            }
        }
    }

    /// N2: a read that must wait for the disk holds back the write behind it.
    @Test
    void readBeforeAWrite_doesNotSeeIt() throws Exception {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server);
                Socket another = open(server)) {
            String old = "o".repeat(2 << 20);
            server.store.put(Key.of("k"), old.getBytes(UTF_8));
            CountDownLatch slowDisk = new CountDownLatch(1);
            for (int i = 0; i < ClassicServer.READERS; i++) {
                server.readers.execute(() -> join(slowDisk));
            }
            socket.getOutputStream().write("GET k\nPUT k later\n".getBytes(UTF_8));
            // Both connections share one event loop, and commits have one order. So when the second
            // connection has its answer, everything that the first could begin has been committed.
            await().until(() -> server.waitingForAReader.size() == 1);
            assertThat(ask(another, "POST other v\n", 3)).isEqualTo("OK\n");
            slowDisk.countDown();
            assertThat(ask(socket, "", old.length() + 4)).isEqualTo(old + "\nOK\n");
        }
    }

    /// N2: the client would take the second line for the answer to its next command.
    @Test
    void valueOnDiskWithALineBreak_isRefused_whenAnswersAreLines() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            server.store.put("k", "first line\n" + "v".repeat(2 << 20)); // Too long to stay in memory.
            assertThat(askForALine(socket, "GET k\n")).startsWith("ERROR VALUE_NOT_TEXT ");
        }
    }

    @Test
    void writeToAFailingDisk_saysThatItMayHaveBeenApplied() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            assertThat(askForALine(socket, "POST k old\n")).isEqualTo("OK");
            server.disk.plan(Fault.nth(CallKind.WRITE, 1, FaultEffect.inputOutput())
                    .under("journal/")
                    .forGood());
            assertThat(askForALine(socket, "PUT k new\n")).startsWith("ERROR ").endsWith(" (it may have been applied)");
        }
    }

    private static String askForALine(Socket socket, String command) throws IOException {
        socket.getOutputStream().write(command.getBytes(UTF_8));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    }

    /// A client can take long to read a dump, but no longer than he may read everything.
    @Test
    void dump_breaksOff_whenItsCallerHasLostHisRights() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            byte[] value = "v".repeat(2 << 20).getBytes(UTF_8);
            for (int i = 0; i < 16; i++) { // More than the buffers of the system take.
                server.store.put(Key.of("k" + i), value);
            }
            socket.getOutputStream().write("DUMP\n".getBytes(UTF_8));
            assertThat(socket.getInputStream().read()).isEqualTo('{');
            server.resources
                    .access()
                    .putUser(Principal.EVERYBODY, "root", Optional.of("a long password"), Optional.of(List.of("root")));
            assertThat(socket.getInputStream().readAllBytes().length).isLessThan(16 * value.length);
        }
    }

    private static void join(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void step(
            Random random,
            String key,
            String value,
            Map<String, String> model,
            StringBuilder commands,
            StringBuilder expected) {
        boolean exists = model.containsKey(key);
        switch (random.nextInt(4)) {
            case 0 -> {
                commands.append("POST " + key + " " + value + "\n");
                expected.append(exists ? "ALREADY_EXISTS\n" : "OK\n");
                model.putIfAbsent(key, value);
            }
            case 1 -> {
                commands.append("PUT " + key + " " + value + "\n");
                expected.append(exists ? "OK\n" : "NOT_FOUND\n");
                model.computeIfPresent(key, (_, _) -> value);
            }
            case 2 -> {
                commands.append("DELETE " + key + "\n");
                expected.append(exists ? "OK\n" : "NOT_FOUND\n");
                model.remove(key);
            }
            default -> {
                commands.append("GET " + key + "\n");
                expected.append(model.getOrDefault(key, "NULL") + "\n");
            }
        }
    }

    /// N1, N3: whatever is sent, the service stays up, and holds nothing for clients that have
    /// gone.
    @Test
    void garbage_neverHurtsTheOthers() {
        try (ClassicServer server = new ClassicServer()) {
            server.store.put(Key.of("k"), "still here".getBytes(UTF_8));
            Seeds.of(TextServiceTest.class).run(60, seed -> {
                try (Socket socket = open(server)) {
                    spoil(socket, new Random(seed));
                }
                try (Socket socket = open(server)) {
                    assertThat(ask(socket, "GET k", 10)).isEqualTo("still here");
                }
            });
            await().untilAsserted(() -> assertThat(server.text.connections()).isZero());
            await().until(() -> server.resources.budget().bytesHeld() == 0);
        }
    }

    /// Sends words of the protocol, white space and random bytes in pieces. Then it may make the
    /// connection end with a reset.
    private static void spoil(Socket socket, Random random) throws IOException {
        String[] words = {"POST", "put", "GET", "DELETE", "DUMP", " ", "\n", "\r\n", "\t", "\0", "x", "key", "é"};
        try {
            for (int i = 0; i < 1 + random.nextInt(60); i++) {
                byte[] piece = words[random.nextInt(words.length)].getBytes(UTF_8);
                if (random.nextInt(6) == 0) {
                    piece = new byte[random.nextInt(5_000)];
                    random.nextBytes(piece);
                }
                socket.getOutputStream().write(piece);
            }
            if (random.nextBoolean()) {
                socket.setSoLinger(true, 0); // closing sends a reset
            }
        } catch (SocketException _) {
            // The server may close first.
        }
    }

    /// N3.
    @Test
    @Tag("ci")
    void silentConnection_isClosedAfterTheIdleTime() throws IOException {
        try (ClassicServer server = new ClassicServer(1, 64 << 20);
                Socket socket = open(server)) {
            assertThat(ask(socket, "POST k v", 2)).isEqualTo("OK");
            assertThat(ask(socket, "DUMP", 10)).isEqualTo("{\"k\": \"v\"}");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    /// N3.
    @Test
    void stop_answersWhatWasAsked_tellsEveryClient_andCloses() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket lines = open(server);
                Socket plain = open(server)) {
            assertThat(ask(lines, "POST k v\n", 3)).isEqualTo("OK\n");
            assertThat(ask(plain, "GET k", 1)).isEqualTo("v");
            server.text.stop();
            assertThat(new String(lines.getInputStream().readAllBytes(), UTF_8))
                    .isEqualTo("ERROR SERVER_STOPPING the server is stopping\n");
            assertThat(new String(plain.getInputStream().readAllBytes(), UTF_8))
                    .isEqualTo("ERROR SERVER_STOPPING the server is stopping");
            await().untilAsserted(() -> assertThat(server.text.connections()).isZero());
        }
    }

    @Test
    void dumpOfManyPieces_isWhole_andGivesBackWhatItHeld() throws IOException {
        try (ClassicServer server = new ClassicServer();
                Socket socket = open(server)) {
            StringBuilder expected = new StringBuilder("{");
            String value = "w".repeat(3_000_000);
            server.store.put(Key.of("a"), value.getBytes(UTF_8));
            expected.append("\"a\": \"" + value + "\"");
            for (int i = 0; i < 3_000; i++) {
                server.store.put(Key.of("key%04d".formatted(i)), "é".getBytes(UTF_8));
                expected.append(", \"key%04d\": \"\\u00e9\"".formatted(i));
            }
            expected.append("}");
            assertThat(ask(socket, "DUMP", expected.length())).isEqualTo(expected.toString());
            await().untilAsserted(() ->
                    assertThat(server.resources.budget().bytesOfConnections()).isZero());
        }
    }

    private static Socket open(ClassicServer server) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.textPort());
        socket.setSoTimeout(PATIENCE_MS);
        return socket;
    }

    /// Sends a command, and returns what arrives once it has this many bytes.
    private static String ask(Socket socket, String command, int bytes) throws IOException {
        Thread sender = new Thread(() -> {
            try {
                socket.getOutputStream().write(command.getBytes(UTF_8));
            } catch (IOException _) {
                // If this fails, the answer below is too short.
            }
        });
        sender.start();
        return new String(socket.getInputStream().readNBytes(bytes), UTF_8);
    }

    /// N3: one packet can hold thousands of commands, and whoever sends it needs no rights.
    @Test
    void shortCommandsWhoseAnswersNobodyReads_areNotAnsweredAhead() {
        ChannelHandler unread = new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {}
        };
        try (ClassicServer server = new ClassicServer()) {
            EmbeddedChannel channel = new EmbeddedChannel(unread, server.text);
            channel.freezeTime(); // Or the next turn would run inside a write.
            channel.writeInbound(Unpooled.copiedBuffer("x\n".repeat(30_000), UTF_8));
            channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            giveTurns(channel);
            assertThat(channel.bytesBeforeWritable()).isLessThan(100_000);

            channel.pipeline().remove(unread);
            channel.flushOutbound();
            giveTurns(channel);
            assertThat(channel.outboundMessages())
                    .filteredOn(answer -> ((ByteBuf) answer).isReadable())
                    .hasSize(30_000);
            assertThat(channel.isOpen()).isFalse();
            channel.finishAndReleaseAll();
        }
    }

    private static void giveTurns(EmbeddedChannel channel) {
        for (int turn = 0; turn < 1000; turn++) {
            channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
    }
}
