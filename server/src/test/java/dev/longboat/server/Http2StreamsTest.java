package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.grpc.StreamControl;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a stream that the server ends keeps nothing, even if its client reads nothing. Method: a
/// connection without a network, from which no write ever leaves.
final class Http2StreamsTest {
    private static final int STREAM = 3;

    private final Http2Connection connection = new DefaultHttp2Connection(true);

    /// The streams whose calls gRPC would have ended.
    private final List<Integer> failed = new ArrayList<>();

    private final EmbeddedChannel channel = new EmbeddedChannel(new FullSocket(), handler());
    private final StreamControl streams = Http2Streams.of(channel, new Backlogs(1 << 20));

    private static final class FullSocket extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(ChannelHandlerContext context) {}
    }

    private Http2ConnectionHandler handler() {
        Http2ConnectionEncoder out = new DefaultHttp2ConnectionEncoder(connection, new DefaultHttp2FrameWriter());
        Http2ConnectionDecoder in = new DefaultHttp2ConnectionDecoder(connection, out, new DefaultHttp2FrameReader());
        in.frameListener(new Http2FrameAdapter());
        return new Http2ConnectionHandler(in, out, new Http2Settings()) {
            @Override
            protected void onStreamError(
                    ChannelHandlerContext context, boolean outbound, Throwable why, Http2Exception.StreamException e) {
                failed.add(e.streamId());
                super.onStreamError(context, outbound, why, e);
            }
        };
    }

    @AfterEach
    void close() {
        var _ = channel.pipeline().firstContext().close();
        var _ = channel.finishAndReleaseAll();
    }

    @Test
    void streamThatIsDropped_endsAlthoughItsResetCannotLeave() throws Http2Exception {
        connection.remote().createStream(STREAM, false);

        streams.drop(STREAM);

        assertEnded();
    }

    @Test
    void streamThatIsAnswered_endsAlthoughItsResetCannotLeave() throws Http2Exception {
        connection.remote().createStream(STREAM, false).closeLocalSide();

        assertEnded();
    }

    /// This is what gRPC does when the deadline of a call has passed.
    @Test
    void streamThatGrpcResets_dropsTheAnswerThatWaits() throws Http2Exception {
        ChannelHandlerContext context = channel.pipeline().lastContext();
        Http2ConnectionEncoder out = ((Http2ConnectionHandler) context.handler()).encoder();
        connection.remote().createStream(STREAM, true);
        ByteBuf answer = Unpooled.wrappedBuffer(new byte[1 << 20]);
        var _ = out.writeData(context, STREAM, answer, 0, false, context.newPromise());

        var _ = out.writeRstStream(context, STREAM, Http2Error.CANCEL.code(), context.newPromise());
        context.flush();

        assertEnded();
        assertThat(answer.refCnt()).isZero();
    }

    private void assertEnded() {
        channel.runPendingTasks();
        assertThat(failed).containsOnly(STREAM);
        assertThat(connection.numActiveStreams()).isZero();
    }
}
