package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The store that holds a copy: a server as its client sees it, or the engine. Failures are those
/// of the one or the other. Safe for concurrent use.
public interface CopyStore {
    /// A put, or a delete if it has no value. Immutable.
    record Write(ByteString key, Optional<ByteString> value, long lease) {
        static Write put(ByteString key, String text) {
            return new Write(key, Optional.of(ByteString.copyFromUtf8(text)), 0);
        }

        static Write delete(ByteString key) {
            return new Write(key, Optional.empty(), 0);
        }
    }

    /// A condition of a transaction. The numbers of an absent key are 0. Immutable.
    sealed interface Expected {
        record Revision(ByteString key, long revision) implements Expected {}

        record Version(ByteString key, long version) implements Expected {}

        record Text(ByteString key, String text) implements Expected {}
    }

    /// Commits transactions in the order of the calls. Confined to one thread.
    interface Writer extends AutoCloseable {
        /// Returns the revision of the commit; empty if a condition does not hold.
        CompletableFuture<OptionalLong> commit(List<Expected> conditions, List<Write> writes);

        @Override
        default void close() {}
    }

    /// A put or a delete that has happened. Immutable.
    record Change(ByteString key, long revision, boolean isPut, boolean hadLease) {}

    /// All further changes up to a revision. Immutable.
    record Changes(List<Change> changes, long revision) {}

    /// A watch of a prefix. Safe for concurrent use by one reader and whoever closes it.
    ///
    /// @param next waits for changes, and throws once the watch is closed
    record Feed(Supplier<Changes> next, Runnable close) {}

    default Optional<StoredKey> get(ByteString key) {
        return get(key, 0);
    }

    /// Returns a key at a revision, or 0 for the newest.
    Optional<StoredKey> get(ByteString key, long revision);

    /// Returns the first revision from this one on that is neither trimmed nor lost; for 0, the
    /// newest.
    ///
    /// @param key one that the caller may read
    long firstReadable(ByteString key, long revision);

    /// Returns the keys with a prefix at a revision, or 0 for the newest. It must be closed.
    Stream<StoredKey> range(ByteString prefix, long revision, boolean withValues);

    Writer writer();

    Feed watch(ByteString prefix, long fromRevision);

    /// Returns a recent revision.
    long revision();

    /// Returns the oldest revision that can be read.
    long oldestRevision();

    void advanceRevision(long revision);

    /// Marks the revisions before this one as compacted, unless they are already.
    void compact(long revision);

    /// Whether it keeps only so many versions of a key, so that a watch may skip some.
    boolean skipsVersions();

    /// Whether a failure says that the store no longer has the revisions that were asked for.
    boolean lacksHistory(RuntimeException failure);
}
