package dev.longboat.examples;

import dev.longboat.api.RangeQuery;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;

/// Sessions, a counter, a transfer and a work queue. Confined to the main thread.
///
/// To use a server, open `LongboatClient.connect("localhost:50051")` in place of the `Store`.
public final class Shop {
    private Shop() {}

    /// Runs the example on the given store, or on one in `shop-data`.
    public static void main(String[] arguments) {
        Path directory = Path.of(arguments.length == 0 ? "shop-data" : arguments[0]);
        try (TypedStore store = Store.open(directory, StoreOptions.defaults())) {
            run(store, System.out);
        }
    }

    /// Runs each recipe.
    static void run(TypedStore store, PrintStream out) {
        // The key ends when the store has run for half an hour since its last renewal.
        store.put("session/7f3a", "ada", Duration.ofMinutes(30));
        store.update("session/7f3a", session -> session.orElseThrow() + ", with a cart");
        out.println("logged in: " + store.renew("session/7f3a").isPresent());
        store.delete("session/7f3a");
        out.println("logged in: " + store.renew("session/7f3a").isPresent());

        out.println("visit " + store.increment("visits"));

        store.putIfAbsent("account/ada", "100");
        out.println("paid 30: " + transfer(store, "account/ada", "account/bob", 30));
        out.println("paid 500: " + transfer(store, "account/ada", "account/bob", 500));
        try (var accounts = store.range(RangeQuery.prefix("account/").limit(10)).stream()) {
            accounts.forEach(account ->
                    out.println(account.key() + " has " + account.value().text()));
        }

        enqueue(store, "pack");
        enqueue(store, "ship");
        for (var job = store.takeFirst("job/"); job.isPresent(); job = store.takeFirst("job/")) {
            out.println("working on " + job.get().value().text());
        }
    }

    /// Both accounts change or neither. After a conflict the function runs again.
    private static boolean transfer(TypedStore store, String from, String to, long amount) {
        return store.transact(tx -> {
            long balance = tx.get(from)
                    .map(found -> Long.parseLong(found.value().text()))
                    .orElse(0L);
            if (balance < amount) {
                return false;
            }
            tx.increment(from, -amount);
            tx.increment(to, amount);
            return true;
        });
    }

    /// Numbers of one width sort in their order, so the oldest job is the first key.
    private static void enqueue(TypedStore store, String job) {
        store.transact(tx -> tx.put("job/%016x".formatted(tx.increment("last-job")), job));
    }
}
