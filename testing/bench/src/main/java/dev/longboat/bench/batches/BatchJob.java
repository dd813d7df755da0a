package dev.longboat.bench.batches;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The jobs, in the order in which they follow each other in one store. Immutable.
enum BatchJob {
    /// Puts all pairs in random order.
    LOAD,
    /// Gets a tenth as many pairs as the store has, at random.
    GET,
    /// Gets as many keys that are missing.
    GET_MISSING,
    /// Reads all pairs in order.
    SCAN,
    /// Seeks a random key and reads ten pairs, once for every 50 pairs of the store.
    SEEK,
    /// Overwrites half of the pairs in random order.
    OVERWRITE,
    /// Deletes the other half in random order.
    DELETE,
    /// Reads the pairs that are left, in order.
    SCAN_REST,
    /// Puts as many new pairs as the first job, in the order of their keys.
    LOAD_SORTED;

    /// Returns the jobs from the first job to the job with this name.
    ///
    /// @throws IllegalArgumentException when no job has the name
    static List<BatchJob> until(String name) {
        List<BatchJob> all = List.of(values());
        BatchJob last = Stream.of(values())
                .filter(job -> job.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no job is named '" + name + "'; there are " + all));
        return all.subList(0, all.indexOf(last) + 1);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
