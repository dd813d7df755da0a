package dev.longboat.mesh;

import java.util.List;

/// The terms of both ends of a link, under which a watermark was reached. Immutable.
///
/// @param refused the first keys whose updates this site has refused under them, for people
/// @param holdsLostWrites whether any refused update claims to be from this site itself
record Agreement(LinkTerms ours, LinkTerms theirs, List<String> refused, boolean holdsLostWrites) {
    static final Agreement EARLIER = new Agreement(LinkTerms.EARLIER, LinkTerms.EARLIER, List.of(), false);

    /// One more than a status names, so that it can say whether there are others.
    static final int REFUSED_MAX = 4;

    /// Whether the sites exchange the notes of `UpdateTags`.
    boolean hasNotes() {
        return ours.level() == LinkTerms.Level.TRACKING && theirs.level() == LinkTerms.Level.TRACKING;
    }

    /// Whether either site confines the other. A watermark then stands for only some of the
    /// updates.
    boolean isConfined() {
        return ours.grants().isPresent() || theirs.grants().isPresent();
    }

    /// Whether the same updates travel under another agreement.
    boolean carriesTheSame(Agreement other) {
        return hasNotes() == other.hasNotes()
                && ours.grants().equals(other.ours.grants())
                && theirs.grants().equals(other.theirs.grants());
    }

    /// An earlier release takes a site for gone after some seconds of silence.
    long heartbeatMillis() {
        return theirs.level() == LinkTerms.Level.EARLIER
                ? UpdatePublisher.HEARTBEAT_MILLIS
                : Math.max(ours.heartbeatMillis(), theirs.heartbeatMillis());
    }

    Agreement refusing(List<String> keys, boolean areLost) {
        return new Agreement(ours, theirs, keys, areLost);
    }
}
