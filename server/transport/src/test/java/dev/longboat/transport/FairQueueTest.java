package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Goal: busy connections leave the event loop to the others, and do not starve beside them.
/// Method: five connections that never run out of work, and a clock that only the test moves.
final class FairQueueTest {
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final List<Integer> resumed = new ArrayList<>();

    FairQueueTest() {
        loop.freezeTime();
        List.of(1, 2, 3, 4, 5).forEach(connection -> pause(connection, new FairQueue.Flow()));
    }

    @Test
    void shortRound_resumesOneOfThem_inOrder() {
        for (int next : List.of(1, 2, 3, 4, 5, 1)) {
            assertThat(roundAfter(1)).containsExactly(next);
        }
    }

    @Test
    void longRound_givesThemMoreTime_butOneTurnEachAtMost() {
        assertThat(roundAfter(12 * ReadThrottle.TURN_NANOS)).containsExactly(1, 2, 3);
        assertThat(roundAfter(100 * ReadThrottle.TURN_NANOS)).containsExactly(4, 5, 1, 2, 3);
    }

    @Test
    void sparseFlow_comesFirst_untilItTakesALongTurn() {
        pause(6, flowAfterATurnOf(FairQueue.SPARSE_NANOS_MAX));

        assertThat(roundAfter(1)).startsWith(6).hasSize(2);
        for (int round = 0; round < 4; round++) {
            assertThat(roundAfter(1)).hasSize(1).doesNotContain(6);
        }
    }

    @Test
    void flowWhoseTurnWasInterrupted_waitsForOneTurnOfEachOther() {
        pause(6, flowAfterATurnOf(20 * ReadThrottle.TURN_NANOS));

        List<Integer> all = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            all.addAll(roundAfter(1));
        }
        assertThat(all).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6);
    }

    @Test
    void everNewFlows_doNotStarveTheOldOnes() {
        List<Integer> all = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            FairQueue.of(loop.eventLoop())
                    .add(new FairQueue.Flow(), () -> loop.advanceTimeBy(ReadThrottle.TURN_NANOS, TimeUnit.NANOSECONDS));
            all.addAll(roundAfter(1));
        }
        assertThat(all).filteredOn(connection -> connection == 5).hasSizeGreaterThan(3);
    }

    private FairQueue.Flow flowAfterATurnOf(long nanos) {
        FairQueue.Flow flow = new FairQueue.Flow();
        FairQueue.of(loop.eventLoop()).add(flow, () -> loop.advanceTimeBy(nanos, TimeUnit.NANOSECONDS));
        for (int round = 0; round < 6; round++) {
            roundAfter(1);
        }
        return flow;
    }

    private void pause(int connection, FairQueue.Flow flow) {
        FairQueue.of(loop.eventLoop()).add(flow, () -> {
            resumed.add(connection);
            loop.advanceTimeBy(ReadThrottle.TURN_NANOS, TimeUnit.NANOSECONDS);
            pause(connection, flow);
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
