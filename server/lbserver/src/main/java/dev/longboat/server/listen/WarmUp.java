package dev.longboat.server.listen;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Warms up HTTP by loading the console once, when the server has nothing else to do. Java loads
/// and compiles what the first screen needs then, and not while a person waits for it. The
/// visit has no credentials, so it gets no further than any other without them. Immutable.
///
/// @param address where HTTP is served in clear text
public record WarmUp(InetSocketAddress address) {
    private static final Duration LOOK = Duration.ofSeconds(1);

    /// A server that uses less processor time than this between two looks is idle.
    private static final Duration IDLE_MAX = Duration.ofMillis(100);

    /// At how many looks in a row the server must be idle.
    private static final int IDLE_LOOKS = 5;

    /// How often each path is asked for. Java compiles only what has run for a while.
    private static final int ROUNDS = 5;

    /// Waits until this process has been idle for some seconds, which may never happen.
    static void awaitIdleness() throws InterruptedException {
        for (int idleLooks = 0; idleLooks < IDLE_LOOKS; ) {
            Duration before = processorTime();
            Thread.sleep(LOOK);
            idleLooks = processorTime().minus(before).compareTo(IDLE_MAX) < 0 ? idleLooks + 1 : 0;
        }
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// Asks for some paths, and drops the answers.
    ///
    /// @return the paths that were refused
    public Set<String> visit(List<String> paths) throws IOException {
        Set<String> refused = new TreeSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (String path : paths) {
                if (!isAnswered(path)) {
                    refused.add(path);
                }
            }
        }
        return refused;
    }

    private boolean isAnswered(String path) throws IOException {
        String request = "GET " + path + " HTTP/1.1\r\n"
                + "Host: localhost\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n";
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1).startsWith("HTTP/1.1 200 ");
        }
    }
}
