package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.WriteId;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// How the request of a write gets its commit. Decoding it and making its response are the same in
/// both modes. Immutable.
enum WriteMode {
    /// The write is carried out.
    COMMIT,

    /// The write was sent before, and its outcome is looked up by its id.
    RESOLVE;

    /// Like [Writing#commit(Responder, Supplier, Consumer)].
    ///
    /// @param id the default instance if the request has none
    void run(Responder responder, WriteId id, Supplier<Transaction> transaction, Consumer<Commit> done) {
        Caller caller = responder.caller();
        Writing.start(
                responder,
                () -> begin(responder.store(), Writing.handed(responder, transaction.get()), caller, id),
                done);
    }

    /// Returns the commit of a transaction. All failures come through the future.
    CompletableFuture<Commit> begin(GuardedStore store, Transaction transaction, Caller caller, WriteId id) {
        if (this == COMMIT && id.equals(WriteId.getDefaultInstance())) {
            return store.commitAsync(transaction, caller);
        }
        try {
            return switch (this) {
                case COMMIT ->
                    store.commitAsync(transaction, caller, decode(id))
                            .thenApply(commit -> commit.orElseThrow(() ->
                                    notApplied("the leader has changed, or the write's id is not of this cluster")));
                case RESOLVE ->
                    store.resolve(transaction, decode(id))
                            .exceptionallyCompose(thrown -> CompletableFuture.failedFuture(explained(thrown)))
                            .thenApply(commit -> commit.orElseThrow(
                                    () -> notApplied("the write was lost before it changed anything")));
            };
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static dev.longboat.engine.internal.core.WriteId decode(WriteId id) {
        if (id.getTerm() < 1) {
            throw Numbers.outOfRange(
                    "write_id.term",
                    id.getTerm(),
                    "write_id needs the term that Cluster/Describe names, not " + id.getTerm());
        }
        return new dev.longboat.engine.internal.core.WriteId(
                id.getClient(),
                id.getNumber(),
                id.getTerm(),
                Numbers.notNegative("write_id.revision", id.getRevision()));
    }

    private static RefusedException notApplied(String why) {
        return new RefusedException(ErrorReason.WRITE_NOT_APPLIED, why);
    }

    /// A lookup that fails leaves the outcome of the write unknown.
    private static RefusedException explained(Throwable thrown) {
        Failure failure = Failures.ofRead(thrown);
        if (failure.isPerhapsApplied()) {
            failure = Failure.of(ErrorReason.WRITE_UNKNOWN, "this node has not seen all writes since that one");
        }
        return new RefusedException(failure.perhapsApplied());
    }
}
