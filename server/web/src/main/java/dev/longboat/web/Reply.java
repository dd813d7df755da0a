package dev.longboat.web;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/// The answer to one request, on its way to the client. Whoever writes it waits while the client is
/// slow, so the server holds one part of it at a time beyond the answer itself. Confined to the
/// thread that answers.
final class Reply implements Answer.Output {
    /// Answers are sent in parts of this size, and the client must take each in time.
    private static final int PART_BYTES = 64 << 10;

    /// How often a wait for the client asks whether it must end.
    private static final long LOOK_MILLIS = 1000;

    /// An answer up to this length is never refused for lack of room.
    private static final int SHORT_BYTES = 4 << 10;

    /// The longest answer that an event loop may have to compress.
    private static final int LOOP_BYTES_MAX = 16 << 10;

    /// So many longer answers of one part may be under way without room, on all connections
    /// together, so that somebody can look at a server that has too much to do.
    static final int WITHOUT_ROOM_MAX = 64;

    private static final int OK = 200;
    private static final int UNKNOWN_CALLER = 401;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    /// The headers of every answer that does not say otherwise.
    private static final HttpHeaders USUAL = new DefaultHttpHeaders()
            .set(AsciiString.of("Cache-Control"), AsciiString.of("no-store"))
            .set(
                    AsciiString.of("Content-Security-Policy"),
                    AsciiString.of("default-src 'none'; frame-ancestors 'none'"))
            .set(AsciiString.of("Cross-Origin-Resource-Policy"), AsciiString.of("same-origin"))
            .set(AsciiString.of("Referrer-Policy"), AsciiString.of("no-referrer"))
            .set(AsciiString.of("Vary"), AsciiString.of("Accept-Encoding"))
            .set(AsciiString.of("X-Content-Type-Options"), AsciiString.of("nosniff"))
            .set(AsciiString.of("X-Frame-Options"), AsciiString.of("DENY"));

    private final HttpServerResponse response;
    private final Channel channel;
    private final ConnectionBudget budget;
    private final Semaphore withoutRoom;
    private final Duration unreadMax;
    private final boolean isHead;
    private final boolean isRead;
    private final String encodings;
    private boolean hasBegun;

    /// @param channel the connection, or the stream of HTTP/2
    /// @param withoutRoom has a permit for each answer that may still be sent without room
    /// @param unreadMax how long the client may take nothing
    Reply(
            HttpServerRequest request,
            HttpServerResponse response,
            Channel channel,
            ConnectionBudget budget,
            Semaphore withoutRoom,
            Duration unreadMax) {
        this.response = response;
        this.channel = channel;
        this.budget = budget;
        this.withoutRoom = withoutRoom;
        this.unreadMax = unreadMax;
        this.isHead = request.method().equals(HttpMethod.HEAD);
        this.isRead = isHead || request.method().equals(HttpMethod.GET);
        this.encodings = request.requestHeaders().get(HttpHeaderNames.ACCEPT_ENCODING, "");
    }

    Channel channel() {
        return channel;
    }

    boolean hasBegun() {
        return hasBegun;
    }

    /// Sends a whole answer. If there is no room for that of a read, it is refused instead. What a
    /// write has done is always told.
    void send(Answer.Bytes answer) {
        int length = answer.body().length;
        boolean lacksRoom = isRead && length > SHORT_BYTES && length > budget.room();
        if (lacksRoom && (length > PART_BYTES || !withoutRoom.tryAcquire())) {
            // To wait for the client would keep the refused answer in memory.
            sendAtOnce(Refusal.of(
                    new RefusedException(budget.refusal(ErrorReason.VALUE_TOO_LARGE, "the answer", length, 1)), true));
            return;
        }
        budget.take(length); // It stays in memory, even if only its compressed form is sent.
        try {
            Answer.Bytes sent = Gzip.compressed(answer, encodings);
            begin(sent);
            var _ = transmit(sent.body(), () -> false);
        } finally {
            budget.give(length);
            if (lacksRoom) {
                withoutRoom.release();
            }
        }
    }

    /// Whether [#sendShort] may send an answer.
    boolean isShort(Answer.Bytes answer) {
        int length = answer.body().length;
        return !isHead && (length <= SHORT_BYTES || length <= Math.min(LOOP_BYTES_MAX, budget.room()));
    }

