package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/// Leaves TLS and HTTP/2 only the bytes of their unfinished frame when a connection has been read.
/// Netty's decoders keep their whole buffer as long as one byte of it is unread. That buffer grows
/// to megabytes while a client sends fast, and no budget knows of it. Confined to the event loop
/// of the connection.
final class Remainders extends ChannelInboundHandlerAdapter {
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        trim(context.channel());
    }

    /// Trims the buffers of a connection. None of its decoders may be running.
    static void trim(Channel connection) {
        trim(connection.pipeline().context(SslHandler.class));
        trim(connection.pipeline().context(Http2ConnectionHandler.class));
    }

    /// A decoder shows its buffer only to its cumulator, and only when something arrives. So it is
    /// handed an empty read.
    private static void trim(@Nullable ChannelHandlerContext context) {
        if (context != null
                && context.channel().isActive()
                && context.handler() instanceof ByteToMessageDecoder decoder) {
            decoder.setCumulator(Remainders::cumulate);
            try {
                decoder.channelRead(context, Unpooled.EMPTY_BUFFER);
            } catch (Exception e) {
                context.pipeline().fireExceptionCaught(e);
            }
        }
    }

    private static ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf kept, ByteBuf came) {
        if (came.isReadable() || !kept.isReadable()) {
            try {
                return ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, kept, came);
            } catch (OutOfMemoryError e) { // A buffer grows without asking the allocator.
                if (allocator instanceof LoggingAllocator logging) {
                    logging.report(e);
                }
                throw e;
            }
        }
        came.release();
        int bytes = kept.readableBytes();
        ByteBuf copy = allocator.buffer(bytes, bytes).writeBytes(kept);
        kept.release();
        return copy;
    }
}
