package dev.longboat.client;

import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeEnd;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import java.lang.ref.Reference;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// Returns the pairs of a range one by one. The server sends ahead of the reader only as much as
/// the flow-control window allows, so the range may be larger than memory. If the connection
/// breaks, the cursor connects again and continues after the last pair that it returned, at the
/// same revision. Confined to the caller's thread.
///
/// Close a cursor that you do not read to its end, and likewise its [#stream]. Otherwise it holds
/// megabytes of native memory until a garbage collection, which a dozen such cursors bring about.
///
/// ```java
/// try (RangeCursor pairs = client.range(RangeQuery.prefix("user/"))) {
///     pairs.forEachRemaining(pair -> System.out.println(pair.key() + " " + pair.value()));
/// }
/// ```
public final class RangeCursor implements Iterator<KeyValue>, AutoCloseable {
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

    private volatile boolean isWaiting;
    private int attempt = 1;
    private Deadline patience;

    RangeCursor(CallDriver calls, RangeQuery query) {
        this.calls = calls;
        this.query = query;
        this.answers = open(query);
        this.assembler = new RangeAssembler(query.keysOnly());
        this.patience = calls.deadline();
    }

    private StreamDriver<RangeChunk> open(RangeQuery part) {
        return ForgottenCursors.tie(this, calls.stream(LongboatGrpc.getRangeMethod(), WireEncoder.range(part)));
    }

    /// Whether no thread waits for the server in this cursor. May be called from any thread.
    boolean isIdle() {
        return !isWaiting;
    }

    /// Returns whether there is another pair. Waits until this is known.
    ///
    /// @throws LongboatException if the range failed and could not be resumed; so does every later
    ///     call
    /// @throws IllegalStateException on the thread that completes futures, which must not wait
    @Override
    public boolean hasNext() {
        Delivery.refuseToWait();
        if (broken != null) {
            throw broken;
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
        isWaiting = true;
        try {
            RangeChunk chunk = answers.read(calls.idleMs());
            if (chunk == null) {
                throw Failures.local(Code.UNAVAILABLE, "the range ended before it was whole", Effect.READ, true);
            }
            return chunk;
        } catch (StatusException e) {
            throw calls.failure(e, Effect.READ, true);
        } catch (TimeoutException e) {
            answers.abandon("silent for too long", e);
            throw Failures.local(
                    Code.DEADLINE_EXCEEDED, "the range stood still for " + calls.idleMs() + " ms", Effect.READ, true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answers.abandon("interrupted", null);
            throw Failures.local(Code.CANCELLED, "interrupted while reading a range", Effect.READ, true);
        } finally {
            isWaiting = false;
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
            closed = true;
            broken = failure;
            throw failure;
        }
        attempt++;
        KeyValue behind = last;
        if (behind == null) {
            RangeQuery whole = revision == 0 ? query : query.in(query.view().atRevision(revision));
            answers = open(whole);
        } else if (query.limit() > 0 && delivered == query.limit()) {
            // Only the end is missing. Asking for one more key shows whether there are more pairs.
            answers = open(rest(behind, delivered - 1).withoutValues().limit(1));
            probing = true;
            return;
        } else {
            answers = open(rest(behind, delivered));
        }
        assembler = new RangeAssembler(query.keysOnly());
    }

    private RangeQuery rest(KeyValue behind, long given) {
        return query.after(behind.key(), given, revision);
    }

    private RangeEnd endAfterLimit(RangeChunk probe) {
        answers.abandon("one was enough", null);
        return RangeEnd.newBuilder()
                .setRevision(revision)
                .setCount(delivered)
                .setMore(probe.getPairsCount() > 0)
                .build();
    }

    /// Returns the revision at which the store is read, or 0 before the first answer has arrived.
    public long revision() {
        return revision;
    }

    /// Returns whether there are more pairs beyond the limit of the query. This is known only after
    /// the last pair has been read.
    ///
    /// @throws IllegalStateException if there are still pairs to read
    public boolean more() {
        if (end == null || next != null || !assembler.isEmpty()) {
            throw new IllegalStateException("the range has not ended yet, after " + delivered + " pairs");
        }
        return end.getMore();
    }

    /// Returns the remaining pairs as a stream. Closing the stream closes the cursor.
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
        next = null;
    }
}
