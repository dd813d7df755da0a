package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Unpacker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the outcome of a write with a [WriteId]. It asks the leader, which alone can end a write
/// of its own term. If the leader lacks slips, as after its restart, this node may have them.
/// Immutable.
///
/// @param transaction what the client says that it has sent. Its values do not matter
record WriteLookup(ReplicaWriter writer, WriteId id, Transaction transaction) {
    /// Does what [WriteId#resolve] says.
    CompletableFuture<Optional<Commit>> run() {
        return writer.ask(
                        new Request.Resolve(id, transaction.author()),
                        writer.errands().store())
                .thenApply(told -> result(told.kind() == WriteOutcome.Kind.UNKNOWN ? here() : told));
    }

    private WriteOutcome here() {
        return writer.errands().clientSlips().find(id, transaction.author(), false);
    }

    private Optional<Commit> result(WriteOutcome outcome) {
        return switch (outcome.kind()) {
            case APPLIED -> Optional.of(commit(outcome.commit()));
            case NOT_APPLIED -> Optional.empty();
            case UNKNOWN -> throw NotLeadingException.meanwhile();
        };
    }

    /// The caller's rights were checked for the transaction that it shows now. So it gets no result
    /// with other keys.
    private Commit commit(ByteBuffer packed) {
        Commit commit = new Request.Transact(transaction, Optional.of(id))
                .unpack(new Unpacker(packed), writer.errands().store());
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
}
