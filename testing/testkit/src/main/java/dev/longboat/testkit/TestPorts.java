package dev.longboat.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/// Ports of the loopback interface for the tests that cannot import the rig. Safe for concurrent
/// use.
///
/// This works like the rig's `Ports`, which gives the reasons, in a range of its own. The rig
/// cannot use this class, because `lbbench` would then need JUnit.
public final class TestPorts {
    private static final int FIRST = 25_000;
    private static final int COUNT = 7_000;
    private static final int BLOCK_PORTS = 100;

    /// Processes begin far from each other, so that a port is not used again soon.
    private static final TestPorts OF_THIS_PROCESS =
            new TestPorts(ProcessHandle.current().pid() * 7_919);

    /// The garbage collector would close a socket that nothing refers to.
    private final List<ServerSocket> claims = new ArrayList<>();

    /// The last port that was looked at, as an offset from the first one.
    private int offset;

    /// Begins with the block of a port. A number outside the range stands for some block.
    TestPorts(long port) {
        offset = Math.floorMod(port - FIRST, COUNT) / BLOCK_PORTS * BLOCK_PORTS - 1;
    }

    /// Returns a port that no other caller gets, in any process, while this process lives.
    public static int free() {
        return OF_THIS_PROCESS.next();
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
}
