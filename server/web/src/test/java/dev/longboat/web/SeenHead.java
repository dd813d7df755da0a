package dev.longboat.web;

import dev.longboat.testkit.HangTimeout;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Follows the header `a` of the next request on a connection of HTTP/2 through the server's
/// memory. Safe for concurrent use.
final class SeenHead extends ChannelInboundHandlerAdapter {
    private final CompletableFuture<WeakReference<CharSequence>> value = new CompletableFuture<>();

    static SeenHead on(Channel connection) {
        SeenHead head = new SeenHead();
        connection
                .pipeline()
                .addAfter(connection.pipeline().context(Http2FrameCodec.class).name(), null, head);
        return head;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        if (frame instanceof Http2HeadersFrame head) {
            value.complete(new WeakReference<>(head.headers().get("a")));
        }
        context.fireChannelRead(frame);
    }

    /// Waits for the request, and returns whether its header leaves the memory.
    boolean isForgotten() throws Exception {
        return OpenWeb.areForgotten(List.of(value.get(HangTimeout.SECONDS, TimeUnit.SECONDS)));
    }
}
