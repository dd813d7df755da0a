package dev.longboat.engine.internal.salvage;

import dev.longboat.api.KeyRange;
import dev.longboat.rows.RangeSet;
import dev.longboat.rows.Removals;
import java.util.Arrays;
import java.util.Optional;

/// A rectangle of keys and revisions in which the listed tables may lack rows. Immutable.
///
/// @param keys stored keys, of any keyspaces
/// @param from the first revision
/// @param to the last revision; [Long#MAX_VALUE] for all that follow
/// @param cause ends the sentence that reports it
record Hole(KeyRange keys, long from, long to, String cause) {
    static final KeyRange EVERYTHING = KeyRange.ofStored(new byte[] {0}, new byte[] {-1, 0});

    /// Returns the range from one stored key to another, both included.
    static KeyRange between(byte[] first, byte[] last) {
        return KeyRange.ofStored(first, Arrays.copyOf(last, last.length + 1));
    }

    /// Returns the keys that are in a keyspace; empty if there are none.
    Optional<KeyRange> keysIn(byte keyspace) {
        RangeSet space = RangeSet.of(KeyRange.ofStored(new byte[] {keyspace}, new byte[] {(byte) (keyspace + 1)}));
        return RangeSet.of(keys).intersection(space).ranges().stream().findFirst();
    }

    /// Returns the part from the first to the last revision that is not among the known ones.
    Optional<Hole> without(Removals known) {
        long first = known.cover(from) ? known.lastWith(from) + 1 : from;
        long last = known.cover(to) ? known.firstWith(to) - 1 : to;
        return first <= last ? Optional.of(new Hole(keys, first, last, cause)) : Optional.empty();
    }

    String revisions() {
        if (to == Long.MAX_VALUE) {
            return "any revisions after " + (from - 1);
        }
        return from == to ? "revision " + from : "revisions " + from + " to " + to;
    }
}
