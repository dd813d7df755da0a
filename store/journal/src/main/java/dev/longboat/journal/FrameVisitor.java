package dev.longboat.journal;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Receives the frames that [Journal#open] replays, in order. Confined to the thread that opens the
/// journal.
@FunctionalInterface
public interface FrameVisitor {
    /// Receives one frame. A replay leaves out frames that carry only a mark.
    ///
    /// @param payloadAt where the payload begins in the journal; it stays there
    /// @param generation the generation of the segment that holds it
    /// @param payload little-endian, read-only, valid only during the call
    void frame(FrameHead head, Position payloadAt, int generation, ByteBuffer payload) throws IOException;

    /// Is told where the journal ends, when all of it has been verified. An exception refuses the
    /// opening, and nothing has been changed on disk then.
    default void beforeAnyChange(FoundEnd end) throws IOException {}

    /// Is told, before anything is changed on disk, that the journal will be cut before a frame
    /// that may have been written in full and acknowledged, and damaged since.
    default void beforeDamagedEndIsCut(CutTail end) throws IOException {}
}
