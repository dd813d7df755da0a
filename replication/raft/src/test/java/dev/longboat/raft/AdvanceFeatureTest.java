package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows that the revision moves ahead on all nodes.
final class AdvanceFeatureTest {
    private static final long FAR = 1_800_000_000_000_000L;

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final List<NodeId> all = new ArrayList<>(trio.followers());
    private final Store follower = trio.store(trio.followers().getFirst());

    AdvanceFeatureTest() throws IOException {
        all.add(trio.leader());
    }

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    void advanceAtAFollower_reachesAllNodes_andOutlivesTheirRestart() throws IOException {
        follower.put("a", "1");
        follower.advanceRevision(FAR);
        assertThat(follower.revision()).isEqualTo(FAR);
        follower.put("a", "2");

        trio.pass(Duration.ofSeconds(1));
        for (NodeId id : all) {
            trio.restart(id);
        }
        trio.runUntil(() -> all.stream().allMatch(id -> trio.store(id).revision() == FAR + 1));
        assertThat(trio.store(all.getFirst()).get("a").orElseThrow().version().revision())
                .isEqualTo(FAR + 1);
    }
}
