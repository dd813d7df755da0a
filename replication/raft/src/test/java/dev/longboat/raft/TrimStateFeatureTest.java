package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.Undo;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Features;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows that the compacted revision and the trim settings are the same on all nodes.
final class TrimStateFeatureTest {
    private static final TrimSettings DROPPING = new TrimSettings(Optional.of(Duration.ofSeconds(2)), true);

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final List<NodeId> all = new ArrayList<>(trio.followers());
    private final Store follower = trio.store(trio.followers().getFirst());

    TrimStateFeatureTest() throws IOException {
        all.add(trio.leader());
    }

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    void rulesForPrefixes_holdAtAllNodes() throws IOException {
        List<RetentionRule> rules = List.of(RetentionRule.of("tmp/", Duration.ofMinutes(1)));
        Key prefix = rules.getFirst().prefix();
        follower.configureRetentionRules(rules);
        for (String value : List.of("2", "3", "4")) {
            follower.putAll(List.of(Operation.put("config", value), Operation.put("tmp/a", value)));
        }
        follower.trimTo(prefix, 4);

        assertThatThrownBy(() -> follower.revert(KeyRange.all(), 2))
                .isInstanceOfSatisfying(
                        RevisionException.class, e -> assertThat(e.prefix()).contains(prefix));
        assertThat(follower.undo(Undo.of(Revisions.of(4)).without(List.of(prefix)))
                        .keys())
                .isEqualTo(1);
        assertThat(follower.revert(Revert.to(KeyRange.all(), 2).without(List.of(prefix)), "")
                        .keys())
                .isEqualTo(1);
        for (NodeId id : all) {
            trio.restart(id);
            assertThat(trio.text(id, "config")).contains("2");
            assertThat(trio.text(id, "tmp/a")).contains("4");
            assertThat(trio.store(id).prefixHorizons().oldestRevision(KeyRange.all()))
                    .isEqualTo(4);
            assertThat(trio.node(id).featuresInUse().containsAll(Features.PREFIX_RETENTION))
                    .isTrue();
        }
    }

    @Test
    void changesAtAFollower_reachAllNodes_andOutliveTheirRestart() throws IOException {
        follower.put("a", "1");
        follower.put("a", "2");
        follower.configureTrimming(DROPPING);
        trio.await(follower.core().compactAsync(3, new Caller()));
        assertThat(follower.core().compactedRevision()).isEqualTo(3);
        assertThat(follower.revision()).isEqualTo(3);

        trio.pass(Duration.ofSeconds(1));
        for (NodeId id : all) {
            trio.restart(id);
        }
        trio.runUntil(() -> all.stream().allMatch(id -> trio.store(id).core().compactedRevision() == 3));
        assertThat(all).allMatch(id -> trio.store(id).trimSettings().equals(DROPPING));
    }
}
