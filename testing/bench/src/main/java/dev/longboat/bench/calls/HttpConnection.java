package dev.longboat.bench.calls;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// One connection of HTTP/1.1 that is kept alive. The JDK's clients take more processor time for a
/// call than the servers do, and would hide how those differ. Confined to one thread at a time.
final class HttpConnection implements Closeable {
    private final Socket socket;
    private final DataInputStream input;

    HttpConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) Input.WAIT_MAX.toMillis());
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /// Makes a call whose texts are ASCII, and returns the body of the reply.
    ///
    /// @throws IOException unless the status is 200
    String call(String method, String target, String body) throws IOException {
        int length = begin(method, target, body);
        if (length >= 0) {
            return text(length);
        }
        StringBuilder all = new StringBuilder();
        for (String chunk = chunk(); !chunk.isEmpty(); chunk = chunk()) {
            all.append(chunk);
        }
        return all.toString();
    }

    /// Makes a call, and reads the head of the reply.
    ///
    /// @return the length of the body; -1 if it comes in chunks
    int begin(String method, String target, String body) throws IOException {
        socket.getOutputStream()
                .write((method + " " + target + " HTTP/1.1\r\nHost: localhost:" + socket.getPort()
                                + "\r\nX-Longboat: 1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.ISO_8859_1));
        String status = line();
        int length = -1;
        for (String header = line(); !header.isEmpty(); header = line()) {
            if (header.regionMatches(true, 0, "content-length:", 0, 15)) {
                length = Integer.parseInt(header.substring(15).strip());
            }
        }
        if (!status.startsWith("HTTP/1.1 200")) {
            throw new IOException(method + " " + target + ": " + status + " " + (length < 0 ? chunk() : text(length)));
        }
        return length;
    }

    /// Returns the next chunk of a body; empty at its end.
    String chunk() throws IOException {
        String chunk = text(Integer.parseInt(line(), 16));
        line();
        return chunk;
    }

    private String text(int length) throws IOException {
        return new String(input.readNBytes(length), StandardCharsets.ISO_8859_1);
    }

    @SuppressWarnings("deprecation") // It takes bytes for characters, which is right for a head.
    private String line() throws IOException {
        return Objects.requireNonNull(input.readLine(), "the server has closed the connection");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
