package dev.longboat.mesh;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Notices that this site has been rolled back (*set back*): other sites remember more of it than
/// it does itself. It must then disown its epochs (ME3). Confined to the thread `mesh`.
final class RollbackDetector {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");

    private final MeshContext context;

    /// The sites that have asked for a page in this epoch. No other can have a watermark of it.
    private final Set<String> requesters = new HashSet<>();

    /// The sites that remember an epoch which this one does not, and have not answered it since.
    private final Set<String> estranged = new HashSet<>();

    /// Once this is known, each message tries to note it in the store, which may refuse.
    private boolean isSetBack;

    RollbackDetector(MeshContext context) {
        this.context = context;
    }

    /// Checks a push, and answers its [RollbackCounter].
    ///
    /// @throws EpochEndedException when this site has been set back
    void check(PeerState peerState, Message.Push push) {
        long heard = push.rollbackCounts().getOrDefault(context.site().name(), 0L);
        boolean answersNow = !peerState.rollbackCounter().isOutrunBy(heard) || !mayNameItsMarkLater(peerState, push);
        boolean isShown = answersNow && answer(peerState, heard, push.has());
        disownIf(isShown || hasUnlentMark(peerState, push.has()), peerState);
    }

    /// A site names its watermark of this one only once it has heard it, and that watermark may
    /// explain a count that is too high.
    private boolean mayNameItsMarkLater(PeerState peerState, Message.Push push) {
        return mine(push.has()).isEmpty()
                && !push.hears().contains(context.site().name())
                && !peerState.isDeaf();
    }

    /// Answers a count, and returns whether it shows that this site has been set back.
    private boolean answer(PeerState peerState, long heard, Map<String, Watermark> has) {
        RollbackCounter rollbackCounter = peerState.rollbackCounter();
        if (rollbackCounter.isOutrunBy(heard) && namesAnUnknownEpoch(has)) {
            estranged.add(peerState.name());
        } else if (heard >= rollbackCounter.count()) {
            estranged.remove(peerState.name());
        }
        peerState.rallied(heard);
        // A watermark of an unknown epoch is refused when the other site pulls, and it then
        // compares. But that site must hear this one, and not take its messages for repeated ones.
        return estranged.contains(peerState.name()) ? peerState.isDeaf() : rollbackCounter.isRefutedBy(heard);
    }

    /// @throws EpochEndedException when this site has been set back
    void check(PeerState peerState, Message.PullRequest request) {
        disownIf(hasUnlentMark(peerState, request.has()), peerState);
        requesters.add(peerState.name());
    }

    private boolean namesAnUnknownEpoch(Map<String, Watermark> has) {
        return mine(has).filter(it -> !context.site().hasPassed(it.epoch(), 0)).isPresent();
    }

    private boolean hasUnlentMark(PeerState peerState, Map<String, Watermark> has) {
        long lent =
                requesters.contains(peerState.name()) ? context.site().store().revision() : 0;
        return mine(has)
                .filter(it -> it.epoch() == context.site().epoch() && it.revision() > lent)
                .isPresent();
    }

    private Optional<Watermark> mine(Map<String, Watermark> has) {
        return Optional.ofNullable(has.get(context.site().name()));
    }

    private void disownIf(boolean isShown, PeerState witness) {
        if (isShown && !isSetBack) {
            isSetBack = true;
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "{0} remembers more of this site than the site does itself, so all sites will compare their keys."
                            + " That happens after a return to a snapshot or a backup, and when a removed site is back",
                    witness.name());
        }
        if (isSetBack) {
            context.peerStates().disown();
            throw new EpochEndedException("the site has been rolled back, and begins a new epoch");
        }
    }
}
