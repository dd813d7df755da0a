package dev.longboat.rig;

import dev.longboat.api.Value;
import dev.longboat.proto.project.KeyRange;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.project.KeyValueVersionReply;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A client of the timestamp interface. Confined to one thread at a time.
final class TimestampConnection extends StubConnection implements BlockingConnection {
    /// Sorts behind every continuation of a prefix, provided that the keys are ASCII.
    private static final String LAST = "\uffff";

    private final KeyValueStoreGrpc.KeyValueStoreBlockingStub stub = KeyValueStoreGrpc.newBlockingStub(channel());

    TimestampConnection(String endpoint) {
        super(endpoint);
    }

    @Override
    public Optional<Value> get(String key) {
        return value(stub.get(request(key)));
    }

    @Override
    public boolean apply(Change change) {
        return switch (change.kind()) {
            case SET ->
                stub.put(KeyValueRequest.newBuilder()
                                        .setKey(change.key())
                                        .setVal(change.value().orElseThrow().text())
                                        .build())
                                .getVer()
                        > 0;
            case DELETE -> value(stub.del(request(change.key()))).isPresent();
            case CREATE, UPDATE -> throw change.unknown();
        };
    }

    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        KeyRange range = KeyRange.newBuilder()
                .setFr(request(prefix))
                .setTo(request(prefix + LAST))
                .build();
        stub.getRange(range)
                .forEachRemaining(reply -> value(reply).ifPresent(value -> pairs.accept(reply.getKey(), value)));
    }

    private static KeyRequest request(String key) {
        return KeyRequest.newBuilder().setKey(key).build();
    }

    /// Returns the value in a reply; empty when its version is 0.
    private static Optional<Value> value(KeyValueVersionReply reply) {
        return reply.getVer() > 0 ? Optional.of(Value.of(reply.getVal())) : Optional.empty();
    }
}
