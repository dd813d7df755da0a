package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.TimeUnit;

/// Applies backpressure, to keep a connection from holding its event loop. Its bytes are passed on
/// in slices, and when they have taken a whole turn, it waits in the [FairQueue]. A few
/// bytes of HTTP/2 can take milliseconds, such as settings that concern a thousand streams.
///
/// Reads a connection slowly while its requests are refused for lack of room. A refusal holds no
/// memory but takes time, and one read can bring thousands of requests, for which all other
/// connections of the event loop would wait. So after a refusal the bytes are passed on in small
/// slices, and a slice that leads to another refusal is followed by a pause. Nothing more is read
/// meanwhile, so the rest waits in the socket and at the client.
///
/// Confined to the event loop of the connection, except for [#refused()].
final class ReadThrottle extends ChannelDuplexHandler {
    static final int SLICE_BYTES = 1 << 10;

    /// How many bytes must pass without a refusal before slices may be long again.
    static final int PROBATION_BYTES = 256 << 10;

    /// A pause is this many times as long as the work on the slice before it.
    private static final int RESTS = 50;

    /// The longest pause, which is as long as a refused caller is told to wait.
    private static final long REST_NANOS_MAX = 50_000_000;

    /// How long the bytes of a connection may take before the others come first.
    static final long TURN_NANOS = 2_000_000;

    private final Slices slices;
    private final HeldReads waiting = new HeldReads();
    private final FairQueue.Flow flow = new FairQueue.Flow();

    private volatile boolean isRefused;

    /// How many more bytes are passed on in small slices.
    private int probationBytes;

    private boolean isResting;

    /// How long the present turn has taken so far.
    private long turnNanos;

    /// Cuts the bytes of a connection into slices that take little time.
    interface Slices {
        /// Returns the length of the next slice, which begins at the first unread byte.
        int next(ByteBuf came, int bytesMax);
    }

    ReadThrottle(Slices slices) {
        this.slices = slices;
    }

    /// Gives a connection of HTTP/2 its throttle, before any of its bytes have been passed on.
    ///
    /// @param first the handler that gets those bytes from the socket
    static void addTo(ChannelHandlerContext first) {
        ChannelHandlerContext tls = first.pipeline().context(SslHandler.class);
        first.pipeline().addAfter((tls == null ? first : tls).name(), null, new ReadThrottle(new FrameSlices()));
    }

    /// Notes that a request of the connection was refused. Called on any thread.
    void refused() {
        isRefused = true;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        waiting.add((ByteBuf) message);
        passSlices(context);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        turnNanos = 0;
        context.fireChannelReadComplete();
    }

    /// Passes on what waits, until a pause begins.
    private void passSlices(ChannelHandlerContext context) {
        Ticker ticker = context.executor().ticker();
        while (!isResting && !waiting.isEmpty()) {
            ByteBuf slice = nextSlice();
            probationBytes = Math.max(0, probationBytes - slice.readableBytes());
            long begun = ticker.nanoTime();
            context.fireChannelRead(slice);
            long nanos = ticker.nanoTime() - begun;
            turnNanos += nanos;
            if (isRefused) {
                isRefused = false;
                probationBytes = PROBATION_BYTES;
                pause(context);
                long restNanos = Math.min(RESTS * nanos, REST_NANOS_MAX);
                var _ = context.executor().schedule(() -> resume(context), restNanos, TimeUnit.NANOSECONDS);
            } else if (turnNanos > TURN_NANOS) {
                pause(context);
                FairQueue.of(context.executor()).add(flow, () -> resume(context));
            }
        }
        waiting.count(context.channel());
    }

    private ByteBuf nextSlice() {
        ByteBuf first = waiting.first();
        int all = first.readableBytes();
        int bytes = slices.next(first, isRefused || probationBytes > 0 ? Math.min(all, SLICE_BYTES) : all);
        return bytes < all ? first.readRetainedSlice(bytes) : waiting.takeFirst();
    }

    private void pause(ChannelHandlerContext context) {
        isResting = true;
        context.channel().config().setAutoRead(false);
    }

    private void resume(ChannelHandlerContext context) {
        isResting = false;
        if (!waiting.isEmpty()) {
            passSlices(context);
            channelReadComplete(context);
            Remainders.trim(context.channel());
        }
        context.channel().config().setAutoRead(!isResting);
    }

    /// Ignores a demand for more during a pause. HTTP/2 makes one after every read.
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isResting) {
            context.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.takeAll(context.channel()).forEach(ByteBuf::release);
        context.fireChannelInactive();
    }
}
