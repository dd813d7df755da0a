package dev.longboat.peers;

import static dev.longboat.peers.Samples.N1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Judges states that last only for seconds in a real cluster.
final class VerdictTest {
    @Test
    void withoutAMajority_theClusterIsDown_evenIfANodeStillBelievesInALeader() {
        Roster roster = Samples.founded(N1);
        NodeState own = Presence.known(N1.id(), roster)
                .setRole(NodeState.Role.FOLLOWER)
                .setReady(true)
                .setLeader("n2")
                .build();

        ClusterStatus status = Verdict.of(roster, own, List.of(), false);

        assertThat(status.getHealth()).isEqualTo(ClusterStatus.Health.DOWN);
        assertThat(status.getLeader()).isEmpty();
    }
}
