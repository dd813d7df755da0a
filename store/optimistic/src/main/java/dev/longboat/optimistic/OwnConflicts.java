package dev.longboat.optimistic;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The unbroken series of a transaction's attempts that a [StrayWrite] has kept from committing.
/// Confined to the thread of that transaction.
///
/// A function that fills in defaults or migrates a key settles after some runs, and one that always
/// writes never does. Only further runs can tell them apart, and each repeats the harm of the
/// second kind. So a function gets few runs if it changes one key again and again, and more if it
/// moves on to others. Creating a key is no repetition, because a rival may have deleted it.
final class OwnConflicts {
    /// In so many runs of the series a function may change the same existing key.
    private static final int RUNS_PER_KEY_MAX = 10;

    private static final int RUNS_MAX = 100;

    private final Map<byte[], Integer> runsByKey = new TreeMap<>(Arrays::compareUnsigned);
    private int runs;

    /// Notes an attempt that has ended without a commit, and returns whether its own thread has
    /// changed what it has read.
    ///
    /// @throws IllegalStateException if the function does not settle
    boolean note(ReadSet reads, List<StrayWrite> writes) {
        List<StrayWrite> causes =
                writes.stream().filter(write -> write.changes(reads)).toList();
        if (causes.isEmpty()) {
            runs = 0;
            runsByKey.clear();
            return false;
        }
        if (++runs > RUNS_MAX) {
            throw causes.getFirst().refusal(runs);
        }
        Map<byte[], StrayWrite> changed = new TreeMap<>(Arrays::compareUnsigned);
        for (StrayWrite write : causes) {
            write.keys().get().flatMap(reads::existingKeys).forEach(key -> changed.putIfAbsent(key, write));
        }
        changed.forEach((key, write) -> {
            if (runsByKey.merge(key, 1, Integer::sum) > RUNS_PER_KEY_MAX) {
                throw write.refusal(runs);
            }
        });
        return true;
    }
}