    /// Like [#send], but on the event loop, and with one write for the head and the body.
    ///
    /// @param end runs when the answer has left, or the client has
    void sendShort(Answer.Bytes answer, Runnable end) {
        Answer.Bytes sent = Gzip.compressed(answer, encodings);
        describe(sent);
        int length = sent.body().length;
        Future<?> cutOff = channel.eventLoop().schedule(this::close, unreadMax.toMillis(), TimeUnit.MILLISECONDS);
        budget.take(length);
        Runnable over = () -> {
            cutOff.cancel(false);
            budget.give(length);
            end.run();
        };
        var _ = response.sendObject(Unpooled.wrappedBuffer(sent.body())).then().subscribe(null, _ -> over.run(), over);
    }

    /// Sends a short answer and does not wait until the client has taken it, so that an event loop
    /// may do this.
    void sendAtOnce(Answer.Bytes answer) {
        begin(answer);
        if (!isHead) {
            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(answer.body()));
        }
    }

    private void begin(Answer.Bytes answer) {
        describe(answer);
        sendHead();
    }

    private void describe(Answer.Bytes answer) {
        if (answer.status() != NO_CONTENT && answer.status() != NOT_MODIFIED) {
            response.header(HttpHeaderNames.CONTENT_LENGTH, String.valueOf(answer.body().length));
        }
        describe(answer.status(), answer.type(), answer.headers());
    }

    /// Sends the head of a streamed answer. It asks nginx to pass each part on at once.
    @Override
    public void begin(String type, Map<String, String> headers) {
        response.header("X-Accel-Buffering", "no");
        describe(OK, type, headers);
        sendHead();
    }

    /// Makes the head of the answer.
    private void describe(int status, String type, Map<String, String> headers) {
        response.status(status);
        response.responseHeaders().add(USUAL);
        response.header(HttpHeaderNames.CONTENT_TYPE, type);
        if (status == UNKNOWN_CALLER) {
            response.header(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer");
        }
        headers.forEach(response::header);
        hasBegun = true;
    }

    private void sendHead() {
        var _ = response.sendHeaders().then().onErrorComplete().subscribe();
    }

    /// Sends a part of the body, and waits until the client has nearly taken it.
    ///
    /// @param mustEnd whether a slow client is to be cut off
    /// @return false if the client has left, or wants no body
    @Override
    public boolean write(byte[] bytes, BooleanSupplier mustEnd) {
        budget.take(bytes.length);
        try {
            return transmit(bytes, mustEnd);
        } finally {
            budget.give(bytes.length);
        }
    }

    /// Sends bytes that are counted already. If the client takes nothing for too long, its
    /// connection ends, or its stream of HTTP/2. A server that stops ends the connections too, so
    /// an interrupt is not needed here.
    private boolean transmit(byte[] bytes, BooleanSupplier mustEnd) {
        if (isHead) {
            return false;
        }
        for (int from = 0; from < bytes.length; from += PART_BYTES) {
            int length = Math.min(PART_BYTES, bytes.length - from);
            ChannelFuture written = channel.writeAndFlush(Unpooled.wrappedBuffer(bytes, from, length));
            if (!isTaken(written, mustEnd)) {
                close();
                return false;
            }
        }
        return channel.isActive();
    }

    private boolean isTaken(ChannelFuture written, BooleanSupplier mustEnd) {
        long millisLeft = unreadMax.toMillis();
        while (!written.awaitUninterruptibly(Math.min(millisLeft, LOOK_MILLIS))) {
            millisLeft -= LOOK_MILLIS;
            if (millisLeft <= 0 || mustEnd.getAsBoolean()) {
                return false;
            }
        }
        return written.isSuccess();
    }

    /// Tells the client what went wrong. If it has a part of the answer already, it can only be cut
    /// off.
    void fail(Throwable why) {
        if (hasBegun) {
            close();
        } else {
            send(refusal(why));
        }
    }

    /// Returns the answer that tells why there is no other one.
    Answer.Bytes refusal(Throwable why) {
        return Refusal.of(why, isRead);
    }

    private void close() {
        var _ = channel.close();
    }
}
