package dev.longboat.server.health;

import dev.longboat.calls.ConditionType;
import dev.longboat.mesh.PeerStatus;
import dev.longboat.mesh.SiteDriver;
import dev.longboat.mesh.SiteStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds what keeps a site from being in step with the others. Immutable.
public record SiteCheck(SiteDriver driver) implements HealthCheck {
    /// An offset includes the time that a message takes through the broker.
    private static final Duration SKEW_MAX = Duration.ofMinutes(5);

    @Override
    public List<HealthFinding> check() {
        SiteStatus status = driver.status();
        if (status.health() == SiteStatus.Health.CUT_OFF) {
            return List.of(new HealthFinding(
                    ConditionType.BROKER_UNREACHABLE,
                    status.verdict(),
                    "Start the broker at " + driver.options().broker().url()
                            + ", or repair the network, the login or the certificates."));
        }
        List<HealthFinding> found = new ArrayList<>();
        boolean isStalled = status.storeTrouble().isPresent()
                || status.damage().isPresent()
                || status.peers().stream().anyMatch(peer -> peer.link().holdsLostWrites());
        Optional<String> quarantine = driver.quarantine();
        if (quarantine.isPresent()) {
            found.add(
                    new HealthFinding(
                            ConditionType.SITE_STALLED,
                            quarantine.get(),
                            "Start the other sites: it must hear at least one. Check `lbclient site list` here and there, and repeat `lbclient site add` where a site, its key or its grants are lost. Then run `lbclient site publish` once."));
        } else if (isStalled) {
            found.add(new HealthFinding(
                    ConditionType.SITE_STALLED,
                    status.verdict(),
                    "Remove that cause; `lbclient site status` shows what each site still lacks."));
        }
        for (PeerStatus peer : status.peers()) {
            if (peer.state() == PeerStatus.State.OUT_OF_REACH) {
                found.add(silent(peer));
            } else if (peer.clockAhead().abs().compareTo(SKEW_MAX) > 0) {
                found.add(ClockCheck.skew("the site " + peer.name(), peer.clockAhead()));
            }
        }
        return found;
    }

    /// Returns the finding for a site's store that is served without `--site`.
    public static HealthFinding notStarted(String name) {
        return new HealthFinding(
                ConditionType.SITE_STALLED,
                "This is the store of the site " + name + ", but it exchanges nothing with other sites.",
                "Start the server with --site " + name + ", unless this is a copy and the site runs elsewhere.");
    }

    private static HealthFinding silent(PeerStatus peer) {
        return new HealthFinding(
                ConditionType.SITE_SILENT,
                peer.name(),
                "The site " + peer.name() + (peer.isDeaf() ? " does not take this site's messages." : " is not heard."),
                peer.isDeaf()
                        ? "Introduce this site there; see `lbclient site invite`."
                        : "Start it, or repair its link to the broker. If it is gone permanently, run `lbclient site remove "
                                + peer.name() + "`.");
    }
}
