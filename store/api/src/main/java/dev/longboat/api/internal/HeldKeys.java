package dev.longboat.api.internal;

import dev.longboat.api.Key;
import java.util.List;

/// Some of the keys that a lease holds. Immutable.
///
/// @param keys the keys, in order
/// @param more whether the lease holds other keys after these
public record HeldKeys(List<Key> keys, boolean more) {
    public HeldKeys {
        keys = List.copyOf(keys);
    }
}
