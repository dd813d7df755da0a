package dev.longboat.api;

import java.util.Iterator;
import java.util.stream.Stream;

/// Walks the pairs of a range as they were at one moment. They are read while the caller walks, so
/// a range may be larger than memory. Close it, as you would a file. Confined to one thread at a
/// time.
///
/// ```java
/// try (RangeCursor users = store.prefix("user/")) {
///     users.forEachRemaining(user -> System.out.println(user.key() + " " + user.value().text()));
/// }
/// ```
public interface RangeCursor extends Iterator<KeyValue>, AutoCloseable {
    /// Returns the revision of the store that the cursor shows. This may wait for the first pairs.
    long revision();

    /// Returns whether there are more pairs beyond the limit of the query.
    ///
    /// @throws IllegalStateException if there are still pairs to read
    boolean more();

    /// Returns the remaining pairs as a stream. The cursor is closed when the stream is closed or
    /// read to its end.
    Stream<KeyValue> stream();

    @Override
    void close();
}
