package dev.longboat.web;

import dev.longboat.calls.ConnectionBudget;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import reactor.netty.http.server.HttpServerRequest;

/// Counts what has arrived on a connection of HTTP/1.1 and has reached no request yet: a head that
/// is not complete, and what was read behind a request that is not answered. Reactor Netty keeps
/// all of that in memory (W6). Confined to the event loop of the connection.
final class Arrivals {
    /// What the head of a browser takes. So much is read even if there is no room, so that its
    /// sender learns why he is refused.
    static final int USUAL_HEAD_BYTES = 8 << 10;

    /// About what the objects take that are made of a line, however short it is.
    private static final int LINE_BYTES = 200;

    /// About what the buffers take that hold one read or one record of TLS, however short it is.
    private static final int PIECE_BYTES = 256;

    /// So many bytes are decoded at a time even if there is no room.
    private static final int SLICE_BYTES_MIN = 256;

    /// How many more bytes a request may make of each byte of its address. A decoded text can take
    /// twice its length, and so can each end of the range that is made of a prefix.
    private static final int ADDRESS_SHARE = 6;

    private final ConnectionBudget budget;
    private long heldBytes;

    /// What the bytes take that are being decoded; the highest number while none are.
    private long newestBytes = Long.MAX_VALUE;

    /// About the buffer of the decoder, which grows with the longest line and never shrinks.
    private long bufferBytes;

    private boolean isOver;

    Arrivals(ConnectionBudget budget) {
        this.budget = budget;
    }

    /// About how many bytes of memory a head takes, with the form in which it came.
    static long heapBytes(HttpServerRequest head) {
        long bytes = 2L * head.uri().length() + 2 * LINE_BYTES;
        for (Map.Entry<String, String> header : head.requestHeaders()) {
            bytes += 2L * (header.getKey().length() + header.getValue().length()) + LINE_BYTES;
        }
        return bytes;
    }

    /// The same for bytes that may turn out to be a head.
    static long heapBytes(ByteBuf raw) {
        long bytes = PIECE_BYTES + 2L * raw.readableBytes();
        int end = raw.writerIndex();
        int line = raw.indexOf(raw.readerIndex(), end, (byte) '\n');
        while (line >= 0) {
            bytes += LINE_BYTES;
            line = raw.indexOf(line + 1, end, (byte) '\n');
        }
        return bytes;
    }

    /// About how many bytes of memory a request takes without its body: its head, and what is made
    /// of its address.
    static long requestBytes(HttpServerRequest head) {
        return heapBytes(head) + (long) ADDRESS_SHARE * head.uri().length();
    }

    /// Returns how many bytes of a read may be decoded next: as many as have room even if each is a
    /// line, and the rest of the last line. Netty searches an incomplete line anew for each slice,
    /// so short slices would make a long line costly just when the server is behind.
    int sliceBytes(ByteBuf raw) {
        int withRoom = Math.clamp(budget.room() / LINE_BYTES, SLICE_BYTES_MIN, Integer.MAX_VALUE);
        if (withRoom >= raw.readableBytes()) {
            return raw.readableBytes();
        }
        int lineEnd = raw.indexOf(raw.readerIndex() + withRoom - 1, raw.writerIndex(), (byte) '\n');
        return lineEnd < 0 ? raw.readableBytes() : lineEnd + 1 - raw.readerIndex();
    }

    /// Counts bytes, and has them decoded.
    ///
    /// @return false if there is no room for what is left over
    boolean add(ByteBuf raw, Runnable decoding) {
        if (!isOver) {
            newestBytes = heapBytes(raw);
            heldBytes += newestBytes;
            budget.take(newestBytes);
        }
        decoding.run();
        newestBytes = Long.MAX_VALUE;
        if (heldBytes <= USUAL_HEAD_BYTES) {
            return true;
        }
        countBuffer(Math.clamp(heldBytes / 2, bufferBytes, Serving.HEAD_BYTES_MAX));
        return budget.room() > 0;
    }

    private void countBuffer(long bytes) {
        budget.take(bytes - bufferBytes);
        bufferBytes = bytes;
    }

    /// Notes that a head, or a part of a body, has reached its request. If it comes straight from
    /// the newest bytes, no older ones wait, so errors of the estimate do not add up.
    void passOn(long bytes) {
        long left = Math.max(0, Math.min(heldBytes, newestBytes) - bytes);
        budget.give(heldBytes - left);
        heldBytes = left;
    }

    /// Counts a head again that no request has taken, until the connection has ended.
    void keep(long bytes) {
        heldBytes += bytes;
        budget.take(bytes);
    }

    /// Counts nothing any more, because the connection has ended or speaks HTTP/2.
    void end() {
        isOver = true;
        passOn(heldBytes);
        countBuffer(0);
    }
}
