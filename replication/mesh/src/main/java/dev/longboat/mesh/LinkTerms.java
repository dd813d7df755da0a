package dev.longboat.mesh;

import java.util.Optional;

/// How a site runs its link to another one. Each of its messages says so. Immutable.
///
/// @param hasNotes whether it exchanges the notes of `UpdateTags`. A site without them is refused,
///     but a stored watermark may have been reached without them
/// @param isDirect whether it sends its pushes to each site apart, and wants theirs so
/// @param heartbeatMillis how long it wants an idle link to be silent
/// @param grants those to which it confines the other site
record LinkTerms(boolean hasNotes, boolean isDirect, long heartbeatMillis, Optional<SiteGrants> grants) {
    /// The terms of a site that has told none.
    static final LinkTerms NONE = new LinkTerms(false, false, UpdatePublisher.HEARTBEAT_MILLIS, Optional.empty());
}
