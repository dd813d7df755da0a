package dev.longboat.rows;

import dev.longboat.api.Transaction;
import dev.longboat.table.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Who has committed a transaction. Rows name the author by a number, which always stands for the
/// same name. The store keeps the name in a row of its own:
///
/// ```
/// key       keyspace 0 · 'a' · number u32, or u64 from 2^32 on, big-endian
/// payload   a put's, whose value is the name in UTF-8
/// ```
///
/// Immutable.
///
/// @param number from 1; 0 for [#NOBODY]
/// @param isNew whether this transaction is the first of this author, and brings their name
public record Author(long number, String name, boolean isNew) {
    /// Stands for a transaction that does not say who commits it.
    public static final Author NOBODY = new Author(0, "", false);

    private static final byte KIND = 'a';
    private static final int NUMBER_OFFSET = 2;
    private static final int KEY_BYTES = NUMBER_OFFSET + Integer.BYTES;
    private static final int LONG_KEY_BYTES = NUMBER_OFFSET + Long.BYTES;

    /// The most bytes that [#encode] writes.
    int bytesMax() {
        return number == 0 ? 0 : Varint.BYTES_MAX + (isNew ? 1 + Transaction.AUTHOR_BYTES_MAX : 0);
    }

    void encode(ByteBuffer target) {
        Varint.put(target, number);
        if (isNew) {
            byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
            target.put((byte) bytes.length).put(bytes);
        }
    }

    /// Decodes an author whose name may be known from an earlier entry, and is left empty then.
    ///
    /// @throws BufferUnderflowException when the bytes are cut off
    static Author decode(ByteBuffer source, boolean isNew) {
        long number = Varint.take(source);
        if (!isNew) {
            return new Author(number, "", false);
        }
        byte[] bytes = new byte[Byte.toUnsignedInt(source.get())];
        source.get(bytes);
        return new Author(number, new String(bytes, StandardCharsets.UTF_8), true);
    }

    /// Returns the key of the row that keeps the name.
    public byte[] storedKey() {
        boolean isShort = Integer.toUnsignedLong((int) number) == number;
        ByteBuffer key = ByteBuffer.allocate(isShort ? KEY_BYTES : LONG_KEY_BYTES)
                .put(StoredKeys.SYSTEM)
                .put(KIND);
        return (isShort ? key.putInt((int) number) : key.putLong(number)).array();
    }

    /// Returns the change that keeps the name.
    public Change.Put row(Moment at) {
        return new Change.Put(at, at.revision(), 1, 0, new Stored.Inline(name.getBytes(StandardCharsets.UTF_8)));
    }

    /// Returns the place before the first author among the stored keys.
    public static byte[] first() {
        return new byte[] {StoredKeys.SYSTEM, KIND};
    }

    /// Returns the place after the last author among the stored keys.
    public static byte[] end() {
        return new byte[] {StoredKeys.SYSTEM, KIND + 1};
    }

    /// Whether this is the key of the row of an author.
    public static boolean isAuthor(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, KIND, KEY_BYTES) || StoredKeys.isOwn(storedKey, KIND, LONG_KEY_BYTES);
    }

    /// Returns the author whose name a row keeps.
    ///
    /// @throws IllegalArgumentException when the row has no name
    public static Author of(byte[] storedKey, Change change) {
        if (change instanceof Change.Put put && put.value() instanceof Stored.Inline(byte[] bytes)) {
            ByteBuffer key = ByteBuffer.wrap(storedKey).position(NUMBER_OFFSET);
            long number = storedKey.length == KEY_BYTES ? Integer.toUnsignedLong(key.getInt()) : key.getLong();
            return new Author(number, new String(bytes, StandardCharsets.UTF_8), false);
        }
        throw new IllegalArgumentException("the row of an author has no name");
    }
}
