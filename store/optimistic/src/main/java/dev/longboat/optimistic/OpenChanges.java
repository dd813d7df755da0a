package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.Note;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.concurrent.ChangeScope;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The change that each thread is making at one store, if its writes are to form one. Safe for
/// concurrent use.
public final class OpenChanges {
    @SuppressWarnings("ThreadLocalUsage") // Each store has its own, and it is empty between changes.
    private final ThreadLocal<@Nullable ChangeChain> open = new ThreadLocal<>();

    /// Spares a program without open changes the look at its thread.
    private final AtomicInteger count = new AtomicInteger();

    /// Begins a change of the calling thread, in place of any other until it is closed.
    ChangeScope begin(ChangeChain chain) {
        ChangeChain outer = current();
        Thread owner = Thread.currentThread();
        open.set(chain);
        count.incrementAndGet();
        return new ChangeScope() {
            private boolean isClosed;

            @Override
            public long number() {
                return chain.number();
            }

            @Override
            public void close() {
                if (!isClosed && (!owner.equals(Thread.currentThread()) || !chain.equals(current()))) {
                    throw new IllegalStateException("a change is closed by its own thread, and the inner one first");
                } else if (!isClosed) {
                    isClosed = true;
                    open.set(outer);
                    count.decrementAndGet();
                }
            }
        };
    }

    private @Nullable ChangeChain current() {
        return count.get() == 0 ? null : open.get();
    }

    /// Returns the chain of the calling thread's change, or else a new one.
    public ChangeChain chain() {
        ChangeChain chain = current();
        return chain == null ? new ChangeChain(Note.NONE) : chain;
    }

    /// Runs a call that may take several revisions as one change, or as a part of the open one. It
    /// must [open][ChangeChain#open] the chain before a revision that is not its last.
    void asOne(Consumer<ChangeChain> call) {
        ChangeChain chain = chain();
        ChangeScope scope = begin(chain);
        try {
            call.accept(chain);
        } finally {
            scope.close();
        }
    }

    /// Runs a call whose writes belong to no open change, such as the taking of a lock.
    public <T> T apart(Supplier<T> call) {
        ChangeChain chain = current();
        if (chain == null) {
            return call.get();
        }
        open.remove();
        try {
            return call.get();
        } finally {
            open.set(chain);
        }
    }

    /// Whether the next write of the calling thread gets a note.
    public boolean isNoting() {
        ChangeChain chain = current();
        return chain != null && !chain.note().isEmpty();
    }

    /// Commits a transaction as a part of the calling thread's change, unless it has its own note.
    public Commit commit(Transaction transaction, Function<Transaction, Commit> committing) {
        if (!isNoting() || !transaction.note().isEmpty()) {
            return committing.apply(transaction);
        }
        ChangeChain chain = chain();
        Commit commit = committing.apply(transaction.noting(chain.note()));
        chain.join(commit.changed() ? commit.revision() : 0);
        return commit;
    }

    /// Is told the revision of a write that was given the note of [#chain].
    public void wrote(long revision) {
        if (isNoting()) {
            chain().join(revision);
        }
    }

    /// Begins a write that cannot be part of a change, because its revision is known too late.
    ///
    /// @throws IllegalStateException if the calling thread has begun a change by
    /// `TypedStore.change`
    public void refuseInChange(String call) {
        ChangeChain chain = current();
        if (chain != null && chain.isAskedFor()) {
            throw new IllegalStateException(call + " cannot be part of the open change: make this call after it, and"
                    + " give the transaction a note of its own");
        }
    }
}
