package dev.longboat.engine.internal.commit;

import dev.longboat.api.Commit;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.base.WriteBudget;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.space.JobStep;
import dev.longboat.journal.Pointer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// Takes in callers' writes. A write whose caller does not wait for the answer needs [WriteBudget],
/// and is refused when there is none. A write whose caller waits needs none. Once a write has been
/// taken in, it is never refused for lack of [WriteBudget].
///
/// Safe for concurrent use.
///
/// @param threads the [Caller] of each thread, for commits that name no caller
/// @param callers runs the uploads of large values, and completes callers' futures
public record Intake(
        Writer writer,
        Prefetcher prefetcher,
        WriteBudget writeBudget,
        ThreadLocal<Caller> threads,
        CallerDriver callers,
        LargeValues largeValues,
        LeaseDraw leases) {
    /// How much [WriteBudget] a trim takes while it waits.
    private static final int TRIM_BYTES = 512;

    /// A transaction that is ready to be proposed.
    ///
    /// @param bytes how much [WriteBudget] was taken for it
    public record Ready(LargeValues.Fitting fitting, long bytes) {}

    /// Returns the future that a caller gets for one that the store completes.
    public <T> CompletableFuture<T> given(CompletableFuture<T> known) {
        return callers.given(writer, known);
    }

    /// Commits a transaction, and waits until it is durable.
    public Commit commit(Transaction transaction) {
        writer.checkMayWait();
        Caller caller = threads.get();
        Copies copies = new Copies(caller);
        if (largeValues.fit(TransactionSize.of(transaction))) {
            Transaction compressed = largeValues.compressed(transaction, copies);
            return writer.await(propose(compressed, caller, 0, writer::proposeOrCarryOut));
        }
        return writer.await(propose(new Ready(largeValues.upload(transaction, caller, copies), 0), caller));
    }

    /// Commits a transaction without waiting for it.
    public CompletableFuture<Commit> commitAsync(Transaction transaction, Caller caller) {
        return commitAsync(transaction, caller, writer::propose);
    }

    /// Like [#commitAsync(Transaction, Caller)], with another way to hand it to the writer.
    public CompletableFuture<Commit> commitAsync(
            Transaction transaction, Caller caller, Consumer<Proposal.Transact> proposing) {
        TransactionSize size = TransactionSize.of(transaction);
        Copies copies = new Copies(caller);
        return copies.tryKeep(size.longKeyBytes())
                ? commitAsync(transaction, size, caller, copies, proposing)
                : CompletableFuture.failedFuture(copies.refusal());
    }

    /// Commits a transaction whose keys are counted already.
    ///
    /// @param copies are released when the commit has ended
    public CompletableFuture<Commit> commitAsync(
            Transaction transaction, TransactionSize size, Caller caller, Copies copies) {
        return commitAsync(transaction, size, caller, copies, writer::propose);
    }

    private CompletableFuture<Commit> commitAsync(
            Transaction transaction,
            TransactionSize size,
            Caller caller,
            Copies copies,
            Consumer<Proposal.Transact> proposing) {
        try {
            if (!largeValues.fit(size)) {
                return given(upload(transaction, size, caller, copies)
                        .thenCompose(ready -> propose(ready, caller, proposing))
                        .whenComplete((_, _) -> copies.release()));
            }
            Transaction compressed = largeValues.compressed(transaction, copies);
            long bytes = roomFor(caller, size.heapBytes());
            return writeBudget.tryTake(bytes)
                    ? given(copies.releasedAfter(propose(compressed, caller, bytes, proposing)))
                    : CompletableFuture.failedFuture(writeBudget.refusal());
        } catch (RuntimeException e) {
            copies.release();
            throw e;
        }
    }

    /// Prepares a transaction for [#propose(Ready, Caller)]. The result is complete at once, unless
    /// large values must be uploaded.
    ///
    /// @param caller has no [Caller.Purse]
    public CompletableFuture<Ready> prepare(Transaction transaction, Caller caller) {
        TransactionSize size = TransactionSize.of(transaction);
        Copies copies = new Copies(caller);
        if (!largeValues.fit(size)) {
            return upload(transaction, size, caller, copies);
        }
        Transaction compressed = largeValues.compressed(transaction, copies);
        long bytes = roomFor(caller, size.heapBytes());
        return writeBudget.tryTake(bytes)
                ? CompletableFuture.completedFuture(new Ready(new LargeValues.Fitting(compressed, List.of()), bytes))
                : CompletableFuture.failedFuture(writeBudget.refusal());
    }

    /// Returns how much [WriteBudget] a caller needs for something that takes this much heap.
    private static long roomFor(Caller caller, long bytes) {
        return caller.isAccounted() ? 0 : bytes;
    }

    private CompletableFuture<Ready> upload(
            Transaction transaction, TransactionSize size, Caller caller, Copies copies) {
        long bytes = roomFor(caller, size.heapBytes());
        if (!writeBudget.tryTake(bytes)) {
            return CompletableFuture.failedFuture(writeBudget.refusal());
        }
        CompletableFuture<Ready> done = new CompletableFuture<>();
        writer.expectWrite(done);
        callers.execute(() -> {
            try {
                done.complete(new Ready(largeValues.upload(transaction, caller, copies), bytes));
            } catch (Throwable e) { // Whatever it is, the caller is told.
                writeBudget.release(bytes);
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    /// Proposes a prepared transaction, which decides its place among the others. The future
    /// completes on the store-journal thread.
    public CompletableFuture<Commit> propose(Ready ready, Caller caller) {
        return propose(ready, caller, writer::propose);
    }

    private CompletableFuture<Commit> propose(Ready ready, Caller caller, Consumer<Proposal.Transact> proposing) {
        CompletableFuture<Commit> done = propose(ready.fitting().transaction(), caller, ready.bytes(), proposing);
        return ready.fitting().uploads().isEmpty()
                ? done
                : done.whenComplete((_, _) -> ready.fitting().close());
    }

    private CompletableFuture<Commit> propose(
            Transaction transaction, Caller caller, long bytes, Consumer<Proposal.Transact> proposing) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        // This is asked first, because the proposal makes the writer busy.
        boolean mustWait = !writer.isIdle();
        proposing.accept(new Proposal.Transact(leases.completed(transaction), caller, bytes, done));
        if (mustWait) {
            prefetcher.look(transaction, done);
        }
        return done;
    }

    /// Makes a revision the oldest readable one, and waits until that is durable.
    public void trimTo(long revision) {
        carryOut(done -> new Proposal.Trim(revision, threads.get(), 0, done));
    }

    /// Makes a revision the oldest readable one, without waiting for it.
    public CompletableFuture<Void> trimToAsync(long revision, Caller caller) {
        long bytes = roomFor(caller, TRIM_BYTES);
        return given(tryPropose(bytes, done -> new Proposal.Trim(revision, caller, bytes, done)));
    }

    /// Moves the revision ahead, and waits until that is durable.
    public void advanceTo(long revision) {
        carryOut(done -> new Proposal.Advance(revision, threads.get(), 0, done));
    }

    /// Changes the trim state, without waiting for it.
    public CompletableFuture<Void> changeAsync(TrimChange change, Caller caller) {
        long bytes = roomFor(caller, TRIM_BYTES);
        return given(tryPropose(bytes, done -> new Proposal.ChangeTrim(change, caller, bytes, done)));
    }

    /// Changes the trim state, and waits until that is durable.
    public void change(TrimChange change) {
        carryOut(done -> new Proposal.ChangeTrim(change, threads.get(), 0, done));
    }

    private void carryOut(Function<CompletableFuture<Void>, Proposal> proposal) {
        writer.checkMayWait();
        CompletableFuture<Void> done = new CompletableFuture<>();
        writer.propose(proposal.apply(done));
        writer.await(done);
    }

    /// Appends a piece of a large value to the journal.
    ///
    /// @param waits whether the caller waits for this piece, or for an earlier one, before sending
    ///     more
    public CompletableFuture<Pointer> append(
            long upload, int number, ByteBuffer content, boolean waits, JobStep step, Caller caller) {
        long bytes = waits ? 0 : roomFor(caller, content.remaining());
        return tryPropose(
                bytes, done -> new Proposal.Extent(upload, number, content, false, step, caller, bytes, done));
    }

    /// Makes a proposal that needs some [WriteBudget], and returns its future, or else the refusal.
    private <T> CompletableFuture<T> tryPropose(long bytes, Function<CompletableFuture<T>, Proposal> proposal) {
        if (!writeBudget.tryTake(bytes)) {
            return CompletableFuture.failedFuture(writeBudget.refusal());
        }
        CompletableFuture<T> done = new CompletableFuture<>();
        writer.propose(proposal.apply(done));
        return done;
    }
}
