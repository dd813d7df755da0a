package dev.longboat.transport;

import dev.longboat.calls.Reply;
import dev.longboat.calls.StreamControl;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/// The streams of one HTTP/2 connection in Netty. Safe for concurrent use.
final class Http2Streams implements StreamControl {
    /// gRPC gives a connection the window of one stream, which may be far too small for all of
    /// them.
    private static final int CONNECTION_WINDOW_BYTES = 4 << 20;

    /// How many bytes may arrive before those that wait are counted again.
    private static final int UNCOUNTED_BYTES_MAX = 64 << 10;

    /// How many more bytes may wait for the socket before they are counted again.
    private static final int UNCOUNTED_UNSENT_BYTES_MAX = 32 << 10;

    /// What a write that waits for the socket counts as, besides its bytes. It keeps the objects
    /// of its call, even if that has ended.
    private static final int WRITE_BYTES = 1 << 10;

    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler handler;
    private final Grants grants;
    private final EndedCalls ended;
    private final FrameCopies copies;
    private final Backlogs backlogs;
    private final ReadThrottle throttle;
    private final LoopTurns turns;

    /// The bytes that waited for the socket at the last count. Confined to the event loop.
    private long unsentCounted;

    /// The writes that found the socket full and still wait. Confined to the event loop.
    private long writesWaiting;

    private Http2Streams(ChannelHandlerContext context, Http2ConnectionHandler handler, Backlogs backlogs) {
        this.backlogs = backlogs;
        this.context = context;
        this.handler = handler;
        this.throttle = context.pipeline().get(ReadThrottle.class);
        this.turns = new LoopTurns(context.executor());
        this.grants = new Grants(handler.connection(), handler.decoder().frameListener());
        this.ended = new EndedCalls(handler, backlogs, throttle, new HttpErrors(grants));
        this.copies = new FrameCopies(handler.connection(), ended);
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

    /// Sends the text of an error of HTTP at once, or drops it. gRPC itself answers so to a request
    /// that is not one of gRPC. There is no call then, so nobody would count the text or cut off a
    /// client who leaves it unread. Confined to the connection's event loop.
    private final class HttpErrors extends Http2FrameListenerDecorator {
        HttpErrors(Http2FrameListener next) {
            super(next);
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext from,
                int id,
                Http2Headers headers,
                int parent,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast)
                throws Http2Exception {
            super.onHeadersRead(from, id, headers, parent, weight, isExclusive, padding, isLast);
            Http2Stream stream = handler.connection().stream(id);
            Http2RemoteFlowController flow = handler.connection().remote().flowController();
            // The answers of calls go through a queue of gRPC, so they cannot be here yet.
            if (stream != null && flow.hasFlowControlled(stream)) {
                handler.flush(context);
                if (flow.hasFlowControlled(stream)) {
                    fail(id, Http2Error.CANCEL, "not read");
                    handler.flush(context);
                    slowDown();
                }
            }
        }
    }

    /// Tells the [Backlogs] now and then how many bytes wait. Confined to the connection's event
    /// loop.
    private final class Arrivals extends Http2FrameListenerDecorator {
        private int uncounted;

        Arrivals() {
            super(copies);
        }

        @Override
        public int onDataRead(ChannelHandlerContext from, int id, ByteBuf data, int padding, boolean isLast)
                throws Http2Exception {
            uncounted += data.readableBytes() + (isLast ? 0 : FrameCopies.FRAME_BYTES);
            if (uncounted > UNCOUNTED_BYTES_MAX) {
                uncounted = 0;
                countBacklog();
                backlogs.check();
            }
            return super.onDataRead(from, id, data, padding, isLast);
        }
    }

    /// Tells the [Backlogs] when more and more waits for the socket. Netty holds messages back
    /// while the socket is full, but not headers, and a refusal is nothing else. Confined to the
    /// connection's event loop.
    private final class Departures extends ChannelOutboundHandlerAdapter {
        /// Whether the last flush left something behind.
        private boolean isFull;

        /// Whether a look for streams that were reset is to come.
        private boolean willLook;

        @Override
        public void write(ChannelHandlerContext to, Object message, ChannelPromise promise) {
            if (isFull) {
                writesWaiting++;
                var _ = to.write(message, promise.unvoid().addListener(_ -> writesWaiting--));
            } else {
                var _ = to.write(message, promise);
            }
        }

        @Override
        public void flush(ChannelHandlerContext to) {
            to.flush();
            Channel connection = to.channel();
            isFull = connection.bytesBeforeUnwritable() < connection.config().getWriteBufferHighWaterMark();
            if (isFull && !willLook) {
                willLook = true;
                to.executor().execute(this::endResetStreams);
            }
            if (bytesUnsent() > unsentCounted + UNCOUNTED_UNSENT_BYTES_MAX) {
                countBacklog();
                backlogs.check();
            }
        }

        /// Ends the streams whose resets wait for the socket, and their calls. Netty would keep
        /// them until these have left, with unsent answers that no budget counts any more, and
        /// with refused requests beyond the connection's share. The client is sent nothing more.
        private void endResetStreams() {
            willLook = false;
            for (Http2Stream stream : open()) {
                if (stream.isResetSent()) {
                    fail(stream.id(), Http2Error.STREAM_CLOSED, "reset");
                    stream.close();
                }
            }
        }
    }

    /// Ends a stream as soon as it has been answered, even if the client has not finished its
    /// request. Otherwise Netty would keep the stream for as long as the client likes.
    private final class Answered extends Http2ConnectionAdapter {
        @Override
        public void onStreamHalfClosed(Http2Stream stream) {
            if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
                drop(stream.id());
            }
        }
    }

