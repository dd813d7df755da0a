package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Transaction;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// One of several processes that share the store of a [MemoryPort]. It notes its commits, and lets
/// a test come between them and the store. Safe for concurrent use.
final class MemoryClient implements StorePort, AutoCloseable {
    final List<Transaction> commits = new CopyOnWriteArrayList<>();
    final AtomicInteger grants = new AtomicInteger();
    volatile BiFunction<Transaction, Supplier<Commit>, Commit> network = (_, committing) -> committing.get();

    private final MemoryPort server;
    private final Transactor transactor = new Transactor();
    private final Structures structures = new Structures(this);

    MemoryClient(MemoryPort server) {
        this.server = server;
    }

    FencedLock lock(String name) throws InterruptedException {
        return structures.locks.lock(name, FencedLock.TTL_DEFAULT);
    }

    JobQueue<String> queue() {
        return structures.queue("q/", Codec.TEXT);
    }

    @Override
    public boolean mayWait() {
        return !Thread.currentThread().getName().equals("network");
    }

    @Override
    public boolean keepsReplaced() {
        return true;
    }

    @Override
    public Transactor transactor() {
        return transactor;
    }

    @Override
    public TypedStore store() {
        return server.store();
    }

    @Override
    public Backend backend(long revision) {
        return server.backend(revision);
    }

    @Override
    public Commit commit(Transaction transaction, boolean isInterruptible) {
        commits.add(transaction);
        return network.apply(transaction, () -> server.commit(transaction, isInterruptible));
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        grants.incrementAndGet();
        return server.keepLease(ttl);
    }

    @Override
    public void close() {
        structures.close(true);
    }
}
