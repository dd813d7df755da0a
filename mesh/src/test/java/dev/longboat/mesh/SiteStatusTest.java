package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a site says about itself.
final class SiteStatusTest {
    @Test
    void damage_isARemark_andHidesNoSiteThatIsOutOfReach() {
        Optional<String> damage = Optional.of("tables/7 is damaged");
        List<PeerStatus> silent = List.of(PeerStatus.unheard("oslo", 0));

        SiteStatus status = new SiteStatus(true, Optional.empty(), Optional.empty(), damage, silent, List.of());

        assertThat(status.verdict()).isEqualTo("Out of reach: oslo. The file tables/7 is damaged.");
    }
}
