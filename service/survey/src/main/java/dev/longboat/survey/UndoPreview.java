package dev.longboat.survey;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What an undo would do. Immutable.
///
/// @param items the first of the keys that would change, with their values now and afterwards
public record UndoPreview(Undone counts, List<Preview.Item> items) {
    public UndoPreview {
        items = List.copyOf(items);
    }

    /// Works it out without changing anything, like [Preview#of].
    public static UndoPreview of(GuardedStore store, Undo undo, int itemsMax) {
        Preview.First first = new Preview.First(itemsMax);
        Map<Key, Long> revisions = new LinkedHashMap<>();
        Undone counts = store.undos().foresee(undo, (key, revision) -> {
            first.accept(key);
            if (revisions.size() < first.keys().size()) {
                revisions.put(key, revision);
            }
        });
        List<Preview.Item> items = new ArrayList<>();
        try (GuardedSnapshot now = store.snapshot()) {
            revisions.forEach((key, revision) -> items.add(new Preview.Item(
                    key, now.get(key), revision == 0 ? Optional.empty() : store.get(key, View.at(revision)))));
        }
        items.removeIf(item -> item.now().isEmpty() && item.after().isEmpty()); // Others write meanwhile.
        return new UndoPreview(counts, items);
    }
}
