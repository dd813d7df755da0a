package dev.longboat.api.internal;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Sweep;
import java.util.Optional;

/// The result of one batch of a `Sweep`. Immutable.
///
/// @param keys the number of keys that were changed
/// @param revision the revision of the change, or the newest revision when nothing changed
/// @param rest the rest of the range; empty when the sweep is done
public record SweptBatch(long keys, long revision, Optional<KeyRange> rest) {
    /// The highest number of keys in a batch.
    public static final int KEYS_MAX = 1024;

    /// Returns the note of a batch. A delete that leaves a rest opens a change.
    public static Note noteOf(Sweep sweep, Optional<KeyRange> rest, Note given) {
        return sweep instanceof Sweep.Delete && rest.isPresent() ? given.opening() : given;
    }
}
