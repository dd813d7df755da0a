package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.shared.Caller;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    ///
    /// @param transaction what the client says that it has sent. Its values do not matter
    public CompletableFuture<Optional<Commit>> resolve(StoreCore store, Transaction transaction) {
        if (!(store.parts().writer() instanceof ReplicaWriter writer)) {
            return CompletableFuture.failedFuture(NotLeadingException.meanwhile());
        }
        // The leader alone can end a write of its own term. If it lacks slips, as after its
        // restart, this node may have them.
        String author = transaction.author();
        return store.intake()
                .given(writer.ask(new Request.Resolve(this, author)).thenApply(told -> {
                    boolean isKnown = told.kind() != WriteOutcome.Kind.UNKNOWN;
                    WriteOutcome outcome =
                            isKnown ? told : writer.errands().clientSlips.find(this, author, false);
                    return switch (outcome.kind()) {
                        case APPLIED -> Optional.of(result(transaction, outcome.commit(), store.parts()));
                        case NOT_APPLIED -> Optional.empty();
                        case UNKNOWN -> throw NotLeadingException.meanwhile();
                    };
                }));
    }

    /// The caller's rights were checked for the transaction that it shows now. So it gets no result
    /// with other keys.
    private Commit result(Transaction transaction, ByteBuffer packed, OpenStore here) {
        Commit commit = new Request.Transact(transaction, Optional.of(this)).unpack(new Unpacker(packed), here);
        if (!fits(transaction, commit.succeeded(), commit.results())) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.CONFLICT, "the write with this id was another request");
        }
        return commit;
    }

    private static boolean fits(Transaction asked, boolean succeeded, List<OperationResult> results) {
        List<Operation> side = succeeded ? asked.then() : asked.otherwise();
        return side.size() == results.size()
                && IntStream.range(0, side.size()).allMatch(i -> fits(side.get(i), results.get(i)));
    }

    private static boolean fits(Operation asked, OperationResult result) {
        return switch (result) {
            case OperationResult.Put put ->
                asked instanceof Operation.Put it
                        && it.key().equals(put.written().key());
            case OperationResult.Delete(var _, var previous) ->
                asked instanceof Operation.Delete(var keys) && areIn(keys, previous.stream());
            case OperationResult.Get(var found) ->
                asked instanceof Operation.Get(var key) && areIn(KeyRange.only(key), found.stream());
            case OperationResult.Range range ->
                asked instanceof Operation.Range it && areIn(it.keys(), range.pairs().stream());
            case OperationResult.Increment(var written, var _) ->
                asked instanceof Operation.Increment it && it.key().equals(written.key());
            case OperationResult.Count _ -> asked instanceof Operation.Count;
            case OperationResult.Nested(boolean succeeded, var results) ->
                asked instanceof Operation.Nested(var nested) && fits(nested, succeeded, results);
            // No API sends these with an id.
            case OperationResult.Removed _, OperationResult.Grant _, OperationResult.Revoke _ -> false;
        };
    }

    private static boolean areIn(KeyRange keys, Stream<KeyValue> pairs) {
        return pairs.allMatch(pair -> keys.contains(pair.key()));
    }

    Packer pack(Packer target) {
        return target.put(client).put(number).put(term).put(revision);
    }

    static WriteId unpack(Unpacker source) {
        return new WriteId(source.u64(), source.u64(), source.u64(), source.u64());
    }
}
