package dev.longboat.rig;

import dev.longboat.api.Value;
import java.util.Optional;

/// What a write does to one key. Immutable.
///
/// @param value the new value of the key; empty for a delete
public record Change(Kind kind, String key, Optional<Value> value) {
    /// The kinds of change, some with a condition.
    public enum Kind {
        /// Stores a pair, whether its key exists or not.
        SET,
        /// Stores a pair if its key does not exist yet.
        CREATE,
        /// Stores a pair if its key exists.
        UPDATE,
        /// Removes a pair, if there is one.
        DELETE
    }

    public static Change set(String key, Value value) {
        return new Change(Kind.SET, key, Optional.of(value));
    }

    public static Change delete(String key) {
        return new Change(Kind.DELETE, key, Optional.empty());
    }

    public boolean isDelete() {
        return kind == Kind.DELETE;
    }

    /// Returns the exception for a store that has no such operation.
    IllegalArgumentException unknown() {
        return new IllegalArgumentException("this store cannot " + kind);
    }
}
