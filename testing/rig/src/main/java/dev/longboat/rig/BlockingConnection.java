package dev.longboat.rig;

import dev.longboat.api.Value;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A [Connection] whose operations return when they are done, as in most libraries. An
/// implementation only says how to read one value and how to make one change.
public interface BlockingConnection extends Connection {
    /// Returns the value of a key.
    Optional<Value> get(String key) throws Exception;

    /// Makes a change durable.
    ///
    /// @return whether its condition held, or there was something to delete
    boolean apply(Change change) throws Exception;

    @Override
    default CompletableFuture<Optional<Held>> read(String key) {
        try {
            return CompletableFuture.completedFuture(get(key).map(value -> new Held(value, 0)));
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    default CompletableFuture<Answer> write(List<Change> changes) {
        if (changes.size() != 1) {
            throw new IllegalArgumentException("this store has no transactions");
        }
        try {
            return CompletableFuture.completedFuture(new Answer.Done(0, apply(changes.getFirst())));
        } catch (Exception e) {
            return CompletableFuture.completedFuture(new Answer.Unknown(e.toString()));
        }
    }
}
