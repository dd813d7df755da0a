package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two sound nodes that reach each other serve, although a leader that is of no use holds on to one
/// of them (RA9).
@Tag("ci")
final class StallElectionTest {
    private static final int KEYS = Damage.KEYS + 12;

    private final Damage damage = Damage.withOldValues();
    private final Trio trio = damage.trio();
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    StallElectionTest() throws IOException {}

    @AfterEach
    void close() {
        damage.close();
    }

    /// A leader that restarts is elected again at once, and so never waits long enough to give up.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderThatCannotLendASnapshot_isReplacedByAVoterThatItCannotReach(boolean keepsCrashing) throws IOException {
        leaveBehind(one);
        separate(leader, other);
        trio.node(leader).noteDiffers(true);

        for (int seconds = 0; seconds < 18; seconds += 3) {
            if (keepsCrashing) {
                trio.restart(leader);
                trio.node(leader).noteDiffers(true);
            }
            trio.pass(Duration.ofSeconds(3));
        }

        assertThat(trio.leader()).isIn(one, other);
        trio.store(one).put("new", "value");
        assertThat(damage.get(one, KEYS - 1)).isEqualTo(Damage.value(KEYS - 1));
    }

    @Test
    void voterThatHasMissedTheLeadersElection_stillReplacesIt() throws IOException {
        leaveBehind(one);
        separate(leader, other);
        long term = trio.node(other).status().term();
        trio.restart(leader);
        trio.node(leader).noteDiffers(true);
        trio.runUntil(() -> trio.node(one).status().term() > term);

        trio.pass(Duration.ofSeconds(20));

        assertThat(trio.leader()).isIn(one, other);
        trio.store(one).put("new", "value");
    }

    @Test
    void fullLeader_isReplacedByItsFollower_withTheVoteOfANodeThatItCannotReach() {
        separate(leader, other);
        Damage.leaveFree(trio.disk(leader), 4 << 10);
        var _ = trio.putAsync(leader, "refused", "x".repeat(3000));

        trio.pass(Duration.ofSeconds(18));

        assertThat(trio.leads(one)).isTrue();
        trio.store(other).put("new", "value");
    }

    /// The leader cannot hand over, because only its successor could bring the third node back.
    @Test
    void fullLeaderThatCannotLendASnapshot_isReplacedByTheVoterThatCan() {
        leaveBehind(one);
        trio.lose(envelope -> envelope.from().equals(leader) && envelope.message() instanceof Message.SnapshotReply);
        trio.cutOnly();
        Damage.leaveFree(trio.disk(leader), 4 << 10);
        var _ = trio.putAsync(leader, "refused", "x".repeat(3000));

        trio.pass(Duration.ofSeconds(25));

        assertThat(trio.leader()).isIn(one, other);
        trio.store(one).put("new", "value");
    }

    /// The third node asks for votes, but would never learn of one.
    @Test
    void leaderThatNobodyCanReplace_goesOnToServeReads() {
        leaveBehind(one);
        trio.cutOnly();
        trio.lose(envelope -> envelope.to().equals(other));
        damage.ofTable(leader);
        trio.store(leader).core().scrub().start();
        long term = trio.node(leader).status().term();
        CompletableFuture<?> write = trio.putAsync(leader, "new", "value");

        trio.pass(Duration.ofSeconds(40));

        StuckWriteTest.assertFailed(write, true);
        assertThat(trio.node(leader).status().term()).isEqualTo(term);
        assertThat(damage.get(leader, KEYS - 1)).isEqualTo(Damage.value(KEYS - 1));
    }

    @Test
    void soundLeader_stays_althoughItCannotReachAVoter() {
        separate(leader, other);
        long term = trio.node(leader).status().term();

        trio.pass(Duration.ofSeconds(20));
        damage.put(Damage.KEYS);
        trio.pass(Duration.ofSeconds(20));

        assertThat(trio.leads(leader)).isTrue();
        assertThat(trio.node(leader).status().term()).isEqualTo(term);
    }

    /// Cuts a node off until it needs a snapshot.
    private void leaveBehind(NodeId node) {
        trio.cutOnly(node);
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, KEYS).forEach(damage::put);
    }

    /// Breaks only the link between two nodes.
    private void separate(NodeId first, NodeId second) {
        trio.cutOnly();
        trio.lose(envelope -> Set.of(first, second).equals(Set.of(envelope.from(), envelope.to())));
    }
}
