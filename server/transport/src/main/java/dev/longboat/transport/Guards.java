package dev.longboat.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.SocketAddress;

/// The handlers that keep a connection from harming others before its API sees it (TR1). Bytes
/// arrive from the top:
///
/// ```
/// socket
///   ExtraReads         a socket is not read beyond its turn; not at the text port
///   Remainders         decoders keep no more than their unfinished frame
///   WaitingHandshake   a handshake waits for its turn
///   TlsHandshakes      its memory is counted
///   TlsAnswers         few of the answers of TLS itself may wait
///   TlsRecords         few records may come without data
/// TLS
///   TlsRecords.Data    sees the data of each record, so it must come before the throttle
///   ReadThrottle       frames of gRPC take turns; the other APIs limit their own reads
/// API
/// ```
///
/// A connection without TLS has only the first two and the last. Immutable; holds no state.
///
/// These are the thresholds of all guards, including those of the APIs. "The budget" is
/// `--call-budget`, and shares of it are for all connections together.
///
/// - Memory of one stream: about 1.25 MiB of unread replies; 6 MiB for an upload; about 1 MiB of
///   events for each range of a watch.
/// - Requests that no call has taken yet, and bytes waiting for a full socket: as much again as the
///   budget; then the connections with the most lose calls (`CANCELLED`) or are closed, even
///   well-behaved ones.
/// - Calls that were just refused or reset: an eighth of the budget; then connections with more
///   than a few get `REFUSED_STREAM` for a moment.
/// - Bytes read from paused connections: an eighth of the budget; then sockets are read 4 KiB at a
///   time.
/// - Reads that wait for a thread: 10,000.
/// - Streams reset by a client: 100,000 in 30 seconds, then its connection is closed.
/// - The error page for a request that is not gRPC: dropped if it cannot be sent at once.
/// - TLS handshakes: 5 seconds each, taking turns with open connections and host by host. Each byte
///   counts as 32. Together they may take as much again as the budget, and one host three quarters
///   of that; from half on, the host with the most loses its oldest.
/// - A TLS connection: is closed on renegotiation, or after more than 64 signature algorithms, a
///   name above 255 bytes, 32 unsent key updates, or about 256 records without data in 10 seconds.
/// - HTTP headers: count against the budget, plus 7 KiB for an HTTP/2 request. The connection is
///   closed if they do not fit, or after 32 continuation lines.
/// - HTTP responses to reads, when the budget is used up: refused above 4 KiB, except for 64 at a
///   time of up to 64 KiB.
final class Guards {
    private static final AttributeKey<String> WHY_CUT_OFF = AttributeKey.valueOf("dev.longboat.why-cut-off");

    private Guards() {}

    /// Gives a connection its guards, before any of its bytes have been passed on. A guard of TLS
    /// stands next to it at first, and later ones push it outwards.
    ///
    /// @param first the handler that gets those bytes from the socket
    /// @param log is told why the connection has failed or was cut off
    static void add(ChannelHandlerContext first, FirstBytes.Protocol protocol, SparseLog log) {
        Channel connection = first.channel();
        explainEnd(connection, log);
        if (protocol == FirstBytes.Protocol.GRPC) {
            ReadThrottle.addTo(first);
        }
        TlsHandshakes.limit(connection);
        TlsAnswers.limit(connection);
        TlsRecords.limit(connection);
        connection.pipeline().addFirst(new Remainders());
        if (protocol != FirstBytes.Protocol.TEXT) { // That API answers a client who has closed its side.
            connection.pipeline().addFirst(new ExtraReads());
        }
    }

    /// Ends a connection from one of its guards, and has the reason logged.
    static void cutOff(ChannelHandlerContext guard, String why) {
        guard.channel().attr(WHY_CUT_OFF).setIfAbsent(why);
        var _ = guard.close();
    }

    /// Tells the log if the connection is cut off or TLS fails, because nobody else here does.
    private static void explainEnd(Channel connection, SparseLog log) {
        SocketAddress client = connection.remoteAddress();
        var _ = connection.closeFuture().addListener(_ -> {
            if (connection.hasAttr(WHY_CUT_OFF)) {
                log.warn("a client at " + client + " was cut off: "
                        + connection.attr(WHY_CUT_OFF).get());
            }
        });
        SslHandler tls = connection.pipeline().get(SslHandler.class);
        if (tls == null) {
            return;
        }
        var _ = tls.handshakeFuture().addListener(handshake -> {
            if (!handshake.isSuccess() && !connection.hasAttr(WHY_CUT_OFF)) {
                log.warn("a client at " + client + " did not finish the TLS handshake (" + handshake.cause()
                        + "): check that it trusts the CA of this server, and calls it by a name that"
                        + " its certificate has");
            }
        });
    }
}
