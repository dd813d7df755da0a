package dev.longboat.cli.verbs.imports;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.cli.run.Batches;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.Pair;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// Commits pairs as one change, in as few revisions as the server allows. After the first batch,
/// whose revision names the change, it sends a batch while the server still works on the one
/// before. After an interrupt or a failure it waits for what it has sent, so that it knows every
/// revision that it has made. Confined to the main thread.
final class BatchWriter {
    static final int KEYS_MAX = ImportPlan.KEYS_MAX;

    /// With what each key adds, a batch of this size fits into a request and into a journal entry.
    static final int BYTES_MAX = ImportPlan.BYTES_MAX;

    private static final int SENT_MAX = 2;

    private final LongboatClient client;
    private final CommandChange change;
    private final long keysTotal;
    private final LongConsumer progress;
    private final Deque<Sent> sent = new ArrayDeque<>();

    /// Of batches that were sent ahead, which may overtake each other.
    private final SortedSet<Long> revisions = new TreeSet<>();

    /// The pairs of batches that were too much for the server.
    private final List<List<Operation.Put>> refused = new ArrayList<>();

    private List<Operation.Put> batch = new ArrayList<>();
    private long batchBytes;
    private int keysMax = KEYS_MAX;
    private long keysStored;

    private record Sent(List<Operation.Put> puts, CompletableFuture<Long> revision) {}

    BatchWriter(Call call, long keysTotal, LongConsumer progress) {
        this.client = call.client();
        this.change = call.change();
        this.keysTotal = keysTotal;
        this.progress = progress;
    }

    long keysStored() {
        return keysStored;
    }

    /// Commits all pairs of a spool.
    void store(PairSpool spool) throws IOException {
        try {
            spool.replay(spool.count(), this::add);
            send();
            finishSent();
        } finally {
            while (!sent.isEmpty()) {
                try {
                    awaitOldest();
                } catch (LongboatException _) {
                    // The first failure is the one that is told.
                }
            }
            noteRevisions();
        }
    }

    private void add(Pair pair) throws InterruptedIOException {
        int bytes = pair.key().length + pair.value().length;
        if (batch.size() >= keysMax || batchBytes + bytes > BYTES_MAX) {
            send();
        }
        Lifetime left = new Lifetime(0, Pair.ttlMillis(pair.expiresMillis(), System.currentTimeMillis()));
        batch.add(Operation.put(GivenKeys.key(pair.key()), Value.wrap(pair.value()))
                .living(left));
        batchBytes += bytes;
    }

    private void send() throws InterruptedIOException {
        List<Operation.Put> puts = batch;
        batch = new ArrayList<>();
        batchBytes = 0;
        if (sent.size() == SENT_MAX) {
            awaitOldest();
        }
        boolean hasRoom = keysMax == KEYS_MAX;
        if (hasRoom
                && puts.size() > 1
                && change.isOne()
                && !Thread.currentThread().isInterrupted()) {
            Transaction all = Transaction.of(puts.toArray(Operation[]::new)).noting(change.continuation());
            sent.add(new Sent(puts, client.async().load(all)));
        } else {
            finishSent();
            commitInTurn(puts);
        }
    }

    private void awaitOldest() {
        Sent oldest = sent.remove();
        try {
            revisions.add(oldest.revision().join());
            keysStored += oldest.puts().size();
            progress.accept(keysStored);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof LongboatException failure)) {
                throw e;
            } else if (!Batches.isTooLarge(oldest.puts().size(), failure)) {
                throw failure;
            }
            keysMax = Math.min(keysMax, oldest.puts().size() / 2);
            refused.add(oldest.puts());
        }
    }

    private void finishSent() throws InterruptedIOException {
        while (!sent.isEmpty()) {
            awaitOldest();
        }
        noteRevisions();
        while (!refused.isEmpty()) {
            commitInTurn(refused.removeFirst());
        }
    }

    private void noteRevisions() {
        revisions.forEach(change::add);
        revisions.clear();
    }

    /// Commits pairs while nothing else is under way, in smaller parts if the server needs that.
    private void commitInTurn(List<Operation.Put> rest) throws InterruptedIOException {
        while (!rest.isEmpty()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            List<Operation.Put> puts = rest.subList(0, Math.min(keysMax, rest.size()));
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
