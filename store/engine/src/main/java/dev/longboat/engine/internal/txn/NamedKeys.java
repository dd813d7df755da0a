package dev.longboat.engine.internal.txn;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import java.util.ArrayList;
import java.util.List;

/// Lists the single keys that a part of a transaction is going to look up. Immutable; holds no
/// state.
final class NamedKeys {
    /// Fewer keys gain nothing from being looked up together.
    static final int BATCH_MIN = 8;

    private NamedKeys() {}

    /// Returns the keys of some conditions; none if there are too few for a batch.
    static List<Key> ofConditions(List<Condition> conditions) {
        if (conditions.size() < BATCH_MIN) {
            return List.of();
        }
        List<Key> keys = new ArrayList<>(conditions.size());
        conditions.forEach(condition -> condition.keys().single().ifPresent(keys::add));
        return keys;
    }

    /// Returns the keys that some steps change or get; none if there are too few for a batch.
    static List<Key> of(List<Proposer.Step> steps) {
        if (steps.size() < BATCH_MIN) {
            return List.of();
        }
        List<Key> keys = new ArrayList<>(steps.size());
        for (Proposer.Step step : steps) {
            if (step instanceof Proposer.Step.Single(Operation operation)) {
                if (operation instanceof Operation.Put put) {
                    keys.add(put.key());
                } else if (operation instanceof Operation.Increment increment) {
                    keys.add(increment.key());
                } else if (operation instanceof Operation.Get read) {
                    keys.add(read.key());
                } else if (operation instanceof Operation.Delete delete) {
                    delete.keys().single().ifPresent(keys::add);
                }
            }
        }
        return keys;
    }

    /// Returns how many bytes of plain values some steps put.
    static long valueBytes(List<Proposer.Step> steps) {
        long bytes = 0;
        for (Proposer.Step step : steps) {
            if (step instanceof Proposer.Step.Single(Operation.Put put)
                    && put.value() instanceof NewValue.Bytes value) {
                bytes += value.size();
            }
        }
        return bytes;
    }
}
