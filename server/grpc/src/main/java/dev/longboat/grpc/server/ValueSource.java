package dev.longboat.grpc.server;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.View;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.ValueBytes;
import dev.longboat.grpc.method.Views;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetStreamHead;
import dev.longboat.proto.v1.GetStreamResponse;
import java.util.Optional;

/// Sends one value of any size: first a head, then its bytes in chunks. Confined to one thread at a
/// time.
public final class ValueSource implements ReplySource {
    private final GuardedStore store;
    private final CallStatistics statistics;
    private final Key key;
    private final View view;
    private final boolean keysOnly;

    private boolean headMade;

    /// The bytes of the value. Absent until the head is made, and when there is no value to send.
    private Optional<ValueBytes> bytes = Optional.empty();

    public ValueSource(GuardedStore store, CallStatistics statistics, GetRequest request) {
        this.store = store;
        this.statistics = statistics;
        this.key = Keys.of(request.getKey());
        this.view = Views.of(request.getView());
        this.keysOnly = request.getKeysOnly();
    }

    @Override
    public Optional<Reply> next() {
        if (!headMade) {
            headMade = true;
            return Optional.of(head());
        }
        return bytes.filter(left -> !left.isEmpty())
                .map(left -> Reply.of(left.take(GetStreamResponse.CHUNK_FIELD_NUMBER, Limits.CHUNK_BYTES)));
    }

    @Override
    public int heldBytes() {
        return bytes.map(ValueBytes::heldBytes).orElse(0);
    }

    @Override
    public void release() {
        bytes.ifPresent(ValueBytes::release);
    }

    private Reply head() {
        GetStreamHead.Builder head = GetStreamHead.newBuilder();
        Optional<KeyValue> found;
        try (GuardedSnapshot snapshot = store.snapshot(view)) {
            found = snapshot.get(key);
            head.setRevision(snapshot.revision());
        }
        found.ifPresent(pair -> head.setVersion(Replies.version(pair.version())));
        if (!keysOnly) {
            bytes = found.map(pair -> new ValueBytes(pair.value()));
        }
        statistics.gets().increment();
        return Reply.of(GetStreamResponse.newBuilder().setHead(head));
    }

    @Override
    public void close() {
        bytes = Optional.empty();
    }
}
