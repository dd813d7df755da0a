package dev.longboat.cli.verbs.keys;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Reads the keys of consecutive `get` lines of a script in one transaction, when the first of them
/// runs. Whatever that does not bring, a line reads in the usual way, and so do the lines after it,
/// which must not see an older state. Confined to the main thread.
final class GetBatch implements Series {
    static final int KEYS_MIN = 8;

    /// The most operations that a transaction may have.
    private static final int KEYS_MAX = 128;

    /// The keys of the lines that have not run, and what has been read of them.
    private final Deque<String> waiting = new ArrayDeque<>();

    private final Deque<OperationResult> results = new ArrayDeque<>();

    /// The lines that are still to be read one by one.
    private int alone;

    @Override
    public boolean offer(Verb verb) {
        if (waiting.size() < KEYS_MAX
                && verb instanceof GetVerb get
                && get.keys().size() == 1) {
            waiting.add(get.keys().getFirst());
            get.join(this);
            return true;
        }
        return false;
    }

    /// Returns the pair of the oldest line; empty if the line must read it itself.
    Optional<KeyValue> read(Call call) {
        if (results.isEmpty() && alone == 0 && waiting.size() >= KEYS_MIN) {
            alone = waiting.size();
            try {
                Operation[] gets = waiting.stream()
                        .map(word -> Operation.get(Key.of(word)))
                        .toArray(Operation[]::new);
                results.addAll(call.client().commit(Transaction.of(gets)).results());
            } catch (StoreException | IllegalArgumentException _) {
                // The line that is to blame will say so.
            }
        }
        Optional<KeyValue> found = results.peek() instanceof OperationResult.Get(Optional<KeyValue> pair)
                ? pair.filter(it -> it.value().isLoaded())
                : Optional.empty();
        if (found.isEmpty()) {
            results.clear();
        }
        return found;
    }

    @Override
    public void finished(boolean hasSucceeded) {
        waiting.remove();
        results.poll();
        alone = Math.max(0, alone - 1);
    }

    @Override
    public int writesAhead() {
        return 0;
    }
}
