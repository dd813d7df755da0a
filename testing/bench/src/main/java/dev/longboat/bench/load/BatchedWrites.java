package dev.longboat.bench.load;

import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A connection that gathers writes into transactions, to load a store quickly. Most writes are
/// answered before they are sent, so their latencies mean nothing. Confined to one thread at a
/// time.
public final class BatchedWrites implements Connection {
    private final Connection connection;
    private final int changesMax;
    private final List<Change> gathered = new ArrayList<>();

    public BatchedWrites(Connection connection, int changesMax) {
        this.connection = connection;
        this.changesMax = changesMax;
    }

    @Override
    public CompletableFuture<Answer> write(List<Change> changes) {
        gathered.addAll(changes);
        return gathered.size() < changesMax ? CompletableFuture.completedFuture(new Answer.Done(0)) : send();
    }

    private CompletableFuture<Answer> send() {
        List<Change> batch = List.copyOf(gathered);
        gathered.clear();
        return connection.write(batch);
    }

    @Override
    public CompletableFuture<Optional<Held>> read(String key) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("a load does not read"));
    }

    /// Sends the rest, and closes the connection.
    ///
    /// @throws IllegalStateException when the rest was not written
    @Override
    public void close() {
        try (connection) {
            Answer answer = gathered.isEmpty() ? new Answer.Done(0) : send().join();
            if (!(answer instanceof Answer.Done)) {
                throw new IllegalStateException("a write is answered with " + answer);
            }
        }
    }
}
