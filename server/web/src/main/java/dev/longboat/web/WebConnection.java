package dev.longboat.web;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Origin;
import dev.longboat.calls.ConnectionBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import reactor.netty.Connection;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServerRequest;

/// A connection of a visitor. It ends if the head of a request does not arrive in time. With
/// HTTP/2, whose frames come at any moment, this holds for the first request only.
///
/// Confined to the event loop of the connection, except that anybody may use the connection's
/// budget and the turns.
final class WebConnection extends ChannelInboundHandlerAdapter {
    private static final AttributeKey<WebConnection> KEY = AttributeKey.valueOf("dev.longboat.web-connection");
    private static final int STREAMS_WITHOUT_ROOM_MAX = 4;

    private final Channel channel;
    private final ConnectionBudget budget;
    private final Arrivals arrivals;
    private final HeaderBlock headerBlock;
    private final FoldedLines folded = new FoldedLines();
    private final Turns reading;
    private final Turns longWork;
    private final Turns reverts;
    private final WebTimes times;

    /// Whether a request is being answered, so that what arrives is not a new head.
    private boolean isServed;

    /// Whether the connection is ending for what it has sent. TLS may put off its end for a while.
    private boolean isCutOff;

    private int streamsWithoutRoom;

    /// Closes the connection when the head has not arrived in time; null if none is arriving.
    private @Nullable Future<?> end;

    private WebConnection(Channel channel, ConnectionBudget budget, WebThreads threads, WebTimes times) {
        this.channel = channel;
        this.budget = budget;
        this.arrivals = new Arrivals(budget);
        this.headerBlock = new HeaderBlock(budget);
        this.reading = new Turns(threads.reading(), budget);
        this.longWork = new Turns(threads.longWork(), budget);
        this.reverts = new Turns(threads.reverts(), budget);
        this.times = times;
    }

    /// Adds this handler to a connection. Call it after the other handlers have been added.
    ///
    /// @param budget is closed with the connection
    /// @param threads the threads on which its requests take turns with those of other connections
    static void follow(Channel channel, ConnectionBudget budget, WebThreads threads, WebTimes times) {
        WebConnection connection = new WebConnection(channel, budget, threads, times);
        channel.attr(KEY).set(connection);
        var _ = channel.closeFuture().addListener(_ -> {
            connection.awaitNoHead();
            budget.close();
        });
        if (channel.pipeline().get(NettyPipeline.SslHandler) == null) {
            channel.pipeline().addFirst(connection);
        } else {
            channel.pipeline().addAfter(NettyPipeline.SslHandler, KEY.name(), connection);
        }
    }

    /// Returns the connection of a request.
    ///
    /// @param stream the connection itself, or one of its streams with HTTP/2
    static WebConnection of(Channel stream) {
        Channel parent = stream.parent();
        return (parent instanceof ServerChannel ? stream : parent).attr(KEY).get();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        boolean beginsHttp2 = event instanceof SslHandshakeCompletionEvent
                && speaksHttp2()
                && ctx.pipeline().get(Outbox.class) == null;
        if (beginsHttp2) {
            ctx.pipeline().addBefore(ctx.name(), null, new Outbox(budget, times.unread()));
        }
        ctx.fireUserEventTriggered(event); // Reactor Netty adds the handler of HTTP/2 now.
        if (beginsHttp2) {
            NewHeads.follow(ctx.pipeline(), budget);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        if (!isServed && end == null && channel.isOpen()) {
            end = closeAfter(times.arrival());
        }
        ByteBuf raw = (ByteBuf) bytes;
        try {
            while (raw.isReadable() && channel.isOpen() && !isCutOff) {
                decodeSlice(ctx, raw);
            }
        } finally {
            raw.release();
        }
    }

    /// Has the next bytes of a read decoded. Lines of HTTP/1.1 can take thirty times their length,
    /// so the room is looked at before all of them are made.
    private void decodeSlice(ChannelHandlerContext ctx, ByteBuf raw) {
        boolean isHttp2 = speaksHttp2();
        int length = isHttp2 ? raw.readableBytes() : sliceBytes(raw);
        ByteBuf slice = raw.readRetainedSlice(length);
        boolean hasRoom = !isHttp2 || headerBlock.add(slice);
        if (!arrivals.add(slice, () -> ctx.fireChannelRead(slice)) || !hasRoom || folded.areTooMany()) {
            isCutOff = true;
            var _ = channel.close();
        }
    }

    private int sliceBytes(ByteBuf raw) {
        folded.follow(channel.pipeline());
        return folded.countSlice(raw, arrivals.sliceBytes(raw));
    }

    /// Gives back what has arrived. The decoders of a closed connection keep it until now, when the
    /// event loop has read all its other connections.
    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        arrivals.end();
        headerBlock.end();
    }

