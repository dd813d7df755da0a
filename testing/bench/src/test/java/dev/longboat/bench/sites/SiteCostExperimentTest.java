package dev.longboat.bench.sites;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Test;

/// Shows that the cost of a site is only reported if the site has done its work.
final class SiteCostExperimentTest {
    @Test
    void siteThatHasSentItsUpdates_isMeasured() {
        assertThatNoException().isThrownBy(() -> SiteCostExperiment.checkSent(250_000, 1000, 100));
    }

    @Test
    void siteThatHasOnlyAnnouncedItsValues_isNotMeasured() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SiteCostExperiment.checkSent(250_000, 1000, 300_000))
                .withMessageContaining("--value-bytes");
    }
}
