package dev.longboat.mesh;

import java.util.Optional;

/// The part of a [PeerState] that is kept in the store. Immutable.
///
/// @param share the keys that both sites share
/// @param has the watermark of the other site that this one has; empty until they have compared
/// @param received a watermark at which the other site held all that it has sent here since
///     `since`. It moves before updates are merged and `has` moves afterwards, so it may be ahead
/// @param since the revision of this site at which the peer state began, or began anew
/// @param acknowledged the latest revision of this site whose watermark the other one has confirmed
/// @param hasHoles whether either site has passed by damage since they last began to compare
record PeerCheckpoint(
        Share share,
        Optional<Watermark> has,
        Optional<Watermark> received,
        long since,
        long acknowledged,
        boolean hasHoles,
        RollbackCounter rollbackCounter,
        Agreement agreement) {
    static PeerCheckpoint first(Share share, long revision) {
        return new PeerCheckpoint(
                share, Optional.empty(), Optional.empty(), revision, 0, false, RollbackCounter.FIRST, Agreement.NONE);
    }

    PeerCheckpoint having(Optional<Watermark> watermark) {
        return new PeerCheckpoint(
                share, watermark, received, since, acknowledged, hasHoles, rollbackCounter, agreement);
    }

    PeerCheckpoint receiving(Watermark watermark) {
        Watermark latest = received.map(old -> old.then(watermark)).orElse(watermark);
        return new PeerCheckpoint(
                share, has, Optional.of(latest), since, acknowledged, hasHoles, rollbackCounter, agreement);
    }

    PeerCheckpoint acknowledging(long revision) {
        return new PeerCheckpoint(
                share, has, received, since, Math.max(acknowledged, revision), hasHoles, rollbackCounter, agreement);
    }

    PeerCheckpoint withHoles(boolean holes) {
        return new PeerCheckpoint(share, has, received, since, acknowledged, holes, rollbackCounter, agreement);
    }

    PeerCheckpoint rallying(RollbackCounter next) {
        return new PeerCheckpoint(share, has, received, since, acknowledged, hasHoles, next, agreement);
    }

    PeerCheckpoint under(Agreement next) {
        return new PeerCheckpoint(share, has, received, since, acknowledged, hasHoles, rollbackCounter, next);
    }

    /// Whether the watermark stands for all that the other site held then. In the middle of a pull
    /// it does not: a page lacks the versions that have been removed or forgotten up to `received`,
    /// and what has replaced them comes only with a later one.
    boolean isWhole() {
        return !hasHoles
                && has.filter(watermark -> received.map(watermark::covers).orElse(true))
                        .isPresent();
    }

    /// Returns a watermark of the other site that stands for all it has sent here after a revision
    /// of this site. Whoever has that watermark needs none of these updates from here. Empty if the
    /// peer state is younger than that revision, or nothing has come.
    Optional<Watermark> vouchingAfter(long revision) {
        return received.filter(_ -> revision >= since);
    }
}
