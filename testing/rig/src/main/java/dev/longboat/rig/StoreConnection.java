package dev.longboat.rig;

import dev.longboat.api.Value;
import dev.longboat.engine.Store;
import java.util.List;
import java.util.Optional;

/// A connection to a Longboat store in this process. Closing it closes the store. Safe for
/// concurrent use.
public record StoreConnection(StoreBytes store) implements BlockingConnection {
    /// Connects to a store of this build.
    public StoreConnection(Store store) {
        this(new StoreBytes.Linked(store));
    }

    @Override
    public Optional<Value> get(String key) {
        return store.get(key).map(Value::wrap);
    }

    @Override
    public boolean apply(Change change) {
        if (change.isDelete()) {
            return store.delete(change.key());
        }
        store.put(change.key(), change.value().orElseThrow().bytes());
        return true;
    }

    @Override
    public List<String> keys(String prefix) {
        return store.keys(prefix);
    }

    @Override
    public void close() {
        store.close();
    }
}
