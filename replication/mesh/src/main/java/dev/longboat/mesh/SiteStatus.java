package dev.longboat.mesh;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How a site is. Immutable.
///
/// @param speaks whether this process speaks for the site. If not, it knows nothing of the others
/// @param brokerTrouble why messages do not get through
/// @param storeTrouble why updates could not be read or merged just now, or that they do not come
/// @param damage which updates are left out because a table is damaged
/// @param peers the other sites, by their names
public record SiteStatus(
        boolean speaks,
        Optional<String> brokerTrouble,
        Optional<String> storeTrouble,
        Optional<String> damage,
        List<PeerStatus> peers,
        List<Stranger> strangers) {
    static final SiteStatus SILENT =
            new SiteStatus(false, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of());

    private static final int NAMES_MAX = 3;

    /// A clock that is further off than this is named in the verdict.
    private static final Duration SKEW_MAX = Duration.ofMinutes(5);

    /// A site that has not renewed its status for so long has sent nothing either.
    private static final Duration AGE_MAX = Duration.ofSeconds(15);

    /// Returns the status of a site that cannot work.
    static SiteStatus failing(String why) {
        return new SiteStatus(true, Optional.empty(), Optional.of(why), Optional.empty(), List.of(), List.of());
    }

    /// Returns what this status means when it has not been renewed for some time.
    SiteStatus after(Duration age) {
        if (age.compareTo(AGE_MAX) < 0) {
            return this;
        }
        String why = "the site has waited for its store for " + age.toSeconds() + " seconds";
        return new SiteStatus(speaks, Optional.empty(), Optional.of(why), damage, peers, strangers);
    }

    /// How a site is, in a word.
    public enum Health {
        /// It and all other sites hear each other, and its store has no trouble.
        HEALTHY,
        /// Another site is out of reach, updates make no progress, or the store has trouble or
        /// damage.
        DEGRADED,
        /// It cannot use the broker, and works alone.
        CUT_OFF,
        /// This process does not speak for the site. In a cluster, the leader does.
        ELSEWHERE
    }

    public Health health() {
        if (!speaks) {
            return Health.ELSEWHERE;
        } else if (brokerTrouble.isPresent()) {
            return Health.CUT_OFF;
        }
        return storeTrouble.isEmpty()
                        && damage.isEmpty()
                        && lostWrites().isEmpty()
                        && names(PeerStatus.State.OUT_OF_REACH).isEmpty()
                ? Health.HEALTHY
                : Health.DEGRADED;
    }

    /// The same for people, in a sentence or two.
    public String verdict() {
        return switch (health()) {
            case ELSEWHERE -> "The leader of this cluster speaks for the site, so ask that node.";
            case CUT_OFF ->
                "Cut off from the broker: " + brokerTrouble.orElseThrow().replaceFirst("\\.$", "")
                        + ". Writes are taken, and sent later.";
            case DEGRADED, HEALTHY -> troubles().orElseGet(this::progress) + remarks();
        };
    }

    private Optional<String> troubles() {
        Optional<String> away =
                Optional.of(names(PeerStatus.State.OUT_OF_REACH)).filter(names -> !names.isEmpty());
        return Stream.of(
                        storeTrouble.map(why -> "Updates cannot be exchanged: " + why + "."),
                        away.map(names -> "Out of reach: " + names + "."),
                        lostWrites())
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + " " + second);
    }

    private Optional<String> lostWrites() {
        return peers.stream()
                .filter(peer -> peer.link().holdsLostWrites())
                .map(PeerStatus::name)
                .findFirst()
                .map(name -> name
                        + " holds writes of this site that are missing here, and may hide newer ones there. If this site has been restored, run lbclient site recover "
                        + name + ".");
    }

    private String progress() {
        String behind = names(PeerStatus.State.CATCHING_UP);
        if (peers.isEmpty()) {
            return "Connected to the broker, and no other site is known.";
        }
        String inStep =
                peers.size() > NAMES_MAX ? "all " + peers.size() + " other sites" : names(PeerStatus.State.IN_STEP);
        return behind.isEmpty() ? "In step with " + inStep + "." : "Catching up with " + behind + ".";
    }

    private String remarks() {
        return damage.map(what -> " The file " + what + ".").orElse("")
                + peers.stream().map(SiteStatus::remark).collect(Collectors.joining())
                + peers.stream().map(peer -> peer.link().remarks(peer.name())).collect(Collectors.joining())
                + (strangers.isEmpty() ? "" : " A stranger on the topic is ignored.");
    }

    private static String remark(PeerStatus peer) {
        if (peer.isDeaf()) {
            return " " + peer.name() + " does not take this site's messages; introduce this site there.";
        } else if (peer.silence().isEmpty() && peer.name().contains(".")) {
            return " If " + peer.name()
                    + " runs, the broker may split topics at the dot in its name; its rules must allow that.";
        } else if (peer.hasHoles()) {
            return " Some updates of " + peer.name() + " are left out, because a file is damaged there or here.";
        } else if (peer.silence().isPresent() && peer.share().prefixes().isEmpty()) {
            return " No key is shared with " + peer.name() + ".";
        }
        Duration skew = peer.clockAhead().abs();
        return skew.compareTo(SKEW_MAX) <= 0
                ? ""
                : " The clock of " + peer.name() + " is " + skew.plusSeconds(30).toMinutes() + " minutes "
                        + (peer.clockAhead().isPositive() ? "ahead." : "behind.");
    }

    private String names(PeerStatus.State state) {
        return peers.stream()
                .filter(peer -> peer.state() == state)
                .map(PeerStatus::name)
                .collect(Collectors.joining(", "));
    }
}