    private boolean speaksHttp2() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls != null && ApplicationProtocolNames.HTTP_2.equals(tls.applicationProtocol());
    }

    /// Notes that the head of a request is complete.
    ///
    /// @param heapBytes what it takes, which its request counts from now on
    void headCame(Channel stream, long heapBytes) {
        if (stream.equals(channel)) {
            arrivals.passOn(heapBytes);
        } else {
            arrivals.end();
        }
        isServed = true;
        awaitNoHead();
    }

    /// Cancels the timer for a head, which would keep a closed connection in memory.
    private void awaitNoHead() {
        if (end != null) {
            end.cancel(false);
            end = null;
        }
    }

    /// Notes that a part of a body has reached its request.
    void partCame(ByteBuf part) {
        arrivals.passOn(Arrivals.heapBytes(part));
    }

    /// Notes that a request has been answered.
    void answered(Channel stream) {
        isServed = !stream.equals(channel);
    }

    /// About how many bytes of memory a request takes without its body. The only request of
    /// HTTP/1.1 needs no stream of its own.
    long requestBytes(Channel stream, HttpServerRequest head) {
        return Arrivals.requestBytes(head) + streamBytes(stream);
    }

    private int streamBytes(Channel stream) {
        return stream.equals(channel) ? 0 : NewHeads.STREAM_BYTES;
    }

    /// Whether a head for which there is no room may stay until it has been answered, so that its
    /// sender learns why. A few short ones may.
    boolean tryKeepWithoutRoom(Channel stream, long headBytes) {
        boolean isLong = headBytes > Arrivals.USUAL_HEAD_BYTES + streamBytes(stream);
        if (isLong || streamsWithoutRoom == STREAMS_WITHOUT_ROOM_MAX) {
            return false;
        }
        if (!stream.equals(channel)) {
            streamsWithoutRoom++;
            var _ = stream.closeFuture().addListener(_ -> streamsWithoutRoom--);
        }
        return true;
    }

    /// Ends a request for whose head there is no room. With HTTP/2, [NewHeads] counts that head.
    void cutOff(Channel stream, long headBytes) {
        if (stream.equals(channel)) {
            isCutOff = true;
            arrivals.keep(headBytes);
        }
        var _ = stream.close();
    }

    /// Counts a head until the end of its answer has left and the event loop has read all its
    /// connections, because Reactor Netty keeps it so long. If the client does not take the answer
    /// in time, the connection ends.
    void awaitDeparture(Connection exchange, long headBytes) {
        Future<?> cutOff = closeAfter(times.unread());
        budget.take(headBytes);
        var _ = exchange.onTerminate()
                .onErrorComplete()
                .doFinally(_ -> {
                    cutOff.cancel(false);
                    channel.eventLoop().execute(() -> budget.give(headBytes));
                })
                .subscribe();
    }

    private Future<?> closeAfter(Duration time) {
        Runnable closing = () -> {
            var _ = channel.close();
        };
        return channel.eventLoop().schedule(closing, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    ConnectionBudget connectionBudget() {
        return budget;
    }

    /// Returns who has sent a request.
    ///
    /// @param store finds the store as they may use it
    Visitor visitor(Head head, Supplier<GuardedStore> store) {
        Origin origin = Origin.of(channel.remoteAddress());
        LoginCookie cookie = LoginCookie.of(head, encryption().isPresent());
        return new Visitor(store.get(), store, origin, cookie, budget, reading, longWork, reverts);
    }

    /// Returns how the connection is encrypted; empty if it is not.
    Optional<SSLSession> encryption() {
        return Optional.ofNullable(channel.pipeline().get(SslHandler.class))
                .map(handler -> handler.engine().getSession());
    }
}
