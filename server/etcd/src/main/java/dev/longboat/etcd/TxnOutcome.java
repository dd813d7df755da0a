package dev.longboat.etcd;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyValue;
import dev.longboat.api.OperationResult;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.DeleteRangeResponse;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.PutResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.etcdproto.ResponseOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a Txn has done, in the order of its operations. It is used up while the response is made.
/// Confined to one thread at a time.
final class TxnOutcome {
    /// The most pairs of a result that are handled on a thread that must not wait.
    private static final int FEW_PAIRS = 16;

    /// The most compares and operations that are handled on such a thread.
    static final int FEW_STEPS = 512;

    static final PairField PREVIOUS = new PairField(PutResponse.PREV_KV_FIELD_NUMBER, false);
    static final PairField DELETED = new PairField(DeleteRangeResponse.PREV_KVS_FIELD_NUMBER, false);
    private static final Reply.Part SUCCEEDED =
            new Reply.Fields(TxnResponse.newBuilder().setSucceeded(true));

    private final PendingResponse response;
    private final long revision;
    private final boolean changed;
    private final List<Boolean> branches = new ArrayList<>(2);
    private final List<OperationResult> results = new ArrayList<>(2);
    private final Deque<RangeResult> ranges = new ArrayDeque<>(0);
    private int branchIndex;
    private int resultIndex;

    /// The revision that the next operation has seen. It is the new one from the first change on.
    private long reached;

    /// Whether `ranges` also has what puts and deletes have replaced, in place of `results`.
    private boolean isReread;

    private TxnOutcome(PendingResponse response, long revision, boolean changed) {
        this.response = response;
        this.revision = revision;
        this.changed = changed;
        this.reached = changed ? revision - 1 : revision;
    }

    /// Returns the outcome of an exact translation.
    static TxnOutcome of(Commit commit, PendingResponse response) {
        TxnOutcome outcome = new TxnOutcome(response, commit.storeRevision(), commit.changed());
        outcome.add(commit.succeeded(), commit.results());
        return outcome;
    }

    /// Returns the outcome of a plan.
    ///
    /// @param commit that of its transaction, if it has one
    static TxnOutcome of(TxnPlan plan, Optional<Commit> commit, PendingResponse response) {
        TxnOutcome outcome = new TxnOutcome(
                response,
                commit.map(Commit::storeRevision).orElse(plan.revision()),
                commit.map(Commit::changed).orElse(false));
        outcome.branches.addAll(plan.branches());
        outcome.ranges.addAll(plan.ranges());
        commit.ifPresent(done -> outcome.results.addAll(done.results()));
        return outcome;
    }

    /// Returns the outcome that a [TxnRereading] has found.
    ///
    /// @param seen for each step, what it has read or replaced
    static TxnOutcome reread(
            List<Boolean> branches, List<RangeResult> seen, long revision, boolean changed, PendingResponse response) {
        TxnOutcome outcome = new TxnOutcome(response, revision, changed);
        outcome.isReread = true;
        outcome.branches.addAll(branches);
        outcome.ranges.addAll(seen);
        return outcome;
    }

    private void add(boolean succeeded, List<OperationResult> ofBranch) {
        branches.add(succeeded);
        for (OperationResult result : ofBranch) {
            if (result instanceof OperationResult.Nested nested) {
                add(nested.succeeded(), nested.results());
            } else {
                results.add(result);
            }
        }
    }

    /// The revision of the store after the Txn.
    long revision() {
        return revision;
    }

    /// Whether the compares held, for each Txn that is reached.
    List<Boolean> branches() {
        return List.copyOf(branches);
    }

    /// How many keys each delete of the commit has removed.
    List<Integer> deletedCounts() {
        return results.stream()
                .filter(OperationResult.Delete.class::isInstance)
                .map(result -> pairs(result, true).size())
                .toList();
    }

    PendingResponse response() {
        return response;
    }

    boolean changed() {
        return changed;
    }

    /// Whether the response can be made quickly, and without the disk.
    ///
    /// @param returnsPrevious whether it may have previous versions
    boolean isAtHand(boolean returnsPrevious) {
        if (results.size() + branches.size() > FEW_STEPS) {
            return false;
        }
        for (OperationResult result : results) {
            List<KeyValue> pairs = pairs(result, returnsPrevious);
            if (pairs.size() > FEW_PAIRS) {
                return false;
            }
            for (KeyValue pair : pairs) {
                if (!pair.value().isLoaded()) {
                    return false;
                }
            }
        }
        return true;
    }

    /// The heap that the results of the commit take.
    long heapBytes() {
        return results.stream()
                .flatMap(result -> pairs(result, true).stream())
                .mapToLong(PendingResponse::heapBytes)
                .sum();
    }

