package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.WriteId;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.raft.internal.DamageReport;
import dev.longboat.testkit.AtRest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A write that makes no progress gets a true answer in time, and one that does is awaited (RA9).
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

    @Test
    void write_atALeaderWithADamagedTable_isServedAsTheLastResort_ifTheThirdVoterDiffers() {
        leaveBehind(one);
        trio.node(other).noteDiffers(true);
        damage.ofTable(leader);
        trio.cutOnly();
        trio.pass(Duration.ofSeconds(2));
        trio.lose(envelope -> envelope.from().equals(other) && !(envelope.message() instanceof Message.Repair));

        trio.store(leader).put("new", "value");

        damage.await(one, DamageReport.State.NO_SOUND_STORE);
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

        CompletableFuture<Commit> write = trio.putAsync(leader, "new", "value");
        trio.pass(ANSWER_TIME_MAX);

        assertThat(write).isDone();
        trio.runUntil(() -> trio.leads(fourth));
        assertThat(trio.text(fourth, "new")).contains("value");
    }

    /// A voter with a large entry leaves the election to those without it, but they are too few.
    @Test
    void largeValue_thatTheLeaderCannotRead_isCommittedByTheVoterThatHasIt() throws IOException {
        NodeId fourth = trio.addLearner(false);
        trio.pass(Duration.ofSeconds(2));
        trio.await(trio.node(leader).reform(new Reform.Promote(fourth)));
        trio.cutOnly(one, other);
        var _ = trio.putAsync(leader, "new", Damage.value(100));
        trio.pass(Duration.ofMillis(500));
        damage.ofValue(leader, 100);
        trio.cutOnly();

        trio.pass(Duration.ofSeconds(20));

        assertThat(trio.leads(fourth)).isTrue();
        assertThat(trio.text(one, "new")).contains(Damage.value(100));
    }

    @Test
    void largeWrite_isAnswered_whenAnErrorEndsItsNodeWhileItIsRead() {
        List<Envelope> held = new ArrayList<>();
        trio.lose(envelope -> envelope.message() instanceof Message.SessionOpened && held.add(envelope));
        CompletableFuture<Commit> write = trio.putAsync(one, "new", Damage.value(100));
        trio.runUntil(() -> !held.isEmpty());
        trio.cutOnly(one);
        trio.stepWithoutTime(2);

        trio.deliver(held.getFirst());
        trio.disk(one).cutPower();
        assertThatThrownBy(() -> trio.stepWithoutTime(1)).hasMessageContaining("has ended");

        assertThat(write).isCompletedExceptionally();
    }

    @Test
    void writesAtAFollower_areToldWhy_andOnlyTheUnknownOneHappens() {
        loseEntries();
        CompletableFuture<Commit> first = trio.putAsync(one, "first", "value");
        trio.pass(Duration.ofSeconds(1));
        CompletableFuture<Commit> queued = trio.putAsync(one, "queued", "value");
        trio.pass(ANSWER_TIME_MAX.minusSeconds(1));
        CompletableFuture<Commit> late = trio.putAsync(one, "late", "value");
        trio.pass(Duration.ofMillis(100));

        assertFailed(first, true);
        assertFailed(queued, false);
        assertFailed(late, false);
        assertThat(late.exceptionNow()).hasMessageContaining(other + " does not answer");
        assertThat(trio.text(one, "first")).isEmpty();

        trio.cutOnly();
        trio.pass(Duration.ofSeconds(3));
        trio.store(other).put("next", "value");
        assertThat(trio.text(other, "first")).contains("value");
        assertThat(trio.text(other, "queued")).isEmpty();
        assertThat(trio.text(other, "late")).isEmpty();
    }

    /// Its client would repeat a write that is called void (RA19).
    @Test
    void writeWithAnId_isNotCalledVoid_whileItMayStillCommit() {
        Store store = trio.store(leader);
        WriteId id = new WriteId(
                1, 1, trio.node(leader).status().term(), store.put("known", "").revision());
        Transaction put = Transaction.of(new Operation.Put(Key.of("new"), NewValue.of(new byte[1])));
        loseEntries();
        CompletableFuture<?> write = id.commit(store.core(), put, new Caller());
        trio.pass(ANSWER_TIME_MAX);
        CompletableFuture<?> meanwhile = id.resolve(store.core(), put);
        trio.await(meanwhile);

        assertFailed(write, true);
        assertThat(meanwhile).isCompletedExceptionally();

        trio.cutOnly();
        trio.pass(Duration.ofSeconds(3));
        CompletableFuture<Optional<Commit>> afterwards = id.resolve(store.core(), put);
        trio.await(afterwards);
        assertThat(afterwards.join()).isPresent();
    }

    @Test
    void changeOfTheMembers_isAnswered_andWritesGoOnAfterIt() {
        loseEntries();
        NodeId added = new NodeId(4);
        trio.cutOnly(other, added);
        CompletableFuture<Reform.Outcome> reform = trio.node(leader).reform(new Reform.Add(added));
        CompletableFuture<Commit> queued = trio.putAsync(leader, "queued", "value");
        trio.pass(ANSWER_TIME_MAX);

        assertThat(reform).isCompletedWithValue(new Reform.Outcome.Unknown());
        assertFailed(queued, false);

        trio.cutOnly(added);
        trio.pass(Duration.ofSeconds(3));
        assertThat(trio.store(leader).put("next", "value").revision()).isPositive();
    }

    @Test
    void leaderThatIsElectedAgain_andCannotCommit_saysWhy() throws IOException {
        loseEntries();
        trio.await(trio.putAsync(leader, "new", "value"));
        trio.restart(leader);
        trio.pass(ANSWER_TIME_MAX);

        assertThat(trio.node(leader).writeRefusal().orElseThrow()).contains(other + " does not answer");

        trio.cutOnly();
        trio.runUntil(() -> trio.leads(leader));
        assertThat(trio.node(leader).writeRefusal()).isEmpty();
    }

    @Test
    void stalledLeader_stays_whenTheThirdNodeReturnsAndTakesTheEntry() {
        leaveBehind(one);
        Damage.leaveFree(trio.disk(one), 100 << 10);
        trio.pass(Duration.ofSeconds(1));
        trio.cutOnly(other);
        trio.await(trio.putAsync(leader, "new", "x".repeat(10_000)));
        long term = trio.node(leader).status().term();
        assertThat(trio.node(leader).writeRefusal()).isPresent();

        trio.cutOnly();
        trio.pass(ANSWER_TIME_MAX);

        assertThat(trio.node(leader).status().term()).isEqualTo(term);
        assertThat(trio.node(leader).writeRefusal()).isEmpty();
        assertThat(trio.text(other, "new")).isPresent();
    }

    /// The damage is in the entry of a large value, or in the chunk of a revert.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void openEntryWithParts_whoseFramesAreDamaged_arrivesWholeInASnapshot(boolean isRevert) {
        leaveBehind(one);
        String key = Damage.mark(100);
        long before = trio.store(leader).put(key, Damage.value(5)).revision();
        trio.store(leader).delete(key);
        trio.pass(Duration.ofSeconds(1));
        boolean[] isDamaged = {false};
        trio.cutOnly(other);
        trio.lose(envelope -> {
            if (envelope.message() instanceof Message.SnapshotRequest && !isDamaged[0]) {
                isDamaged[0] = true;
                AtRest disk = trio.disk(leader).atRest();
                String newest = damage.files(leader, ".seg").getLast();
                disk.flipBit(newest, 8L * new String(disk.bytes(newest), StandardCharsets.ISO_8859_1).lastIndexOf(key));
            }
            return false;
        });

        if (isRevert) {
            trio.store(leader).revert(KeyRange.prefix(key), before);
        } else {
            trio.store(leader).put(key, Damage.value(5));
        }

        assertThat(isDamaged).containsExactly(true);
        assertThat(trio.text(one, key)).contains(Damage.value(5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void write_behindASlowTransfer_isAwaited_alsoIfThatBeginsAgain(boolean isSnapshot) throws IOException {
        if (isSnapshot) {
            leaveBehind(one);
        }
        trio.cutOnly(other);
        long begunMillis = trio.millis();
        long[] dueMillis = {0};
        trio.lose(envelope -> {
            if (!(envelope.message() instanceof Message.SnapshotReply
                    || envelope.message() instanceof Message.PartReply)) {
                return false;
            }
            boolean isEarly = trio.millis() < dueMillis[0];
            dueMillis[0] = isEarly || trio.millis() > begunMillis + 32_000 ? dueMillis[0] : trio.millis() + 1000;
            return isEarly;
        });

        CompletableFuture<Commit> write = trio.putAsync(leader, "new", "x".repeat(isSnapshot ? 1 : 100_000));
        trio.pass(Duration.ofSeconds(14));
        trio.restart(one);
        trio.await(write);

        assertThat(write).isCompleted();
        assertThat(trio.millis() - begunMillis).isGreaterThan(ANSWER_TIME_MAX.toMillis());
    }

    @Test
    void write_behindASnapshotThatAlwaysBreaksOff_isAnswered() {
        leaveBehind(one);
        trio.cutOnly(other);
        trio.lose(envelope -> envelope.message() instanceof Message.SnapshotReply reply
                && reply.wanted().file() == 4);

        CompletableFuture<Commit> write = trio.putAsync(leader, "new", "value");
        trio.pass(ANSWER_TIME_MAX);

        assertFailed(write, true);
    }

    static void assertFailed(CompletableFuture<?> write, boolean isPerhapsDone) {
        assertThat(write).isCompletedExceptionally();
        assertThat(write.exceptionNow())
                .hasMessageContaining("no majority takes the newest write")
                .isInstanceOfSatisfying(
                        NotLeadingException.class,
                        failure -> assertThat(failure.perhapsDone()).isEqualTo(isPerhapsDone));
    }

    /// Cuts one follower off. The other one answers, but takes nothing, for no known reason.
    private void loseEntries() {
        trio.pass(Duration.ofSeconds(1));
        trio.cutOnly(other);
        trio.lose(envelope -> {
            if (envelope.to().equals(one) && envelope.message() instanceof Message.AppendEntries append) {
                trio.deliver(new Envelope(
                        envelope.cluster(), envelope.from(), one, append.with(append.previous(), List.of())));
                return true;
            }
            return false;
        });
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
