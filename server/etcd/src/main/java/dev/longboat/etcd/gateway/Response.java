package dev.longboat.etcd.gateway;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/// The response to one request: a whole body, or a stream with one chunk for each message, on which
/// some clients rely. It does the framing itself, because Netty's encoder does not tell how much of
/// a long chunk has left. Confined to the event loop of the connection.
final class Response {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    /// The steps in which the bytes that have left are counted.
    private static final int SLICE_BYTES = 64 << 10;

    private final Channel connection;
    private final boolean isHead;

    /// Without chunks, which HTTP/1.0 lacks, a stream ends with its connection.
    private final boolean hasChunks;

    private final CompletableFuture<Boolean> over = new CompletableFuture<>();
    private boolean keepsConnection;
    private boolean isBegun;
    private long bytesLeft;

    Response(Channel connection, HttpRequest request) {
        this.connection = connection;
        this.isHead = request.method().equals(HttpMethod.HEAD);
        this.hasChunks = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
        this.keepsConnection = hasChunks && HttpUtil.isKeepAlive(request);
    }

    /// Completes when the response is over, and tells whether all of it has left.
    CompletableFuture<Boolean> over() {
        return over;
    }

    /// Makes this the last response of its connection.
    void makeLast() {
        keepsConnection = false;
    }

    boolean isLast() {
        return !keepsConnection;
    }

    boolean isBegun() {
        return isBegun;
    }

    /// How many bytes of the body the socket has taken.
    long bytesLeft() {
        return bytesLeft;
    }

    /// Asks a client that waits for it to send its body.
    void invite() {
        var _ = connection.writeAndFlush(ascii("HTTP/1.1 100 Continue\r\n\r\n"));
    }

    /// Sends the whole response.
    void send(HttpResponseStatus status, String type, byte[] body) {
        writeHead(status, type, "Content-Length: " + body.length + "\r\n");
        if (!isHead) {
            writeBody(body);
        }
        end("");
    }

    /// Sends an error as the whole response.
    void send(Status error) {
        send(JsonReplies.http(error), JSON, JsonReplies.error(error));
    }

    /// Begins a stream, unless it has begun. It asks nginx to pass each message on at once.
    void beginStream(HttpResponseStatus status) {
        if (!isBegun) {
            writeHead(status, JSON, "X-Accel-Buffering: no\r\n" + (hasChunks ? "Transfer-Encoding: chunked\r\n" : ""));
        }
    }

    /// Sends one message of a stream at once.
    ChannelFuture sendChunk(byte[] message) {
        var _ = connection.write(ascii(hasChunks ? Integer.toHexString(message.length) + "\r\n" : ""));
        writeBody(message);
        return connection.writeAndFlush(ascii(hasChunks ? "\r\n" : ""));
    }

    void endStream() {
        end(hasChunks ? "0\r\n\r\n" : "");
    }

    private void writeHead(HttpResponseStatus status, String type, String framing) {
        isBegun = true;
        var _ = connection.write(ascii("HTTP/1.1 " + status + "\r\nContent-Type: " + type
                + "\r\nX-Content-Type-Options: nosniff\r\n" + framing
                + (keepsConnection ? "" : "Connection: close\r\n") + "\r\n"));
    }

    private void writeBody(byte[] body) {
        for (int from = 0; from < body.length; from += SLICE_BYTES) {
            int bytes = Math.min(SLICE_BYTES, body.length - from);
            var _ = connection.write(Unpooled.wrappedBuffer(body, from, bytes)).addListener(_ -> bytesLeft += bytes);
        }
    }

    private void end(String last) {
        var _ = connection.writeAndFlush(ascii(last)).addListener(sent -> over.complete(sent.isSuccess()));
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
