package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RangeStreamResponse;
import dev.longboat.grpc.method.ReplySource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes the responses of a RangeStream, all from one snapshot. The first chunks are short, so that
/// the client can begin soon. Confined to one thread at a time.
final class RangeChunks implements ReplySource {
    private static final int FIRST_PAIRS = 10;

    private final GuardedStore store;
    private final RangeQuery query;
    private final Headers headers;

    private volatile @Nullable GuardedSnapshot snapshot;
    private @Nullable KeyCursor cursor;

    /// The keys after those that have been sent.
    private KeyRange rest;

    private long currentRevision;
    private long sent;
    private boolean ended;

    RangeChunks(GuardedStore store, RangeQuery query, Headers headers) {
        this.store = store;
        this.query = query;
        this.headers = headers;
        this.rest = query.keys();
    }

    @Override
    public Optional<Reply> next() {
        if (ended) {
            return Optional.empty();
        }
        GuardedSnapshot pinned = snapshot;
        if (pinned == null) {
            pinned = query.snapshot(store);
            snapshot = pinned;
            currentRevision = query.isOfThePast() ? store.revision() : pinned.revision();
        }
        if (cursor == null) {
            cursor = query.cursor(pinned, rest);
        }
        return Optional.of(Reply.of(RangeStreamResponse.newBuilder()
                .setRangeResponse(chunk(pinned, cursor))
                .build()));
    }

    private RangeResponse.Builder chunk(GuardedSnapshot pinned, KeyCursor pairs) {
        RangeResponse.Builder chunk = RangeResponse.newBuilder();
        long limit = query.request().getCountOnly() ? 0 : query.limit();
        long pairsMax = FIRST_PAIRS + sent;
        for (long bytes = 0; bytes < Limits.CHUNK_BYTES && chunk.getKvsCount() < pairsMax; sent++) {
            if (sent == limit) {
                return last(chunk, pinned.count(rest));
            }
            if (!pairs.next()) {
                return last(chunk, 0);
            }
            var message = message(pairs.current());
            rest = rest.after(pairs.current().key());
            bytes += message.getSerializedSize();
            chunk.addKvs(message);
        }
        // A client whose page is full reads no further chunk, so this one must have the header.
        return sent == limit ? last(chunk, pinned.count(rest)) : chunk;
    }

    private dev.longboat.etcdproto.KeyValue message(KeyValue pair) {
        return query.request().getKeysOnly() ? KeyValues.message(pair.version()) : KeyValues.message(pair);
    }

    private RangeResponse.Builder last(RangeResponse.Builder chunk, long unsent) {
        ended = true;
        return chunk.setHeader(headers.at(currentRevision))
                .setCount(sent + unsent)
                .setMore(unsent > 0 && !query.request().getCountOnly());
    }

    @Override
    public int heldBytes() {
        return cursor == null ? 0 : cursor.bytesAhead();
    }

    @Override
    public void release() {
        if (cursor != null) {
            cursor.dropAhead();
        }
    }

    @Override
    public boolean isInTheWay() {
        GuardedSnapshot held = snapshot;
        return held != null && held.isInTheWay();
    }

    @Override
    public void close() {
        try (GuardedSnapshot _ = snapshot;
                KeyCursor _ = cursor) {
            ended = true;
        }
    }
}
