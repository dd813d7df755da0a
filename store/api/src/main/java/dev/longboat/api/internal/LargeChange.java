package dev.longboat.api.internal;

import dev.longboat.api.KeyRange;

/// A revision that changed many keys. Immutable.
///
/// @param revision the revision
/// @param stampMs when it was committed, in milliseconds since the epoch
/// @param author who committed it, if the transaction named somebody; otherwise empty
/// @param keys the smallest range by prefix that holds all the keys
/// @param puts how many keys got a value
/// @param deletes how many keys were deleted
public record LargeChange(long revision, long stampMs, String author, KeyRange keys, long puts, long deletes) {
    /// A change of at least this many keys is large.
    public static final int KEYS_MIN = 5;
}
