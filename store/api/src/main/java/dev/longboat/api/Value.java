package dev.longboat.api;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/// The value of a version. Small values are often already in memory. Others are read from disk and
/// verified when they are asked for, which may block. A value can be read until the store is
/// closed, or until its version is removed or falls below the horizon. A snapshot that sees the
/// version keeps it readable.
///
/// Values are equal if their bytes are, so `equals` and `hashCode` may read the disk, and fail as
/// [#pieces()] does. Immutable.
public interface Value {
    /// Returns the value whose bytes are this text in UTF-8.
    static Value of(String text) {
        return new HeapValue(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the value with a copy of these bytes.
    static Value of(byte[] bytes) {
        return new HeapValue(bytes.clone());
    }

    /// The length of the value in bytes.
    long size();

    /// Whether the value can be read without the disk.
    boolean isLoaded();

    /// Returns all bytes of the value. The array may be shared, so the caller must not change it.
    ///
    /// @throws InvalidRequestException when the value is too long for an array; use [#open()] or
    ///     [#pieces()]
    /// @throws CorruptionException when the bytes on disk are damaged
    /// @throws CompressionException when the compression of the value is not on the class path
    /// @throws RevisionException when the version has been removed meanwhile
    byte[] bytes();

    /// Returns the value as text in UTF-8. Malformed parts are replaced.
    ///
    /// @throws StoreException as for [#bytes()]
    default String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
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
