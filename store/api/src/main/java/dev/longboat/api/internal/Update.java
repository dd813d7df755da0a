package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import java.util.Optional;

/// Something that a site has done to a key, in words that mean the same at every site. Sites that
/// have merged the same updates have the same versions, whatever the order and however often each
/// one came. Immutable.
///
/// @param author who did it and where, such as `alice (bergen)`
/// @param lease the lease that holds a put at the site of its rank. It matters only to that site,
///     if it loses the put and gets it back
public record Update(Key key, Kind kind, Rank rank, String author, Optional<Operation.Grant> lease) {
    /// Creates an update without a lease.
    public Update(Key key, Kind kind, Rank rank, String author) {
        this(key, kind, rank, author, Optional.empty());
    }

    /// What has been done.
    public enum Kind {
        /// The key got a value, with this rank.
        PUT,
        /// The key was deleted, with this rank.
        DELETE,
        /// The version of this rank was removed for good.
        ERASE,
        /// Everything below this rank was removed for good, as by a trim or a purge.
        TRIM
    }
}
