package dev.longboat.client;

import dev.longboat.api.KeyRange;

/// A right on some keys. Immutable.
///
/// @param right what is allowed
/// @param keys  the keys on which it is allowed
public record Grant(Right right, KeyRange keys) {
    /// What a grant allows. Each right includes those before it.
    public enum Right {
        /// To read keys, their history and their changes.
        READ,

        /// To put and delete keys.
        WRITE,

        /// To do everything, also to remove versions for good.
        ADMIN
    }
}
