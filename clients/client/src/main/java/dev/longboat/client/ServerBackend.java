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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Reads a server at one revision. The server keeps no state for that: each read after the first
/// names the revision. Confined to one thread.
final class ServerBackend implements Backend {
    private static final int GETS_IN_FLIGHT_MAX = 64;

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
        GetResponse response = calls.read(LongboatGrpc.getGetMethod(), request);
        pin(response.getRevision());
        return WireDecoder.get(calls, response);
    }

    /// The gets are in flight together, and the first answer pins the revision. A long value is
    /// fetched when it is read.
    @Override
    public List<Optional<KeyValue>> getAll(List<byte[]> keys) {
        Delivery.refuseToWait();
        calls.transactor().beforeUse();
        List<Optional<KeyValue>> found = new ArrayList<>(keys.size());
        Deque<CompletableFuture<GetResponse>> inFlight = new ArrayDeque<>();
        for (int sent = 0; found.size() < keys.size(); ) {
            while (sent < keys.size() && inFlight.size() < GETS_IN_FLIGHT_MAX) {
                var request = WireEncoder.get(Key.ofStored(keys.get(sent++)), View.at(revision), false).toBuilder()
                        .setInlineBytesMax(SessionWire.SHORT_BYTES)
                        .build();
                inFlight.add(
                        calls.start(new UnaryCall<>(LongboatGrpc.getGetMethod(), Effect.READ, request, wire -> wire)));
            }
            GetResponse response = CallDriver.await(inFlight.remove(), Effect.READ);
            pin(response.getRevision());
            found.add(holdsAtRevision(response) ? WireDecoder.get(calls, response) : get(keys.get(found.size())));
        }
        return found;
    }

    private boolean holdsAtRevision(GetResponse response) {
        return response.getRevision() == revision
                || (response.getRevision() > revision
                        && response.hasVersion()
                        && response.getVersion().getRevision() <= revision);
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
