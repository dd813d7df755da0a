package dev.longboat.engine.internal.repair;

import dev.longboat.journal.FrameHead;
import dev.longboat.journal.Pointer;

/// Names the payload of a frame by its content. Entries and the pieces of large values have the
/// same payloads on every node. Immutable.
///
/// @param index that of the entry; 0 for other frames
public record FrameQuery(long term, long index, int length, int crc32c) {
    static FrameQuery of(FrameHead head, Pointer payload) {
        return new FrameQuery(head.term(), head.index(), payload.length(), payload.crc32c());
    }
}
