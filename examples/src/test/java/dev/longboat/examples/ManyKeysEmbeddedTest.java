package dev.longboat.examples;

import dev.longboat.api.RangeQuery;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import org.junit.jupiter.api.AfterAll;

/// Calls that change many keys, on a disk in memory.
final class ManyKeysEmbeddedTest extends ManyKeysContract {
    private final Store store = Store.inMemory();

    @AfterAll
    void close() {
        store.close();
    }

    @Override
    TypedStore store() {
        return store;
    }

    @Override
    long revision() {
        return store.revision();
    }

    @Override
    long countPlainly(String prefix) {
        return store.count(RangeQuery.prefix(prefix));
    }
}
