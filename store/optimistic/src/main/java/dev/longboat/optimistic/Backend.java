package dev.longboat.optimistic;

import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/// The store on which one transaction runs. Confined to the thread of that transaction.
///
/// @param <P> the store's type for a version of a key with its value
public interface Backend<P> {
    /// Reads a key. The first read of an attempt pins the newest revision for the others.
    Optional<P> get(byte[] key);

    /// Reads the first keys of a span at the pinned revision. The caller closes the stream.
    Stream<P> range(Span span, boolean reverse, boolean keysOnly, int limit);

    /// Returns the pinned revision, after a read.
    long revision();

    /// Commits writes if the reads still hold, as [ReadSet] describes.
    ///
    /// @return the new revision, or 0 if the writes changed nothing; empty after a conflict
    Optional<Long> commit(ReadSet reads, Collection<Write> writes);

    /// Ends an attempt, and releases its revision.
    void release();

    /// Whether a read has failed because the store has forgotten the pinned revision.
    boolean isStale(RuntimeException failure);

    /// Describes a pair, without reading its value.
    Version version(P pair);

    /// Returns the bytes of a pair's value.
    byte[] value(P pair);

    /// Returns the pair that reads see of a put that is not committed yet.
    P pending(Write.Put put);

    /// Returns the store's own exception for a transaction that ends without a commit.
    RuntimeException failure(Reason reason, String message);

    /// What a transaction needs to know of a pair.
    record Version(byte[] key, long revision, long lease, long valueBytes) {}

    /// Why a transaction ends without a commit.
    enum Reason {
        CONFLICT,
        TOO_LARGE,
        INTERRUPTED,
        CLOSED
    }
}
