package dev.longboat.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;

/// Passes the bytes of a handshake on to TLS when it is their turn among the [Handshakes], and
/// reads nothing meanwhile. A greeting costs a stranger nothing and the server up to a tenth of a
/// second. This handler stands between the socket and TLS until the handshake is done. Confined to
/// the event loop of the connection.
final class Handshake extends ChannelDuplexHandler {
    private final Function<EventExecutor, Handshakes> ofLoop;
    private final String machine;
    private final Queue<ByteBuf> waiting = new ArrayDeque<>(1);
    private Runnable step = () -> {};

    /// What the [ReadSizes] have counted of the buffers that wait.
    private long keptBytes;

    /// @param ofLoop finds the handshakes of an event loop
    /// @param machine from which the connection comes
    Handshake(Function<EventExecutor, Handshakes> ofLoop, String machine) {
        this.ofLoop = ofLoop;
        this.machine = machine;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf came = (ByteBuf) message;
        waiting.add(came);
        countKept(context, keptBytes + came.capacity());
        if (waiting.size() == 1) {
            context.channel().config().setAutoRead(false);
            step = () -> pass(context);
            ofLoop.apply(context.executor()).add(machine, step);
        }
    }

    private void pass(ChannelHandlerContext context) {
        countKept(context, 0);
        ByteBuf[] came = waiting.toArray(ByteBuf[]::new);
        waiting.clear();
        context.channel().config().setAutoRead(true);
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
        ofLoop.apply(context.executor()).remove(machine, step);
        waiting.forEach(ByteBuf::release);
        waiting.clear();
        countKept(context, 0);
        context.fireChannelInactive();
    }
}
