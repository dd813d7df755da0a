package dev.longboat.examples;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;

/// The contract on a `Store`.
abstract class EngineContract extends TypedStoreContract {
    private final Store store;

    EngineContract(Store store) {
        this.store = store;
    }

    @AfterAll
    void close() {
        store.close();
    }

    @Override
    TypedStore store() {
        return store;
    }

    @Override
    RuntimeException outage() {
        return ResourceExhaustedException.overQuota(2, 1);
    }

    @Override
    void expireLeases(Duration ttl) {
        store.leases(0, 1000).stream()
                .filter(each -> each.lease().ttl().equals(ttl))
                .forEach(each -> store.revoke(each.lease().id()));
    }

    @Override
    void trimTo(long revision) {
        store.trimTo(revision);
    }
}
