package dev.longboat.table;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// A position among rows that are in order: key bytes unsigned ascending, then revision descending,
/// so that a key's newest row comes first.
///
/// A new cursor is not valid. A seek makes it valid if there is a row to which it can move, and
/// moving past either end makes it invalid. After an exception the cursor has no position until the
/// next seek. Each row has three clocks that agree along one key (T2), and a payload that only the
/// writer can interpret. Confined to one thread at a time.
///
/// ```java
/// try (RowCursor rows = table.cursor()) {
///     for (rows.seek(key, Long.MAX_VALUE); rows.valid(); rows.next()) {
///         visit(rows.key(), rows.revision(), rows.payload());
///     }
/// }
/// ```
public interface RowCursor extends AutoCloseable {
    /// Moves to the first row at or after (`key`, `revision`). With [Long#MAX_VALUE] this is the
    /// newest row of `key`.
    void seek(byte[] key, long revision) throws IOException;

    /// Moves to the last row strictly before (`key`, `revision`).
    void seekBefore(byte[] key, long revision) throws IOException;

    /// Moves to the very first row.
    void seekFirst() throws IOException;

    /// Moves to the very last row.
    void seekLast() throws IOException;

    /// Moves to the following row.
    ///
    /// @throws IllegalStateException when the cursor is not valid
    void next() throws IOException;

    /// Moves to the preceding row.
    ///
    /// @throws IllegalStateException when the cursor is not valid
    void previous() throws IOException;

    /// Whether the cursor is on a row. The accessors below may only be called when it is.
    boolean valid();

    /// The key of the row. Neither the cursor nor the caller ever changes the array. If it is
    /// cheap, the same array is returned as long as the key stays the same.
    byte[] key();

    long revision();

    long ordinal();

    long stamp();

    /// The payload of the row: a read-only little-endian view that is valid until the cursor moves.
    ByteBuffer payload();

    /// Returns what a decoder makes of the row.
    default <T> T decode(RowDecoder<T> decoder) {
        ByteBuffer payload = payload();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(payload.position(), bytes);
        return decoder.decode(revision(), ordinal(), stamp(), bytes, 0, bytes.length);
    }

    /// Moves to the newest row of `key` whose three clocks do not exceed these bounds. If there is
    /// none, moves to the first row of the next key. [Long#MAX_VALUE] leaves a clock without a
    /// bound.
    default void seekAtMost(byte[] key, long revision, long ordinal, long stamp) throws IOException {
        seek(key, revision);
        while (valid() && (ordinal() > ordinal || stamp() > stamp) && Arrays.equals(key(), key)) {
            next();
        }
    }

    @Override
    void close();
}
