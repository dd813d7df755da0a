package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.StoreOptions;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.NodeOptions;
import dev.longboat.raft.NodePorts;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node admits callers only while it is sure who may do what (A7). Method: a real node that
/// reaches no other, under a clock that the test moves.
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RecencyTest {
    private final SimClock clock = new SimClock();
    private final SimRandomness randomness = new SimRandomness(20);
    private final LinuxDisk disk;

    RecencyTest(@TempDir Path directory) {
        disk = LinuxDisk.at(directory);
    }

    private Node open(NodeId... others) throws IOException {
        List<NodeId> founders = Stream.concat(Stream.of(Node.prepare(disk, randomness)), Stream.of(others))
                .toList();
        return Node.open(
                new Cluster(new UUID(2, 0), founders),
                new NodePorts(disk, Clock.system(), randomness, (_, _) -> {}),
                NodeOptions.of(StoreOptions.tiny()));
    }

    @Test
    void nodeThatHasNeverHadALeader_admitsNobody_althoughItHasNoUsers() throws IOException {
        CompletableFuture<Void> current;
        try (Node node = open(new NodeId(1), new NodeId(3));
                Access access = Access.open(node.store(), clock)) {
            current = access.whenCurrent();

            assertThatThrownBy(access::withoutCredentials).isInstanceOf(OutOfTouchException.class);
            assertThatThrownBy(() -> access.by(Authorization.of("Bearer lbt_any")))
                    .isInstanceOf(OutOfTouchException.class);
            assertThatThrownBy(() -> access.by(new CertifiedUser("eva", 0))).isInstanceOf(OutOfTouchException.class);
            assertThat(current).isNotDone();
        }
        assertThat(current).isCompletedExceptionally();
    }

    @Test
    void nodeThatPassesNoMoreBarriers_admitsCallersForTenSeconds() throws IOException {
        Node node = open();
        try (Access access = Access.open(node.store(), clock)) {
            try (node) {
                access.whenCurrent().join();
            }

            clock.advance(Recency.AGE_MAX.minusMillis(1));
            assertThat(access.withoutCredentials().principal()).isEqualTo(Principal.EVERYBODY);
            clock.advance(Duration.ofMillis(1));
            assertThatThrownBy(access::withoutCredentials).isInstanceOf(OutOfTouchException.class);
            assertThat(access.lastKnown().withoutCredentials().principal()).isEqualTo(Principal.EVERYBODY);
        }
    }

    /// A4.
    @Test
    void commitThatTheNodeCannotGet_isNoFailure_butShutsCallersOut() throws IOException {
        Node node = open();
        try (Register register = new Register(node.store(), new AuditTrail(node.store(), clock), clock, People::read)) {
            try (node) {
                register.recency().whenCurrent().join();
            }

            register.await(node.store().revision() + 1);

            assertThat(register.recency().trouble()).isPresent();
        }
    }
}
