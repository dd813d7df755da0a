package dev.longboat.mesh;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// How another site is, as this one sees it. Immutable.
///
/// @param silence how long ago it was last heard; empty if it has not been since this site started
/// @param isDeaf whether it does not take the messages of this site
/// @param hasHoles whether updates of it have been left out because either site is damaged
/// @param behind how many of its revisions this site has yet to get; empty while they compare
/// @param waiting how many revisions of this site it has yet to confirm
/// @param clockAhead how far its clock is ahead of this site's, less the time that messages take
/// @param share the keys that both share
public record PeerStatus(
        String name,
        Optional<Duration> silence,
        boolean isDeaf,
        boolean hasHoles,
        OptionalLong behind,
        long waiting,
        Duration clockAhead,
        Share share,
        LinkStatus link) {
    /// @param written the newest revision that the site may still have to get from here
    static PeerStatus of(PeerState peer, long written, long nowMillis) {
        return new PeerStatus(
                peer.name(),
                peer.silence(nowMillis),
                peer.isDeaf(),
                peer.checkpoint().hasHoles(),
                peer.revisionsBehind(),
                Math.max(0, written - peer.checkpoint().acknowledged()),
                Duration.ofMillis(peer.clockAheadMillis()),
                peer.share(),
                LinkStatus.of(peer));
    }

    /// Returns the status of a site that has been introduced, and was never heard.
    static PeerStatus unheard(String name, long waiting, Optional<SiteGrants> granted) {
        return new PeerStatus(
                name,
                Optional.empty(),
                false,
                false,
                OptionalLong.empty(),
                waiting,
                Duration.ZERO,
                Share.NONE,
                LinkStatus.unheard(granted));
    }

    /// Says in a word how a site is.
    public enum State {
        /// Each of the two has all that the other has told of.
        IN_STEP,
        /// They hear each other, and updates are on their way.
        CATCHING_UP,
        /// For some heartbeats, it has not been heard or has not heard this site.
        OUT_OF_REACH
    }

    public State state() {
        long silenceMillisMax = PeerState.silenceMillis(link.heartbeat().toMillis());
        if (isDeaf || silence.isEmpty() || silence.get().toMillis() >= silenceMillisMax) {
            return State.OUT_OF_REACH;
        }
        return behind.equals(OptionalLong.of(0)) && waiting == 0 ? State.IN_STEP : State.CATCHING_UP;
    }
}
