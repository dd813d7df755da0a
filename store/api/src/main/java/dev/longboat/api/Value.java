package dev.longboat.api;

import dev.longboat.api.internal.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;

/// The value of a version. Small values are often already in memory. Others are read when they are
/// asked for, from the disk or from the server, which may block. A value can be read until the
/// store is closed, or until its version is removed or falls below the horizon. A snapshot that
/// sees the version keeps it readable.
///
/// Values are equal if their bytes are, so `equals` and `hashCode` may read the disk, and fail as
/// [#pieces()] does. Immutable.
public interface Value {
    /// The value without any bytes.
    @SuppressWarnings("ClassInitializationDeadlock") // Only this interface makes a HeapValue.
    Value EMPTY = new HeapValue(new byte[0]);

    /// Returns the value whose bytes are this text in UTF-8.
    ///
    /// @throws IllegalArgumentException when the text has half of a surrogate pair
    static Value of(String text) {
        return new HeapValue(Utf8.encode(text));
    }

    /// Returns the value with a copy of these bytes.
    static Value of(byte[] bytes) {
        return new HeapValue(bytes.clone());
    }

    /// Returns the value with these bytes. They are not copied, so the caller must not change them
    /// any more.
    static Value wrap(byte[] bytes) {
        return new HeapValue(Objects.requireNonNull(bytes, "bytes"));
    }

    /// The length of the value in bytes.
    long size();

    /// Whether the value can be read without the disk or the server.
    boolean isLoaded();

    /// Returns all bytes of the value. The array may be shared, so the caller must not change it.
    ///
    /// @throws InvalidRequestException when the value is too long for an array; use [#open()] or
    ///     [#pieces()]
    /// @throws CorruptionException when the bytes on disk are damaged
    /// @throws CompressionException when the compression of the value is not on the class path
    /// @throws RevisionException when the version has been removed meanwhile
    byte[] bytes();

    /// Whether the bytes are UTF-8.
    ///
    /// @throws StoreException as for [#bytes()]
    default boolean isText() {
        return Utf8.decode(bytes()).isPresent();
    }

    /// Returns the value as text. `toString` shows any value.
    ///
    /// @throws IllegalArgumentException when the bytes are not UTF-8
    /// @throws StoreException as for [#bytes()]
    default String text() {
        return Utf8.decode(bytes())
                .orElseThrow(() -> new IllegalArgumentException("the value is not UTF-8; use bytes()"));
    }

    /// Writes all bytes to a stream, piece by piece.
    default void writeTo(OutputStream sink) throws IOException {
        for (byte[] piece : pieces()) {
            sink.write(piece);
        }
    }

    /// Returns the bytes in order, in pieces of at most 1 MiB. Each piece is read when the iterator
    /// comes to it. The arrays may be shared, so the caller must not change them.
    ///
    /// The iterator throws [CorruptionException] when the bytes on disk are damaged,
    /// [CompressionException] when their compression is not on the class path, and
    /// [RevisionException] when the version has been removed meanwhile.
    default Iterable<byte[]> pieces() {
        return pieces(0);
    }

    /// Like [#pieces()], but begins with the piece of this number; the first one is number 0.
    Iterable<byte[]> pieces(int first);

    /// Returns a stream of the bytes that reads at most 1 MiB ahead. Its methods throw the same
    /// exceptions as the iterator of [#pieces()].
    InputStream open();
}
