package dev.longboat.bench.hostile;

import dev.longboat.bench.hostile.actor.Actor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Opens plain connections until it holds a given number, sends the same bytes on each, and then
/// nothing more. If the server closes a connection, another one is opened in its place. Confined to
/// one thread at a time.
final class RawBytes implements Actor {
    private static final int PAUSE_MILLIS = 50;
    private static final int LOOK_MILLIS = 1;

    private final int port;
    private final int count;
    private final byte[] bytes;
    private final Deque<Socket> held = new ArrayDeque<>();

    RawBytes(int port, int count, byte[] bytes) {
        this.port = port;
        this.count = count;
        this.bytes = bytes.clone();
    }

    @Override
    public void act() throws IOException, InterruptedException {
        if (held.size() < count) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            held.add(socket);
            socket.setSoTimeout(LOOK_MILLIS);
            socket.getOutputStream().write(bytes);
        } else {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            Socket oldest = held.removeFirst();
            if (isOpen(oldest)) {
                held.addLast(oldest);
            } else {
                oldest.close();
            }
        }
    }

    private static boolean isOpen(Socket socket) {
        try {
            return socket.getInputStream().read() >= 0;
        } catch (java.net.SocketTimeoutException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        for (Socket socket : held) {
            try {
                socket.close();
            } catch (IOException _) {
                // The connection was already gone.
            }
        }
    }
}
