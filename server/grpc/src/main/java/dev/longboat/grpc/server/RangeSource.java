package dev.longboat.grpc.server;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.internal.PartialCount;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.Scan;
import dev.longboat.grpc.method.ValueBytes;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes the answer to a range, all at one revision, in chunks of about 256 KiB. A value that does
/// not fit into the rest of a chunk continues in the next ones. Confined to one thread at a time.
public final class RangeSource extends Scan implements ReplySource {
    /// The bytes that a pair may need besides its key and value.
    private static final int PAIR_OVERHEAD_BYTES = 128;

    /// The number of keys that a count may read in one turn.
    private static final int COUNTED_KEYS = 10_000;

    private final RangeQuery query;
    private final Runnable signal;
    private final Runnable whenWhole;

    /// The rest of the value that the last chunk could not hold.
    private Optional<ValueBytes> rest = Optional.empty();

    /// The keys that a count has not come to yet.
    private KeyRange uncounted;

    private long count;
    private boolean ended;

    /// @param signal to be called when the source can continue
    /// @param whenWhole runs when the last message of the answer has been made
    public RangeSource(GuardedStore store, RangeQuery query, Runnable signal, Runnable whenWhole) {
        super(() -> store.snapshot(query.view()), query::cursor);
        this.query = query;
        this.uncounted = query.keys();
        this.signal = signal;
        this.whenWhole = whenWhole;
    }

    @Override
    public Optional<Reply> next() {
        if (ended) {
            return Optional.empty();
        }
        return query.countOnly() ? counted(snapshot()) : Optional.of(chunk(snapshot(), cursor()));
    }

    /// Counts some more keys. Other calls have a turn before the next ones.
    private Optional<Reply> counted(GuardedSnapshot pinned) {
        PartialCount part = pinned.count(uncounted, COUNTED_KEYS);
        count += part.keys();
        uncounted = part.rest();
        if (uncounted.isEmpty()) {
            return Optional.of(Reply.of(revision(pinned), end(pinned, false)));
        }
        signal.run();
        return Optional.empty();
    }

    /// Returns 0 for a count, so that it never waits for room.
    @Override
    public int reservedBytes() {
        return query.countOnly() ? 0 : Limits.CHUNK_BYTES;
    }

    /// Returns true only for a count that has not ended, because it pauses between turns.
    @Override
    public boolean isWaiting() {
        return query.countOnly() && !ended;
    }

    @Override
    public boolean isOftenCancelled() {
        return true;
    }

    private Reply chunk(GuardedSnapshot pinned, KeyCursor pairs) {
        List<Reply.Part> parts = new ArrayList<>();
        if (count == 0) {
            parts.add(revision(pinned));
        }
        int room = Limits.CHUNK_BYTES;
        if (rest.isPresent()) {
            Reply.Bytes continued = take(rest.get(), RangeChunk.VALUE_CONTINUED_FIELD_NUMBER, room);
            parts.add(continued);
            room -= continued.length();
        }
        while (room > 0 && rest.isEmpty()) {
            if (query.limit() > 0 && count == query.limit()) {
                parts.add(end(pinned, mayHaveMore(pairs)));
                return Reply.of(parts);
            }
            if (!pairs.next()) {
                parts.add(end(pinned, false));
                return Reply.of(parts);
            }
            count++;
            Reply pair = pair(pairs.current(), room);
            parts.add(new Reply.Nested(RangeChunk.PAIRS_FIELD_NUMBER, pair));
            room -= pair.bytes();
        }
        return Reply.of(parts);
    }

    /// Whether there are keys beyond the limit, or may be. A key that cannot be read there is
    /// refused only to a caller who asks for it.
    private static boolean mayHaveMore(KeyCursor pairs) {
        try {
            return pairs.next();
        } catch (RevisionException | CorruptionException _) {
            return true;
        }
    }

    /// Returns a pair with its whole value, or with as much of it as there is room for.
    private Reply pair(KeyValue pair, int room) {
        long valueBytes = pair.value().size();
        int free = Math.max(0, room - pair.key().size() - PAIR_OVERHEAD_BYTES);
        if (query.keysOnly() || valueBytes > query.inlineBytesMax() || valueBytes <= free) {
            return Replies.pair(pair, query.keysOnly(), query.inlineBytesMax());
        }
        ValueBytes bytes = new ValueBytes(pair.value());
        rest = Optional.of(bytes);
        Reply.Fields head = new Reply.Fields(
                dev.longboat.proto.v1.KeyValue.newBuilder().setVersion(Replies.version(pair.version())));
        return free == 0
                ? Reply.of(head)
                : Reply.of(head, take(bytes, dev.longboat.proto.v1.KeyValue.VALUE_FIELD_NUMBER, free));
    }

    private Reply.Bytes take(ValueBytes from, int field, int bytesMax) {
        Reply.Bytes taken = from.take(field, bytesMax);
        if (from.isEmpty()) {
            rest = Optional.empty();
        }
        return taken;
    }

    @Override
    public int heldBytes() {
        return rest.map(ValueBytes::heldBytes).orElse(0) + super.heldBytes();
    }

    @Override
    public void release() {
        rest.ifPresent(ValueBytes::release);
        super.release();
    }

    private static Reply.Part revision(GuardedSnapshot pinned) {
        return new Reply.Fields(RangeChunk.newBuilder().setRevision(pinned.revision()));
    }

    private Reply.Part end(GuardedSnapshot pinned, boolean more) {
        ended = true;
        whenWhole.run();
        return new Reply.Fields(RangeChunk.newBuilder()
                .setEnd(RangeEnd.newBuilder()
                        .setRevision(pinned.revision())
                        .setCount(count)
                        .setMore(more)));
    }

    @Override
    public void close() {
        ended = true;
        rest = Optional.empty();
        super.close();
    }
}
