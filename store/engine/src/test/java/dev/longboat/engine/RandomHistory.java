package dev.longboat.engine;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.testkit.Samples;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Draws transactions, views and ranges that are likely to find errors: they have few keys with
/// much history, which are close to each other. The same seed and the same model give the same
/// draws. Confined to the test's thread.
final class RandomHistory {
    private static final int LEASES = 5;

    /// A time to live that is so long that no lease ends by itself.
    private static final long LEASE_MILLIS = 1L << 40;

    private final Samples samples;
    private final StoreModel model;
    private int valueBytesMax;
    private final List<Key> pool = new ArrayList<>();

    private RandomHistory(RandomHistory other, long seed) {
        this.samples = new Samples(seed);
        this.model = other.model;
        this.valueBytesMax = other.valueBytesMax;
        this.pool.addAll(other.pool);
    }

    /// Returns another source of draws over the same keys.
    RandomHistory another(long seed) {
        return new RandomHistory(this, seed);
    }

    /// @param model tells which revisions and leases exist, and is never asked for expected answers
    RandomHistory(long seed, StoreModel model, int keyCount, int valueBytesMax) {
        this.samples = new Samples(seed);
        this.model = model;
        this.valueBytesMax = valueBytesMax;
        for (int i = 0; i < keyCount; i++) {
            pool.add(Key.of(samples.key()));
        }
    }

    Samples samples() {
        return samples;
    }

    Transaction transaction() {
        return transaction(1);
    }

    /// Returns a transaction whose values together fit into an entry of any store.
    Transaction shortTransaction() {
        int usual = valueBytesMax;
        valueBytesMax = 400;
        try {
            return transaction(1);
        } finally {
            valueBytesMax = usual;
        }
    }

    private Transaction transaction(int depth) {
        List<Condition> conditions = new ArrayList<>();
        while (samples.oneIn(4)) {
            conditions.add(condition());
        }
        return new Transaction(
                conditions,
                operations(depth),
                conditions.isEmpty() ? List.of() : operations(depth),
                true,
                samples.oneIn(3) ? "author-" + samples.below(9) : "");
    }

    private List<Operation> operations(int depth) {
        List<Operation> operations = new ArrayList<>();
        int count = samples.oneIn(3) ? 1 + samples.below(5) : 1;
        for (int i = 0; i < count; i++) {
            operations.add(operation(depth));
        }
        return operations;
    }

    private Operation operation(int depth) {
        return switch (samples.below(27)) {
            case 0, 1 -> new Operation.Delete(KeyRange.only(key()));
            case 2 -> new Operation.Delete(range());
            case 3 -> new Operation.Purge(samples.oneIn(3) ? range() : KeyRange.only(key()));
            case 4, 5 -> erase();
            case 6 -> new Operation.Trim(KeyRange.only(key()), 1 + samples.below(3));
            case 7 -> new Operation.Trim(range(), 1 + samples.below(3));
            case 8 -> new Operation.Range(range(), samples.oneOf(Order.values()), samples.below(6));
            case 9 -> new Operation.Count(samples.oneIn(4) ? KeyRange.only(key()) : range());
            case 10 ->
                depth > Transaction.DEPTH_MAX || samples.oneIn(4)
                        ? Operation.get(key())
                        : new Operation.Nested(transaction(depth + 1));
            case 11 ->
                new Operation.TrimBefore(
                        samples.oneIn(3) ? range() : KeyRange.only(key()), 1 + samples.below((int) model.revision()));
            case 22, 23 -> counting();
            case 24 -> new Operation.Grant(lease(), LEASE_MILLIS + samples.below(1000));
            case 25, 26 -> new Operation.Revoke(samples.oneIn(4) ? lease() : knownLease(), 1 + samples.below(6));
            default -> put();
        };
    }

    /// Returns an increment, or the put of a number. Most of them meet at one key.
    private Operation counting() {
        Key key = samples.oneIn(4) ? key() : pool.getFirst();
        long number = samples.oneIn(8) ? Long.MAX_VALUE - samples.below(9) : samples.below(99) - 33L;
        if (samples.oneIn(3)) {
            long lease = model.leases().isEmpty() || samples.oneIn(2) ? 0 : knownLease();
            return new Operation.Put(key, NewValue.of((number + "\n").getBytes(StandardCharsets.UTF_8)), lease);
        }
        return new Operation.Increment(key, number);
    }

