package dev.longboat.grpc.server;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyValue;
import dev.longboat.api.OperationResult;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.proto.v1.DeleteRangeResponse;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.IncrementResponse;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RangeResult;
import dev.longboat.proto.v1.TransactResponse;
import dev.longboat.proto.v1.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes the answer to a transaction from its operations and their results.
///
/// An answer is at most 8 MiB. A transaction that only read is refused if its answer would be
/// longer. A transaction that changed something is done, so its answer is cut to fit: first values
/// are left out, then ranges end early and say so. The keys that its operations name are never left
/// out, and can make it longer. Confined to one thread.
final class TransactionReply {
    /// The room for those keys and everything else together. Our clients take 16 MiB.
    private static final int WITH_KEYS_BYTES_MAX = 15 << 20;

    private final Commit commit;
    private long bytesLeft;

    private TransactionReply(Commit commit, long bytesMax) {
        this.commit = commit;
        this.bytesLeft = bytesMax;
    }

    /// Makes the answer. May wait for the disk if the answer contains a value that is not loaded.
    ///
    /// @param bytesMax the room that there is for the answer; 8 MiB if the transaction only read
    static Reply of(Transaction transaction, Commit commit, long bytesMax) {
        if (transaction.getWithoutResults()) {
            return new TransactionReply(commit, 0).transaction(transaction, commit.succeeded(), List.of());
        }
        long room = Math.min(bytesMax, WITH_KEYS_BYTES_MAX - (commit.changed() ? keyBytes(transaction) : 0));
        return new TransactionReply(commit, room).transaction(transaction, commit.succeeded(), commit.results());
    }

    /// Returns the most bytes that the keys of the operations take in the answer.
    private static long keyBytes(Transaction transaction) {
        return Math.max(keyBytes(transaction.getThenList()), keyBytes(transaction.getOtherwiseList()));
    }

    private static long keyBytes(List<Operation> operations) {
        long bytes = 0;
        for (Operation operation : operations) {
            bytes += switch (operation.getKindCase()) {
                case SET -> 2L * operation.getSet().getKey().size(); // The new and the previous version.
                case DELETE -> operation.getDelete().getKey().size();
                case INCREMENT -> operation.getIncrement().getKey().size();
                case GET -> operation.getGet().getKey().size();
                case TRANSACTION -> keyBytes(operation.getTransaction());
                case RANGE, DELETE_RANGE, KIND_NOT_SET -> 0;
            };
        }
        return bytes;
    }

    /// Returns whether the answer contains a value that must be read from disk.
    static boolean needsDisk(Transaction transaction, Commit commit) {
        return needsDisk(operations(transaction, commit.succeeded()), commit.results());
    }

