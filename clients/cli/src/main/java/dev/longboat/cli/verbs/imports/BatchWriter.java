package dev.longboat.cli.verbs.imports;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Value;
import dev.longboat.cli.run.Batches;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairSink;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// Commits pairs as one change, in as few revisions as the server allows. An interrupt stops it
/// between two batches, so that it knows every revision that it has made. Confined to the main
/// thread.
final class BatchWriter implements PairSink {
    static final int KEYS_MAX = ImportPlan.KEYS_MAX;

    /// With what each key adds, a batch of this size fits into a request and into a journal entry.
    static final int BYTES_MAX = ImportPlan.BYTES_MAX;

    private final LongboatClient client;
    private final CommandChange change;
    private final long keysTotal;
    private final LongConsumer progress;
    private final List<Operation.Put> batch = new ArrayList<>();
    private long batchBytes;
    private int keysMax = KEYS_MAX;
    private long keysStored;

    BatchWriter(Call call, long keysTotal, LongConsumer progress) {
        this.client = call.client();
        this.change = call.change();
        this.keysTotal = keysTotal;
        this.progress = progress;
    }

    long keysStored() {
        return keysStored;
    }

    @Override
    public void accept(Pair pair) throws InterruptedIOException {
        int bytes = pair.key().length + pair.value().length;
        if (batch.size() >= keysMax || batchBytes + bytes > BYTES_MAX) {
            flush();
        }
        Lifetime left = new Lifetime(0, Pair.ttlMillis(pair.expiresMillis(), System.currentTimeMillis()));
        batch.add(Operation.put(GivenKeys.key(pair.key()), Value.wrap(pair.value()))
                .living(left));
        batchBytes += bytes;
    }

    /// Commits the pairs that wait.
    void flush() throws InterruptedIOException {
        while (!batch.isEmpty()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            List<Operation.Put> puts = batch.subList(0, Math.min(keysMax, batch.size()));
            try {
                boolean isLast = keysStored + puts.size() == keysTotal;
                change.add(uninterruptibly(() -> change.part(isLast, () -> commit(puts)), () -> {}));
                keysStored += puts.size();
                puts.clear();
                progress.accept(keysStored);
            } catch (LongboatException e) {
                if (!Batches.isTooLarge(puts.size(), e)) {
                    throw e;
                }
                keysMax = puts.size() / 2;
            }
        }
        batchBytes = 0;
    }

    /// Commits on another thread, because an interrupt would cancel the call and lose its answer.
    ///
    /// @param onInterrupt lets the work give up before it commits
    static <T> T uninterruptibly(Supplier<T> commit, Runnable onInterrupt) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(commit, Thread::startVirtualThread);
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return result.get();
                } catch (InterruptedException _) {
                    isInterrupted = true;
                    onInterrupt.run();
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new CompletionException(e);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// A single value may be too long for a request, and is streamed then.
    private long commit(List<Operation.Put> puts) {
        return puts.size() == 1
                ? client.put(puts.getFirst()).written().revision()
                : client.putAll(puts).revision();
    }
}
