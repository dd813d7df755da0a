package dev.longboat.bench.hostile;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the bytes of HTTP/2 connections, for clients that do what no library would. Immutable;
/// holds no state.
///
///     0        3      4       5          9
///     +--------+------+-------+----------+---------+
///     | length | type | flags | stream   | payload |
///     +--------+------+-------+----------+---------+
final class Http2 {
    private static final byte DATA = 0;
    private static final byte HEADERS = 1;
    private static final byte RST_STREAM = 3;
    private static final byte SETTINGS = 4;
    private static final byte WINDOW_UPDATE = 8;

    private static final byte NO_FLAGS = 0;
    private static final byte END_STREAM = 1;
    private static final byte ACK = 1;
    private static final byte END_HEADERS = 4;

    private static final int CONNECTION = 0;
    private static final int CANCEL = 8;
    private static final byte INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW_BYTES = 1 << 30;
    private static final int PAYLOAD_BYTES_MAX = 16 << 10;
    private static final int MESSAGE_BYTES_ANNOUNCED = 8_000_000;

    private Http2() {}

    /// Returns the bytes with which every client begins.
    static byte[] hello() {
        return join(ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), frame(SETTINGS, NO_FLAGS, CONNECTION));
    }

    /// Returns the beginning of a set whose message is announced as 8 MB long. Only `sent` bytes of
    /// that message follow.
    static byte[] lyingCall(int sent) {
        return join(hello(), call(1, "Set"), message(1, MESSAGE_BYTES_ANNOUNCED, new byte[sent]));
    }

    /// Returns the pieces of a connection that begins all its sets at once. Then it sends the
    /// request of one after the other, and resets each in place of ending it.
    static Stream<byte[]> resetSets(int count, byte[] request) {
        byte[] calls = join(streams(count).mapToObj(id -> call(id, "Set")).toArray(byte[][]::new));
        return Stream.concat(
                Stream.of(eagerHello(), calls),
                streams(count)
                        .mapToObj(id -> join(
                                message(id, request.length, request),
                                frame(RST_STREAM, NO_FLAGS, id, number(CANCEL)))));
    }

    /// Returns the pieces of a connection that makes gets with a deadline of 300 ms.
    static Stream<byte[]> hastyGets(int count, byte[] request) {
        return Stream.concat(
                Stream.of(eagerHello()),
                streams(count)
                        .mapToObj(id -> join(
                                call(id, "Get", header("grpc-timeout", "300m")),
                                message(id, request.length, request),
                                frame(DATA, END_STREAM, id))));
    }

    /// Returns a hello that lets the server send so much that only a full socket stops it.
    private static byte[] eagerHello() {
        return join(
                hello(),
                frame(SETTINGS, ACK, CONNECTION),
                frame(SETTINGS, NO_FLAGS, CONNECTION, new byte[] {0, INITIAL_WINDOW_SIZE}, number(WINDOW_BYTES)),
                frame(WINDOW_UPDATE, NO_FLAGS, CONNECTION, number(WINDOW_BYTES)));
    }

    /// Returns the numbers of a client's first streams.
    private static IntStream streams(int count) {
        return IntStream.range(0, count).map(i -> 2 * i + 1);
    }

    /// Returns the frame that begins a call of Longboat's own interface.
    private static byte[] call(int stream, String method, byte[]... moreHeaders) {
        return frame(
                HEADERS,
                END_HEADERS,
                stream,
                header(":method", "POST"),
                header(":scheme", "http"),
                header(":path", "/longboat.v1.Longboat/" + method),
                header(":authority", "x"),
                header("content-type", "application/grpc"),
                header("te", "trailers"),
                join(moreHeaders));
    }

    /// Returns the frames of a message of gRPC.
    private static byte[] message(int stream, int bytesAnnounced, byte[] sent) {
        byte[] all = join(new byte[] {NO_FLAGS}, number(bytesAnnounced), sent);
        return join(IntStream.iterate(0, from -> from < all.length, from -> from + PAYLOAD_BYTES_MAX)
                .mapToObj(from -> Arrays.copyOfRange(all, from, Math.min(all.length, from + PAYLOAD_BYTES_MAX)))
                .map(part -> frame(DATA, NO_FLAGS, stream, part))
                .toArray(byte[][]::new));
    }

    private static byte[] frame(byte type, byte flags, int stream, byte[]... parts) {
        byte[] payload = join(parts);
        return join(number((payload.length << Byte.SIZE) + type), new byte[] {flags}, number(stream), payload);
    }

    /// Returns a header field with a literal name, which the receiver does not add to its table.
    private static byte[] header(String name, String value) {
        return ascii("\0" + (char) name.length() + name + (char) value.length() + value);
    }

    private static byte[] number(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
