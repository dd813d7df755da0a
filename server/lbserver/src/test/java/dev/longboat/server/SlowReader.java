package dev.longboat.server;

import com.google.protobuf.MessageLite;
import dev.longboat.testkit.HangTimeout;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A client that speaks just enough HTTP/2 to send requests and to decide, byte by byte, how much
/// of the answers may come. The clients of gRPC do not let a test do that. Confined to one thread.
final class SlowReader implements AutoCloseable {
    /// The window of a connection before more is granted.
    static final int CONNECTION_WINDOW = 65_535;

    /// The number that stands for the whole connection in place of a stream.
    static final int CONNECTION = 0;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int TIMEOUT_MS = HangTimeout.MILLIS;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    /// @param window the window of each stream before more is granted
    SlowReader(int port, int window) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        head(6, SETTINGS, 0, CONNECTION);
        out.writeShort(INITIAL_WINDOW_SIZE);
        out.writeInt(window);
    }

    private void head(int bytes, int type, int flags, int stream) throws IOException {
        out.write(ByteBuffer.allocate(9)
                .putInt(bytes << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .array());
    }

    /// @param stream the number of the new stream, which must be odd and higher than all before
    void ask(int stream, MethodDescriptor<?, ?> method, byte[] request) throws IOException {
        begin(stream, method);
        head(5 + request.length, DATA, END_STREAM, stream);
        out.writeByte(0);
        out.writeInt(request.length);
        out.write(request);
    }

    /// Begins a call, and sends no request yet.
    void begin(int stream, MethodDescriptor<?, ?> method) throws IOException {
        begin(stream, method.getFullMethodName());
    }

    /// Begins a call of a method that need not exist.
    void begin(int stream, String method) throws IOException {
        begin(stream, method, "application/grpc");
    }

    /// Begins a request that need not be one of gRPC.
    void begin(int stream, String method, String contentType) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        headers.write(0x83); // :method POST
        headers.write(0x86); // :scheme http
        headers.write(0x01); // :authority
        text(headers, "localhost");
        headers.write(0x04); // :path
        text(headers, "/" + method);
        headers.write(0x0f); // content-type
        headers.write(0x10);
        text(headers, contentType);
        headers.write(0x00);
        text(headers, "te");
        text(headers, "trailers");
        head(headers.size(), HEADERS, END_HEADERS, stream);
        headers.writeTo(out);
    }

    /// Sends requests in one frame, so they must have less than 16 KiB together.
    void send(int stream, List<? extends MessageLite> requests) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(16 << 10);
        requests.forEach(request ->
                frame.put((byte) 0).putInt(request.getSerializedSize()).put(request.toByteArray()));
        head(frame.position(), DATA, 0, stream);
        out.write(frame.array(), 0, frame.position());
    }

    /// Sends a part of a request in a frame of its own.
    void sendPart(int stream, byte[] part) throws IOException {
        sendParts(stream, part, 1);
    }

    /// Sends the same part many times, each in a frame of its own.
    void sendParts(int stream, byte[] part, int count) throws IOException {
        ByteBuffer frames = ByteBuffer.allocate(count * (9 + part.length));
        while (frames.hasRemaining()) {
            frames.putInt(part.length << 8 | DATA).put((byte) 0).putInt(stream).put(part);
        }
        out.write(frames.array());
    }

    /// Sends a frame of a kind that HTTP/2 does not know, and that servers must pass over.
    void sendFiller(int bytes) throws IOException {
        head(bytes, 99, 0, CONNECTION);
        out.write(new byte[bytes]);
    }

    /// Waits until the server has seen everything that was sent, and agrees to its settings.
    ///
    /// @return how many streams it has reset meanwhile
    int catchUp() throws IOException {
        head(Long.BYTES, PING, 0, CONNECTION);
        out.writeLong(0);
        int resets = 0;
        while (true) {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            int type = in.readUnsignedByte();
            int flags = in.readUnsignedByte();
            in.skipNBytes(4L + length);
            if (type == PING && flags == ACK) {
                return resets;
            }
            if (type == SETTINGS && flags != ACK) {
                head(0, SETTINGS, ACK, CONNECTION);
            }
            resets += type == RESET ? 1 : 0;
        }
    }

    private static void text(ByteArrayOutputStream headers, String text) {
        int rest = text.length();
        if (rest >= 0x7f) {
            headers.write(0x7f);
            for (rest -= 0x7f; rest >= 0x80; rest >>= 7) {
                headers.write(rest | 0x80);
            }
        }
        headers.write(rest);
        headers.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Says that a call has no more requests.
    void finish(int stream) throws IOException {
        head(0, DATA, END_STREAM, stream);
    }

    void cancel(int stream) throws IOException {
        head(4, RESET, 0, stream);
        out.writeInt(8); // CANCEL
    }

    void grant(int stream, int bytes) throws IOException {
        head(4, WINDOW_UPDATE, 0, stream);
        out.writeInt(bytes);
    }

    /// Reads this many bytes of answers, from any stream.
    ///
    /// @throws IOException when the server ends a stream or the connection instead
    void read(int bytes) throws IOException {
        int left = bytes;
        while (left > 0) {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            int type = in.readUnsignedByte();
            in.skipNBytes(5 + length);
            if (type == RESET || type == GO_AWAY) {
                throw new IOException("cut off, " + left + " bytes before the end");
            }
            left -= type == DATA ? length : 0;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
