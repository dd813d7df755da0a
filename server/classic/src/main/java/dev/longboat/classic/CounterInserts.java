package dev.longboat.classic;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failures;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.PurgeMark;
import dev.longboat.grpc.method.SharedBytes;
import dev.longboat.proto.kvs.ChaveValor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Carries out the inserts of the counter interface, whose versions have 32 bits. Immutable.
///
/// @param caller for whom the inserts are committed
record CounterInserts(GuardedStore store, Caller caller) {
    /// Inserts a value, unless its version would not fit into 32 bits. For an existing key, a
    /// condition of the transaction checks this. For a key that does not exist, only the put itself
    /// shows its ordinal, so a put whose ordinal is too high is erased again.
    ///
    /// @return makes the answer
    CompletableFuture<Supplier<Reply>> insert(ChaveValor request) {
        Key key = Key.of(request.getChaveBytes().toByteArray());
        Transaction put = Transaction.when(new Condition.Numeric(
                        KeyRange.only(key), Condition.Field.ORDINAL, Condition.Is.LESS, Integer.MAX_VALUE))
                .then(new Operation.Put(key, NewValue.of(SharedBytes.of(request.getValorBytes()))));
        return store.commitAsync(put, caller).thenCompose(this::answer);
    }

    /// Returns the answer to an insert that is committed. If its version does not fit, it is erased
    /// first.
    CompletableFuture<Supplier<Reply>> answer(Commit commit) {
        if (!commit.succeeded()) {
            return answered(CounterReplies.REFUSED);
        }
        KeyVersion written = ((OperationResult.Put) commit.results().getFirst()).written();
        int version = CounterReplies.version(written.ordinal());
        if (version != CounterReplies.REFUSED) {
            return answered(version);
        }
        Transaction erase = Transaction.of(new Operation.Erase(written.key(), written.revision()));
        return store.commitAsync(PurgeMark.omittedFrom(erase, written.key()), caller)
                .handle((_, thrown) -> erased(thrown));
    }

    private static CompletableFuture<Supplier<Reply>> answered(int version) {
        return CompletableFuture.completedFuture(() -> CounterReplies.version(version));
    }

    /// Returns the answer to an insert whose version does not fit. If erasing it has failed, the
    /// value stays, and the answer throws a failure that says so.
    private static Supplier<Reply> erased(Throwable thrown) {
        return () -> {
            if (thrown != null) {
                throw new RefusedException(Failures.ofRead(thrown).applied());
            }
            return CounterReplies.version(CounterReplies.REFUSED);
        };
    }
}
