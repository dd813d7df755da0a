package dev.longboat.api;

import java.util.List;

/// What an [Undo] would do. Immutable.
///
/// @param counts how many keys would change, and which would be left alone. Its revision is 0
/// @param items the first of the keys that would change, with their values now and afterwards
public record UndoPreview(Undone counts, List<RevertPreview.Item> items) {
    /// Copies the list.
    public UndoPreview {
        items = List.copyOf(items);
    }
}
