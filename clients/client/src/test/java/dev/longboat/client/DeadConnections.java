package dev.longboat.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// A proxy in front of a server whose connections can die silently, as if a router had dropped
/// them: bytes are lost, but no socket is closed. New connections work. Safe for concurrent use.
final class DeadConnections implements AutoCloseable {
    private final ServerSocket listener;
    private final int serverPort;
    private final Duration delay;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger accepted = new AtomicInteger();

    /// Connections with this number or a lower one are dead.
    private volatile int dead;

    DeadConnections(int serverPort) throws IOException {
        this(0, serverPort, Duration.ZERO);
    }

    /// @param delay how long each new connection waits before it is passed on
    DeadConnections(int port, int serverPort, Duration delay) throws IOException {
        this.delay = delay;
        this.serverPort = serverPort;
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    String endpoint() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// Makes all present connections die silently.
    void die() {
        dead = accepted.get();
    }

    /// Makes all later connections dead too, as if the server's process were suspended.
    void dieForGood() {
        dead = Integer.MAX_VALUE;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.sleep(delay); // A connection that is slow to open is what the test is about.
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                int number = accepted.incrementAndGet();
                sockets.addAll(List.of(client, server));
                Thread.ofVirtual().start(() -> pass(client, server, number));
                Thread.ofVirtual().start(() -> pass(server, client, number));
            }
        } catch (IOException | InterruptedException _) {
            // The listener was closed.
        }
    }

    private void pass(Socket from, Socket to, int number) {
        byte[] bytes = new byte[8192];
        try {
            for (int read = from.getInputStream().read(bytes);
                    read > 0;
                    read = from.getInputStream().read(bytes)) {
                if (number > dead) {
                    to.getOutputStream().write(bytes, 0, read);
                }
            }
        } catch (IOException _) {
            // One side has closed its connection. The other side will notice by itself.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
