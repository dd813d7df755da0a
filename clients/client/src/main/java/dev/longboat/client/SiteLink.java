package dev.longboat.client;

import java.time.Duration;
import java.util.List;

/// On which terms this site and another one exchange updates. Immutable.
///
/// @param name         that of the other site
/// @param heartbeat    how long the link is silent when it is idle; zero if the server does not say
/// @param granted      the grants to which this site confines it; none if it may do everything
/// @param grantedHere  the grants to which it confines this site
/// @param refused      the first keys whose updates this site has refused, written for people
/// @param refusedThere the first keys whose updates it has refused from this site
public record SiteLink(
        String name,
        Duration heartbeat,
        List<Grant> granted,
        List<Grant> grantedHere,
        List<String> refused,
        List<String> refusedThere) {
    /// Copies the lists.
    public SiteLink {
        granted = List.copyOf(granted);
        grantedHere = List.copyOf(grantedHere);
        refused = List.copyOf(refused);
        refusedThere = List.copyOf(refusedThere);
    }
}
