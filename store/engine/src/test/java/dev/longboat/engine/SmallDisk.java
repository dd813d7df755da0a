package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A simulated disk that is soon full, and the ways in which tests fill a store on it. The store
/// has no threads, so each call gives the housekeeping a turn. Confined to the test's thread.
final class SmallDisk {
    static final StoreOptions OPTIONS = StoreOptions.tiny().toBuilder()
            .retention(Retention.all())
            .memtableRowsMax(300)
            .replayBytesMax(128 << 10)
            .mergeFanIn(4)
            .tableBytesMax(128 << 10)
            .ballastBytes(512 << 10)
            .build();
    static final StoreOptions INLINE = OPTIONS.toBuilder()
            .inlineValueBytesMax(512)
            .memtableRowsMax(100_000)
            .blockBytes(4096)
            .segmentBytes(512 << 10)
            .build();
    static final int KEY_BYTES = 400;
    static final int KEYS_AT_ONCE = 50;

    final SimDisk disk = new SimDisk();
    final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final Random random = new Random(1);

    Store open(StoreOptions options, long capacityBytes) {
        disk.capacityBytes(capacityBytes);
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }

    static Transaction longPut(String key) {
        return longPut(key, 20_000);
    }

    static Transaction longPut(String key, int valueBytes) {
        return Transaction.of(new Operation.Put(Key.of(key), NewValue.of(new byte[valueBytes])));
    }

    Transaction overwrite(Key... keys) {
        return Transaction.of(Stream.of(keys).map(this::putOfRandomValue).toArray(Operation[]::new));
    }

    private Operation putOfRandomValue(Key key) {
        byte[] value = new byte[500];
        random.nextBytes(value);
        return new Operation.Put(key, NewValue.of(value));
    }

    /// Returns the revision of the last transaction that was taken.
    long repeatUntilFull(Store store, Supplier<Transaction> transactions) {
        for (int refusals = 0; refusals < 5; ) {
            try {
                store.commit(transactions.get());
                refusals = 0;
            } catch (ResourceExhaustedException _) {
                refusals++;
                clock.advance(Duration.ofSeconds(11)); // The ballast is retried after 10 s.
            }
        }
        return store.revision();
    }

    /// Each refusal gives the housekeeping a turn.
    boolean takesAPutSoon(Store store) {
        return IntStream.range(0, 5).anyMatch(_ -> takesAPut(store));
    }

    private boolean takesAPut(Store store) {
        try {
            store.commit(Transaction.of(
                    Stream.generate(this::randomPut).limit(KEYS_AT_ONCE).toArray(Operation[]::new)));
            return true;
        } catch (ResourceExhaustedException _) {
            return false;
        }
    }

    Operation randomPut() {
        return new Operation.Put(randomKey(), NewValue.of(new byte[] {'v'}));
    }

    Key randomKey() {
        byte[] name = new byte[KEY_BYTES / 2];
        random.nextBytes(name);
        return Key.of(HexFormat.of().formatHex(name));
    }
}
