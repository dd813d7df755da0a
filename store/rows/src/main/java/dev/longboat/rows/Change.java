package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;

/// What happened to a key at a moment: one row of the store. Immutable.
public sealed interface Change {
    Moment at();

    /// The key got a value.
    ///
    /// @param createRevision the revision of the put that created the key
    /// @param version how many puts the key has had since then, including this one
    /// @param lease the lease that the key belongs to, or 0 for none
    record Put(Moment at, long createRevision, long version, long lease, Stored value) implements Change {
        /// Returns one of the store's own rows that has three numbers, and no value.
        public static Put own(Moment at, long createRevision, long version, long lease) {
            return new Put(at, createRevision, version, lease, Stored.Inline.EMPTY);
        }

        /// Returns what callers are told of the version.
        ///
        /// @param author the name of its author; empty for nobody
        public KeyVersion of(Key key, String author) {
            return new KeyVersion(
                    key,
                    at.revision(),
                    at.subRevision(),
                    createRevision,
                    version,
                    at.ordinal(),
                    at.stamp(),
                    lease,
                    author,
                    value.length());
        }
    }

    /// The key was deleted. Its older versions are still there for older views.
    record Delete(Moment at) implements Change {}

    /// The changes of the key with a revision in `[from, to]` were removed. No read that begins at
    /// or after this moment sees them, whatever its view. Purges, erasures and trims are all
    /// removals.
    ///
    /// A purge or an erase rewrites the past: reads answer as if these changes had never been made.
    /// A trim does not, so a read that needs them is refused.
    record Removal(Moment at, long from, long to) implements Change {
        /// Where a trim begins. Purges begin at 1, and so do the trims of releases before 2.0.
        public static final long FROM_OF_TRIM = 0;

        /// Whether it is a trim, or may be one of such a release.
        public boolean mayBeTrim() {
            return from == FROM_OF_TRIM || (from == 1 && to < at.revision() - 1);
        }
    }
}
