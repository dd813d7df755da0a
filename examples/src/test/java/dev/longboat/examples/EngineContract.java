package dev.longboat.examples;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;

/// Maps, locks and queues on the engine.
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
    Map<String, Consumer<String>> plainWrites() {
        return Map.of(
                "increment",
                key -> store.increment(key, -1),
                "put",
                key -> store.put(key, "999"),
                "putAll",
                key -> store.putAll(List.of(Operation.put(key, "999"))),
                "delete",
                key -> store.delete(key),
                "sweep",
                key -> store.sweep(KeyRange.prefix(key), new Sweep.Delete()),
                "revert",
                key -> store.revert(KeyRange.prefix(key), 1),
                "deleteAsync",
                key -> store.deleteAsync(Key.of(key)).join(),
                "sequence commit",
                key -> store.sequence()
                        .commit(Transaction.of(Operation.delete(key)))
                        .join());
    }

    @Override
    void writeIdly(String prefix) {
        Transaction unmet =
                Transaction.when(Condition.on(prefix + "none").exists()).then(Operation.delete(prefix + "stock"));
        store.putIfAbsent(prefix + "stock", "");
        store.commit(Transaction.of(
                new Operation.Nested(unmet), Operation.delete(prefix + "none"), Operation.put("elsewhere", "")));
        store.sweep(KeyRange.prefix(prefix + "none"), new Sweep.Delete());
        store.revert(KeyRange.prefix(prefix), store.put("elsewhere", "").revision());
        store.sequence().commit(unmet).join();
    }

    @Override
    void transactAfterPut(String key, Runnable block) {
        store.transact(tx -> {
            tx.put(key, "");
            block.run();
        });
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
    boolean expires(String key) {
        return store.renew(key).isPresent();
    }
}
