package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that no change of the members or the leader counts on a node without room for entries.
final class ReformWithoutRoomTest {
    private static final NodeOptions OPTIONS = NodeOptions.of(StoreOptions.tiny().toBuilder()
            .zeroAheadBytes(0)
            .ballastBytes(256 << 10)
            .build());
    private static final long PLENTY = 1 << 30;

    /// A node that has been offered nothing since its disk was filled lacks no entry.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removalOfAHealthyVoter_isRefused_untilThereIsRoom(boolean lacksAnEntry) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            Reform removal = new Reform.Remove(trio.followers().getLast());
            fill(trio, full);
            if (lacksAnEntry) {
                trio.store(trio.leader()).put("key", "value");
            }

            assertThat(ask(trio, removal)).isInstanceOf(Reform.Outcome.Refused.class);

            trio.disk(full).capacityBytes(PLENTY);
            trio.pass(Duration.ofSeconds(4));
            assertThat(ask(trio, removal)).isInstanceOf(Reform.Outcome.Done.class);
        }
    }

    @Test
    void promotion_isRefused() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId learner = trio.addLearner(false);
            fill(trio, learner);

            assertThat(ask(trio, new Reform.Promote(learner)))
                    .isEqualTo(new Reform.Outcome.Refused(learner + " has no room on its disk"));
        }
    }

    @Test
    void handOver_isRefused() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            fill(trio, full);

            assertThat(ask(trio, new Reform.HandOver(full))).isInstanceOf(Reform.Outcome.Refused.class);
            assertThat(trio.node(full).status().room()).isEqualTo(NodeStatus.Room.NOT_FOR_ENTRIES);
        }
    }

    /// Makes a node give up its ballast for an entry, and then takes that room too.
    private static void fill(Trio trio, NodeId node) throws IOException {
        leaveNothing(trio.disk(node));
        trio.store(trio.leader()).put(Key.of("first"), Values.of("1x100"));
        trio.catchUp(node, trio.leader());
        trio.pass(Duration.ofSeconds(1));
        leaveNothing(trio.disk(node));
        trio.pass(Duration.ofSeconds(1));
    }

    private static void leaveNothing(SimDisk disk) throws IOException {
        disk.capacityBytes(PLENTY);
        disk.capacityBytes(PLENTY - disk.usableBytes());
    }

    private static Reform.Outcome ask(Trio trio, Reform reform) {
        CompletableFuture<Reform.Outcome> outcome = trio.node(trio.leader()).reform(reform);
        trio.await(outcome);
        return outcome.join();
    }
}
