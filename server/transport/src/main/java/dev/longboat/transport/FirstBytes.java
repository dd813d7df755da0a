package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;

/// Looks at the first bytes of a connection, and then leaves it to its [Guards]. A client that
/// speaks TLS on a port without it, or the reverse, is told so as far as it can understand, and its
/// connection ends. Confined to the event loop of the connection.
public final class FirstBytes extends ChannelInboundHandlerAdapter {
    private static final int TLS_HANDSHAKE = 0x16;

    /// A fatal alert of TLS: the protocol version is not supported.
    private static final byte[] TLS_ALERT = {0x15, 3, 3, 0, 2, 2, 70};

    private static final int FAREWELL_MS = 1_000;
    private static final String SPEAKS_TLS = "this port speaks TLS";

    private final boolean encrypted;
    private final Protocol protocol;
    private final SparseLog log;

    /// What a port speaks inside of TLS or without it.
    public enum Protocol {
        GRPC,
        HTTP,
        TEXT
    }

    /// @param encrypted whether the port speaks TLS
    public FirstBytes(boolean encrypted, Protocol protocol, SparseLog log) {
        this.encrypted = encrypted;
        this.protocol = protocol;
        this.log = log;
    }

    /// By now the server of the connection has chosen its allocator.
    @Override
    public void channelRegistered(ChannelHandlerContext ctx) {
        LoggingAllocator.addTo(ctx.channel(), log);
        ctx.fireChannelRegistered();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf came = (ByteBuf) message;
        if (!came.isReadable()) {
            ctx.fireChannelRead(message);
            return;
        }
        byte first = came.getByte(came.readerIndex());
        if ((first == TLS_HANDSHAKE) == encrypted) {
            Guards.add(ctx, protocol, log);
            ctx.pipeline().remove(this);
            ctx.fireChannelRead(message);
            return;
        }
        came.release();
        SocketAddress port = ctx.channel().localAddress();
        String problem = encrypted
                ? "without TLS, and " + port + " needs it: configure the client to use TLS"
                : "TLS, and " + port
                        + " has none: configure the client to use plaintext, or start the server with --secure";
        log.warn("a client at " + ctx.channel().remoteAddress() + " speaks " + problem);
        GracefulClose gracefulClose = new GracefulClose();
        ctx.pipeline().addFirst(gracefulClose);
        ctx.pipeline().remove(this);
        gracefulClose.say(words(first), FAREWELL_MS);
    }

    private ByteBuf words(byte first) {
        if (!encrypted) {
            return Unpooled.wrappedBuffer(TLS_ALERT);
        }
        return switch (protocol) {
            case GRPC ->
                first == 'P' // HTTP/2 begins with "PRI".
                        ? GracefulClose.goAway(
                                GracefulClose.Reason.NOT_ENCRYPTED, SPEAKS_TLS + ", and the client does not")
                        : badRequest(SPEAKS_TLS);
            case HTTP -> badRequest(SPEAKS_TLS + ": open it with https://");
            case TEXT -> ascii("ERROR " + SPEAKS_TLS + "\n");
        };
    }

    private static ByteBuf badRequest(String why) {
        return ascii("HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n" + why + "\n");
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
