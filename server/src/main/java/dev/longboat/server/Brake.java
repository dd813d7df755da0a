package dev.longboat.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// Reads a connection slowly while its requests are refused for lack of room. A refusal holds no
/// memory but takes time, and one read can bring thousands of requests, for which all other
/// connections of the event loop would wait. So after a refusal the bytes are passed on in small
/// slices, and a slice that leads to another refusal is followed by a pause. Nothing more is read
/// meanwhile, so the rest waits in the socket and at the client.
///
/// Confined to the event loop of the connection, except for [#refused()].
final class Brake extends ChannelDuplexHandler {
    static final int SLICE_BYTES = 1 << 10;

    /// How many bytes must pass without a refusal before reads are passed on whole again.
    static final int PROBATION_BYTES = 256 << 10;

    /// A pause is this many times as long as the work on the slice before it.
    private static final int RESTS = 50;

    /// The longest pause, which is as long as a refused caller is told to wait.
    private static final long REST_NANOS_MAX = 50_000_000;

    /// What has been read and not passed on yet.
    private final Queue<ByteBuf> waiting = new ArrayDeque<>(2);

    private volatile boolean isRefused;

    /// How many more bytes are passed on in slices.
    private int probationBytes;

    private boolean isResting;

    /// Notes that a request of the connection was refused. Called on any thread.
    void refused() {
        isRefused = true;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!isRefused && probationBytes == 0 && !isResting) {
            context.fireChannelRead(message);
            return;
        }
        waiting.add((ByteBuf) message);
        passSlices(context);
    }

    /// Passes on what waits, until a pause begins.
    private void passSlices(ChannelHandlerContext context) {
        Ticker ticker = context.executor().ticker();
        while (!isResting && !waiting.isEmpty()) {
            ByteBuf slice = nextSlice();
            probationBytes = Math.max(0, probationBytes - slice.readableBytes());
            long begun = ticker.nanoTime();
            context.fireChannelRead(slice);
            if (isRefused) {
                isRefused = false;
                probationBytes = PROBATION_BYTES;
                rest(context, Math.min(RESTS * (ticker.nanoTime() - begun), REST_NANOS_MAX));
            }
        }
    }

    private ByteBuf nextSlice() {
        ByteBuf first = waiting.element();
        return first.readableBytes() > SLICE_BYTES ? first.readRetainedSlice(SLICE_BYTES) : waiting.remove();
    }

    private void rest(ChannelHandlerContext context, long nanos) {
        isResting = true;
        context.channel().config().setAutoRead(false);
        var _ = context.executor().schedule(() -> resume(context), nanos, TimeUnit.NANOSECONDS);
    }

    private void resume(ChannelHandlerContext context) {
        isResting = false;
        if (!waiting.isEmpty()) {
            passSlices(context);
            context.fireChannelReadComplete();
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
        waiting.forEach(ByteBuf::release);
        waiting.clear();
        context.fireChannelInactive();
    }
}
