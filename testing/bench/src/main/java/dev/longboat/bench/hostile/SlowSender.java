package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.Actor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collections;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Sends a speech on a plain connection, ten pieces a second, and never reads. When the speech or
/// the connection has ended, it begins again on a new connection. Confined to one thread at a time.
final class SlowSender implements Actor {
    private static final int PAUSE_MILLIS = 100;

    /// The socket takes so little that it is soon full.
    private static final int RECEIVED_BYTES_MAX = 4 << 10;

    private final InetSocketAddress server;
    private final Supplier<Stream<byte[]>> speech;
    private Socket socket = new Socket();
    private Iterator<byte[]> rest = Collections.emptyIterator();

    SlowSender(int port, Supplier<Stream<byte[]>> speech) {
        this.server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        this.speech = speech;
    }

    @Override
    public void act() throws InterruptedException {
        try {
            if (!rest.hasNext()) {
                beginAgain();
            }
            socket.getOutputStream().write(rest.next());
        } catch (IOException _) {
            close(); // The server has cut this client off.
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    private void beginAgain() throws IOException {
        close();
        socket = new Socket();
        socket.setReceiveBufferSize(RECEIVED_BYTES_MAX);
        socket.connect(server);
        rest = speech.get().iterator();
    }

    @Override
    public void close() {
        rest = Collections.emptyIterator();
        try {
            socket.close();
        } catch (IOException _) {
            // The connection was already gone.
        }
    }
}
