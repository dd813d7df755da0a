package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Tells a client why its connection ends. Until the end, it discards everything that the client
/// sends, because unread bytes would make the system drop our message. Confined to the event loop
/// of the connection.
final class GracefulClose extends ChannelInboundHandlerAdapter {
    private static final int FRAME_SETTINGS = 4;
    private static final int FRAME_GO_AWAY = 7;
    private static final int FRAME_HEAD_BYTES = 9;
    private static final int GO_AWAY_BYTES = 8;

    private @Nullable ChannelHandlerContext context;

    /// Why a connection of HTTP/2 ends. Immutable.
    enum Reason {
        /// REFUSED_STREAM: nothing was begun, and another attempt may succeed. Clients report it as
        /// "unavailable".
        FULL(0, 7),
        /// INADEQUATE_SECURITY. It names the highest possible stream as the last one, because
        /// clients would otherwise try the same again many times.
        NOT_ENCRYPTED(Integer.MAX_VALUE, 12);

        private final int lastStream;
        private final int code;

        Reason(int lastStream, int code) {
            this.lastStream = lastStream;
            this.code = code;
        }
    }

    /// Returns the empty settings frame with which every connection of HTTP/2 begins, and a frame
    /// that says why the server closes this one.
    static ByteBuf goAway(Reason reason, String why) {
        byte[] text = why.getBytes(StandardCharsets.US_ASCII);
        ByteBuf frames = Unpooled.buffer(2 * FRAME_HEAD_BYTES + GO_AWAY_BYTES + text.length);
        frameHead(frames, FRAME_SETTINGS, 0);
        frameHead(frames, FRAME_GO_AWAY, GO_AWAY_BYTES + text.length);
        return frames.writeInt(reason.lastStream).writeInt(reason.code).writeBytes(text);
    }

    private static void frameHead(ByteBuf frames, int type, int bytes) {
        frames.writeMedium(bytes).writeByte(type).writeByte(0).writeInt(0);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /// Sends the last words and closes the connection a while later, so that the client can read
    /// them. Closing it while the client still sends would lose them.
    void say(ByteBuf words, int millis) {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            words.release();
            return;
        }
        var _ = ctx.writeAndFlush(words);
        Runnable closing = () -> {
            var _ = ctx.close();
        };
        var _ = ctx.executor().schedule(closing, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext connection, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext connection, Throwable cause) {
        var _ = connection.close();
    }
}
