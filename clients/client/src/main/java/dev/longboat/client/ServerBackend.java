package dev.longboat.client;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.Span;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a server at one revision. The server keeps no state for that: each read after the first
/// names the revision. Confined to one thread.
final class ServerBackend implements Backend {
    private final CallDriver calls;

    /// 0 before the first read.
    private long revision;

    /// @param calls their reads must be linearizable
    ServerBackend(CallDriver calls, long revision) {
        this.calls = calls;
        this.revision = revision;
    }

    @Override
    public Optional<KeyValue> get(byte[] key) {
        var request = WireEncoder.get(Key.ofStored(key), View.at(revision), false);
        GetResponse response =
                calls.run(new UnaryCall<>(LongboatGrpc.getGetMethod(), Effect.READ, request, wire -> wire));
        pin(response.getRevision());
        return WireDecoder.get(calls, response);
    }

    @Override
    public Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit) {
        RangeCursor cursor = ServerCursor.begin(
                calls, new RangeQuery(span.keys(), View.at(revision), limit, reverse, keysOnly, Integer.MAX_VALUE));
        pin(cursor.revision());
        return cursor.stream();
    }

    @Override
    public long revision() {
        if (revision == 0) {
            revision = RangeCount.revision(calls);
        }
        return revision;
    }

    private void pin(long read) {
        if (revision == 0) {
            revision = read;
        }
    }
}
