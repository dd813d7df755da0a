package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import java.util.Optional;

/// Something that a site has done to a key, in words that mean the same at every site. Sites that
/// have merged the same updates have the same versions, whatever the order and however often each
/// one came. Immutable.
///
/// @param author who did it and where, such as `alice (bergen)`
/// @param lease the lease that holds a put at the site of its rank. Other sites show it, and that
///     site needs it if it loses the put and gets it back
/// @param deadlineMs when that lease ends unless it is renewed, in milliseconds since 1970. It is 0
///     unless a put has granted the lease. Nodes do not forward it, because only a leader merges
public record Update(Key key, Kind kind, Rank rank, String author, Optional<Operation.Grant> lease, long deadlineMs) {
    /// The length to which a site cuts the author of an update.
    public static final int AUTHOR_CHARS_MAX = 128;

    /// Creates an update without a deadline.
    public Update(Key key, Kind kind, Rank rank, String author, Optional<Operation.Grant> lease) {
        this(key, kind, rank, author, lease, 0);
    }

    /// Creates an update without a lease.
    public Update(Key key, Kind kind, Rank rank, String author) {
        this(key, kind, rank, author, Optional.empty());
    }

    /// Whether a version may have come from another site, to judge by its author.
    public static boolean mayHaveBrought(KeyVersion version) {
        return version.author().endsWith(")") || version.author().length() == AUTHOR_CHARS_MAX;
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
