package dev.longboat.grpc.server;

import dev.longboat.api.KeyRange;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import org.jspecify.annotations.Nullable;

/// Finds the keys that a request deletes, trims or reverts. Immutable; holds no state.
final class ChangedKeys {
    private ChangedKeys() {}

    /// Returns the selected keys. All keys take the field `all`, except in a dry run. A range with
    /// only an end is taken as it is, because the wire cannot tell an empty `from` from none.
    ///
    /// @param selected null if the request has no selector
    static KeyRange of(@Nullable KeyRange selected, boolean all, boolean isDryRun) {
        if (selected == null && !all) {
            throw RangeQuery.selectorMissing();
        } else if (selected != null && !selected.equals(KeyRange.all())) {
            if (all) {
                throw refusal("`all` selects every key; leave the key, the prefix or the range out");
            }
            return selected.confirmed();
        } else if (!all && !isDryRun) {
            throw refusal("the selector is empty, so nothing was changed; to mean every key, set `all`,"
                    + " which lbclient --all and KeyRange.all() do from Longboat 2.0 on");
        }
        return KeyRange.all();
    }

    private static RefusedException refusal(String message) {
        return new RefusedException(Failure.of(ErrorReason.SELECTOR_MISSING, message));
    }
}
