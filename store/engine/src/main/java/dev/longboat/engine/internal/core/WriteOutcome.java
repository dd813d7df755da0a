package dev.longboat.engine.internal.core;

import java.nio.ByteBuffer;

/// What a node knows of a write with a [WriteId]. Immutable, and so is its buffer.
///
/// @param commit the packed result; without bytes unless the write was applied
record WriteOutcome(Kind kind, ByteBuffer commit) {
    static final WriteOutcome NOT_APPLIED = new WriteOutcome(Kind.NOT_APPLIED, ByteBuffer.allocate(0));
    static final WriteOutcome UNKNOWN = new WriteOutcome(Kind.UNKNOWN, ByteBuffer.allocate(0));

    /// The order of the constants is part of the format between nodes.
    enum Kind {
        APPLIED,
        NOT_APPLIED,
        UNKNOWN
    }
}
