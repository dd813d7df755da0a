package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.SearchBudget;
import java.util.Optional;

/// The keys that a read sees, each with the put that it has then. Confined to one thread at a time.
/// Lifetime: owns the cursor.
public final class KnownKeys implements EventCursor {
    private final SteppingCursor keys;
    private final SearchBudget budget;
    private Optional<Key> stoppedAt = Optional.empty();

    public KnownKeys(SteppingCursor keys, SearchBudget budget) {
        this.keys = keys;
        this.budget = budget;
    }

    @Override
    public boolean next() {
        for (boolean isFirst = true; stoppedAt.isEmpty() && keys.look(); isFirst = false) {
            if (!isFirst && budget.isSpent()) {
                stoppedAt = Optional.of(keys.key());
            } else if (keys.isShown()) {
                return true;
            } else {
                budget.spend();
            }
        }
        return false;
    }

    @Override
    public KeyEvent current() {
        return new KeyEvent.Put(keys.current());
    }

    @Override
    public void skipKey() {
        // There is one event of each key.
    }

    @Override
    public Optional<Key> stoppedAt() {
        return stoppedAt;
    }

    @Override
    public void close() {
        keys.close();
    }
}
