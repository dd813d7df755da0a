package dev.longboat.rig;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Ports of the loopback interface. Safe for concurrent use.
public final class Ports {
    /// Linux gives out ports from 32768 on by itself.
    private static final int RESERVED_FIRST = 10_000;

    private static final int RESERVED_COUNT = 22_000;

    /// Processes begin far from each other.
    private static final AtomicLong RESERVED =
            new AtomicLong(ProcessHandle.current().pid() * 7_919);

    private Ports() {}

    /// Returns free ports for a server that stops and starts. The system gives them to no other
    /// socket meanwhile, and this process not to the next callers.
    public static List<Integer> reserve(int count) {
        return Stream.generate(() -> RESERVED_FIRST + Math.floorMod(RESERVED.getAndIncrement(), RESERVED_COUNT))
                .filter(Ports::canBind)
                .limit(count)
                .toList();
    }

    private static boolean canBind(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns a port on which no process listens now.
    public static int free() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /// Returns different ports on which no process listens now.
    public static List<Integer> free(int count) throws IOException {
        Set<Integer> ports = new HashSet<>();
        while (ports.size() < count) {
            ports.add(free());
        }
        return List.copyOf(ports);
    }

    /// Returns whether a process listens on a port. Opens a connection to find out.
    static boolean isOpen(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException _) {
            return false;
        }
    }
}
