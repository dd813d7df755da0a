package dev.longboat.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.proto.v1.NodeState;
import dev.longboat.s3.schedule.BackupOrigin.Others;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Only a node without others releases the destination of the backups.
final class NodeOriginTest {
    private static final NodeState SILENT = NodeState.newBuilder()
            .setVoter(true)
            .setRole(NodeState.Role.UNKNOWN)
            .build();
    private static final NodeState RUNNING =
            SILENT.toBuilder().setRole(NodeState.Role.FOLLOWER).build();
    private static final NodeState STOPPING =
            RUNNING.toBuilder().setTrouble("n1 is stopping.").build();

    @Test
    void nodeBehindAPartition_doesNotTakeItselfForTheLastOne() {
        assertThat(NodeOrigin.others(List.of(STOPPING, SILENT, SILENT))).isEqualTo(Others.MINORITY);
        assertThat(NodeOrigin.others(List.of(STOPPING, RUNNING, RUNNING))).isEqualTo(Others.MAJORITY);
        assertThat(NodeOrigin.others(List.of(STOPPING))).isEqualTo(Others.NONE);
    }
}
