package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;

/// What a busy day does to one prefix, and the jobs that then read it. Immutable.
enum AgedScene {
    /// Each session deletes its key soon after the put.
    LOCK(300_000, 0),
    /// Objects come and go, and the last ones are alive.
    CHURN(300_000, 600),
    /// A backlog builds up, and is drained.
    QUEUE(300_000, 100),
    /// A few keys are each written every ten seconds.
    HOT(863_900, 400),
    /// Many objects are each written three times.
    OBJECTS(300_000, 2000);

    static final int TXN_OPERATIONS = 100;

    private final int history;
    private final int valueBytes;

    AgedScene(int history, int valueBytes) {
        this.history = history;
        this.valueBytes = valueBytes;
    }

    List<AgedJob> jobs() {
        return switch (this) {
            case LOCK -> List.of(AgedJob.TAKE_AND_RELEASE);
            case CHURN -> List.of(AgedJob.LIST);
            case QUEUE -> List.of(AgedJob.PUSH_AND_POP);
            case HOT -> List.of(AgedJob.LIST, AgedJob.COUNT);
            case OBJECTS -> List.of(AgedJob.FIRST_PAGE, AgedJob.COUNT, AgedJob.ALL_PAGES);
        };
    }

    /// @param objects how many keys [#OBJECTS] has
    AgedKeys keys(String folder, int objects) {
        int live = switch (this) {
            case LOCK, QUEUE -> 0;
            case CHURN -> 500;
            case HOT -> 100;
            case OBJECTS -> objects;
        };
        return new AgedKeys(folder + this, live, valueBytes);
    }

    /// Writes the scene, and compacts it. The puts are numbered downwards, so any length of history
    /// leaves the same live keys and values.
    ///
    /// @param days the length of the history
    void load(EtcdClient client, AgedKeys keys, double days) {
        long puts = keys.liveCount() + (long) Math.ceil(history * days);
        boolean overwrites = this == HOT || this == OBJECTS;
        // A key is deleted this many puts after its own.
        long lifetime = switch (this) {
            case LOCK -> TXN_OPERATIONS / 2;
            case QUEUE -> puts;
            case CHURN, HOT, OBJECTS -> keys.liveCount();
        };
        long last = keys.liveCount() - lifetime;
        try (TxnBatches batch = new TxnBatches(client, TXN_OPERATIONS, 1)) {
            for (long number = puts - 1; number >= last; number--) {
                if (number >= 0) {
                    ByteString key = keys.key(overwrites ? number % keys.liveCount() : number);
                    batch.add(EtcdClient.putOp(key, keys.value(number)));
                }
                if (!overwrites && number + lifetime < puts) {
                    batch.add(EtcdClient.deleteOp(keys.key(number + lifetime)));
                }
            }
        }
        client.compact();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
