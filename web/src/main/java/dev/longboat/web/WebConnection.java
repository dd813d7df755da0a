package dev.longboat.web;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Origin;
import dev.longboat.grpc.Account;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import reactor.netty.NettyPipeline;

/// A connection of a visitor. It ends if the head of a request does not arrive in time. With
/// HTTP/2, whose frames come at any moment, this holds for the first request only.
///
/// Confined to the event loop of the connection, except that anybody may use the account and the
/// turns.
final class WebConnection extends ChannelInboundHandlerAdapter {
    private static final AttributeKey<WebConnection> KEY = AttributeKey.valueOf("dev.longboat.web-connection");

    private final Channel channel;
    private final Account account;
    private final Arrivals arrivals;
    private final Turns reading;
    private final Turns longWork;
    private final Turns reverts;
    private final Duration headMax;

    /// Whether a request is being answered, so that what arrives is not a new head.
    private boolean isServed;

    /// Closes the connection when the head has not arrived in time; null if none is arriving.
    private @Nullable Future<?> end;

    private WebConnection(Channel channel, Account account, WebThreads threads, Duration headMax) {
        this.channel = channel;
        this.account = account;
        this.arrivals = new Arrivals(account);
        this.reading = new Turns(threads.reading(), account);
        this.longWork = new Turns(threads.longWork(), account);
        this.reverts = new Turns(threads.reverts(), account);
        this.headMax = headMax;
    }

    /// Adds this handler to a connection. Call it after the other handlers have been added.
    ///
    /// @param account is closed with the connection
    /// @param threads the threads on which its requests take turns with those of other connections
    static void follow(Channel channel, Account account, WebThreads threads, Duration headMax) {
        WebConnection connection = new WebConnection(channel, account, threads, headMax);
        channel.attr(KEY).set(connection);
        var _ = channel.closeFuture().addListener(_ -> {
            connection.arrivals.end();
            account.close();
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
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        if (!isServed && end == null) {
            end = ctx.executor()
                    .schedule(
                            () -> {
                                var _ = channel.close();
                            },
                            headMax.toMillis(),
                            TimeUnit.MILLISECONDS);
        }
        if (!arrivals.add((ByteBuf) bytes, () -> ctx.fireChannelRead(bytes))) {
            var _ = channel.close();
        }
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
        Future<?> due = end;
        if (due != null) {
            due.cancel(false);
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

    Account account() {
        return account;
    }

    /// Returns who has sent a request.
    ///
    /// @param store finds the store as they may use it
    Visitor visitor(Head head, Supplier<GuardedStore> store) {
        return new Visitor(
                store.get(),
                store,
                Origin.of(channel.remoteAddress()),
                LoginCookie.of(head.header("host"), encryption().isPresent()),
                account,
                reading,
                longWork,
                reverts);
    }

    /// Returns how the connection is encrypted; empty if it is not.
    Optional<SSLSession> encryption() {
        return Optional.ofNullable(channel.pipeline().get(SslHandler.class))
                .map(handler -> handler.engine().getSession());
    }
}
