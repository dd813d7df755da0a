package dev.longboat.mesh;

import java.util.Optional;

/// How a site runs its link to another one. Each of its messages says so. Immutable.
///
/// @param level which guarantees it keeps
/// @param isDirect whether it sends its pushes to each site apart, and wants theirs so
/// @param heartbeatMillis how long it wants an idle link to be silent
/// @param grants those to which it confines the other site
record LinkTerms(Level level, boolean isDirect, long heartbeatMillis, Optional<SiteGrants> grants) {
    /// The terms of a release that sends none.
    static final LinkTerms EARLIER =
            new LinkTerms(Level.EARLIER, false, UpdatePublisher.HEARTBEAT_MILLIS, Optional.empty());

    /// The order of these is part of the format.
    enum Level {
        /// It knows nothing of terms.
        EARLIER,
        /// It is a cluster with a node of such a release, and so keeps no unseen writes yet.
        UPGRADING,
        /// It keeps unseen writes.
        TRACKING
    }
}
