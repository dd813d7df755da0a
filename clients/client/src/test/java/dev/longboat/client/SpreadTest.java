package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Freshness;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.client.ClusterCalls.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A client spreads its reads, and no node can make them fail. The nodes are servers with one store
/// in memory. The client is given the leader alone, whose status names a front server. It sends no
/// call twice by itself, so each read that survives a fault has been moved (K15).
class SpreadTest {
    private static final ClientOptions ONCE = Faults.quick().retryAttemptsMax(1).spreading(Spreading.ALWAYS);

    private final MemoryServer leader = MemoryServer.start(1024);
    private final MemoryServer front = leader.startTwin();
    private final LongboatClient client = LongboatClient.connect(leader.endpoint(), ONCE);

    @BeforeEach
    void found() {
        leader.node().lead(1);
        front.node().learn("f");
        leader.node().name(Map.of("f", front.endpoint()));
        client.put("a", "one");
    }

    @AfterEach
    void close() {
        client.close();
        front.close();
        leader.close();
    }

    private static void read(LongboatClient reader) {
        assertThat(reader.get("a").orElseThrow().value().text()).isEqualTo("one");
    }

    private void readUntilAtTheFront(Runnable read) {
        int before = front.reads();
        while (front.reads() == before) {
            read.run();
        }
    }

    /// Reads until the client has had time to learn of a node and to use it.
    private static void readForSomeRounds(LongboatClient reader, MemoryServer asked) {
        asked.node().questions.drainPermits();
        while (asked.node().questions.availablePermits() < 3) {
            read(reader);
        }
    }

    @Test
    void learnerThatTheStatusNames_getsReads_andNothingElse() {
        readUntilAtTheFront(() -> read(client));
        readUntilAtTheFront(() -> assertThat(keys()).isEqualTo(1));
        for (int i = 0; i < 20; i++) {
            client.put("b", "two");
            assertThat(client.count(RangeQuery.prefix(""))).isEqualTo(2);
        }
        assertThat(front.calls()).isEqualTo(front.reads());
    }

    private long keys() {
        try (RangeCursor pairs = client.prefix("")) {
            return pairs.stream().count();
        }
    }

    @Test
    void severalEndpoints_areSpreadOverByDefault_andOneIsNot() {
        client.close();
        try (LongboatClient one = TestClients.connect(leader.endpoint())) {
            int before = leader.calls();
            read(one);
            assertThat(leader.calls()).isEqualTo(before + 1);
        }
        try (LongboatClient several = LongboatClient.connect(leader.endpoint() + "," + front.endpoint())) {
            readForSomeRounds(several, leader);
            readUntilAtTheFront(() -> read(several));
        }
    }

    @Test
    @Tag("ci")
    void serversThatAreAlone_areNotSpreadOver() {
        try (MemoryServer stranger = MemoryServer.start();
                LongboatClient both = LongboatClient.connect(leader.endpoint() + "," + stranger.endpoint())) {
            while (both.cluster().describe().role() != NodeState.Role.LEADER) {
                leader.node().questions.acquireUninterruptibly();
            }
            readForSomeRounds(both, stranger);
            assertThat(stranger.reads()).isZero();
        }
    }

    /// K16.
    @Test
    @Tag("ci")
    void addressWithAnotherServer_getsNoReads() {
        front.node().learn("another");
        leader.node().name(Map.of("f", front.endpoint(), "down", "127.0.0.1:1", "odd", "no_such^host:1", "mute", ""));
        readForSomeRounds(client, front);
        assertThat(front.calls()).isZero();
    }

    @Test
    void tokenWithoutTls_goesToNoAddressThatWasNotGiven() {
        client.access().putUser("root", Optional.of("correct horse"), Optional.of(List.of("root")));
        String token =
                client.access().login("root", "correct horse", Duration.ZERO).token();
        try (LongboatClient secret = LongboatClient.connect(leader.endpoint(), ONCE.withToken(token))) {
            readForSomeRounds(secret, leader);
        }
        assertThat(front.node().questions.availablePermits()).isZero();
    }

    @Test
    void readThatANodeRefuses_isAnsweredByTheLeader() {
        for (var refusal : List.of(Faults.noLeader("no"), Faults.denied(), Faults.overloaded())) {
            front.order(new Fault.Refuse(refusal));
            readUntilAtTheFront(() -> read(client));
            front.order(new Fault.Refuse(refusal));
            readUntilAtTheFront(() -> assertThat(client.async().get("a").join()).isPresent());
            front.order(new Fault.Refuse(refusal));
            readUntilAtTheFront(() -> assertThat(keys()).isEqualTo(1));
        }
    }

    @Test
    void readAtANodeThatLags_isAnsweredByTheLeader() {
        LongboatClient bounded = client.reading(Freshness.atLeast(1));
        front.order(new Fault.Hang());
        readUntilAtTheFront(() -> read(bounded));
        assertThat(front.freshness()).isEqualTo("revision=1");
    }

    @Test
    @Tag("ci")
    void nodeThatDies_failsNoRead() {
        readUntilAtTheFront(() -> read(client));
        front.stop();
        readForSomeRounds(client, leader);
    }

    @Test
    void nodeThatIsTwiceAsFar_getsAQuarterAsManyReads() {
        NodeLoad near = new NodeLoad();
        NodeLoad far = new NodeLoad();
        for (int i = 0; i < 100; i++) {
            near.took(200_000);
            far.took(400_000);
        }
        SplittableRandom random = new SplittableRandom(1);
        long atFar = IntStream.range(0, 10_000)
                .mapToObj(_ -> ReadBalancer.draw(List.of(near, far), NodeLoad::weight, random::nextDouble))
                .filter(Optional.of(far)::equals)
                .count();
        assertThat(atFar).isBetween(1800L, 2200L);
        assertThat(ReadBalancer.draw(List.of(near), _ -> 0, random::nextDouble)).isEmpty();
    }

    @Test
    @Tag("ci")
    void nodeWithASlowDisk_getsNoReads() {
        readUntilAtTheFront(() -> read(client));
        front.node().slowDown();
        readForSomeRounds(client, front);

        int before = front.reads();
        readForSomeRounds(client, front);
        assertThat(front.reads()).isEqualTo(before);
    }
}
