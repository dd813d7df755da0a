package dev.longboat.client;

import dev.longboat.api.KeyRange;

/// A right on some keys. Immutable.
///
/// @param right what is allowed
/// @param keys  the keys on which it is allowed
public record Grant(Right right, KeyRange keys) {}
