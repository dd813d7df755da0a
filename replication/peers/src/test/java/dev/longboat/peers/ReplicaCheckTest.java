package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Sweep;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.Errand;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.proto.v1.CompareReplicasResponse;
import dev.longboat.proto.v1.NodeHash;
import dev.longboat.proto.v1.NodeState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the stores of real members (PE9).
@Tag("ci")
final class ReplicaCheckTest extends MemberFixture {
    private long lastId;

    private CompareReplicasResponse compare(Member asked) {
        long id = ++lastId;
        await(() -> asked.compareReplicas(id).getDone());
        return asked.compareReplicas(id);
    }

    private static Store store(Member member) {
        return member.node().join().store();
    }

    @Test
    void equalReplicas_neverDiffer_whateverIsMergedOrPurgedMeanwhile() throws IOException {
        stores.put("n2", StoreOptions.tiny());
        List<Member> three = three();
        Store store = store(three.getFirst());
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> {
                    for (int i = 0; i < 300 || !isOver.get(); i++) {
                        try {
                            store.put("key" + i % 50, "value".repeat(i % 90));
                            store.sweep(
                                    KeyRange.only(Key.of("key" + 7 * i % 50)),
                                    i % 5 == 0 ? new Sweep.Delete() : new Sweep.Purge());
                        } catch (NotLeadingException _) {
                            // A busy machine has caused an election.
                        }
                    }
                },
                work -> Thread.ofPlatform().start(work));
        try {
            for (int round = 0; round < 6; round++) {
                assertThat(compare(three.get(round % 3)).getNodesList())
                        .noneMatch(node -> node.getState() == NodeHash.State.DIFFERS);
            }
        } finally {
            isOver.set(true);
            load.join();
        }

        CompareReplicasResponse quiet = compare(three.get(1));
        assertThat(quiet.getVerdict())
                .isEqualTo("n1, n2 and n3 have the same data at revision " + store.revision() + ".");
        assertThat(store(three.get(1)).statistics().tables()).isPositive();
        assertThat(store.files()).isNotEqualTo(store(three.get(1)).files());
    }

    @Test
    void replicaThatDiffers_isFoundByAScrub_andStaysNamedUntilAComparisonAgrees() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        Member n3 = diverge(n1, three.get(2));
        awaitVerdict(n1, "Healthy. One more node may fail.");

        store(three.get(1)).core().scrub().start();
        String verdict = "Degraded: n3 differs from n1 and n2 at revision "
                + store(n1).revision()
                + " (this is not repaired: replace that node). Keep the directories of the other nodes: they may have the last good copy.";
        awaitVerdict(n1, verdict);
        assertThat(compare(n3).getNodesList())
                .extracting(NodeHash::getState)
                .containsExactly(NodeHash.State.AGREES, NodeHash.State.AGREES, NodeHash.State.DIFFERS);

        n3.close();
        assertThat(compare(n1).getVerdict()).endsWith("n3 was not compared: there was no answer.");
        Member restarted = listed("n3", "n3", false);
        await(() -> restarted.here().getDamage().getSidelined());
        assertThat(restarted.here().getReady()).isFalse();
        assertThatThrownBy(() -> store(restarted).get("key")).isInstanceOf(NotLeadingException.class);
        awaitVerdict(restarted, verdict);
        awaitVerdict(n1, verdict);

        assertRefused(n1, asking().setTransfer("n3"), "n3 cannot lead: n3 differs from");
        assertRefused(n1, asking().setRemove("n2"), "n2 may have the last good copy");

        long overwritten = store(n1).put("key", "the same again").revision();
        assertThat(compare(n1).getVerdict())
                .as("the wrong version can still be read")
                .startsWith("n3 differs from");
        awaitVerdict(n1, verdict);

        store(n1).configureRetentionRules(List.of(RetentionRule.of("a", Duration.ofMinutes(1))));
        store(n1).trimTo(Key.of("a"), overwritten);
        assertThat(compare(n1).getVerdict())
                .as("another prefix has forgotten it")
                .startsWith("n3 differs from");

        store(n1).trimTo(overwritten);
        await(() -> compare(n1).getVerdict().startsWith("n1, n2 and n3 have the same data")
                && n1.status().join().getVerdict().startsWith("Healthy."));
        assertThat(folder.resolve("n3").resolve(DifferenceFile.NAME)).doesNotExist();
        assertThat(store(restarted).get("key").orElseThrow().value().text()).isEqualTo("the same again");
    }

    @Test
    void differenceUnderAForgottenPrefix_staysUntilTheKeyIsWrittenAgain() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        diverge(n1, three.get(2));
        awaitVerdict(n1, "Healthy. One more node may fail.");
        store(n1).configureRetentionRules(List.of(RetentionRule.of("k", Duration.ofMinutes(1))));
        assertThat(compare(n1).getVerdict()).startsWith("n3 differs from");

        store(n1).trimTo(Key.of("k"), store(n1).put("other", "").revision());
        assertThat(compare(n1).getVerdict()).startsWith("n3 differs from");

        store(n1).trimTo(Key.of("k"), store(n1).put("key", "the same again").revision());
        await(() -> compare(n1).getVerdict().startsWith("n1, n2 and n3 have the same data")
                && n1.status().join().getVerdict().startsWith("Healthy."));
    }

    @Test
    void withoutAMajority_bothAreNamed_untilOneIsReplaced() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        Member n3 = diverge(n1, three.get(2));
        awaitVerdict(n1, "Healthy. One more node may fail.");
        three.get(1).close();

        assertThat(compare(n1).getVerdict()).contains("n1 differs from n3", "n3 differs from n1", "no majority");

        listed("n2", "n2", false);
        n3.close();
        listed("empty", "n3", false);
        awaitVerdict(n1, "Healthy. One more node may fail.");
    }

    /// Gives n3 an entry with the index and term of the leader's next one, but another value.
    private Member diverge(Member n1, Member n3) throws IOException {
        change(n1, asking().setTransfer("n1"));
        store(n3).put("key", "first");
        NodeState before = n1.here();
        n3.close();
        LinuxDisk disk = LinuxDisk.at(folder.resolve("n3/store-1"));
        try (Replica replica =
                Replica.open(new StorePorts(disk, Clock.system(), () -> ++lastId, true), STORE, new Lone())) {
            List<ReplicaEntry> found = replica.takeFound();
            replica.commit(found.stream().mapToLong(ReplicaEntry::index).max().orElse(replica.appliedIndex()));
            replica.lead(before.getTerm());
            var _ = replica.store().putAsync(Key.of("key"), "wrong".getBytes(StandardCharsets.UTF_8));
            replica.errands().takeAll().forEach(Errand::runHere);
            assertThat(replica.propose()).isPresent();
            replica.sync();
        }
        store(n1).put("key", "right");
        Member again = listed("n3", "n3", false);
        await(() -> again.here().getReady());
        assertThat(store(again).get("key").orElseThrow().value().text()).isEqualTo("wrong");
        return again;
    }

    /// The host of a replica that the test steps by hand.
    private static final class Lone implements ReplicaHost {
        @Override
        public void wake() {}

        @Override
        public CompletableFuture<?> barrier() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void heartbeat() {}

        @Override
        public boolean isRunningHere() {
            return true;
        }

        @Override
        public void runApart(Runnable work) {
            work.run();
        }

        @Override
        public void await(CompletableFuture<?> future) {
            future.join();
        }
    }
}
