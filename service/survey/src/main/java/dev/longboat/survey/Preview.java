package dev.longboat.survey;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.engine.internal.shared.Cancellation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What a revert would do. Immutable.
///
/// @param counts how many keys would change, and how. Others may write meanwhile, so the revision
///     is the oldest at which any of this was read, for [Revert#ifUnchangedSince]
/// @param items the first of these keys, with their values now and afterwards
public record Preview(Reverted counts, List<Item> items) {
    public Preview {
        items = List.copyOf(items);
    }

    /// A key that would change. One of the values is there at least.
    public record Item(Key key, Optional<KeyValue> now, Optional<KeyValue> after) {}

    /// The first keys that would change. Confined to one thread.
    static final class First implements Consumer<Key> {
        private final List<Key> keys = new ArrayList<>();
        private final int keysMax;
        private long bytesLeft = Survey.KEY_BYTES_MAX;

        First(int keysMax) {
            this.keysMax = keysMax;
        }

        List<Key> keys() {
            return keys;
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

    /// Works it out without changing anything. May block on disk, and ends by a
    /// [java.util.concurrent.CancellationException] when the thread is interrupted.
    ///
    /// @param itemsMax the most items to return. There are fewer if their keys are very long
    /// @throws dev.longboat.access.DeniedException when the principal may not read all of these
    ///     keys, since the revert would be refused too
    public static Preview of(GuardedStore store, Revert revert, int itemsMax) {
        try (Comparison comparison = Comparison.of(store, revert.revision())) {
            First changed = new First(itemsMax);
            Reverted counts = store.foreseeRevert(revert, changed);
            List<Item> items = changed.keys.stream()
                    .map(key -> new Item(key, comparison.now().get(key), comparison.before(key)))
                    .filter(item -> item.now().isPresent() || item.after().isPresent()) // Others write meanwhile.
                    .toList();
            return new Preview(counts.at(comparison.now().revision()), items);
        }
    }
}