    /// Returns settings that differ in how much of the past is kept and how values are compressed.
    StoreSettings settings() {
        return model.settings()
                .withRetention(samples.oneIn(2) ? Retention.all() : new Retention.Versions(1 + samples.below(4)))
                .withCompression(samples.oneIn(2) ? Optional.of(DeflaterCompression.NAME) : Optional.empty());
    }

    /// Returns the id of a lease that may or may not exist.
    long lease() {
        return 1L + samples.below(LEASES);
    }

    /// Returns the id of a lease that exists, if there is any.
    private long knownLease() {
        List<Lease> leases = model.leases();
        return leases.isEmpty()
                ? lease()
                : leases.get(samples.below(leases.size())).id();
    }

    /// Returns a put of a value of any size. Its lease is granted by an operation of its own: those
    /// that a put grants are left to [ImplicitLeaseTest].
    Operation put() {
        long lease = samples.oneIn(4) && (!model.leases().isEmpty() || samples.oneIn(8)) ? knownLease() : 0;
        NewValue value = NewValue.of(samples.value(valueBytesMax));
        if (!samples.oneIn(20)) {
            return new Operation.Put(key(), value, lease);
        }
        Operation.Put put = new Operation.Put(key(), value, lease());
        return new Operation.Nested(Transaction.of(new Operation.Grant(put.lease(), LEASE_MILLIS), put));
    }

    private Operation erase() {
        Key key = key();
        List<Long> revisions = model.revisionsOf(key);
        long revision = revisions.isEmpty() || samples.oneIn(5)
                ? samples.below((int) model.revision() + 3)
                : revisions.get(samples.below(revisions.size()));
        return new Operation.Erase(key, revision);
    }

    private Condition condition() {
        KeyRange keys = samples.oneIn(4) ? range() : KeyRange.only(key());
        Condition.Is relation = samples.oneOf(Condition.Is.values());
        if (samples.oneIn(5)) {
            return new Condition.Content(keys, relation, samples.bytes(samples.below(20)));
        }
        Condition.Field field = samples.oneOf(Condition.Field.values());
        long operand = samples.below(field == Condition.Field.VERSION ? 3 : (int) model.revision() + 2);
        // Every stamp is above such an operand, so half of these conditions compare authors.
        if (field == Condition.Field.STAMP && operand % 2 == 0) {
            return new Condition.WrittenBy(keys, relation, authorOf(operand));
        }
        return new Condition.Numeric(keys, field, relation, operand);
    }

    Key key() {
        return samples.oneIn(30) ? Key.of(samples.key()) : pool.get(samples.below(pool.size()));
    }

    KeyRange range() {
        return switch (samples.below(6)) {
            case 0 -> KeyRange.all();
            case 1 -> KeyRange.from(key().bytes());
            case 2, 3 -> {
                byte[] key = key().bytes();
                int length = samples.below(Math.min(key.length, 8) + 1);
                yield length == 0 ? KeyRange.all() : KeyRange.prefix(Arrays.copyOf(key, length));
            }
            default -> KeyRange.between(key().bytes(), key().bytes());
        };
    }

    /// Returns a revision that can be read.
    long readable() {
        long oldest = Math.max(1, model.horizon());
        return oldest + samples.below((int) (model.revision() - oldest) + 1);
    }

    /// Returns the author that belongs to a revision, for example who reverts to it; empty for
    /// nobody. This is no draw.
    static String authorOf(long revision) {
        return revision % 3 == 0 ? "" : "author-" + revision % 11;
    }

    View view() {
        View view = samples.oneIn(3) ? View.NEWEST : View.at(readable());
        return switch (samples.below(6)) {
            case 0 -> view.within(new View.OrdinalMax(samples.below(6)));
            case 1 -> view.within(new View.StampMax(ModelledStore.EPOCH_MILLIS + samples.below(400) - 50));
            default -> view;
        };
    }
}
