package dev.longboat.grpc.server;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.RefusedException;
import dev.longboat.grpc.method.Views;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.RangeRequest;

/// A `RangeRequest` whose fields have been checked. Immutable.
///
/// @param byPrefix whether the request names a prefix; such requests are counted separately
/// @param limit the most pairs to answer, 0 for all
/// @param inlineBytesMax the longest value that the answer contains; longer ones are left out
public record RangeQuery(
        KeyRange keys,
        boolean byPrefix,
        View view,
        long limit,
        boolean reverse,
        boolean keysOnly,
        boolean countOnly,
        long inlineBytesMax) {

    public static RangeQuery of(RangeRequest request) {
        KeyRange keys = switch (request.getSelectorCase()) {
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> throw selectorMissing();
        };
        long inlineBytesMax = Numbers.notNegative("inline_bytes_max", request.getInlineBytesMax());
        return new RangeQuery(
                keys,
                request.hasPrefix(),
                Views.of(request.getView()),
                Numbers.notNegative("limit", request.getLimit()),
                request.getReverse(),
                request.getKeysOnly(),
                request.getCountOnly(),
                request.hasInlineBytesMax() ? Math.min(inlineBytesMax, Integer.MAX_VALUE) : Limits.INLINE_BYTES_MAX);
    }

    Order order() {
        return reverse ? Order.DESCENDING : Order.ASCENDING;
    }

    /// Returns a cursor that reads values ahead if they are wanted.
    KeyCursor cursor(GuardedSnapshot snapshot) {
        return keysOnly ? snapshot.keys(keys, order()) : snapshot.range(keys, order());
    }

    static RefusedException selectorMissing() {
        return new RefusedException(ErrorReason.SELECTOR_MISSING, "the request has neither a prefix nor a range");
    }
}
