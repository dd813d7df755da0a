package dev.longboat.grpc.server;

import dev.longboat.api.KeyRange;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import org.jspecify.annotations.Nullable;

/// Finds the keys that a request deletes, trims or reverts. Immutable; holds no state.
final class ChangedKeys {
    private ChangedKeys() {}

    /// Returns the selected keys. Those that begin with the first key of the store take the field
    /// `all`, except in a dry run, because the wire cannot tell an empty `from` from none.
    ///
    /// @param selected null if the request has no selector
    static KeyRange of(@Nullable KeyRange selected, boolean all, boolean isDryRun) {
        if (selected == null && !all) {
            throw RangeQuery.selectorMissing();
        }
        KeyRange keys = selected == null ? KeyRange.all() : selected.confirmed();
        if (all && keys.first().length > 0) {
            throw refusal("`all` begins with the first key; leave the key, the prefix or `from` out");
        } else if (!all && !isDryRun && keys.first().length == 0) {
            throw refusal(
                    keys.end().isEmpty()
                            ? "the selector is empty, so nothing was changed; to mean every key, set `all`,"
                                    + " which lbclient --all and KeyRange.all() do from Longboat 2.0 on"
                            : "`from` is empty, so nothing was changed; to mean every key before `to`, set `all` too,"
                                    + " which KeyRange.all().before(key) does from Longboat 2.0 on");
        }
        return keys;
    }

    private static RefusedException refusal(String message) {
        return new RefusedException(ErrorReason.SELECTOR_MISSING, message);
    }
}
