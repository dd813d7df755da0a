package dev.longboat.mesh;

import java.util.List;

/// The terms of both ends of a link, under which a watermark was reached. Immutable.
///
/// @param refused the first keys whose updates this site has refused under them, for people
/// @param holdsLostWrites whether any refused update claims to be from this site itself
record Agreement(LinkTerms ours, LinkTerms theirs, List<String> refused, boolean holdsLostWrites) {
    static final Agreement NONE = new Agreement(LinkTerms.NONE, LinkTerms.NONE, List.of(), false);

    /// One more than a status names, so that it can say whether there are others.
    static final int REFUSED_MAX = 4;

    /// Whether the sites exchange the notes of `UpdateTags`.
    private boolean hasNotes() {
        return ours.hasNotes() && theirs.hasNotes();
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

    long heartbeatMillis() {
        return Math.max(ours.heartbeatMillis(), theirs.heartbeatMillis());
    }

    Agreement refusing(List<String> keys, boolean areLost) {
        return new Agreement(ours, theirs, keys, areLost);
    }
}
