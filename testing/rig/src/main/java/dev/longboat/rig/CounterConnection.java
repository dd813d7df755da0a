package dev.longboat.rig;

import dev.longboat.api.Value;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Tupla;
import dev.longboat.proto.kvs.Versao;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A client of the counter interface. Confined to one thread at a time.
final class CounterConnection extends StubConnection implements BlockingConnection {
    private static final int REFUSED = -1;

    private final KVSGrpc.KVSBlockingStub stub = KVSGrpc.newBlockingStub(channel());

    CounterConnection(String endpoint) {
        super(endpoint);
    }

    @Override
    public Optional<Value> get(String key) {
        Tupla tuple = stub.consulta(request(key));
        return tuple.getVersao() > 0 ? Optional.of(Value.of(tuple.getValor())) : Optional.empty();
    }

    @Override
    public boolean apply(Change change) {
        return switch (change.kind()) {
            case SET ->
                stub.insere(ChaveValor.newBuilder()
                                        .setChave(change.key())
                                        .setValor(change.value().orElseThrow().text())
                                        .build())
                                .getVersao()
                        > 0;
            case DELETE -> stub.remove(request(change.key())).getVersao() != REFUSED;
            case CREATE, UPDATE -> throw change.unknown();
        };
    }

    /// Reads the whole store and filters it, because this interface cannot list a prefix.
    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        stub.snapshot(Versao.getDefaultInstance()).forEachRemaining(tuple -> {
            if (tuple.getChave().startsWith(prefix)) {
                pairs.accept(tuple.getChave(), Value.of(tuple.getValor()));
            }
        });
    }

    private static ChaveVersao request(String key) {
        return ChaveVersao.newBuilder().setChave(key).build();
    }
}
