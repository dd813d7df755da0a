package dev.longboat.rig;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The calls of a store in this process, in types of the JDK alone. Each [EmbeddedEngine] has its
/// own classes for keys and values, so those cannot pass between builds. Safe for concurrent use.
public interface StoreBytes extends AutoCloseable {
    Optional<byte[]> get(String key);

    void put(String key, byte[] value);

    /// Deletes a key, and returns whether it existed.
    boolean delete(String key);

    List<String> keys(String prefix);

    @Override
    void close();

    /// A store of the build that the loader of this class finds. It makes only calls that the last
    /// release has too. Safe for concurrent use.
    record Linked(Store store) implements StoreBytes {
        @Override
        public Optional<byte[]> get(String key) {
            return store.get(Key.of(key)).map(found -> found.value().bytes());
        }

        @Override
        public void put(String key, byte[] value) {
            store.put(Key.of(key), value);
        }

        @Override
        public boolean delete(String key) {
            return store.delete(Key.of(key));
        }

        @Override
        public List<String> keys(String prefix) {
            List<String> keys = new ArrayList<>();
            try (Snapshot snapshot = store.snapshot();
                    KeyCursor pairs = snapshot.range(KeyRange.prefix(prefix), Order.ASCENDING)) {
                while (pairs.next()) {
                    keys.add(pairs.current().key().text());
                }
            }
            return keys;
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
