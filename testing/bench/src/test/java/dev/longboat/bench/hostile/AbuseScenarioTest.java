package dev.longboat.bench.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.hostile.honest.Neighbour;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests that a seed draws the rounds of a laboratory, and always the same ones.
final class AbuseScenarioTest {
    private static final List<AbuseKind> ALL = AbuseKind.ALL;
    private static final List<String> HEAPS = List.of("300m", "1g");

    @Test
    void sameSeed_drawsTheSameRounds_andAnotherSeedOthers() {
        assertThat(AbuseScenario.draw(7, 60, ALL, HEAPS)).isEqualTo(AbuseScenario.draw(7, 60, ALL, HEAPS));
        assertThat(AbuseScenario.draw(7, 60, ALL, HEAPS)).isNotEqualTo(AbuseScenario.draw(8, 60, ALL, HEAPS));
    }

    @Test
    void everyHostility_comesBeforeOneComesAgain() {
        List<AbuseScenario> scenarios = AbuseScenario.draw(7, 2 * ALL.size(), ALL, HEAPS);
        for (List<AbuseScenario> half :
                List.of(scenarios.subList(0, ALL.size()), scenarios.subList(ALL.size(), scenarios.size()))) {
            assertThat(half).extracting(AbuseScenario::abuseKind).containsExactlyInAnyOrderElementsOf(ALL);
        }
    }

    @Test
    void releaseCheck_hasARoundForEachAttack() {
        assertThat(Path.of("../../scripts/release/release-check.txt"))
                .content()
                .contains("KIND=hostile ROUNDS=" + ALL.size() + " ");
    }

    @Test
    void runThatEndsEarly_namesWhatItHasNotTried() {
        List<AbuseScenario> scenarios = AbuseScenario.draw(7, ALL.size(), ALL, HEAPS);
        assertThat(AbuseScenario.notTried(ALL, scenarios)).isEmpty();
        assertThat(AbuseScenario.notTried(ALL, scenarios.subList(1, scenarios.size())))
                .containsExactly(scenarios.getFirst().abuseKind().name());
    }

    @Test
    void whatAnAttackWants_isWhatTheServerGets() {
        for (AbuseScenario scenario : AbuseScenario.draw(7, 10 * ALL.size(), ALL, HEAPS)) {
            AbuseSetup setup = scenario.abuseKind().setup();
            assertThat(scenario.settings()).containsAll(setup.settings());
            assertThat(scenario.settings())
                    .filteredOn(setting -> setting.startsWith("--retention="))
                    .hasSize(1);
            assertThat(scenario.neighbours()).contains(Neighbour.PULSE, Neighbour.FOLLOWER);
            setup.neighbour()
                    .ifPresent(suffering -> assertThat(scenario.neighbours()).contains(suffering));
            Intensity intensity = scenario.intensity();
            Intensity.Scale scale = scenario.abuseKind().scale();
            assertThat(intensity.count()).isBetween(scale.countMin(), scale.countMax());
            assertThat(intensity.bytes()).isBetween(scale.bytesMin(), scale.bytesMax());
        }
    }

    @Test
    void everyNeighbour_isThereSometimes() {
        Set<Neighbour> seen = new HashSet<>();
        AbuseScenario.draw(7, 10 * ALL.size(), ALL, HEAPS).forEach(scenario -> seen.addAll(scenario.neighbours()));
        assertThat(seen).containsExactlyInAnyOrder(Neighbour.values());
    }
}
