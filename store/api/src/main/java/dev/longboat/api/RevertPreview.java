package dev.longboat.api;

import java.util.List;
import java.util.Optional;

/// What a [Revert] would do. Immutable.
///
/// @param counts how many keys would change, and how. Others may write meanwhile, so the revision
///     is the oldest at which any of this was read, for [Revert#ifUnchangedSince]
/// @param items  the first of these keys, in order
public record RevertPreview(Reverted counts, List<Item> items) {
    /// Copies the list.
    public RevertPreview {
        items = List.copyOf(items);
    }

    /// A key that would change. At least one of the versions is there. A client fetches values
    /// above 8 KiB when they are read.
    ///
    /// @param now   the version that the key has now; if it is empty, the key would exist again
    /// @param after the old version, whose value the key would have again; if it is empty, the key
    ///     would be deleted
    public record Item(Optional<KeyValue> now, Optional<KeyValue> after) {
        /// Returns the key.
        public Key key() {
            return now.or(() -> after).orElseThrow().key();
        }
    }
}
