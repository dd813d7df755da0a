package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Combines each damage of the leader with each state of a follower, with and without the third
/// node, while a write is under way (RA9). The faults last until the write has its answer.
@Tag("ci")
final class FaultMatrixTest {
    private static final Duration ANSWER_TIME_MAX = Duration.ofSeconds(15);
    private static final int KEYS = Damage.KEYS + 12;

    /// The number of the value that is written.
    private static final int OPEN = KEYS;

    private final Damage damage = Damage.withOldValues();
    private final Trio trio = damage.trio();
    private final NodeId leader = trio.leader();
    private final NodeId follower = trio.followers().getFirst();
    private final NodeId third = trio.followers().getLast();

    enum LeaderDamage {
        NONE,
        OPEN_ENTRY,
        OPEN_LARGE_VALUE,
        APPLIED_ENTRY,
        TABLE,
        MISSING_TABLE,
        DIFFERS
    }

    /// All but the first need a snapshot, for which the full one has no room.
    enum FollowerState {
        CURRENT,
        BEHIND,
        FULL,
        SET_BACK,
        STAND_IN
    }

    /// Why two connected nodes may refuse writes, in the words of cluster.md.
    enum Limit {
        NO_SPACE("has no space for the entry, or for the snapshot that it needs"),
        UNSOUND_LEADER("needs a snapshot, and the leader has a damaged table or differs"),
        ONLY_COPY("The only copy of a large value is damaged before it is committed");

        private final String words;

        Limit(String words) {
            this.words = words;
        }
    }

    record Case(LeaderDamage leader, FollowerState follower, boolean isThirdAway) {
        /// Empty if the write must be served.
        Optional<Limit> limit() {
            if (leader == LeaderDamage.OPEN_LARGE_VALUE) {
                boolean canTakeOver = follower == FollowerState.CURRENT
                        || follower == FollowerState.BEHIND
                        || follower == FollowerState.FULL;
                return Optional.of(Limit.ONLY_COPY).filter(_ -> isThirdAway || !canTakeOver);
            }
            if (!isThirdAway || follower == FollowerState.CURRENT) {
                return Optional.empty();
            }
            if (follower == FollowerState.FULL) {
                return Optional.of(Limit.NO_SPACE);
            }
            return switch (leader) {
                case NONE, OPEN_ENTRY, OPEN_LARGE_VALUE, APPLIED_ENTRY -> Optional.empty();
                case TABLE, MISSING_TABLE, DIFFERS -> Optional.of(Limit.UNSOUND_LEADER);
            };
        }
    }

    FaultMatrixTest() throws IOException {}

    @AfterEach
    void close() {
        damage.close();
    }

    static List<Case> served() {
        return cases(true);
    }

    static List<Case> refused() {
        return cases(false);
    }

