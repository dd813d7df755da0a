package dev.longboat.mesh;

import dev.longboat.api.internal.Rank;

/// A count that two sites pass back and forth with their pushes, each adding one to what it has
/// heard. Neither can move it alone. So a site that hears more than one above its own count has
/// forgotten a part of its life, however much it has written since.
///
/// That is how a site learns that its machine has been resumed from a snapshot with its memory. It
/// has not been started then, so it uses the revisions of its epoch a second time. Immutable.
record RollbackCounter(long count, Phase phase) {
    static final RollbackCounter FIRST = new RollbackCounter(0, Phase.AT_REST);

    /// Says whether the count is the highest that this site has sent.
    enum Phase {
        /// It is, and it moves. The store may have an older one.
        UNDER_WAY,
        /// It is, and the other site is silent. No higher one is sent while the store says so.
        AT_REST,
        /// It may not be, because the last epoch has ended while it moved.
        INTERRUPTED
    }

    /// Whether the other site has had a count from this one that this one has not sent.
    boolean isRefutedBy(long heard) {
        return phase != Phase.INTERRUPTED && isOutrunBy(heard);
    }

    boolean isOutrunBy(long heard) {
        return heard > count + 1;
    }

    RollbackCounter answering(long heard) {
        return new RollbackCounter(Math.clamp(heard + 1, count, Rank.NUMBER_MAX), Phase.UNDER_WAY);
    }

    RollbackCounter interrupted() {
        return new RollbackCounter(count, Phase.INTERRUPTED);
    }

    RollbackCounter resting() {
        return phase == Phase.UNDER_WAY ? new RollbackCounter(count, Phase.AT_REST) : this;
    }

    boolean isAtRest() {
        return phase == Phase.AT_REST;
    }
}
