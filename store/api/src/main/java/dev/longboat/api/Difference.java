package dev.longboat.api;

import java.util.Optional;

/// A key that has other values at two moments. At least one of the versions is there. A client
/// fetches values above 8 KiB when they are read. Immutable.
///
/// @param before empty if the key was added
/// @param after empty if the key was deleted
public record Difference(Optional<KeyValue> before, Optional<KeyValue> after) {
    /// Returns the key.
    public Key key() {
        return before.or(() -> after).orElseThrow().key();
    }
}
