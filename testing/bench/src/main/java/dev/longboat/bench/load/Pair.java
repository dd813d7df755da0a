package dev.longboat.bench.load;

import dev.longboat.rig.Change;
import dev.longboat.rig.Held;
import java.util.Optional;

/// A pair of a [Dataset]. Immutable.
///
/// @param number the number of the pair in the dataset
public record Pair(Dataset dataset, long number) {
    public String key() {
        return dataset.key(number);
    }

    /// Returns the change that stores this pair.
    public Change change() {
        return Change.set(key(), dataset.value(number));
    }

    /// Checks what was found under the key of this pair.
    ///
    /// @throws IllegalStateException when it is not the value of this pair
    public void check(Optional<Held> found) {
        if (found.isEmpty()) {
            throw new IllegalStateException("pair " + number + " is not there");
        }
        if (!dataset.looksLikeValue(number, found.get().value())) {
            throw new IllegalStateException("pair " + number + " came back as " + found.get() + ", not as its value");
        }
    }
}
