package dev.longboat.transport;

import dev.longboat.calls.Reply;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;

/// Writes a whole response of gRPC to a stream of HTTP/2: headers, one message and trailers. The
/// library cannot do that in bounded memory, because it sends no byte of a message before it has
/// the last. Confined to the sending thread, whose writes run on the connection's event loop.
record PacedResponse(ChannelHandlerContext context, Http2ConnectionHandler handler, int stream) {
    /// Blocks until the response has left.
    void send(Reply reply) throws IOException {
        try (PacedOutput body = new PacedOutput(context.channel(), chunk -> whileOpen(() -> data(chunk)))) {
            body.write(0); // The message is not compressed.
            new DataOutputStream(body).writeInt(reply.bytes());
            reply.writeTo(body);
            body.finish(() -> whileOpen(() -> headers(new DefaultHttp2Headers().set("grpc-status", "0"), true)));
        }
    }

    /// Ends the response with an error, even after half a message. Blocks until that has left.
    void abort(Status status) throws IOException {
        String message = URLEncoder.encode(Objects.toString(status.getDescription(), ""), StandardCharsets.UTF_8);
        Http2Headers trailers = new DefaultHttp2Headers()
                .setInt("grpc-status", status.getCode().value())
                .set("grpc-message", message.replace("+", "%20"));
        new PacedOutput(context.channel(), this::data).finish(() -> whileOpen(() -> headers(trailers, true)));
    }

    /// Netty takes a write to a stream that has ended for a fault of the whole connection.
    private ChannelFuture whileOpen(Supplier<ChannelFuture> write) {
        Http2Stream open = handler.connection().stream(stream);
        if (open == null || open.isResetSent() || !open.state().localSideOpen()) {
            return context.newFailedFuture(new IOException("the stream has ended"));
        }
        if (!open.isHeadersSent()) {
            var _ = headers(new DefaultHttp2Headers().status("200").set("content-type", "application/grpc"), false);
        }
        ChannelFuture written = write.get();
        handler.flush(context);
        return written;
    }

    private ChannelFuture headers(Http2Headers headers, boolean isLast) {
        return handler.encoder().writeHeaders(context, stream, headers, 0, isLast, context.newPromise());
    }

    private ChannelFuture data(ByteBuf chunk) {
        return handler.encoder().writeData(context, stream, chunk.retain(), 0, false, context.newPromise());
    }
}
