package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A write is answered in time, although its majority needs a snapshot that the leader cannot give
/// (RA9). The tests leave open which answer it gets, and who leads afterwards.
@Tag("ci")
final class StuckWriteTest {
    private static final Duration ANSWER_TIME_MAX = Duration.ofSeconds(15);
    private static final int KEYS = Damage.KEYS + 12;

    private final Damage damage = Damage.withOldValues();
    private final Trio trio = damage.trio();
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    StuckWriteTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    /// @param idleMillis after the longer time, the leader no longer awaits the sound voter
    @ParameterizedTest
    @ValueSource(longs = {0, UnsoundNodes.AWAITED_MILLIS + 10_000})
    void write_atALeaderThatHasLostATable_isAnswered(long idleMillis) {
        leaveBehind(one);
        trio.disk(leader).atRest().remove(damage.files(leader, ".tbl").getFirst());
        trio.cutOnly(other);
        for (long millis = 0; millis < idleMillis; millis += 10_000) {
            trio.pass(Duration.ofSeconds(10));
        }

        assertWriteGetsATrueAnswerInTime();
    }

    @Test
    void write_atALeaderWithADamagedTable_isAnswered_whileTheSoundVoterIsAway() {
        leaveBehind(one);
        damage.ofTable(leader);
        trio.cutOnly(other);

        assertWriteGetsATrueAnswerInTime();
    }

    /// The fourth voter could take over, but it and the leader are no majority.
    @Test
    void write_atALeaderWithADamagedTable_isAnswered_whileAHandOverWaitsBehindIt() throws IOException {
        NodeId fourth = trio.addLearner(false);
        trio.pass(Duration.ofSeconds(2));
        trio.await(trio.node(leader).reform(new Reform.Promote(fourth)));
        assertThat(trio.node(leader).status().members().voters()).hasSize(4);
        leaveBehind(one);
        damage.ofTable(leader);
        trio.cutOnly(other);

        assertWriteGetsATrueAnswerInTime();
    }

    /// Cuts a node off until it needs a snapshot.
    private void leaveBehind(NodeId node) {
        trio.cutOnly(node);
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, KEYS).forEach(damage::put);
    }

    /// Writes at the leader. Then connects all nodes, and compares the answer with their data.
    private void assertWriteGetsATrueAnswerInTime() {
        CompletableFuture<Commit> write = trio.putAsync(leader, "new", "value");
        trio.pass(ANSWER_TIME_MAX);
        assertThat(write).isDone();

        trio.cutOnly();
        trio.pass(Duration.ofSeconds(30));
        damage.assertHeals(KEYS);
        if (write.isCompletedExceptionally()) {
            assertThat(write.exceptionNow()).isInstanceOfSatisfying(NotLeadingException.class, failure -> {
                if (!failure.perhapsDone()) {
                    assertThat(trio.text(one, "new")).isEmpty();
                }
            });
        } else {
            assertThat(trio.text(one, "new")).contains("value");
        }
    }
}
