package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RangeStreamResponse;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.Scan;
import java.util.Optional;

/// Makes the responses of a RangeStream, all from one snapshot. The first chunks are short, so that
/// the client can begin soon. Confined to one thread at a time.
final class RangeChunks extends Scan implements ReplySource {
    private static final int FIRST_PAIRS = 10;

    private final GuardedStore store;
    private final RangeQuery query;
    private final Headers headers;

    /// The keys after those that have been sent.
    private KeyRange rest;

    private long currentRevision;
    private long sent;
    private boolean ended;

    RangeChunks(GuardedStore store, RangeQuery query, Headers headers) {
        super(() -> query.snapshot(store), pinned -> query.cursor(pinned, query.keys()));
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
        GuardedSnapshot pinned = snapshot();
        if (sent == 0) {
            currentRevision = query.isOfThePast() ? store.revision() : pinned.revision();
        }
        return Optional.of(Reply.of(RangeStreamResponse.newBuilder().setRangeResponse(chunk(pinned, cursor()))));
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
            var message = query.field().message(pairs.current());
            rest = rest.after(pairs.current().key());
            bytes += message.getSerializedSize();
            chunk.addKvs(message);
        }
        // A client whose page is full reads no further chunk, so this one must have the header.
        return sent == limit ? last(chunk, pinned.count(rest)) : chunk;
    }

    private RangeResponse.Builder last(RangeResponse.Builder chunk, long unsent) {
        ended = true;
        return chunk.setHeader(headers.at(currentRevision))
                .setCount(sent + unsent)
                .setMore(unsent > 0 && !query.request().getCountOnly());
    }
}
