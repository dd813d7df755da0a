package dev.longboat.grpc.server;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyValue;
import dev.longboat.api.OperationResult;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Responder;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.Transaction;
import java.util.List;

/// Carries out Transact, for calls and for sessions. No method blocks its caller. Safe for
/// concurrent use.
final class TransactOperation {
    /// The heap that a condition or an operation takes while it waits, besides its bytes on the
    /// wire.
    private static final int STEP_BYTES = 512;

    /// The bytes that a pair takes on the heap, without its value.
    private static final int PAIR_BYTES = 512;

    /// The most bytes that are reserved for the pairs of a range, whatever its limit.
    private static final int RANGE_BYTES = 256 << 10;

    /// The most bytes that are reserved for all ranges of a transaction: as many as its answer may
    /// have in values. The smallest server has room for them.
    private static final int GATHERED_BYTES_MAX = Limits.INLINE_BYTES_MAX;

    private final CallResources resources;
    private final WriteMode mode;

    TransactOperation(CallResources resources, WriteMode mode) {
        this.mode = mode;
        this.resources = resources;
    }

    /// Carries out a transaction. Its steps and what its ranges gather stay in memory until it is
    /// answered, so room for them is taken before it begins.
    void transact(Transaction transaction, Responder responder) {
        ReservedResponder reserved = new ReservedResponder(responder);
        mode.run(
                reserved,
                transaction.getWriteId(),
                () -> {
                    var decoded = TransactionDecoder.decode(transaction, LeaseOperations.ids(responder.store()));
                    reserved.reserve(Math.min(bytesGathered(transaction), GATHERED_BYTES_MAX));
                    return decoded;
                },
                commit -> {
                    resources.statistics().transactions().increment();
                    answer(transaction, commit, reserved);
                });
    }

    /// Answers a transaction now, or when a reader is free. Its results may be far more than was
    /// reserved, so they wait only if there is room for them.
    private void answer(Transaction transaction, Commit commit, ReservedResponder responder) {
        if (!TransactionReply.needsDisk(transaction, commit)) {
            tell(transaction, commit, responder);
        } else if (responder.tryExtendTo(bytesHeld(commit.results()))) {
            resources.readers().execute(responder.connectionBudget(), () -> tell(transaction, commit, responder));
        } else if (commit.changed()) {
            responder.done(TransactionReply.of(transaction, commit, 0));
        } else {
            Failure refusal = responder.connectionBudget().refusalOfAnswer(bytesHeld(commit.results()));
            responder.fail(refusal.notApplied());
        }
    }

    /// Returns about how much heap the pairs of ranges and the keys of other results take.
    private static long bytesHeld(List<OperationResult> results) {
        return results.stream()
                .mapToLong(result -> switch (result) {
                    case OperationResult.Range read -> bytesOf(read.pairs());
                    case OperationResult.Delete deleted -> bytesOf(deleted.previous());
                    case OperationResult.Nested nested -> bytesHeld(nested.results());
                    case OperationResult.Put put -> put.written().key().size();
                    case OperationResult.Increment added ->
                        added.written().key().size();
                    case OperationResult.Get(var found) ->
                        bytesOf(found.stream().toList());
                    case OperationResult.Count _,
                            OperationResult.Removed _,
                            OperationResult.Grant _,
                            OperationResult.Revoke _ -> 0;
                })
                .sum();
    }

    private static long bytesOf(List<KeyValue> pairs) {
        return pairs.stream().mapToLong(pair -> PAIR_BYTES + pair.key().size()).sum();
    }

    /// Returns how much heap the steps and the longer branch take, because only one branch is
    /// carried out.
    private static long bytesGathered(Transaction transaction) {
        return (long) STEP_BYTES * transaction.getConditionsCount()
                + Math.max(bytesGathered(transaction.getThenList()), bytesGathered(transaction.getOtherwiseList()));
    }

    private static long bytesGathered(List<Operation> operations) {
        return operations.stream()
                .mapToLong(operation -> switch (operation.getKindCase()) {
                    case RANGE -> bytesGathered(operation.getRange());
                    case TRANSACTION -> bytesGathered(operation.getTransaction());
                    case SET, INCREMENT, DELETE, DELETE_RANGE, GET, KIND_NOT_SET -> STEP_BYTES;
                })
                .sum();
    }

    private static long bytesGathered(RangeRequest range) {
        if (range.getCountOnly()) {
            return STEP_BYTES;
        }
        long limit = range.getLimit();
        return limit <= 0 ? RANGE_BYTES : Math.min(limit, RANGE_BYTES / PAIR_BYTES) * PAIR_BYTES;
    }

    /// Answers a transaction. If it changed something, the answer is never refused, and values that
    /// do not fit are left out.
    private static void tell(Transaction transaction, Commit commit, ReservedResponder responder) {
        responder.letGo();
        try {
            if (commit.changed()) {
                long room = Math.min(responder.connectionBudget().room(), Limits.INLINE_BYTES_MAX);
                responder.done(TransactionReply.of(transaction, commit, room));
            } else {
                responder.answer(TransactionReply.of(transaction, commit, Limits.INLINE_BYTES_MAX));
            }
        } catch (RuntimeException e) {
            Failure failure = Failures.ofRead(e);
            responder.fail(commit.changed() ? failure.applied() : failure.notApplied());
        }
    }
}
