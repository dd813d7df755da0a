package dev.longboat.rows;

import dev.longboat.journal.Pointer;
import java.util.List;

/// Where the bytes of a value are. Immutable.
public sealed interface Stored {
    /// The value's length in bytes.
    long length();

    /// Returns where the bytes are that are stored for a value, compressed or not.
    static Stored bytesOf(Stored value) {
        return value instanceof Compressed compressed ? compressed.bytes() : value;
    }

    /// The value is in the row itself. The array is never changed.
    record Inline(byte[] bytes) implements Stored {
        public static final Inline EMPTY = new Inline(new byte[0]);

        @Override
        public long length() {
            return bytes.length;
        }
    }

    /// The value is in the journal, in one piece.
    record Framed(Pointer pointer) implements Stored {
        @Override
        public long length() {
            return pointer.length();
        }
    }

    /// The value is in the journal, in pieces that a map lists; see [ExtentMap].
    ///
    /// @param length the length of all pieces together
    /// @param compressed whether the map says for each piece how it is compressed
    record Scattered(long length, Pointer map, boolean compressed) implements Stored {}

    /// The value has been uploaded into the journal in pieces, but no entry has made it part of the
    /// store yet. Never found in a row.
    ///
    /// @param upload the id of the upload
    record Uploaded(long upload, long length, List<Piece> pieces) implements Stored {
        public Uploaded {
            pieces = List.copyOf(pieces);
        }

        /// Whether some of the pieces are compressed.
        boolean isCompressed() {
            return pieces.stream().anyMatch(piece -> piece.compression() != 0);
        }
    }

    /// The value is compressed. The compressed bytes are in the row or in the journal, in one
    /// piece.
    ///
    /// @param compression the id of the [dev.longboat.api.ValueCompression], from 1 to
    ///     [Compressions#ID_MAX]
    /// @param length the length of the value itself, 1 to [Compressions#LENGTH_MAX]
    /// @param bytes where the compressed bytes are, an [Inline] or a [Framed]
    record Compressed(int compression, long length, Stored bytes) implements Stored {
        /// @throws IllegalArgumentException when the id or the length is out of range
        public Compressed {
            if (compression < 1
                    || compression > Compressions.ID_MAX
                    || length < 1
                    || length > Compressions.LENGTH_MAX) {
                throw new IllegalArgumentException("a value of " + length + " bytes, compressed by " + compression);
            }
        }

        /// Returns the same value with its compressed bytes in another place.
        public Compressed at(Stored other) {
            return new Compressed(compression, length, other);
        }
    }
}
