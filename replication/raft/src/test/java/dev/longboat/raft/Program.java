package dev.longboat.raft;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Revert;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.Upload;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimulatedCrash;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A program that uses the rest of a store: leases, uploads, reverts, trims and settings. Its calls
/// wait for their answers, and the world goes on meanwhile. Confined to the test's thread.
final class Program {
    private static final Duration TTL = Duration.ofSeconds(3);

    /// A lease of this length has a stored deadline, if the cluster may use that feature.
    private static final Duration LONG_TTL = Duration.ofSeconds(11);

    private static final KeyRange FOLDER = KeyRange.prefix("folder/");

    private final World world;
    private final Samples samples;
    private final Ledger ledger;
    private final Clients clients;

    /// The time to live of each lease that it has asked for.
    private final Map<Long, Duration> ttls = new HashMap<>();

    Program(World world, Ledger ledger, Clients clients) {
        this.world = world;
        this.samples = world.samples();
        this.ledger = ledger;
        this.clients = clients;
    }

    /// Makes calls, and returns whether they have succeeded.
    boolean attempt(Runnable calls) {
        try {
            calls.run();
            return true;
        } catch (RuntimeException | SimulatedCrash e) {
            clients.isUnknown(e);
            return false;
        }
    }

    void use(Store store) {
        switch (samples.below(15)) {
            case 0, 1 -> fill(store);
            case 2, 3 -> revert(store);
            case 4 -> store.trimTo(Math.max(1, store.revision() - samples.below(12)));
            case 5 -> configure(store);
            case 6 -> uploadNothing(store);
            case 7, 8 -> clients.readWaiting(store);
            case 9 -> refreshKey(store);
            default -> keepLease(store);
        }
    }

    private void configure(Store store) {
        try {
            store.configure(store.settings()
                    .withLeasesMax(5 + samples.below(100))
                    .withRetention(samples.oneIn(3) ? new Retention.Age(TTL) : new Retention.All()));
        } catch (InvalidRequestException e) {
            world.require(e.toString().contains("while the store has the rules"), e::toString);
        }
    }

    /// Puts keys that are sometimes so long that a draft needs several chunks for them.
    private void fill(Store store) {
        Operation[] puts = new Operation[1 + samples.below(4)];
        Arrays.setAll(
                puts,
                i -> new Operation.Put(
                        Key.of("folder/" + i + "-".repeat(i < 2 ? 0 : 2100)),
                        NewValue.of(Values.of(clients.drawValue()))));
        store.commit(Transaction.of(puts).by(samples.oneOf("", "ada")));
    }

    private void revert(Store store) {
        long then = Math.max(store.oldestRevision(), store.revision() - samples.below(20));
        if (store.revert(Revert.to(FOLDER, then), samples.oneOf("", "ada", "bob"))
                        .keys()
                > 0) {
            world.note("reverts", then);
        }
    }

    private static void uploadNothing(Store store) {
        try (Upload upload = store.upload()) {
            store.commit(Transaction.of(
                    new Operation.Put(Key.of("folder/0"), upload.finish().join())));
        }
    }

    /// Puts a key with a time to live, which may end the lease of the last such put. It stays clear
    /// of the limit on leases.
    private void refreshKey(Store store) {
        if (ledger.leases().size() < 3) {
            NewValue value = NewValue.of(Values.of("1x8"));
            store.commit(Transaction.of(
                    new Operation.Put(Key.of("alive"), value, store.core().drawLease(), TTL.toMillis())));
            world.note("keys refreshed", "alive");
        }
    }

    private void keepLease(Store store) {
        long begunMillis = world.millis();
        List<Long> granted = ledger.leases().stream().filter(ttls::containsKey).toList();
        if (granted.isEmpty()) {
            long lease = store.core().drawLease();
            Duration ttl = samples.oneIn(3) ? LONG_TTL : TTL;
            ttls.put(lease, ttl);
            store.commit(Transaction.of(
                    new Operation.Grant(lease, ttl.toMillis()),
                    new Operation.Put(Key.of("lock"), NewValue.of(Values.of("1x8")), lease)));
            ledger.promised(lease, begunMillis + ttl.toMillis());
        } else {
            long lease = world.anyOf(granted);
            Duration ttl = Objects.requireNonNull(ttls.get(lease));
            if (store.renew(lease).isPresent()) {
                world.note(ttl.equals(TTL) ? "leases renewed" : "long leases renewed", lease);
                ledger.promised(lease, begunMillis + ttl.toMillis());
            }
        }
    }
}
