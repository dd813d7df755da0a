package dev.longboat.mesh;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// On which terms this site and another one exchange updates. Immutable.
///
/// @param heartbeat how long the link is silent when it is idle
/// @param granted what this site allows the other; empty for everything
/// @param grantedHere what the other allows this one
/// @param refused the first keys whose updates this site has refused
/// @param refusedThere the first keys whose updates the other has refused
/// @param storeAhead how far the other site's last commit is ahead of its own clock
/// @param holdsLostWrites whether the other site has writes of this one that this one has lost
public record LinkStatus(
        Duration heartbeat,
        Optional<SiteGrants> granted,
        Optional<SiteGrants> grantedHere,
        List<String> refused,
        List<String> refusedThere,
        Duration storeAhead,
        boolean holdsLostWrites) {
    static LinkStatus of(PeerState peer) {
        Agreement agreement = peer.agreement();
        return new LinkStatus(
                Duration.ofMillis(agreement.heartbeatMillis()),
                peer.grants(),
                agreement.theirs().grants(),
                agreement.refused(),
                peer.report().refused(),
                Duration.ofMillis(peer.report().storeAheadMillis()),
                agreement.holdsLostWrites());
    }

    static LinkStatus unheard(Optional<SiteGrants> granted) {
        return new LinkStatus(
                SiteOptions.HEARTBEAT_USUAL, granted, Optional.empty(), List.of(), List.of(), Duration.ZERO, false);
    }

    /// Returns what a verdict says about the link to a site, with a space before each sentence.
    String remarks(String name) {
        return (refused.isEmpty()
                        ? ""
                        : " Updates of " + name + " beyond its grants are refused, and stay there: " + listed(refused)
                                + ".")
                + (refusedThere.isEmpty()
                        ? ""
                        : " " + name + " has refused updates beyond this site's grants, which stay here: "
                                + listed(refusedThere)
                                + ". If this site may only read such a key, purge it here to undo them.")
                + (storeAhead.isZero()
                        ? ""
                        : " " + name
                                + " stamps its writes ahead of its clock, so they win conflicts; see lbclient clock there.");
    }

    private static String listed(List<String> keys) {
        int named = Math.min(keys.size(), Agreement.REFUSED_MAX - 1);
        return String.join(", ", keys.subList(0, named)) + (keys.size() > named ? " and more" : "");
    }
}
