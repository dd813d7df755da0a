package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.Note;
import java.util.Optional;

/// The part of an undo or a revert that fitted into one revision, which is usually all of it.
/// Immutable.
///
/// @param done what was done
/// @param change the change that the next part continues; 0 if there is none yet
/// @param next the first key that remains; empty if none does
public record Batch<T>(T done, long change, Optional<Key> next) {
    /// How a part begins.
    ///
    /// @param isChecked whether an earlier part has checked all keys that remain
    public record Start(Note note, boolean isChecked) {
        /// That of a first part without a note.
        public static final Start PLAIN = new Start(Note.NONE, false);
    }
}
