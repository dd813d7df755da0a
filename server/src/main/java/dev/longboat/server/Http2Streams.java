package dev.longboat.server;

import dev.longboat.grpc.StreamControl;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.function.LongConsumer;

/// The streams of one HTTP/2 connection in Netty. Safe for concurrent use.
final class Http2Streams implements StreamControl {
    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler handler;
    private final Grants grants;

    private Http2Streams(ChannelHandlerContext context, Http2ConnectionHandler handler) {
        this.context = context;
        this.handler = handler;
        this.grants = new Grants(handler.connection(), handler.decoder().frameListener());
    }

    /// Counts the bytes that the client allows to be sent beyond the first window, which Netty does
    /// not count. This number and the rest of the window tell how many bytes were sent. Confined to
    /// the connection's event loop.
    private static final class Grants extends Http2FrameListenerDecorator {
        private final Http2Connection connection;
        private final Http2Connection.PropertyKey key;

        Grants(Http2Connection connection, Http2FrameListener next) {
            super(next);
            this.connection = connection;
            this.key = connection.newKey();
        }

        @Override
        public void onWindowUpdateRead(ChannelHandlerContext context, int id, int more) throws Http2Exception {
            Http2Stream stream = connection.stream(id);
            if (stream != null) {
                stream.setProperty(key, of(stream) + more);
            }
            super.onWindowUpdateRead(context, id, more);
        }

        long of(Http2Stream stream) {
            Long granted = stream.getProperty(key);
            return granted == null ? 0 : granted;
        }
    }

    /// Ends a stream as soon as it has been answered, even if the client has not finished its
    /// request. Otherwise Netty would keep the stream for as long as the client likes.
    private final class Answered extends Http2ConnectionAdapter {
        @Override
        public void onStreamHalfClosed(Http2Stream stream) {
            if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
                reset(stream.id(), Http2Error.NO_ERROR);
            }
        }
    }

    /// Returns the streams of a connection on which gRPC has begun to speak. Call it once for each
    /// connection, on its event loop.
    static StreamControl of(Channel connection) {
        ChannelHandlerContext context = connection.pipeline().context(Http2ConnectionHandler.class);
        if (context == null) {
            return NONE;
        }
        NeededFlushes.addTo(connection);
        Http2Streams streams = new Http2Streams(context, (Http2ConnectionHandler) context.handler());
        streams.handler.decoder().frameListener(streams.grants);
        streams.handler.connection().addListener(streams.new Answered());
        return streams;
    }

    @Override
    public int beginning() {
        return handler.connection().remote().lastStreamCreated();
    }

    @Override
    public void tellBytesLeft(int stream, LongConsumer told) {
        context.executor().execute(() -> {
            Http2Stream open = handler.connection().stream(stream);
            if (open != null) {
                told.accept(bytesLeft(open));
            }
        });
    }

    private long bytesLeft(Http2Stream stream) {
        Http2RemoteFlowController flow = handler.connection().remote().flowController();
        int window = flow.windowSize(stream);
        if (window <= 0) {
            return flow.initialWindowSize() + grants.of(stream) - window;
        }
        Http2Stream all = handler.connection().connectionStream();
        return Http2CodecUtil.DEFAULT_WINDOW_SIZE + grants.of(all) - flow.windowSize(all);
    }

    @Override
    public void drop(int stream) {
        reset(stream, Http2Error.CANCEL);
    }

    private void reset(int stream, Http2Error why) {
        context.executor().execute(() -> {
            if (handler.connection().stream(stream) != null) {
                var _ = handler.resetStream(context, stream, why.code(), context.newPromise());
                context.flush();
            }
        });
    }
}
