package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.shared.Caller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Names one attempt of a remote client to commit a transaction in a cluster, so that the client
/// can learn its outcome at any node. Servers use it; programs have no use for it. Immutable.
///
/// @param client a random number of the client
/// @param number differs for each attempt of that client
/// @param term only the leader of this term applies the transaction
/// @param revision one that the store had before the attempt. The newer it is, the fewer slips a
///     node must still have to know the outcome
public record WriteId(long client, long number, long term, long revision) {
    /// Like [StoreCore#commitAsync]. The result is empty, and nothing was done, if
    /// the term is not the present one or the store takes no ids.
    public CompletableFuture<Optional<Commit>> commit(StoreCore store, Transaction transaction, Caller caller) {
        if (!(store.parts().writer() instanceof ReplicaWriter writer)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return store.intake()
                .commitAsync(transaction, caller, proposal -> writer.ask(proposal, Optional.of(this)))
                .thenApply(commit -> Optional.of(commit).filter(it -> !it.equals(WriteFence.STALE)));
    }

    /// Finds out what has become of the transaction that its author has committed with this id. The
    /// result is empty if it has changed nothing and never will. If this node cannot know, the
    /// future fails with a [NotLeadingException] that says "perhaps done".
    public CompletableFuture<Optional<Commit>> resolve(StoreCore store, Transaction transaction) {
        if (!(store.parts().writer() instanceof ReplicaWriter writer)) {
            return CompletableFuture.failedFuture(NotLeadingException.meanwhile());
        }
        return store.intake().given(new WriteLookup(writer, this, transaction).run());
    }

    Packer pack(Packer target) {
        return target.put(client).put(number).put(term).put(revision);
    }

    static WriteId unpack(Unpacker source) {
        return new WriteId(source.u64(), source.u64(), source.u64(), source.u64());
    }
}
