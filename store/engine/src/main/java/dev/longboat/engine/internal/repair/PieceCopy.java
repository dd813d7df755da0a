package dev.longboat.engine.internal.repair;

import java.nio.ByteBuffer;

/// The stored bytes of a piece, which the node that had them has checked. Immutable.
///
/// @param compression the id of the compression that wrote them; 0 for none
/// @param length the length of the piece before it was compressed
public record PieceCopy(int compression, int length, ByteBuffer bytes) {}
