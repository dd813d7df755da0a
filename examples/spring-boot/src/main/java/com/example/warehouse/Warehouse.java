package com.example.warehouse;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Service;

/** A service that runs on a server, on a cluster or, as in a test, on an embedded store. */
@Service
public class Warehouse {
    private final TypedStore store;
    private final StoreMap<String, Long> stock;
    private final StoreMap<String, Long> counters;
    private final StoreMap<Long, String> orders;

    public Warehouse(TypedStore store) {
        this.store = store;
        this.stock = store.map("warehouse/stock/", Codec.TEXT, Codec.DECIMAL);
        this.counters = store.map("warehouse/counter/", Codec.TEXT, Codec.DECIMAL);
        this.orders = store.map("warehouse/order/", Codec.LONG, Codec.TEXT);
    }

    public void receive(String item, long count) {
        stock.merge(item, count, Long::sum);
    }

    /** Takes an item from the stock and queues its order, or does neither. */
    public boolean order(String item) {
        return store.atomically(() -> {
            long left = stock.getOrDefault(item, 0L);
            if (left > 0) {
                stock.set(item, left - 1);
                orders.set(counters.merge("orders", 1L, Long::sum), item);
            }
            return left > 0;
        });
    }

    /** Loads orders until none has come for a second. One process at a time has the dock. */
    public List<String> ship() throws InterruptedException {
        List<String> loaded = new ArrayList<>();
        try (FencedLock dock = store.lock("warehouse/dock")) {
            while (true) {
                var order = orders.takeFirst(Duration.ofSeconds(1), taken -> dock.requireHeld());
                if (order.isEmpty()) {
                    return loaded;
                }
                loaded.add(order.get().getValue());
            }
        }
    }
}
