package dev.longboat.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.access.Origin;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.EventExecutor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIServerName;

/// Limits the time and the memory of the handshakes of TLS that are under way on all ports. Each
/// waits for its turn on its event loop. TLS makes objects of each entry in the lists that a client
/// sends, and keeps them until the handshake is over.
///
/// From half of the limit on, the oldest handshakes are ended, because honest ones take only a
/// moment. Their memory is free only when their event loop has read all its connections. If the
/// whole limit is reached meanwhile, whoever sends more is ended unread. Safe for concurrent use.
final class TlsHandshakes {
    /// How many bytes of memory each byte of a handshake may take.
    static final int HEAP_SHARE = 32;

    /// A client that names more kinds of signatures repeats them.
    private static final int SIGNATURES_MAX = 64;

    /// The longest name of a host.
    private static final int NAME_BYTES_MAX = 255;

    private static final AttributeKey<TlsHandshakes> KEY = AttributeKey.valueOf("dev.longboat.tls-handshakes");

    private final long bytesMax;
    private final Map<EventExecutor, HandshakeTurns> turns = new ConcurrentHashMap<>();

    /// The bytes of each handshake that goes on, the oldest first.
    @GuardedBy("this")
    private final SequencedMap<Counter, Long> going = new LinkedHashMap<>();

    @GuardedBy("this")
    private long goingBytes;

    /// The bytes of all handshakes, with those that were ended and are still in memory.
    @GuardedBy("this")
    private long heldBytes;

    TlsHandshakes(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Notes that the handshake of a new connection belongs to these.
    void expect(Channel connection) {
        connection.attr(KEY).set(this);
    }

    /// Limits the handshake of a connection that is expected, if it has TLS. Call it before TLS has
    /// read anything.
    static void limit(Channel connection) {
        ChannelHandlerContext tls = connection.pipeline().context(SslHandler.class);
        TlsHandshakes all = connection.attr(KEY).get();
        if (tls != null && all != null) {
            HandshakeTurns ofLoop = all.turns.computeIfAbsent(connection.eventLoop(), HandshakeTurns::new);
            String machine = Origin.of(connection.remoteAddress()).machine();
            connection.pipeline().addBefore(tls.name(), null, new WaitingHandshake(ofLoop, machine));
            connection.pipeline().addBefore(tls.name(), null, all.new Counter(connection, (SslHandler) tls.handler()));
        }
    }

    private synchronized boolean tryTake(Counter handshake, long bytes) {
        if (heldBytes + bytes > bytesMax) {
            return false;
        }
        heldBytes += bytes;
        goingBytes += bytes;
        going.merge(handshake, bytes, Long::sum);
        return true;
    }

    /// Returns the next handshake that must end; empty if all may go on.
    private synchronized Optional<Counter> takeOutOldest() {
        if (goingBytes <= bytesMax / 2) {
            return Optional.empty();
        }
        Counter oldest = going.firstEntry().getKey();
        give(oldest, 0);
        return Optional.of(oldest);
    }

    /// Notes that a handshake does not go on, and that so many of its bytes are free.
    private synchronized void give(Counter handshake, long bytes) {
        goingBytes -= going.getOrDefault(handshake, 0L);
        going.remove(handshake);
        heldBytes -= bytes;
    }

    private static boolean hasLongLists(ExtendedSSLSession session) {
        List<SNIServerName> names = session.getRequestedServerNames();
        return session.getPeerSupportedSignatureAlgorithms().length > SIGNATURES_MAX
                || names.size() > 1
                || names.stream().anyMatch(name -> name.getEncoded().length > NAME_BYTES_MAX);
    }

    /// Stands between the socket and TLS until the handshake is over. Confined to the event loop of
    /// the connection, except for [#end()].
    private final class Counter extends ChannelInboundHandlerAdapter {
        private final Channel connection;
        private final SslHandler tls;
        private long takenBytes;

        Counter(Channel connection, SslHandler tls) {
            this.connection = connection;
            this.tls = tls;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf came = (ByteBuf) message;
            long bytes = (long) HEAP_SHARE * came.readableBytes();
            if (!tryTake(this, bytes)) {
                came.release();
                var _ = context.close();
                return;
            }
            takenBytes += bytes;
            context.fireChannelRead(came);
            if (tls.handshakeFuture().isSuccess() && !context.isRemoved()) {
                leave(context);
            }
            for (Optional<Counter> oldest = takeOutOldest(); oldest.isPresent(); oldest = takeOutOldest()) {
                oldest.get().end();
            }
        }

        /// Counts no more, unless the session would keep long lists for as long as the connection.
        private void leave(ChannelHandlerContext context) {
            if (tls.engine().getSession() instanceof ExtendedSSLSession session && hasLongLists(session)) {
                session.invalidate();
                var _ = context.close();
            } else {
                context.pipeline().remove(this);
            }
        }

        /// Closes the socket itself, because TLS would wait to say goodbye. A handshake that has
        /// succeeded meanwhile is left alone.
        private void end() {
            connection.eventLoop().execute(() -> {
                ChannelHandlerContext context = connection.pipeline().context(this);
                if (context != null) {
                    var _ = context.close();
                }
            });
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            give(this, takenBytes);
        }
    }
}
