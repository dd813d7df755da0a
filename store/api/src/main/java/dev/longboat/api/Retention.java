package dev.longboat.api;

import java.time.Duration;

/// Says how much of a key's past a store keeps when it is not told to trim. The newest version of
/// an existing key is always kept. Immutable.
public sealed interface Retention {
    /// Keeps every version.
    record All() implements Retention {}

    /// Keeps the newest `count` versions of an existing key, and none of a deleted one. No read
    /// that begins later sees older versions, whether or not their space has been freed.
    ///
    /// @param count at least 1
    record Versions(int count) implements Retention {
        public Versions {
            if (count < 1) {
                throw new IllegalArgumentException("at least 1 version is kept, not " + count);
            }
        }
    }

    /// Keeps what could be seen at any moment of this last span of time. While the store has work,
    /// it trims itself about once a second up to the revision that was the newest that long ago, as
    /// `Store.trimTo` does.
    ///
    /// Time is measured by the monotonic clock. A pause of the store or a jump of the wall clock
    /// counts only after the store has run with that clock for a day.
    ///
    /// @param age the span of time, which must be positive
    record Age(Duration age) implements Retention {
        public Age {
            if (age.isNegative() || age.isZero()) {
                throw new IllegalArgumentException("an age of " + age + " is not positive");
            }
        }
    }

    /// Returns the default policy, which keeps every version for ever.
    static Retention all() {
        return new All();
    }

    /// Returns the policy that keeps only the newest version of each key.
    static Retention newest() {
        return new Versions(1);
    }

    /// How many versions of a key are kept at most; [Integer#MAX_VALUE] for no limit.
    default int versionsMax() {
        return this instanceof Versions versions ? versions.count() : Integer.MAX_VALUE;
    }
}
