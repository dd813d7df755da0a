package dev.longboat.etcd.gateway;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Reply;
import dev.longboat.calls.StreamControl;
import dev.longboat.grpc.method.CallMeter;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A connection of HTTP/1.1, which has one [Exchange] at a time. A request that comes before the
/// last one is answered is not read, and the connection ends after that answer. Confined to the
/// event loop of the connection, except for the methods of [StreamControl].
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> implements StreamControl {
    private static final int LINE_BYTES_MAX = 4 << 10;
    private static final int HEADERS_BYTES_MAX = 16 << 10;
    private static final int HEADERS_MAX = 100;

    /// How long a connection may stay without a request. A quiet watch is a request.
    private static final Duration IDLE = Duration.ofMinutes(5);

    /// How long a body may take to arrive, and a response that is no call's to leave.
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /// How often a body that waits looks for memory.
    private static final int LOOK_MILLIS = 10;

    private final Channel channel;
    private final Optional<SslHandler> tls;
    private final Gateway.Content content;
    private final GatewayCall.Origin origin;
    private volatile @Nullable Exchange exchange;
    private @Nullable Future<?> timeout;
    private boolean isBodyArriving;

    /// Whether the socket is not read, because the body waits for memory.
    private boolean isPaused;

    /// Whether nothing more is read, because the client did not wait for a response.
    private boolean isDeaf;

    /// The headers and trailers of the request that is arriving.
    private int headers;

    private HttpConnection(Channel channel, Gateway.Content content) {
        this.channel = channel;
        this.tls = Optional.ofNullable(channel.pipeline().get(SslHandler.class));
        this.content = content;
        ConnectionBudget budget = content.resources().budget().open();
        Attributes ends = Attributes.newBuilder()
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress())
                .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress())
                .build();
        this.origin = new GatewayCall.Origin(CallMeter.connected(ends, budget, this), budget, channel.eventLoop());
    }

    /// Gives a connection its handlers. Called on its event loop.
    static void addTo(Channel channel, Gateway.Content content) {
        HttpConnection connection = new HttpConnection(channel, content);
        DefaultHttpHeadersFactory counting =
                DefaultHttpHeadersFactory.headersFactory().withNameValidator(_ -> connection.countHeader());
        HttpDecoderConfig limits = new HttpDecoderConfig()
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                .setMaxHeaderSize(HEADERS_BYTES_MAX)
                .setHeadersFactory(counting)
                .setTrailersFactory(counting);
        channel.pipeline().addLast(new HttpRequestDecoder(limits), connection);
        connection.closeAfter(IDLE);
        Runnable stopping = () -> connection.inTurn(connection::stop);
        content.resources().draining().add(stopping);
        var _ = channel.closeFuture().addListener(_ -> {
            content.resources().draining().remove(stopping);
            connection.closed();
        });
    }

    /// Short headers take many times their length of the heap, so their number is limited too.
    private void countHeader() {
        if (++headers > HEADERS_MAX) {
            throw new IllegalArgumentException("it has more than " + HEADERS_MAX + " headers");
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part instanceof HttpRequest request && !isDeaf && channel.isOpen()) {
            begin(request);
        }
        Exchange current = exchange;
        if (current == null || isDeaf) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            isBodyArriving = false; // The decoder drops all that follows.
            current.refuse(Status.INVALID_ARGUMENT.withDescription("the request cannot be read: "
                    + part.decoderResult().cause().getMessage()));
            proceed();
        } else if (part instanceof HttpRequest) {
            current.headCame();
            advance(current);
        } else if (part instanceof HttpContent body) {
            current.add(body.content());
            if (part instanceof LastHttpContent) {
                headers = 0;
                isBodyArriving = false;
            }
            advance(current);
        }
    }

    private void begin(HttpRequest request) {
        if (exchange != null) {
            isDeaf = true;
            channel.config().setAutoRead(false);
            exchange.response().makeLast();
            return;
        }
        Exchange begun = new Exchange(
                channel, request, origin, content, tls.map(it -> it.engine().getSession()));
        exchange = begun;
        isBodyArriving = true;
        closeAfter(PATIENCE);
        var _ = begun.response().over().thenRun(this::proceed);
    }

    /// Pauses if the body has no memory, and otherwise answers if it is complete. The rest of the
    /// last read still arrives during a pause.
    private void advance(Exchange current) {
        if (isPaused) {
            return;
        }
        if (!current.tryAdmit()) {
            isPaused = true;
            channel.config().setAutoRead(false);
            cancelTimeout();
            awaitMemory(current);
        } else if (!isBodyArriving) {
            bodyCame(current);
        }
    }

    private void awaitMemory(Exchange current) {
        if (!channel.isOpen()) {
            return;
        }
        if (current.tryAdmit()) {
            isPaused = false;
            closeAfter(PATIENCE);
            channel.config().setAutoRead(!isDeaf);
            advance(current);
        } else {
            var _ = channel.eventLoop().schedule(() -> awaitMemory(current), LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void bodyCame(Exchange current) {
        if (current.isCall()) {
            cancelTimeout(); // From now on, StallTimeout watches it.
        }
        current.answer();
        proceed();
    }

    /// Ends the exchange if both of its sides are over. The body of a refused request is read to
    /// its end, because a client whose write fails would not see the reason.
    private void proceed() {
        Exchange current = exchange;
        if (current == null || isBodyArriving || !current.response().over().isDone()) {
            return;
        }
        exchange = null;
        current.release();
        if (current.response().isLast() || !channel.isOpen()) {
            isDeaf = true;
            var _ = channel.close();
        } else {
            closeAfter(IDLE);
        }
    }

    private void stop() {
        if (exchange == null) {
            var _ = channel.close();
        } else {
            exchange.response().makeLast();
        }
    }

    private void closed() {
        cancelTimeout();
        isBodyArriving = false;
        if (exchange != null) {
            exchange.response().over().complete(false);
            proceed();
        }
        origin.budget().close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }

    private void closeAfter(Duration time) {
        cancelTimeout();
        Runnable closing = () -> {
            var _ = channel.close();
        };
        timeout = channel.eventLoop().schedule(closing, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    @Override
    public long reservedBytes(int stream) {
        Exchange current = exchange;
        return current == null ? 0 : current.reservedBytes();
    }

    @Override
    public void tellBytesLeft(int stream, LongConsumer told) {
        inTurn(() -> {
            if (exchange != null) {
                told.accept(exchange.response().bytesLeft());
            }
        });
    }

    @Override
    public boolean sendPaced(int stream, Reply reply) throws IOException {
        Optional.ofNullable(exchange)
                .orElseThrow(() -> new IOException("the connection has ended"))
                .sendPaced(reply);
        return true;
    }

    @Override
    public void drop(int stream) {
        var _ = channel.close();
    }

    /// Does nothing, because the client already waits for each refusal before it goes on.
    @Override
    public void slowDown() {}

    @Override
    public void inTurn(Runnable work) {
        channel.eventLoop().execute(work);
    }
}
