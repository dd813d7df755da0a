package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leader is replaced at once if a majority sees that its process has ended, and not otherwise.
final class EarlyElectionTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId first = trio.followers().getFirst();
    private final NodeId second = trio.followers().getLast();
    private final long term = trio.node(leader).status().term();

    EarlyElectionTest() throws IOException {
        trio.store(leader).put("key", "first");
    }

    @AfterEach
    void close() {
        trio.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deadLeader_isSucceededInOneElection_byTheNodeWithTheLongerLog(boolean firstLags) {
        trio.cutOnly(firstLags ? first : second);
        trio.store(leader).put("key", "second");
        trio.cutOnly(leader);

        trio.node(first).noteGone(leader, Set.of(second));
        trio.node(second).noteGone(leader, Set.of(first));
        trio.pass(Duration.ofMillis(150));

        assertThat(trio.leads(firstLags ? second : first)).isTrue();
        assertThat(trio.node(first).status().term()).isEqualTo(term + 1);
    }

    @Test
    void oneBrokenLink_deposesNobody() {
        trio.lose(envelope -> Set.of(leader, first).containsAll(List.of(envelope.from(), envelope.to())));
        for (int i = 0; i < 30; i++) {
            trio.node(first).noteGone(leader, Set.of(second));
            trio.pass(Duration.ofMillis(100));
        }
        assertLeaderStays();
    }

    @Test
    void linksThatBreakOneAfterTheOther_orAllTogether_deposeNobody() {
        trio.node(first).noteGone(leader, Set.of(second));
        trio.pass(Duration.ofMillis(600));
        trio.node(second).noteGone(leader, Set.of(first));
        trio.pass(Duration.ofMillis(600));
        trio.node(first).noteGone(leader, Set.of());
        trio.node(second).noteGone(leader, Set.of());
        assertLeaderStays();
    }

    private void assertLeaderStays() {
        trio.pass(Duration.ofSeconds(1));
        assertThat(trio.leads(leader)).isTrue();
        assertThat(trio.node(second).status().term()).isEqualTo(term);
    }
}
