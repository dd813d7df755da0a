package dev.longboat.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Queue;

/// Passes the bytes of a handshake on to TLS when it is their turn, and reads nothing meanwhile. A
/// greeting (`ClientHello`) costs a stranger nothing and the server up to a tenth of a second. This
/// handler stands between the socket and TLS until the handshake is done. Confined to the event
/// loop of the connection.
final class WaitingHandshake extends ChannelDuplexHandler {
    private final HandshakeTurns turns;
    private final String machine;
    private final Queue<ByteBuf> waiting = new ArrayDeque<>(1);
    private Runnable step = () -> {};

    /// Whether auto-read was on before the wait.
    private boolean wasAutoRead;

    /// What the [ReadSizes] have counted of the buffers that wait.
    private long keptBytes;

    /// @param turns those of the event loop of the connection
    /// @param machine that of the client
    WaitingHandshake(HandshakeTurns turns, String machine) {
        this.turns = turns;
        this.machine = machine;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf came = (ByteBuf) message;
        waiting.add(came);
        countKept(context, keptBytes + came.capacity());
        if (waiting.size() == 1) {
            wasAutoRead = context.channel().config().isAutoRead();
            context.channel().config().setAutoRead(false);
            step = () -> pass(context);
            turns.add(machine, step);
        }
    }

    private void pass(ChannelHandlerContext context) {
        countKept(context, 0);
        ByteBuf[] came = waiting.toArray(ByteBuf[]::new);
        waiting.clear();
        context.channel().config().setAutoRead(wasAutoRead); // First, because a brake may turn it off.
        for (ByteBuf bytes : came) {
            context.fireChannelRead(bytes);
        }
        context.fireChannelReadComplete();
        Remainders.trim(context.channel());
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls != null && tls.handshakeFuture().isSuccess() && !context.isRemoved()) {
            context.pipeline().remove(this);
        }
    }

    private void countKept(ChannelHandlerContext context, long bytes) {
        if (context.channel().config().getRecvByteBufAllocator() instanceof ReadSizes sizes) {
            sizes.count(bytes - keptBytes);
        }
        keptBytes = bytes;
    }

    /// Ignores a demand for more while bytes wait. TLS makes one after every read of a handshake.
    @Override
    public void read(ChannelHandlerContext context) {
        if (waiting.isEmpty()) {
            context.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        turns.remove(machine, step);
        waiting.forEach(ByteBuf::release);
        waiting.clear();
        countKept(context, 0);
        context.fireChannelInactive();
    }
}
