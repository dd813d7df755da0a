package dev.longboat.bench.cluster;

import dev.longboat.rig.Answer;
import java.util.OptionalLong;

/// A call of a client to a cluster, with what the client was told. Immutable.
public sealed interface Call {
    /// Who called, and when. Immutable.
    ///
    /// @param begun a moment before the call was sent, by [System#nanoTime]
    /// @param ended a moment after its answer or its failure came
    record Span(String client, long begun, long ended) {}

    Span span();

    /// A read that was answered.
    record Read(Span span, Version found) implements Call {}

    /// A write.
    ///
    /// @param number    a number that no other write has
    /// @param condition the revision that the key must have for the write to happen; empty for any
    record Write(Span span, String key, long number, OptionalLong condition, Answer answer) implements Call {}
}
