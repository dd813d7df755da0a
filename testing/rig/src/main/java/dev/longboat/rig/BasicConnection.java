package dev.longboat.rig;

import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Value;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.GetRequest;
import dev.longboat.proto.keyvalue.GetResponse;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.keyvalue.SetRequest;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A client of the basic interface. Confined to one thread at a time.
public final class BasicConnection extends StubConnection implements BlockingConnection {
    private final KeyValueGrpc.KeyValueBlockingStub stub = KeyValueGrpc.newBlockingStub(channel());

    public BasicConnection(String endpoint) {
        super(endpoint);
    }

    @Override
    public Optional<Value> get(String key) {
        GetResponse answer = stub.get(GetRequest.newBuilder().setKey(key).build());
        return answer.getFound() ? Optional.of(Value.wrap(answer.getValue().toByteArray())) : Optional.empty();
    }

    @Override
    public boolean apply(Change change) {
        return stub.set(SetRequest.newBuilder()
                        .setKey(change.key())
                        .setValue(UnsafeByteOperations.unsafeWrap(
                                change.value().orElseThrow(change::unknown).bytes()))
                        .build())
                .getSuccess();
    }

    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        GetPrefixRequest request = GetPrefixRequest.newBuilder()
                .setPrefix(prefix)
                .setMaxResults(Integer.MAX_VALUE)
                .build();
        stub.getPrefix(request)
                .getPairsList()
                .forEach(pair ->
                        pairs.accept(pair.getKey(), Value.wrap(pair.getValue().toByteArray())));
    }
}
