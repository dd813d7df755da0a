package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leader hands over if its disk stays much slower than those of a majority.
final class SlowDiskCheckTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId first = trio.followers().getFirst();
    private final NodeId second = trio.followers().getLast();
    private final long term = trio.node(leader).status().term();

    SlowDiskCheckTest() throws IOException {
        writeFor(7);
    }

    @AfterEach
    void close() {
        trio.close();
    }

    private Fault stall(long millis) {
        return Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> trio.stall(Duration.ofMillis(millis))));
    }

    private void writeFor(int seconds) {
        for (long end = trio.millis() + 1000L * seconds; trio.millis() < end; ) {
            trio.store(first).put("key", "value");
            trio.pass(Duration.ofMillis(300));
        }
    }

    private List<NodeId> slowNodes() {
        return Stream.of(leader, first, second)
                .filter(node -> trio.node(node).slowSync().isPresent())
                .toList();
    }

    @Test
    void slowLeader_handsOverWithinTenSeconds_andIsCalledSlowUntilItRecovers() {
        trio.disk(leader).plan(stall(100).forGood());
        writeFor(10);

        assertThat(trio.leader()).isNotEqualTo(leader);
        assertThat(slowNodes()).containsExactly(leader);

        trio.disk(leader).clearFaults();
        writeFor(6);
        assertThat(slowNodes()).isEmpty();
        assertThat(trio.node(first).status().term()).isEqualTo(term + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void whileMostDisksAreSlow_nothingMoves(int count) {
        Stream.of(leader, first, second)
                .limit(count)
                .forEach(node -> trio.disk(node).plan(stall(40).forGood()));
        writeFor(12);
        assertThat(slowNodes()).isEmpty();

        Stream.of(leader, first, second).forEach(node -> trio.disk(node).clearFaults());
        writeFor(8);
        assertThat(trio.node(first).status().term()).isEqualTo(term);
    }

    @Test
    void oneStall_movesNothing() {
        trio.disk(leader).plan(stall(1000));
        writeFor(10);

        assertThat(slowNodes()).isEmpty();
        assertThat(trio.node(first).status().term()).isEqualTo(term);
    }

    @Test
    void stallsOfAThrottledDisk_areNotHiddenByTheQuickSyncsBetweenThem() {
        AtomicLong millis = new AtomicLong();
        SyncTimes times = new SyncTimes(millis::get);
        for (int i = 0; i < 1200; i++) {
            times.noteSync(millis.getAndAdd(i % 100 == 0 ? 400 : 1));
        }
        assertThat(times.usualMillis().orElseThrow()).isBetween(300L, 400L);

        millis.addAndGet(60_000);
        assertThat(times.usualMillis()).isEmpty();
    }
}
