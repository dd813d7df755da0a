package dev.longboat.engine.internal.lsm;

import dev.longboat.journal.Pointer;
import dev.longboat.rows.Stored;
import java.nio.ByteBuffer;

/// Bytes of a version's value that cannot be read. Immutable.
///
/// @param value the whole value, as its row has it
/// @param number which piece of the value they are, from 0, or [#MAP]
/// @param pointer where the row or the map says that they are
public record DamagedPiece(ByteBuffer storedKey, long revision, Stored value, int number, Pointer pointer) {
    /// Stands for the map of a large value. Without it, none of the pieces can be found.
    public static final int MAP = -1;
}
