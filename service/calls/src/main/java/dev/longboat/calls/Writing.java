package dev.longboat.calls;

import dev.longboat.api.Commit;
import dev.longboat.api.Transaction;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Begins the writes that callers ask for, and answers each when it is durable (G1, G7). Holds no
/// state.
public final class Writing {
    private Writing() {}

    /// Begins a write, and answers when it is durable.
    ///
    /// @param write begins the write, or throws if the request is not valid
    /// @param done answers with the result; runs on a thread that must not wait
    /// @param <T> the result of the write
    public static <T> void start(Responder responder, Supplier<CompletableFuture<T>> write, Consumer<T> done) {
        start(responder, write, done, responder::fail);
    }

    /// Like [#start(Responder, Supplier, Consumer)], for a caller who may have another way.
    ///
    /// @param failed gets the failure in place of the responder
    /// @param <T> the result of the write
    public static <T> void start(
            Responder responder, Supplier<CompletableFuture<T>> write, Consumer<T> done, Consumer<Failure> failed) {
        try {
            var _ = write.get().whenComplete((result, thrown) -> {
                SlowCalls.committed(responder);
                if (thrown != null) {
                    failed.accept(Failures.ofWrite(thrown));
                } else {
                    tell(responder, () -> done.accept(result));
                }
            });
        } catch (RuntimeException e) {
            failed.accept(Failures.ofWrite(e));
        }
    }

    /// Commits a transaction for the caller of a request, and answers when it is durable.
    ///
    /// @param transaction makes the transaction, or throws if the request is not valid
    /// @param done answers with the commit; runs on a thread that must not wait
    public static void commit(Responder responder, Supplier<Transaction> transaction, Consumer<Commit> done) {
        commit(responder, transaction, done, responder::fail);
    }

    /// Like [#commit(Responder, Supplier, Consumer)], but a failure goes to `failed`.
    public static void commit(
            Responder responder, Supplier<Transaction> transaction, Consumer<Commit> done, Consumer<Failure> failed) {

        start(
                responder,
                () -> responder.store().commitAsync(handed(responder, transaction.get()), responder.caller()),
                done,
                failed);
    }

    /// Notes for the list of slow calls that a transaction goes to the store now, and returns it.
    public static Transaction handed(Responder responder, Transaction transaction) {
        SlowCalls.handed(responder, transaction);
        return transaction;
    }

    /// Runs the code that answers a write that is done. If that fails, the caller still learns that
    /// the write is done.
    public static void tell(Responder responder, Runnable answer) {
        try {
            answer.run();
        } catch (RuntimeException e) {
            responder.fail(Failures.ofRead(e).applied());
        }
    }
}
