package dev.longboat.survey;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.RevertPreview.Item;
import dev.longboat.api.Reverted;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.engine.internal.shared.Cancellation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Works out what a revert or an undo would do, without changing anything. That may block on disk,
/// and ends by a [java.util.concurrent.CancellationException] when the thread is interrupted.
/// Immutable; holds nothing.
public final class Previews {
    private Previews() {}

    /// The first keys that would change. Confined to one thread.
    private static final class First implements Consumer<Key> {
        private final List<Key> keys = new ArrayList<>();
        private final int keysMax;
        private long bytesLeft = Survey.KEY_BYTES_MAX;

        First(int keysMax) {
            this.keysMax = keysMax;
        }

        @Override
        public void accept(Key key) {
            Cancellation.check();
            if (keys.size() < keysMax && bytesLeft > 0) {
                keys.add(key);
                bytesLeft -= key.size();
            }
        }
    }

    /// Returns what a revert would do.
    ///
    /// @param itemsMax the most items to return. There are fewer if their keys are very long
    /// @throws dev.longboat.access.DeniedException when the principal may not read all of these
    ///     keys, since the revert would be refused too
    public static RevertPreview ofRevert(GuardedStore store, Revert revert, int itemsMax) {
        try (Comparison comparison = Comparison.of(store, revert.revision())) {
            First changed = new First(itemsMax);
            Reverted counts = store.foreseeRevert(revert, changed);
            List<Item> items = changed.keys.stream()
                    .map(key -> new Item(comparison.now().get(key), comparison.before(key)))
                    .filter(item -> item.now().isPresent() || item.after().isPresent()) // Others write meanwhile.
                    .toList();
            return new RevertPreview(counts.at(comparison.now().revision()), items);
        }
    }

    /// Like [#ofRevert], for an undo.
    public static UndoPreview ofUndo(GuardedStore store, Undo undo, int itemsMax) {
        First first = new First(itemsMax);
        Map<Key, Long> revisions = new LinkedHashMap<>();
        Undone counts = store.undos().foresee(undo, (key, revision) -> {
            first.accept(key);
            if (revisions.size() < first.keys.size()) {
                revisions.put(key, revision);
            }
        });
        List<Item> items = new ArrayList<>();
        try (GuardedSnapshot now = store.snapshot()) {
            revisions.forEach((key, revision) -> items.add(
                    new Item(now.get(key), revision == 0 ? Optional.empty() : store.get(key, View.at(revision)))));
        }
        items.removeIf(item -> item.now().isEmpty() && item.after().isEmpty()); // Others write meanwhile.
        return new UndoPreview(counts, items);
    }
}
