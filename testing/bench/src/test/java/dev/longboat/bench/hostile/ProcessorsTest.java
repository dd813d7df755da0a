package dev.longboat.bench.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Tests that the busy time of the processors is attributed to other programs, except for the time
/// of this process and its children.
final class ProcessorsTest {
    private static final String BEFORE = "cpu  100 20 30 1000 50 0 0 0 7 0";
    private static final String AFTER = "cpu  160 40 40 1090 70 0 0 0 9 0";

    @Test
    void whatIsNeitherOursNorIdle_isOfOthers() {
        Processors before = Processors.of(BEFORE, process(10, 0, 5, 0));
        Processors after = Processors.of(AFTER, process(20, 10, 15, 10));
        assertThat(after).isEqualTo(new Processors(1400, 240, 55));
        // The processors were busy for 90 of 200 ticks, 40 of them for us.
        assertThat(after.othersSince(before)).isEqualTo(0.25);
    }

    @Test
    void machineThatIsOurs_hasNoOthers() {
        Processors before = Processors.of(BEFORE, process(0, 0, 0, 0));
        assertThat(Processors.of(AFTER, process(50, 10, 20, 10)).othersSince(before))
                .isZero();
    }

    @Test
    void thisMachine_isReadAsItIs() throws IOException {
        Processors now = Processors.now();
        assertThat(now.busy()).isPositive().isLessThanOrEqualTo(now.all());
        assertThat(now.ours()).isPositive().isLessThanOrEqualTo(now.busy());
    }

    private static String process(long user, long system, long childrensUser, long childrensSystem) {
        return "42 (a name) S 1 1 1 0 -1 0 0 0 0 0 " + user + " " + system + " " + childrensUser + " " + childrensSystem
                + " 20 0 1 0 99";
    }
}
