package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.internal.Deleted;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Features;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Shows that a follower has the leader delete a range by a draft.
final class DeleteAllTest {
    @AutoClose
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));

    private final List<NodeId> all = new ArrayList<>(trio.followers());
    private final Store follower = trio.store(trio.followers().getFirst());

    DeleteAllTest() throws IOException {
        all.add(trio.leader());
        List.of("a/1", "a/2", "a/3", "b").forEach(key -> follower.put(key, "value"));
        follower.delete("a/2");
    }

    @Test
    void deleteAll_afterATrim_takesOneRevisionOnAllNodes() {
        long before = follower.revision();
        follower.trimTo(before);

        assertThat(follower.core().deleteAll(KeyRange.prefix("a/"), "ada")).isEqualTo(new Deleted(before + 1, 2));
        assertThat(follower.core().deleteAll(KeyRange.prefix("a/"), "ada")).isEqualTo(new Deleted(0, 0));

        trio.pass(Duration.ofSeconds(1));
        assertThat(all).allMatch(id -> trio.store(id).statistics().keys() == 1);
    }

    @Test
    void commitLarge_atANodeThatRestartedWhileAnotherIsDown_succeeds() throws IOException {
        NodeId restarted = trio.followers().getFirst();
        NodeId down = trio.followers().getLast();
        trio.lose(envelope -> envelope.from().equals(down) || envelope.to().equals(down));
        trio.restart(restarted);
        trio.pass(Duration.ofSeconds(1));
        Store store = trio.store(restarted);

        long revision = store.core().commitLarge(List.of(Operation.put("c", "v")), List.of(), store.revision(), "ada");

        assertThat(store.get("c").orElseThrow().version().revision()).isEqualTo(revision);
        assertThat(trio.node(restarted).announcedByAll()).isEqualTo(Features.REQUIRED);
    }

    @Test
    void commitLarge_reachesAllNodes_unlessWhatWasReadHasChanged() {
        List<Operation> writes =
                List.of(new Operation.Delete(KeyRange.prefix("a/")), Operation.put("c", "v".repeat(5000)));
        List<KeyRange> read = List.of(KeyRange.prefix("b"));
        long seen = follower.revision();
        follower.delete("b");

        assertThatThrownBy(() -> follower.core().commitLarge(writes, read, seen, "ada"))
                .isInstanceOfSatisfying(
                        InvalidRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(InvalidRequestException.Reason.CONFLICT));
        assertThat(follower.core().commitLarge(writes, read, seen + 1, "ada")).isEqualTo(seen + 2);

        trio.pass(Duration.ofSeconds(1));
        for (NodeId id : all) {
            assertThat(trio.store(id).statistics().keys()).isEqualTo(1);
            assertThat(trio.store(id).get("c").orElseThrow().value().bytes()).hasSize(5000);
        }
    }
}
