package dev.longboat.engine.internal.commit;

import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.Threads;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Accepts everything that is to be written: the proposals of callers, and those of the store's own
/// housekeeping. One thread carries them all out, one after the other.
///
/// Safe for concurrent use.
public interface Writer extends AutoCloseable {
    /// Accepts a proposal from a caller. Its future completes when it has been carried out, or with
    /// a [dev.longboat.api.StoreException]. Never blocks on disk.
    void propose(Proposal proposal);

    /// Like [#propose], for a caller who waits for the answer anyway. The calling thread may carry
    /// the proposal out itself, and then blocks on disk.
    default void proposeOrCarryOut(Proposal proposal) {
        propose(proposal);
    }

    /// Like [#propose], but for the store's own housekeeping. Such a proposal does not wait behind
    /// those of callers.
    default void proposeOwn(Proposal proposal) {
        propose(proposal);
    }

    /// Is told on a caller's thread of a write that another thread will propose.
    ///
    /// @param prepared fails if the write will not be proposed
    default void expectWrite(CompletableFuture<?> prepared) {}

    /// Returns whether a proposal that came now would be carried out at once. This is only a hint,
    /// and a writer that cannot tell, such as that of a replica, says no.
    default boolean isIdle() {
        return false;
    }

    /// Call this before waiting for the result of a proposal.
    ///
    /// @throws IllegalStateException when the calling thread is the one that carries out proposals,
    ///     so that the wait would never end
    default void checkMayWait() {}

    /// Waits for the answer to a proposal that changes the store.
    default <T> T await(CompletableFuture<T> answer) {
        return Threads.join(answer);
    }

    /// Waits for the answer to a proposal of the store's own housekeeping.
    default <T> T awaitOwn(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw Failures.ofHousekeeping(e.getCause() == null ? e : e.getCause());
        }
    }

    /// Like [#close], but goes on with housekeeping. Only a single store with threads does this.
    default void drain() {}

    /// Carries out all accepted proposals, and accepts no more. Blocks until this is done.
    @Override
    void close();
}
