package dev.longboat.api.internal;

import dev.longboat.api.KeyRange;

/// The number of keys in the first part of a range. Immutable.
///
/// @param rest the part that is still to be counted; empty when the count is complete
public record PartialCount(long keys, KeyRange rest) {}
