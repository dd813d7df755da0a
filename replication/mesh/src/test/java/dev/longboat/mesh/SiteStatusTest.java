package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a site says about itself.
final class SiteStatusTest {
    private static final List<PeerStatus> SILENT = List.of(PeerStatus.unheard("oslo", 0, Optional.empty()));

    @Test
    void troubleOfTheStore_hidesNoSiteThatIsOutOfReach() {
        Optional<String> why = Optional.of("the disk is full");

        SiteStatus status = new SiteStatus(true, Optional.empty(), why, Optional.empty(), SILENT, List.of());

        assertThat(status.verdict()).isEqualTo("Updates cannot be exchanged: the disk is full. Out of reach: oslo.");
    }

    @Test
    void statusThatIsNotRenewed_doesNotStayHealthy() {
        SiteStatus status =
                new SiteStatus(true, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of());

        assertThat(status.after(Duration.ofSeconds(1)).health()).isEqualTo(SiteStatus.Health.HEALTHY);
        assertThat(status.after(Duration.ofSeconds(20)).verdict())
                .isEqualTo("Updates cannot be exchanged: the site has waited for its store for 20 seconds.");
    }

    @Test
    void damage_isARemark_andHidesNoSiteThatIsOutOfReach() {
        Optional<String> damage = Optional.of("tables/7 is damaged");

        SiteStatus status = new SiteStatus(true, Optional.empty(), Optional.empty(), damage, SILENT, List.of());

        assertThat(status.verdict()).isEqualTo("Out of reach: oslo. The file tables/7 is damaged.");
    }
}
