package dev.longboat.server.listen;

import dev.longboat.classic.TextService;
import dev.longboat.server.tls.Tls;
import dev.longboat.transport.ConnectionSlots;
import dev.longboat.transport.FirstBytes;
import dev.longboat.transport.SparseLog;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Prepares each connection of the text protocol: TLS if there is any, then the service. Closes
/// those for which there is no place. Safe for concurrent use.
final class TextEntrance extends ChannelInitializer<Channel> {
    private static final int HANDSHAKE_SECONDS = 5;

    private final TextService service;
    private final ConnectionSlots slots;
    private final SparseLog log = new SparseLog();
    private final Optional<Tls> tls;
    private final Optional<SslContext> encryption;

    TextEntrance(TextService service, ConnectionSlots slots, Optional<Tls> tls) throws IOException {
        this.service = service;
        this.slots = slots;
        this.tls = tls;
        this.encryption = tls.isPresent() ? Optional.of(tls.get().forText()) : Optional.empty();
    }

    @Override
    protected void initChannel(Channel connection) {
        Optional<String> full = slots.take(connection);
        if (full.isPresent()) {
            log.warn("a client at " + connection.remoteAddress() + " was rejected: " + full.get());
            var _ = connection.close();
            return;
        }
        connection.pipeline().addLast(new FirstBytes(tls.isPresent(), FirstBytes.Protocol.TEXT, log));
        if (tls.isPresent() && encryption.isPresent()) {
            SslHandler handler = encryption.get().newHandler(connection.alloc());
            handler.setHandshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS);
            connection.pipeline().addLast(handler, certifying(tls.get(), handler));
        }
        connection.pipeline().addLast(service);
    }

    /// Returns a handler that notes which user the certificate of the client names, and closes the
    /// connection if there is no handshake.
    private static ChannelHandler certifying(Tls tls, SslHandler handler) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                if (event instanceof SslHandshakeCompletionEvent handshake) {
                    if (handshake.isSuccess()) {
                        tls.user(handler.engine().getSession())
                                .ifPresent(user -> ctx.channel()
                                        .attr(TextService.CERTIFIED_USER)
                                        .set(user));
                    } else {
                        var _ = ctx.close();
                    }
                }
                ctx.fireUserEventTriggered(event);
            }
        };
    }
}
