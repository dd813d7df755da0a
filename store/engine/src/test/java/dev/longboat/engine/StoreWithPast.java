package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.TrimSettings;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A stopped store with a random past, and the model of it: puts of all sizes, deletes, purges,
/// erases, trims, reverts, leases, a horizon, restarts and kills. Confined to the test's thread.
final class StoreWithPast {
    static final List<Key> KEYS =
            IntStream.range(0, 40).mapToObj(i -> Key.of("key/" + i)).toList();

    final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    final StoreOptions options;

    /// The value of each key that exists, as the writes have set it.
    final Map<Key, String> values = new TreeMap<>();

    /// What the store told of each key and its past before any damage.
    final Map<Key, List<String>> histories = new TreeMap<>();

    final Map<Instant, Long> revisionsAt = new TreeMap<>();
    SimDisk disk = new SimDisk();
    long revision;
    long oldestRevision;
    PrefixHorizons prefixHorizons = PrefixHorizons.NONE;
    StoreSettings settings = StoreSettings.defaults();

    private final Map<Key, Long> leaseOf = new TreeMap<>();
    private final SplittableRandom random;
    private final int valueBytesMax;
    private long lease;

    StoreWithPast(SplittableRandom random) {
        this(random, false);
    }

    /// @param hasRules whether prefixes get rules and horizons
    StoreWithPast(SplittableRandom random, boolean hasRules) {
        this.random = random;
        this.valueBytesMax = random.nextBoolean() ? 8 : 200;
        this.options = SmallStore.OPTIONS.toBuilder()
                .memtableRowsMax(8 << random.nextInt(4))
                .mergeFanIn(2 + random.nextInt(3))
                .segmentBytes(64 << 10 << random.nextInt(4))
                .build();
        for (int runs = 1 + random.nextInt(3); runs > 0; runs--) {
            SimDisk killed;
            try (Store store = open(disk)) {
                for (int steps = 10 + random.nextInt(70); steps > 0; steps--) {
                    clock.advance(Duration.ofMillis(random.nextInt(400)));
                    step(store);
                    if (hasRules && random.nextInt(5) == 0) {
                        rule(store);
                    }
                }
                remember(store);
                killed = disk.crash(CrashChoice.keepAll());
            }
            disk = runs > 1 && random.nextBoolean() ? killed : disk.crash(CrashChoice.keepAll());
        }
    }

    Store open(Disk on) {
        return Store.open(ports(on), options);
    }

    StorePorts ports(Disk on) {
        return new StorePorts(on, clock, new SimRandomness(random.nextLong()), false);
    }

    private void step(Store store) {
        Key key = KEYS.get(random.nextInt(1 + random.nextInt(KEYS.size())));
        switch (random.nextInt(30)) {
            case 0, 1, 2, 3 -> end(store, key, Operation.delete(key));
            case 4, 5 -> end(store, key, new Operation.Purge(KeyRange.only(key)));
            case 6 -> store.commit(Transaction.of(new Operation.Trim(KeyRange.only(key), 1)));
            case 7, 8 -> eraseSecondNewest(store, key);
            case 9 -> {
                store.put(put(key, 8, 0));
                store.trimTo(1 + random.nextLong(store.oldestRevision(), store.revision()));
            }
            case 10 -> replaceLease(store);
            case 11, 12 -> store.put(put(key, 4, lease));
            case 13 -> store.put(put(key, valueBytesMax * 50, 0));
            case 14, 15 ->
                store.putAll(KEYS.stream()
                        .filter(_ -> random.nextBoolean())
                        .map(each -> put(each, 8, 0))
                        .toList());
            case 16 -> configure(store);
            case 17 -> deleteAndRevert(store, key);
            default -> store.put(put(key, valueBytesMax, 0));
        }
    }

    private Operation.Put put(Key key, int bytesMax, long onLease) {
        String value = random.nextInt(1_000_000) + "x".repeat(random.nextInt(bytesMax));
        values.put(key, value);
        leaseOf.put(key, onLease);
        return new Operation.Put(key, NewValue.of(value.getBytes(StandardCharsets.UTF_8)), onLease);
    }

    private void end(Store store, Key key, Operation operation) {
        store.commit(Transaction.of(operation));
        values.remove(key);
    }

    private static void eraseSecondNewest(Store store, Key key) {
        List<KeyEvent> events = events(store, key);
        if (events.size() > 1 && events.get(1) instanceof KeyEvent.Put) {
            store.commit(Transaction.of(new Operation.Erase(key, events.get(1).revision())));
        }
    }

    private void replaceLease(Store store) {
        if (lease != 0 && random.nextBoolean()) {
            store.revoke(lease);
            values.keySet().removeIf(key -> leaseOf(key) == lease);
        }
        lease = store.grant(Duration.ofHours(1)).id();
    }

    private void rule(Store store) {
        List<RetentionRule> rules = store.prefixHorizons().rules();
        if (!rules.isEmpty() && random.nextInt(5) > 0) {
            store.trimTo(rules.get(random.nextInt(rules.size())).prefix(), store.revision() - random.nextInt(4));
        } else if (store.settings().retention().equals(Retention.all())) {
            store.configureRetentionRules(Stream.of("key/0", random.nextBoolean() ? "key/1" : "key/10", "key/2")
                    .filter(_ -> random.nextInt(4) > 0)
                    .map(prefix -> RetentionRule.of(prefix, Duration.ofDays(1)))
                    .toList());
        }
    }

    private void configure(Store store) {
        switch (random.nextInt(5)) {
            case 0 -> {
                store.configureRetentionRules(List.of());
                store.configure(store.settings().withRetention(new Retention.Versions(1 + random.nextInt(3))));
            }
            case 1 -> store.configure(store.settings().withRetention(Retention.all()));
            case 2 -> store.advanceRevision(store.revision() + 1000);
            default -> store.configureTrimming(TrimSettings.defaults().withDropsDeletedKeys(true));
        }
    }

    private void deleteAndRevert(Store store, Key key) {
        if (leaseOf(key) == 0 && store.settings().retention().equals(Retention.all())) {
            long before = store.revision();
            store.delete(key);
            store.revert(KeyRange.only(key), before);
        }
    }

    long leaseOf(Key key) {
        return leaseOf.getOrDefault(key, 0L);
    }

    private void remember(Store store) {
        KEYS.forEach(key -> histories.put(key, history(store, key)));
        revision = store.revision();
        oldestRevision = store.oldestRevision();
        prefixHorizons = store.prefixHorizons();
        settings = store.settings();
        revisionsAt.clear();
        for (long millis = ModelledStore.EPOCH_MILLIS; millis < clock.wallMillis(); millis += 1000) {
            try {
                revisionsAt.put(Instant.ofEpochMilli(millis), store.revisionAt(Instant.ofEpochMilli(millis)));
            } catch (RevisionException _) {
                // That moment is below the horizon.
            }
        }
        revisionsAt.values().removeIf(found -> found == revision);
    }

    static List<String> history(Store store, Key key) {
        return events(store, key).stream()
                .map(event -> event instanceof KeyEvent.Put(KeyValue pair) ? Told.version(pair) : event.toString())
                .toList();
    }

    private static List<KeyEvent> events(Store store, Key key) {
        try (Snapshot now = store.snapshot()) {
            return now.history(key, Long.MAX_VALUE, 1000);
        }
    }
}
