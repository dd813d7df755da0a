package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import dev.longboat.api.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a store at one revision, also while its thread runs a transaction. Keys are in the form of
/// `Key.stored()`. Confined to one thread.
public interface Backend {
    /// Reads a key. The first read pins the newest revision for the others.
    Optional<KeyValue> get(byte[] key);

    /// Reads several keys, without a round trip for each.
    default List<Optional<KeyValue>> getAll(List<byte[]> keys) {
        return keys.stream().map(this::get).toList();
    }

    /// Reads the first keys of a span at the pinned revision. The caller closes the stream.
    Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit);

    /// Returns the pinned revision. Before the first read, this pins the newest one.
    long revision();

    /// Releases the revision. It is the last call.
    default void release() {}

    /// Whether a read has failed because the store has forgotten the pinned revision.
    default boolean isStale(RuntimeException failure) {
        return failure instanceof StoreException known && known.kind() == StoreException.Kind.FORGOTTEN;
    }
}
