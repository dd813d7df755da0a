package dev.longboat.bench.load;

import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Held;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/// Connects clients that repeat a write which has failed, so that a long measurement outlives an
/// election. This does no harm, because a key always gets the same value (B1). Safe for concurrent
/// use.
public final class Insistence implements ServerProcess.Entry, AutoCloseable {
    private static final int REPEATS_MAX = 5;

    private final ServerProcess.Entry entry;
    private final LongAdder repeats = new LongAdder();

    /// The connection for the repeats, because those of the clients belong to their threads.
    private final Connection spare;

    public Insistence(ServerProcess.Entry entry) throws IOException {
        this.entry = entry;
        this.spare = entry.connect("", 1);
    }

    /// Returns how many writes were repeated since this was last called.
    public long takeRepeats() {
        return repeats.sumThenReset();
    }

    @Override
    public Connection connect(String door, int window) throws IOException {
        Connection first = entry.connect(door, window);
        return new Connection() {
            @Override
            public CompletableFuture<Answer> write(List<Change> changes) {
                return first.write(changes)
                        .thenCompose(answer -> answer instanceof Answer.Done
                                ? CompletableFuture.completedFuture(answer)
                                : CompletableFuture.supplyAsync(() -> repeat(changes), Thread::startVirtualThread));
            }

            @Override
            public CompletableFuture<Optional<Held>> read(String key) {
                return first.read(key);
            }

            @Override
            public void close() {
                first.close();
            }
        };
    }

    private synchronized Answer repeat(List<Change> changes) {
        repeats.increment();
        Answer answer = spare.write(changes).join();
        for (int i = 1; i < REPEATS_MAX && !(answer instanceof Answer.Done); i++) {
            answer = spare.write(changes).join();
        }
        return answer;
    }

    @Override
    public synchronized void close() {
        spare.close();
    }
}
