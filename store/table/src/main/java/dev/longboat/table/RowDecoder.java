package dev.longboat.table;

/// Makes an object of a row where the row lies, so that its payload need not be copied first.
/// Holds no state. Safe for concurrent use.
@FunctionalInterface
public interface RowDecoder<T> {
    /// Decodes one row.
    ///
    /// @param bytes has the payload from `from` up to `to`. The array is lent for this call, and
    ///     must not be changed
    T decode(long revision, long ordinal, long stamp, byte[] bytes, int from, int to);
}