    /// Returns all such cases in a long run, and otherwise every third.
    private static List<Case> cases(boolean areServed) {
        List<Case> cases = new ArrayList<>();
        for (LeaderDamage leader : LeaderDamage.values()) {
            for (FollowerState follower : FollowerState.values()) {
                cases.add(new Case(leader, follower, true));
                cases.add(new Case(leader, follower, false));
            }
        }
        cases.removeIf(each -> each.limit().isEmpty() != areServed);
        return IntStream.range(0, cases.size())
                .filter(i -> i % Effort.of(3, 1) == 0)
                .mapToObj(cases::get)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("served")
    void write_whoseMajorityCanCatchUp_isServed(Case faults) throws IOException {
        CompletableFuture<Commit> write = writeDuring(faults);

        assertThat(write).isDone();
        if (faults.leader() == LeaderDamage.OPEN_LARGE_VALUE) { // Another leader takes it back.
            trio.runUntil(() -> trio.leads(follower) || trio.leads(third));
            assertThat(write).isCompletedExceptionally();
            assertThat(trio.text(trio.leader(), "new")).isEmpty();
        } else {
            assertThat(write).isCompleted();
            NodeId confirmer = faults.isThirdAway() ? follower : third;
            assertThat(trio.text(confirmer, "new")).contains(Damage.mark(OPEN));
        }
        trio.store(trio.leader()).put("next", "value");
    }

    @ParameterizedTest
    @MethodSource("refused")
    void write_thatNoMajorityCanTake_isUnknownInTime_andTheLeaderServesReads(Case faults) throws IOException {
        CompletableFuture<Commit> write = writeDuring(faults);
        CompletableFuture<Commit> next = trio.putAsync(leader, "next", "value");
        trio.stepWithoutTime(1);

        StuckWriteTest.assertFailed(write, true);
        StuckWriteTest.assertFailed(next, false);
        assertThat(trio.leads(leader)).isTrue();
        if (faults.leader() != LeaderDamage.DIFFERS) {
            assertThat(damage.get(leader, KEYS - 2)).isEqualTo(Damage.value(KEYS - 2));
        }
        assertThat(Files.readString(Path.of("../../docs/cluster.md")))
                .contains(faults.limit().orElseThrow().words);
    }

    static Stream<Case> hidden() {
        return Stream.of(FollowerState.CURRENT, FollowerState.BEHIND)
                .flatMap(state -> Stream.of(LeaderDamage.values()).map(kind -> new Case(kind, state, true)))
                .filter(each -> each.limit().isPresent());
    }

    @ParameterizedTest
    @MethodSource("hidden")
    void twoSoundNodes_serve_althoughTheLeaderHoldsOneAndCannotReachTheOther(Case faults) throws IOException {
        StuckWriteTest.assertFailed(writeDuring(faults), true);
        trio.cutOnly();
        trio.lose(envelope -> Set.of(leader, third).equals(Set.of(envelope.from(), envelope.to())));

        trio.pass(ANSWER_TIME_MAX);

        trio.store(follower).put("next", "value");
        assertThat(trio.text(third, "next")).contains("value");
    }

    /// Returns a write at the leader when its time for an answer is over.
    private CompletableFuture<Commit> writeDuring(Case faults) throws IOException {
        prepareFollower(faults.follower());
        trio.cutOnly(follower, third);
        String padding = faults.leader() == LeaderDamage.OPEN_LARGE_VALUE ? "x".repeat(10_000) : "";
        CompletableFuture<Commit> write = trio.putAsync(leader, "new", Damage.mark(OPEN) + padding);
        trio.pass(Duration.ofMillis(50));
        damageLeader(faults.leader());
        if (faults.isThirdAway()) {
            trio.cutOnly(third);
        } else {
            trio.cutOnly();
        }
        trio.pass(ANSWER_TIME_MAX);
        return write;
    }

    private void prepareFollower(FollowerState state) throws IOException {
        SimDisk disk = trio.disk(follower);
        SimDisk old = disk.crash(CrashChoice.dropAll());
        if (state == FollowerState.BEHIND || state == FollowerState.FULL) {
            trio.cutOnly(follower);
        }
        trio.pass(Duration.ofSeconds(6));
        IntStream.range(Damage.KEYS, KEYS).forEach(damage::put);
        trio.pass(Duration.ofSeconds(1));
        switch (state) {
            case CURRENT, BEHIND -> {}
            case FULL -> Damage.leaveFree(disk, 64 << 10);
            case SET_BACK -> trio.restore(follower, old);
            case STAND_IN -> {
                damage.files(follower, "IDENTITY").forEach(disk.atRest()::remove);
                trio.restart(follower);
            }
        }
    }

    private void damageLeader(LeaderDamage kind) {
        switch (kind) {
            case NONE -> {}
            case OPEN_ENTRY, OPEN_LARGE_VALUE -> damage.ofValue(leader, OPEN);
            case APPLIED_ENTRY -> damage.ofValue(leader, KEYS - 1);
            case TABLE -> damage.ofTable(leader);
            case MISSING_TABLE ->
                trio.disk(leader).atRest().remove(damage.files(leader, ".tbl").getFirst());
            case DIFFERS -> trio.node(leader).noteDiffers(true);
        }
    }
}
