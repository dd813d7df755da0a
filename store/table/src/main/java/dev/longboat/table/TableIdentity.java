package dev.longboat.table;

import java.util.UUID;
import java.util.zip.CRC32C;

/// The file name, store and number of a table, and the checksums that depend on them (T4).
/// Immutable.
record TableIdentity(String file, UUID store, long tableId) {
    private static final int PREFIX_BYTES = 32;

    /// Computes the CRC32C of the store's id (16 bytes, in the order in which a UUID is printed),
    /// the table's id and the offset (each a little-endian long), followed by the first `length`
    /// bytes of `bytes`.
    int checksum(long offset, byte[] bytes, int length) {
        CRC32C crc = checksumBefore(offset);
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /// Begins the [#checksum] of a section, whose bytes are still to be added.
    CRC32C checksumBefore(long offset) {
        byte[] prefix = new byte[PREFIX_BYTES];
        Layouts.putUuid(prefix, 0, store);
        Layouts.LONG.set(prefix, 2 * Long.BYTES, tableId);
        Layouts.LONG.set(prefix, 3 * Long.BYTES, offset);
        CRC32C crc = new CRC32C();
        crc.update(prefix, 0, PREFIX_BYTES);
        return crc;
    }
}
