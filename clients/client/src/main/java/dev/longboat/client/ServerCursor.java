package dev.longboat.client;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeEnd;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import java.lang.ref.Reference;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// Returns the pairs of a range one by one. The server sends ahead of the reader only as much as
/// the flow-control window allows, so the range may be larger than memory. If the connection
/// breaks, the cursor connects again and continues after the last pair that it returned, at the
/// same revision. Confined to the caller's thread.
///
/// One that is neither closed nor read to its end holds megabytes of native memory until a garbage
/// collection, which a dozen such cursors bring about.
final class ServerCursor implements RangeCursor {
    private final CallDriver calls;
    private final RangeQuery query;
    private StreamDriver<RangeChunk> answers;
    private RangeAssembler assembler;
    private @Nullable KeyValue next;
    private @Nullable KeyValue last;
    private @Nullable RangeEnd end;
    private long delivered;
    private long revision;
    private boolean closed;

    /// Why the range has ended before it was whole; null if it has not.
    private @Nullable LongboatException broken;

    /// Whether the call only asks if there are more pairs beyond the limit.
    private boolean probing;

    private int attempt = 1;
    private Deadline patience;

    private ServerCursor(CallDriver calls, RangeQuery query) {
        this.calls = calls;
        this.query = query;
        this.answers = open(query);
        this.assembler = new RangeAssembler(calls, query.keysOnly());
        this.patience = calls.deadline();
    }

    /// Opens a cursor, and waits for the first answer, so that it shows no later write.
    static ServerCursor begin(CallDriver calls, RangeQuery query) {
        ServerCursor cursor = new ServerCursor(calls, query);
        while (cursor.revision == 0 && cursor.end == null) {
            cursor.advance();
        }
        return cursor;
    }

    private StreamDriver<RangeChunk> open(RangeQuery part) {
        return ForgottenCursors.tie(this, calls.stream(LongboatGrpc.getRangeMethod(), WireEncoder.range(part)));
    }

    /// Returns whether there is another pair. Waits until this is known.
    ///
    /// @throws LongboatException if the range failed and could not be resumed, or was closed before
    ///     its end; so does every later call
    /// @throws IllegalStateException on the thread that completes futures, which must not wait
    @Override
    public boolean hasNext() {
        Delivery.refuseToWait();
        if (broken != null) {
            throw broken;
        } else if (closed && !hasEnded() && (query.limit() == 0 || delivered < query.limit())) {
            throw Failures.local(Code.CANCELLED, "the cursor is closed");
        }
        while (next == null && !closed) {
            next = assembler.poll();
            if (next != null || end != null) {
                break;
            }
            advance();
        }
        return next != null;
    }

    @Override
    public KeyValue next() {
        if (!hasNext() || next == null) {
            throw new NoSuchElementException("the range has given all its " + delivered + " pairs");
        }
        KeyValue given = next;
        next = null;
        last = given;
        delivered++;
        return given;
    }

    private void advance() {
        try {
            RangeChunk chunk = read();
            if (probing) {
                end = endAfterLimit(chunk);
                return;
            }
            attempt = 1;
            if (chunk.getRevision() > 0) {
                revision = chunk.getRevision();
            }
            assembler.accept(chunk);
            if (chunk.hasEnd()) {
                answers.finish();
                end = chunk.getEnd();
                revision = end.getRevision();
            }
        } catch (LongboatException failure) {
            resume(failure);
        }
    }

    private RangeChunk read() {
        try {
            RangeChunk chunk = answers.read(calls, calls.idleMs(), "the range", "reading a range");
            if (chunk == null) {
                throw Failures.local(Code.UNAVAILABLE, "the range ended before it was whole");
            }
            return chunk;
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /// Asks for the remaining pairs, as they were at the revision of the first part (K3). If no
    /// chunk has arrived yet, the original query is sent again.
    private void resume(LongboatException failure) {
        if (attempt == 1) {
            patience = calls.deadline();
        }
        if (!calls.pauseBeforeRetry(failure, attempt, patience)) {
            broken = failure;
            throw failure;
        }
        attempt++;
        KeyValue behind = last;
        if (behind == null) {
            RangeQuery whole = revision == 0 ? query : query.in(query.view().withRevision(revision));
            answers = open(whole);
        } else if (query.limit() > 0 && delivered == query.limit()) {
            // Only the end is missing. Asking for one more key shows whether there are more pairs.
            answers = open(rest(behind, delivered - 1).withoutValues().limit(1));
            probing = true;
            return;
        } else {
            answers = open(rest(behind, delivered));
        }
        assembler = new RangeAssembler(calls, query.keysOnly());
    }

    /// Returns the query for the pairs behind one. A limit must not be used up yet.
    private RangeQuery rest(KeyValue behind, long given) {
        KeyRange keys = query.selector();
        return new RangeQuery(
                query.reverse() ? keys.before(behind.key()) : keys.after(behind.key()),
                query.view().withRevision(revision),
                query.limit() == 0 ? 0 : query.limit() - given,
                query.reverse(),
                query.keysOnly(),
                query.valueBytesMax());
    }

    private RangeEnd endAfterLimit(RangeChunk probe) {
        answers.abandon("one was enough", null);
        return RangeEnd.newBuilder()
                .setRevision(revision)
                .setCount(delivered)
                .setMore(probe.getPairsCount() > 0)
                .build();
    }

    @Override
    public long revision() {
        return revision;
    }

    private boolean hasEnded() {
        return end != null && next == null && assembler.isEmpty();
    }

    @Override
    public boolean more() {
        if (end == null || !hasEnded()) {
            throw new IllegalStateException("the range has not ended yet, after " + delivered + " pairs");
        }
        return end.getMore();
    }

    @Override
    public Stream<KeyValue> stream() {
        return StreamSupport.stream(
                        Spliterators.spliteratorUnknownSize(this, Spliterator.ORDERED | Spliterator.NONNULL), false)
                .onClose(this::close);
    }

    /// Ends the range. Pairs that have not been read are dropped.
    @Override
    public void close() {
        ForgottenCursors.untie(answers);
        if (!closed && end == null) {
            answers.abandon("closed by its reader", null);
        }
        closed = true;
    }
}
