package dev.longboat.mesh;

import dev.longboat.api.internal.Rank;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Says which site a store is, and how it reaches the others. Immutable.
///
/// @param heartbeat how long its links are silent when they are idle
/// @param surroundings what the site asks its program from time to time
public record SiteOptions(
        String name, Share share, BrokerOptions broker, Duration heartbeat, Surroundings surroundings) {
    public static final Duration HEARTBEAT_USUAL = Duration.ofMillis(UpdatePublisher.HEARTBEAT_MILLIS);
    static final Duration HEARTBEAT_MAX = Duration.ofHours(1);

    /// @throws IllegalArgumentException when no site may have this name or this share
    public SiteOptions {
        Rank.checkSite(name);
        Share.check(share.prefixes());
        checkHeartbeat(heartbeat);
    }

    /// Returns a heartbeat if a site may have it.
    ///
    /// @throws IllegalArgumentException when it may not
    public static Duration checkHeartbeat(Duration heartbeat) {
        if (heartbeat.compareTo(HEARTBEAT_USUAL) < 0 || heartbeat.compareTo(HEARTBEAT_MAX) > 0) {
            throw new IllegalArgumentException("a heartbeat is a time from 1s to 1h, such as 1m");
        }
        return heartbeat;
    }

    /// The program around a site. The thread `mesh` calls it.
    public interface Surroundings {
        /// Whether this process is to speak for the site now. In a cluster, that is the leader.
        boolean speaks();

        /// Whether sites are accepted that nobody has introduced.
        boolean acceptsAnybody();

        /// Returns sites that count as introduced besides those in the store.
        ///
        /// @param own the introduction of this site, for others to find
        List<Introduction> exchange(Introduction own);

        /// The site's client id at the broker; empty for `TOPIC/SITE`.
        default Optional<String> clientId() {
            return Optional.empty();
        }

        /// Returns the certificates and the login as they are now, since their files may have been
        /// renewed. Called every few seconds while the broker cannot be used.
        ///
        /// @return empty to keep the present ones
        default Optional<BrokerOptions> renewedBroker() {
            return Optional.empty();
        }
    }
}
