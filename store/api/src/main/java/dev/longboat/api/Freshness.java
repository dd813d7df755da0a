package dev.longboat.api;

import java.time.Duration;

/// How fresh a read must be. A node of a cluster that is fresh enough answers from what it has, and
/// any other asks the leader first. A single store is always fresh enough. Immutable.
public sealed interface Freshness {
    /// What every read gets unless its caller says otherwise.
    Freshness NEWEST = new Newest();

    /// Reads see what this client has written, and never go back behind what it has seen.
    Freshness OWN_WRITES = new OwnWrites();

    /// Allows reads to be at most this old.
    static Freshness within(Duration age) {
        return new Within(age);
    }

    /// Allows reads to be as old as this revision, such as one that another program has written.
    static Freshness atLeast(long revision) {
        return new AtLeast(revision);
    }

    /// The read sees everything up to the highest revision that its client has written or seen.
    /// Without a client, it is as fresh as [Newest].
    record OwnWrites() implements Freshness {}

    /// The read sees everything that was acknowledged before it began.
    record Newest() implements Freshness {}

    /// The read sees everything that was acknowledged at least `age` before it began.
    record Within(Duration age) implements Freshness {
        public Within {
            if (age.isNegative()) {
                throw new IllegalArgumentException("an age is never negative: " + age);
            }
        }
    }

    /// The read sees everything up to this revision, or the newest one if there is no such revision
    /// yet.
    record AtLeast(long revision) implements Freshness {
        public AtLeast {
            if (revision < 0) {
                throw new IllegalArgumentException("a revision is never negative: " + revision);
            }
        }
    }
}
