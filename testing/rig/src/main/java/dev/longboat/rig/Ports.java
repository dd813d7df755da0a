package dev.longboat.rig;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Ports of the loopback interface that stay free until a server takes them, and while it restarts.
/// Safe for concurrent use.
///
/// They lie below 32768, where Linux gives out none by itself. A process claims a block of them by
/// listening on the block's first port until it ends, and gives out each of the others once. Unlike
/// a lock on a file, that claim needs no directory that all users share.
public final class Ports {
    /// Chromium bars the port 10080, and Kubernetes has some from 10248 on. The testkit's range
    /// lies above this one.
    private static final int FIRST = 11_000;

    private static final int COUNT = 14_000;
    private static final int BLOCK_PORTS = 100;

    /// Processes begin far from each other, so that a port is not used again soon.
    private static final Ports OF_THIS_PROCESS =
            new Ports(ProcessHandle.current().pid() * 7_919);

    /// The garbage collector would close a socket that nothing refers to.
    private final List<ServerSocket> claims = new ArrayList<>();

    /// The last port that was looked at, as an offset from the first one.
    private int offset;

    /// Begins with the block of a port. A number outside the range stands for some block.
    Ports(long port) {
        offset = Math.floorMod(port - FIRST, COUNT) / BLOCK_PORTS * BLOCK_PORTS - 1;
    }

    /// Returns ports that no other caller gets, in any process, while this process lives.
    public static List<Integer> reserve(int count) {
        return Stream.generate(OF_THIS_PROCESS::next).limit(count).toList();
    }

    /// Reserves one port.
    public static int free() throws IOException {
        return reserve(1).getFirst();
    }

    /// Does the same as [#reserve].
    public static List<Integer> free(int count) throws IOException {
        return reserve(count);
    }

    synchronized int next() {
        for (int tries = 0; tries < COUNT; tries++) {
            offset = (offset + 1) % COUNT;
            boolean beginsBlock = offset % BLOCK_PORTS == 0;
            try {
                ServerSocket socket = new ServerSocket(FIRST + offset, 1, InetAddress.getLoopbackAddress());
                if (!beginsBlock) {
                    socket.close();
                    return FIRST + offset;
                }
                claims.add(socket);
            } catch (IOException _) {
                offset += beginsBlock ? BLOCK_PORTS - 1 : 0;
            }
        }
        throw new IllegalStateException("no port from %d to %d is free; this process has %d blocks of them"
                .formatted(FIRST, FIRST + COUNT - 1, claims.size()));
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
