package dev.longboat.rig;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.engine.Store;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A connection to a Longboat store in this process. Closing it closes the store. Safe for
/// concurrent use.
public record StoreConnection(Store store) implements BlockingConnection {
    @Override
    public Optional<Value> get(String key) {
        return store.get(Key.of(key)).map(found -> Value.wrap(found.value().bytes()));
    }

    @Override
    public boolean apply(Change change) {
        if (change.isDelete()) {
            return store.delete(Key.of(change.key()));
        }
        store.put(Key.of(change.key()), change.value().orElseThrow().bytes());
        return true;
    }

    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        try (var found = store.prefix(prefix)) {
            found.forEachRemaining(pair -> pairs.accept(pair.key().text(), pair.value()));
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
