package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Goal: busy connections leave the event loop to the others, and do not starve beside them.
/// Method: five connections that never run out of work, and a clock that only the test moves.
final class BusyConnectionsTest {
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final List<Integer> resumed = new ArrayList<>();

    BusyConnectionsTest() {
        loop.freezeTime();
        List.of(1, 2, 3, 4, 5).forEach(this::pause);
    }

    @Test
    void shortRound_resumesOneOfThem_inOrder() {
        for (int next : List.of(1, 2, 3, 4, 5, 1)) {
            assertThat(roundAfter(1)).containsExactly(next);
        }
    }

    @Test
    void longRound_givesThemAsMuchTime_butOneTurnEachAtMost() {
        assertThat(roundAfter(3 * ReadThrottle.TURN_NANOS)).containsExactly(1, 2, 3);
        assertThat(roundAfter(100 * ReadThrottle.TURN_NANOS)).containsExactly(4, 5, 1, 2, 3);
    }

    private void pause(int connection) {
        BusyConnections.of(loop.eventLoop()).add(() -> {
            resumed.add(connection);
            loop.advanceTimeBy(ReadThrottle.TURN_NANOS, TimeUnit.NANOSECONDS);
            pause(connection);
        });
    }

    /// Returns who is resumed after the other connections have worked for so long.
    private List<Integer> roundAfter(long nanos) {
        resumed.clear();
        loop.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
        loop.runPendingTasks();
        return resumed;
    }
}
