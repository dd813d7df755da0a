package dev.longboat.rig;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A line to a port of the loopback interface, which can be recorded and cut. Unlike a [Network] it
/// needs no root, but both ends notice a cut at once. Safe for concurrent use.
public final class Relay implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;

    private final ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int target;
    private volatile boolean isCut;
    private volatile boolean isSilent;
    private volatile OutputStream capture = OutputStream.nullOutputStream();

    private Relay(int target) throws IOException {
        this.target = target;
    }

    /// Opens a line from a free port to this one.
    public static Relay to(int port) throws IOException {
        Relay relay = new Relay(port);
        Thread.ofPlatform().daemon().name("relay").start(relay::accept);
        return relay;
    }

    public String endpoint() {
        return "localhost:" + port();
    }

    public int port() {
        return entrance.getLocalPort();
    }

    /// Returns a stream that gets all bytes of both directions from now on.
    public ByteArrayOutputStream capture() {
        ByteArrayOutputStream captured = new ByteArrayOutputStream();
        capture = captured;
        return captured;
    }

    /// Ends all connections, and every new one until [#heal].
    public void cut() {
        isCut = true;
        sockets.forEach(this::end);
    }

    /// Carries nothing from now on, but ends no connection, as when a cable is pulled.
    public void silence() {
        isSilent = true;
    }

    public void heal() {
        isCut = false;
    }

    private void accept() {
        while (!entrance.isClosed()) {
            try {
                connect(entrance.accept());
            } catch (IOException _) {
                // The line has been closed, or the caller will try again.
            }
        }
    }

    private void connect(Socket near) {
        Socket far = new Socket();
        sockets.add(near);
        sockets.add(far);
        try {
            if (isCut) {
                throw new IOException("the link is cut");
            }
            far.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
            Thread.ofPlatform().daemon().name("relay").start(() -> carry(near, far));
            Thread.ofPlatform().daemon().name("relay").start(() -> carry(far, near));
        } catch (IOException _) {
            end(near);
            end(far);
        }
    }

    private void carry(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            to.setTcpNoDelay(true);
            int count;
            while ((count = from.getInputStream().read(buffer)) >= 0 && !isSilent) {
                capture.write(buffer, 0, count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // One end is gone, so the other one is ended too.
        }
        if (!isSilent) {
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException _) {
            // It carries nothing any more.
        }
    }

    @Override
    public void close() throws IOException {
        entrance.close();
        cut();
    }
}
