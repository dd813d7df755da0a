package dev.longboat.peers;

import static dev.longboat.peers.Samples.N1;
import static dev.longboat.peers.Samples.N2;
import static dev.longboat.peers.Samples.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.peers.internal.NodeFaults;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Judges states that are hard to bring about in a real cluster.
final class ClusterHealthTest {
    @Test
    void withoutAMajority_theClusterIsDown_evenIfANodeStillBelievesInALeader() {
        KnownPeers knownPeers = Samples.founded(N1);
        NodeState own = NodeHealth.known(N1.id(), knownPeers)
                .setRole(NodeState.Role.FOLLOWER)
                .setReady(true)
                .setLeader("n2")
                .build();

        ClusterStatus status = ClusterHealth.of(knownPeers, own, List.of(), false);

        assertThat(status.getHealth()).isEqualTo(ClusterStatus.Health.DOWN);
        assertThat(status.getLeader()).isEmpty();
    }

    @Test
    void nodesOfAnEarlierRelease_areNamedAsWhatFeaturesWaitFor() {
        NodeState own = ready(N1).setFeatures(0b1100).build();
        NodeState older = ready(N2).setFeatures(0b0100).build();

        assertThat(ClusterHealth.of(
                                Samples.founded(N1),
                                own,
                                List.of(older, ready(N3).build()),
                                true)
                        .getVerdict())
                .isEqualTo("Healthy. One more node may fail. New features wait until n2 and n3 are upgraded.");
        assertThat(ClusterHealth.of(Samples.founded(N1), own, List.of(older), true)
                        .getVerdict())
                .endsWith("stops. New features wait until n2 is upgraded.");
    }

    @Test
    void fullLeader_isNotCalledHealthy() {
        List<NodeState> others =
                List.of(ready(N2).setFull(true).build(), ready(N3).build());

        assertThat(ClusterHealth.of(Samples.founded(N1), ready(N1).build(), others, true)
                        .getVerdict())
                .isEqualTo("Degraded: the leader n2 is full and refuses puts. One more node may fail.");
    }

    @Test
    void votersThatAnswerButAreNotReady_areNoMajorityForWrites() {
        NodeState own = ready(N1).setReady(false).build();

        assertThat(ClusterHealth.of(Samples.founded(N1), own, List.of(ready(N2).build()), true)
                        .getVerdict())
                .isEqualTo(
                        "Degraded: n3 does not answer, and n1 is not ready. Too few voters can confirm writes, so these may fail.");
    }

    @Test
    void leaderThatRefusesWrites_isBelieved_thoughAllNodesSeemWell() {
        NodeState leader =
                ready(N2).addWarnings(NodeFaults.REFUSES_WRITES + "n1 lags.").build();

        ClusterStatus status = ClusterHealth.of(
                Samples.founded(N1),
                ready(N1).build(),
                List.of(leader, ready(N3).build()),
                true);

        assertThat(status.getTakesWrites()).isFalse();
        assertThat(status.getVerdict())
                .isEqualTo("Degraded: nothing is committed. The leader refuses writes, because n1 lags.");
    }

    @Test
    void followerWithoutRoom_isNotCountedOn_althoughItServesReads() {
        List<NodeState> others =
                List.of(ready(N2).build(), ready(N3).setStalled(true).build());

        ClusterStatus status = ClusterHealth.of(Samples.founded(N1), ready(N1).build(), others, true);

        assertThat(status.getVerdict())
                .isEqualTo("Degraded: n3 has no room on its disk. If one more voter fails, the store stops.");
        assertThat(status.getNodes(2).getTrouble()).isEqualTo("n3 has no room on its disk.");
    }

    /// The leader has confirmed that it reaches the voter that does not answer here.
    @Test
    void learnerThatIsNotReady_doesNotStopWrites() {
        Contact learner = Samples.contact(13, "n4", "db4:7001");
        KnownPeers knownPeers =
                Samples.founded(N1).counting(Samples.committed(5, List.of(N1, N2, N3), learner), List.of(learner));
        NodeState own = ready(learner).setReady(false).build();

        assertThat(ClusterHealth.of(knownPeers, own, List.of(ready(N2).build()), true)
                        .getTakesWrites())
                .isTrue();
    }

    @Test
    void clusterThatIsDown_namesTheNodesWithoutRoom() {
        NodeState own = ready(N1).setReady(false).build();
        NodeState other = ready(N2).setReady(false).setStalled(true).build();

        assertThat(ClusterHealth.of(Samples.founded(N1), own, List.of(other), false)
                        .getVerdict())
                .isEqualTo("Down. No leader is at work: n3 does not answer, and n2 has no room.");
    }

    @Test
    void damagedVoters_areNamed_andStillConfirmWrites_butTheLastSoundOneMustNotFail() {
        NodeDamage table = NodeDamage.newBuilder()
                .setState(NodeDamage.State.NEEDS_STORE)
                .setDescription("fetches a store")
                .setSidelined(true)
                .build();
        List<NodeState> others = List.of(
                ready(N1).setReady(false).setDamage(table).build(),
                ready(N3).setReady(false).setDamage(table).build());
        ClusterStatus status = ClusterHealth.of(Samples.founded(N2), ready(N2).build(), others, true);

        assertThat(status.getVerdict())
                .startsWith("Degraded: n1 fetches a store, and n3 fetches a store. Keep the directories");
        assertThat(status.getTakesWrites()).isTrue();
        assertThat(status.getFailuresTolerated()).isZero();
        assertThat(status.getNodes(0).getTrouble()).isEqualTo("n1 fetches a store.");
    }

    @Test
    void lostValues_areNamedOnce_withWhatTheOperatorMustDo() {
        NodeDamage lost = NodeDamage.newBuilder()
                .setState(NodeDamage.State.VALUES_LOST)
                .setDescription("has lost k")
                .build();
        NodeState own = ready(N1).setDamage(lost).build();
        List<NodeState> others = List.of(
                ready(N2).setDamage(lost).build(), ready(N3).setDamage(lost).build());

        assertThat(ClusterHealth.of(Samples.founded(N1), own, others, true).getVerdict())
                .isEqualTo(
                        "Degraded: n1 has lost k, and n2 and n3 have lost values too. This does not heal by itself: docs/damage.md says what to do.");
        assertThat(ClusterHealth.of(Samples.founded(N1), own, others.subList(0, 1), true)
                        .getVerdict())
                .endsWith("they may have the last good copy.");
    }

    @Test
    void damageAtAFront_degradesTheCluster() {
        Contact front = Samples.contact(12, "f1", "db4:7001");
        KnownPeers knownPeers =
                Samples.founded(N1).counting(Samples.committed(5, List.of(N1, N2, N3), front), List.of(front));
        NodeState damaged = ready(front)
                .setName("f1")
                .setDamage(NodeDamage.newBuilder()
                        .setState(NodeDamage.State.REPAIRING_VALUES)
                        .setDescription("fetches a value"))
                .build();

        assertThat(ClusterHealth.of(
                                knownPeers,
                                ready(N1).build(),
                                List.of(ready(N2).build(), ready(N3).build(), damaged),
                                true)
                        .getVerdict())
                .isEqualTo("Degraded: f1 fetches a value. One more node may fail.");
    }

    private static NodeState.Builder ready(Contact node) {
        return NodeHealth.known(node.id(), Samples.founded(N1))
                .setRole(NodeState.Role.FOLLOWER)
                .setReady(true)
                .setLeader("n2");
    }
}