    private static boolean needsDisk(List<Operation> operations, List<OperationResult> results) {
        for (int i = 0; i < results.size(); i++) {
            Operation operation = operations.get(i);
            boolean needed = switch (results.get(i)) {
                case OperationResult.Put put ->
                    operation.getSet().getReturnPrevious()
                            && isOnDisk(put.previous().stream().toList());
                case OperationResult.Delete deleted ->
                    operation.getDelete().getReturnPrevious() && isOnDisk(deleted.previous());
                case OperationResult.Get read ->
                    !operation.getGet().getKeysOnly()
                            && isOnDisk(read.found().stream().toList());
                case OperationResult.Range read -> !operation.getRange().getKeysOnly() && isOnDisk(read.pairs());
                case OperationResult.Nested nested ->
                    needsDisk(operations(operation.getTransaction(), nested.succeeded()), nested.results());
                case OperationResult.Count _,
                        OperationResult.Increment _,
                        OperationResult.Removed _,
                        OperationResult.Grant _,
                        OperationResult.Revoke _ -> false;
            };
            if (needed) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOnDisk(List<KeyValue> pairs) {
        return pairs.stream().anyMatch(pair -> !pair.value().isLoaded());
    }

    private static List<Operation> operations(Transaction transaction, boolean held) {
        return held ? transaction.getThenList() : transaction.getOtherwiseList();
    }

    private Reply transaction(Transaction transaction, boolean held, List<OperationResult> results) {
        List<Operation> operations = operations(transaction, held);
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            replies.add(result(operations.get(i), results.get(i)));
        }
        return Replies.with(
                TransactResponse.newBuilder().setSucceeded(held).setRevision(commit.storeRevision()),
                TransactResponse.RESULTS_FIELD_NUMBER,
                replies);
    }

    private Reply result(Operation operation, OperationResult result) {
        return Reply.of(new Reply.Nested(
                operation.getKindCase().getNumber(),
                switch (result) {
                    case OperationResult.Put put ->
                        Replies.written(put, previous(operation.getSet().getReturnPrevious(), put.previous()));
                    case OperationResult.Delete deleted
                    when operation.hasDelete() -> {
                        Optional<KeyValue> old = deleted.previous().stream().findFirst();
                        boolean wanted = operation.getDelete().getReturnPrevious();
                        yield Replies.deleted(old.isPresent(), commit, previous(wanted, old));
                    }
                    case OperationResult.Delete deleted ->
                        Reply.of(DeleteRangeResponse.newBuilder()
                                .setDeleted(deleted.previous().size()));
                    case OperationResult.Increment(var written, long sum) ->
                        Reply.of(IncrementResponse.newBuilder()
                                .setWritten(Replies.version(written))
                                .setSum(sum));
                    case OperationResult.Get read -> get(operation.getGet(), read.found());
                    case OperationResult.Range read -> range(RangeQuery.of(operation.getRange()), read);
                    case OperationResult.Count counted ->
                        Reply.of(RangeResult.newBuilder().setCount(counted.keys()));
                    case OperationResult.Nested nested ->
                        transaction(operation.getTransaction(), nested.succeeded(), nested.results());
                    case OperationResult.Removed _, OperationResult.Grant _, OperationResult.Revoke _ ->
                        throw new IllegalStateException("no operation of the wire does so");
                }));
    }

    private List<Reply> previous(boolean wanted, Optional<KeyValue> previous) {
        return wanted
                ? previous.stream()
                        .map(pair -> taken(Replies.pair(pair, false, room(pair, Limits.INLINE_BYTES_MAX))))
                        .toList()
                : List.of();
    }

    private Reply get(GetRequest get, Optional<KeyValue> found) {
        long inlineBytesMax = Replies.inlineBytesMax(get);
        long room = get.getKeysOnly() || found.isEmpty() ? 0 : room(found.get(), inlineBytesMax);
        return taken(Replies.found(found, commit.storeRevision(), get.getKeysOnly(), room));
    }

    private Reply range(RangeQuery query, OperationResult.Range read) {
        List<Reply> pairs = new ArrayList<>();
        for (KeyValue pair : read.pairs()) {
            if (bytesLeft <= 0) {
                break;
            }
            long room = query.keysOnly() ? 0 : room(pair, query.inlineBytesMax());
            pairs.add(taken(Replies.pair(pair, query.keysOnly(), room)));
        }
        return Replies.with(
                RangeResult.newBuilder()
                        .setCount(pairs.size())
                        .setMore(read.more() || pairs.size() < read.pairs().size()),
                RangeResult.PAIRS_FIELD_NUMBER,
                pairs);
    }

    /// Returns the longest value with which this pair may be answered. A longer one is left out,
    /// because the request wants that or because it does not fit.
    private long room(KeyValue pair, long inlineBytesMax) {
        long wanted = pair.value().size();
        if (wanted > inlineBytesMax || wanted <= bytesLeft || commit.changed()) {
            return Math.min(inlineBytesMax, Math.max(0, bytesLeft));
        }
        throw tooLarge(Limits.INLINE_BYTES_MAX - bytesLeft + wanted);
    }

    private Reply taken(Reply reply) {
        bytesLeft -= reply.bytes();
        if (bytesLeft < 0 && !commit.changed()) {
            throw tooLarge(Limits.INLINE_BYTES_MAX - bytesLeft);
        }
        return reply;
    }

    private static RefusedException tooLarge(long bytes) {
        String found = "the answer would have " + bytes + " bytes or more";
        Failure failure = Failure.tooLong(ErrorReason.ANSWER_TOO_LARGE, found, bytes, Limits.INLINE_BYTES_MAX, "");
        return new RefusedException(failure.notApplied());
    }
}
