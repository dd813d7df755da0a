package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeRequest.SortOrder;
import dev.longboat.etcdproto.RangeRequest.SortTarget;
import dev.longboat.etcdproto.RangeResponse;

/// What a `RangeRequest` asks for. The keys are filtered, then sorted, then cut. Immutable.
///
/// @param field where the response has its pairs
record RangeQuery(RangeRequest request, KeyRange keys, PairField field) {
    /// Whatever the node has is fresh enough.
    static final Freshness SERIALIZABLE = new Freshness.AtLeast(0);

    /// @throws dev.longboat.calls.RefusedException when the request is not valid
    static RangeQuery of(RangeRequest request) {
        check(request);
        return new RangeQuery(
                request,
                KeyRanges.of(request.getKey(), request.getRangeEnd()),
                new PairField(RangeResponse.KVS_FIELD_NUMBER, request.getKeysOnly()));
    }

    /// Refuses a request that is not valid.
    static void check(RangeRequest request) {
        KeyRanges.require(request.getKey());
        if (request.getSortOrder() == SortOrder.UNRECOGNIZED || request.getSortTarget() == SortTarget.UNRECOGNIZED) {
            throw EtcdError.INVALID_SORT_OPTION.refusal();
        }
    }

    static Freshness freshness(RangeRequest request) {
        return request.getSerializable() ? SERIALIZABLE : Freshness.NEWEST;
    }

    /// Whether the request names a revision, and so does not see what its Txn writes.
    boolean isOfThePast() {
        return request.getRevision() > 0;
    }

    View view() {
        return isOfThePast() ? View.at(request.getRevision()) : View.NEWEST;
    }

    /// Opens the snapshot that is asked for. The store may still have it and yet call it compacted.
    GuardedSnapshot snapshot(GuardedStore store) {
        EtcdError.COMPACTED.throwIf(isOfThePast() && request.getRevision() < store.compactedRevision());
        return store.snapshot(view());
    }

    /// Returns a cursor over a part of the keys that reads values ahead if they are wanted.
    KeyCursor cursor(GuardedSnapshot snapshot, KeyRange part) {
        return request.getKeysOnly() ? snapshot.keys(part, order()) : snapshot.range(part, order());
    }

    /// The most keys that are returned.
    long limit() {
        return request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
    }

    /// The most keys, from the first one on, among which those to return are chosen. Unless a
    /// request names an order or a bound, etcd looks at only one more than the limit, even if it
    /// then sorts them.
    long candidatesMax() {
        boolean looksAtAll = isFiltered()
                || (isSortedByKey() ? order() == Order.DESCENDING : request.getSortOrder() != SortOrder.NONE);
        return looksAtAll || limit() == Long.MAX_VALUE ? Long.MAX_VALUE : limit() + 1;
    }

    /// Whether the response is the first keys of the range, as they come.
    boolean isPlain() {
        return !isFiltered() && isSortedByKey() && order() == Order.ASCENDING;
    }

    boolean isFiltered() {
        return (request.getMinModRevision()
                        | request.getMaxModRevision()
                        | request.getMinCreateRevision()
                        | request.getMaxCreateRevision())
                != 0;
    }

    /// Whether a version is within the bounds on revisions.
    boolean admits(KeyVersion version) {
        return isWithin(version.revision(), request.getMinModRevision(), request.getMaxModRevision())
                && isWithin(version.createRevision(), request.getMinCreateRevision(), request.getMaxCreateRevision());
    }

    private static boolean isWithin(long revision, long min, long max) {
        return revision >= min && (max == 0 || revision <= max);
    }

    boolean isSortedByKey() {
        return request.getSortTarget() == SortTarget.KEY;
    }

    boolean isSortedByValue() {
        return request.getSortTarget() == SortTarget.VALUE;
    }

    /// The direction of the sort.
    Order order() {
        return request.getSortOrder() == SortOrder.DESCEND ? Order.DESCENDING : Order.ASCENDING;
    }
}