    private static List<KeyValue> pairs(OperationResult result, boolean withPrevious) {
        return switch (result) {
            case OperationResult.Get(var found) -> found.stream().toList();
            case OperationResult.Range range -> range.pairs();
            case OperationResult.Put put
            when withPrevious -> put.previous().stream().toList();
            case OperationResult.Delete delete when withPrevious -> delete.previous();
            default -> List.of();
        };
    }

    /// Returns the response to the next Txn.
    Reply txn(TxnRequest request, Reply.Part header) {
        boolean succeeded = branches.get(branchIndex++);
        List<Reply.Part> parts = new ArrayList<>();
        parts.add(header);
        if (succeeded) {
            parts.add(SUCCEEDED);
        }
        for (RequestOp operation : succeeded ? request.getSuccessList() : request.getFailureList()) {
            parts.add(new Reply.Nested(TxnResponse.RESPONSES_FIELD_NUMBER, Reply.of(responseOp(operation))));
        }
        return Reply.of(parts);
    }

    private Reply.Part responseOp(RequestOp operation) {
        if (isChange(operation)) {
            reached = revision;
        }
        Reply.Part header = innerHeader(operation.hasRequestTxn() ? 0 : reached);
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE ->
                new Reply.Nested(
                        ResponseOp.RESPONSE_RANGE_FIELD_NUMBER,
                        range(RangeQuery.of(operation.getRequestRange())).after(header));
            case REQUEST_PUT ->
                new Reply.Nested(ResponseOp.RESPONSE_PUT_FIELD_NUMBER, put(operation.getRequestPut(), header));
            case REQUEST_DELETE_RANGE ->
                new Reply.Nested(
                        ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER,
                        delete(operation.getRequestDeleteRange(), header));
            case REQUEST_TXN, REQUEST_NOT_SET ->
                new Reply.Nested(ResponseOp.RESPONSE_TXN_FIELD_NUMBER, txn(operation.getRequestTxn(), header));
        };
    }

    private boolean isChange(RequestOp next) {
        if (next.hasRequestDeleteRange() && isReread) {
            return ranges.element().count() > 0;
        }
        return next.hasRequestPut()
                || (next.hasRequestDeleteRange()
                        && !((OperationResult.Delete) results.get(resultIndex))
                                .previous()
                                .isEmpty());
    }

    /// The header of a response within another one names only a revision.
    private static Reply.Part innerHeader(long revision) {
        return new Reply.Nested(
                TxnResponse.HEADER_FIELD_NUMBER,
                Reply.of(ResponseHeader.newBuilder().setRevision(revision)));
    }

    private RangeResult range(RangeQuery query) {
        // Without a commit there are no results, and the plan has done every read.
        if (query.isOfThePast() || results.isEmpty()) {
            return ranges.remove();
        }
        return switch (results.get(resultIndex++)) {
            case OperationResult.Get(var found) ->
                RangeResult.of(found.stream().toList(), found.isPresent() ? 1 : 0, query, response);
            case OperationResult.Count(long keys) -> RangeResult.of(List.of(), keys, query, response);
            case OperationResult.Range(var pairs, boolean _) -> {
                long count = TxnTranslation.isCounted(query)
                        ? ((OperationResult.Count) results.get(resultIndex++)).keys()
                        : pairs.size();
                yield RangeResult.of(pairs, count, query, response);
            }
            case OperationResult other -> throw new IllegalStateException("a read has the result " + other);
        };
    }

    /// Returns the response to the next put.
    Reply put(PutRequest request, Reply.Part header) {
        if (isReread) {
            return Reply.of(Stream.concat(Stream.of(header), ranges.remove().pairs().stream())
                    .toList());
        }
        Optional<KeyValue> previous = ((OperationResult.Put) results.get(resultIndex++)).previous();
        if (!request.getPrevKv() || previous.isEmpty()) {
            return Reply.of(header);
        }
        return Reply.of(
                header, response.parts(List.of(previous.get()), PREVIOUS).getFirst());
    }

    /// Returns the response to the next delete.
    Reply delete(DeleteRangeRequest request, Reply.Part header) {
        if (isReread) {
            RangeResult gone = ranges.remove();
            return deleted(header, gone.count(), gone.pairs());
        }
        List<KeyValue> previous = ((OperationResult.Delete) results.get(resultIndex++)).previous();
        return deleted(header, previous.size(), request.getPrevKv() ? response.parts(previous, DELETED) : List.of());
    }

    /// Returns a `DeleteRangeResponse`.
    static Reply deleted(Reply.Part header, long count, List<Reply.Part> previous) {
        List<Reply.Part> parts = new ArrayList<>(previous.size() + 2);
        parts.add(header);
        parts.add(new Reply.Fields(DeleteRangeResponse.newBuilder().setDeleted(count)));
        parts.addAll(previous);
        return Reply.of(parts);
    }
}
