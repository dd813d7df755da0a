package dev.longboat.mesh;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The state of a salvaged site, which pulls and sends heartbeats, but no updates (ME7). It ends
/// with an epoch, once an operator has released the site and it has compared its keys with the
/// sites in reach. Before that, its rows may have wrong ranks. Confined to the thread `mesh`.
final class SiteQuarantine {
    /// Put by the salvage, with an empty value. The release gives it a byte.
    static final Key MARK = Key.of(Keyspace.SITES, "Q");

    private final SiteStore site;

    /// When this epoch has learnt of the release.
    private OptionalLong releasedMillis = OptionalLong.empty();

    private SiteQuarantine(SiteStore site) {
        this.site = site;
    }

    /// Returns the quarantine of a site that begins an epoch, if it has one.
    static Optional<SiteQuarantine> of(SiteStore site) {
        return site.store().get(MARK).map(_ -> new SiteQuarantine(site));
    }

    /// Notes the operator's consent, and returns whether there is a quarantine. Any thread may call
    /// this.
    static boolean release(Store store) {
        return store.commit(Transaction.when(Condition.on(MARK).exists())
                        .then(new Operation.Put(MARK, NewValue.of(new byte[] {1}))))
                .succeeded();
    }

    boolean isReleased() {
        return releasedMillis.isPresent();
    }

    /// Ends the quarantine if it is time. Sites that only the release has let in get some
    /// heartbeats to be heard.
    ///
    /// @throws EpochEndedException when it has ended
    void endIfDue(PeerStates peers, long nowMillis) {
        if (!isReleased()) {
            try (Snapshot now = site.store().localSnapshot(View.NEWEST)) {
                if (now.get(MARK).filter(mark -> mark.value().size() > 0).isPresent()) {
                    releasedMillis = OptionalLong.of(nowMillis);
                }
            }
            return;
        }
        if (nowMillis - releasedMillis.orElseThrow() >= 2 * UpdatePublisher.HEARTBEAT_MILLIS
                && hasCompared(peers, nowMillis)) {
            peers.saveWith(Transaction.of(Operation.delete(MARK)), Map.of());
            throw new EpochEndedException("the recovered site has compared its keys, and publishes again");
        }
    }

    /// Whether there are sites in reach, and this one has what they hold. Another salvaged site is
    /// not waited for, as it may wait too.
    static boolean hasCompared(PeerStates peers, long nowMillis) {
        List<PeerState> heard =
                peers.all().stream().filter(it -> it.isHeard(nowMillis)).toList();
        return !heard.isEmpty()
                && heard.stream()
                        .allMatch(it -> it.has().isPresent() || it.report().isQuarantined());
    }

    /// Says what the site waits for.
    ///
    /// @param doubted the sites that are ignored because their grants may be lost
    String verdict(List<String> doubted) {
        if (isReleased()) {
            return "This site was recovered from damage, and publishes once it has compared its keys with the others.";
        }
        return "This site was recovered from damage, and publishes nothing until you run lbclient site publish."
                + (doubted.isEmpty()
                        ? ""
                        : " It ignores " + String.join(", ", doubted) + ", whose grants may be lost: repeat lbclient"
                                + " site add first, or they may do everything afterwards.");
    }
}
