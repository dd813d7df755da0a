package dev.longboat.peers;

import dev.longboat.api.StoreException;
import java.util.OptionalLong;

/// A [SeedSource] that also looks for newer data, and decides whether a cluster begins with the
/// source, empty, or not yet. Programs have no use for it. Confined to the founding thread.
public interface FoundingRule extends SeedSource {
    /// How a new cluster or server begins.
    sealed interface Decision {}

    /// It begins without data.
    record Empty() implements Decision {}

    /// It begins with the data of the source.
    record FromSource() implements Decision {}

    /// It does not begin yet.
    ///
    /// @param reason a clause, which may be followed by advice
    record Wait(String reason) implements Decision {}

    /// Whether the operator has named a source at all.
    boolean hasSource();

    /// Decides. This may wait for a bucket.
    ///
    /// @param sourceRevision how far the source reaches; empty until it has been read
    Decision decide(OptionalLong sourceRevision);

    /// Adds to a failure of the open source what can be used instead.
    StoreException explain(StoreException failure);
}