    /// Returns the streams of a connection on which gRPC has begun to speak. Call it once for each
    /// connection, on its event loop. The connection must have a [ReadThrottle].
    static StreamControl of(Channel connection, Backlogs backlogs) {
        ChannelHandlerContext context = connection.pipeline().context(Http2ConnectionHandler.class);
        if (context == null) {
            return NONE;
        }
        NeededFlushes.addTo(connection);
        Http2Streams streams = new Http2Streams(context, (Http2ConnectionHandler) context.handler(), backlogs);
        streams.handler.decoder().frameListener(streams.new Arrivals());
        connection.pipeline().addBefore(context.name(), null, streams.new Departures());
        var _ = connection.closeFuture().addListener(_ -> backlogs.note(streams, 0));
        streams.handler.connection().addListener(streams.new Answered());
        Http2Connection all = streams.handler.connection();
        streams.widenWindow(
                0, CONNECTION_WINDOW_BYTES - all.local().flowController().initialWindowSize(all.connectionStream()));
        return streams;
    }

    @Override
    public int beginning() {
        return handler.connection().remote().lastStreamCreated();
    }

    @Override
    public void admit(int stream) {
        ended.admit(stream);
        copies.expect(stream, _ -> {});
    }

    @Override
    public void onRequestLength(int stream, IntConsumer told) {
        copies.expect(stream, told);
    }

    @Override
    public void widenWindow(int stream, int bytes) {
        Http2Stream open = handler.connection().stream(stream);
        if (open != null && bytes > 0 && (stream == 0 || open.state().remoteSideOpen())) {
            try {
                handler.connection().local().flowController().incrementWindowSize(open, bytes);
            } catch (Http2Exception e) {
                handler.onError(context, false, e);
            }
            handler.flush(context);
        }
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
    public boolean sendPaced(int stream, Reply reply) throws IOException {
        new PacedResponse(context, handler, stream).send(reply);
        return true;
    }

    @Override
    public void abortPaced(int stream, Status status) {
        try {
            new PacedResponse(context, handler, stream).abort(status);
        } catch (IOException _) {
            drop(stream);
        }
    }

    @Override
    public void slowDown() {
        throttle.refused();
    }

    @Override
    public void inTurn(Runnable work) {
        turns.run(work);
    }

    @Override
    public void soon(Runnable work) {
        try {
            context.executor().execute(work);
        } catch (RejectedExecutionException _) {
            work.run(); // The server has stopped.
        }
    }

    private void fail(int stream, Http2Error error, String why) {
        handler.onError(context, false, Http2Exception.streamError(stream, error, why));
    }

    /// Ends a stream. That is no error if its whole answer has gone ahead.
    @Override
    public void drop(int stream) {
        context.executor().execute(() -> {
            Http2Stream open = handler.connection().stream(stream);
            if (open != null) {
                boolean isAnswered = open.state() == Http2Stream.State.HALF_CLOSED_LOCAL;
                Http2Error why = isAnswered ? Http2Error.NO_ERROR : Http2Error.CANCEL;
                var _ = handler.resetStream(context, stream, why.code(), context.newPromise());
                context.flush();
            }
        });
    }

    private void countBacklog() {
        unsentCounted = bytesUnsent();
        backlogs.note(this, context.channel().isOpen() ? bytesOfRequests() + unsentCounted : 0);
    }

    private long bytesOfRequests() {
        return open().stream().mapToLong(this::bytesWaiting).sum();
    }

    private long bytesUnsent() {
        Channel connection = context.channel();
        long bytes = connection.isWritable() ? 0 : connection.bytesBeforeWritable();
        boolean isClosing = bytes == Long.MAX_VALUE;
        return isClosing ? 0 : bytes + writesWaiting * WRITE_BYTES;
    }

    /// Tells the [Backlogs] soon how many bytes wait.
    CompletableFuture<Void> recount() {
        return CompletableFuture.runAsync(this::countBacklog, context.executor());
    }

    /// Ends the calls for which most bytes wait, until that frees this many. They end by an error,
    /// because gRPC would not notice a plain reset. If most bytes wait for the socket, ends the
    /// connection instead, because they cannot be taken back.
    void shed(long bytes) {
        context.executor().execute(() -> {
            if (bytesUnsent() > bytesOfRequests()) {
                // HTTP/2 and TLS would wait to say goodbye.
                Guards.cutOff(context.pipeline().firstContext(), "its unread responses hold too many network buffers");
                return;
            }
            List<Http2Stream> longestFirst = open();
            longestFirst.sort(Comparator.comparingInt(this::bytesWaiting).reversed());
            long left = bytes;
            for (Http2Stream stream : longestFirst) {
                int waiting = bytesWaiting(stream);
                if (left > 0 && waiting > 0) {
                    left -= waiting;
                    fail(stream.id(), Http2Error.CANCEL, "too many requests wait");
                }
            }
        });
    }

    private int bytesWaiting(Http2Stream stream) {
        return handler.connection().local().flowController().unconsumedBytes(stream) + copies.overhead(stream);
    }

    private List<Http2Stream> open() {
        List<Http2Stream> open = new ArrayList<>();
        try {
            handler.connection().forEachActiveStream(open::add);
        } catch (Http2Exception e) {
            throw new IllegalStateException("the streams cannot be listed", e);
        }
        return open;
    }
}
