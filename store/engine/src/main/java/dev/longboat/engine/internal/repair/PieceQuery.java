package dev.longboat.engine.internal.repair;

import dev.longboat.rows.Piece;
import java.util.List;
import java.util.Optional;

/// Names a piece of a value in a way that means the same on every node. Immutable.
///
/// @param number which piece it is, from 0
/// @param length the length of its stored bytes; 0 if the map that tells it is damaged
/// @param crc32c their checksum, if the length is known
public record PieceQuery(byte[] storedKey, long revision, int number, int length, int crc32c) {
    /// Returns the piece that is meant, if it is among those of a value.
    Optional<Piece> among(List<Piece> pieces) {
        return number < 0 || number >= pieces.size()
                ? Optional.empty()
                : Optional.of(pieces.get(number))
                        .filter(piece -> length == 0
                                || (piece.pointer().length() == length
                                        && piece.pointer().crc32c() == crc32c));
    }
}
