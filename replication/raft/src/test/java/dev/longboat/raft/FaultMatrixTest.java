package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Combines each damage of the leader with each state of a follower, with and without the third
/// node, while a write is under way (RA9). The faults last until the write has its answer.
///
/// Two kinds of cases without the third node are not covered: a full follower, and a damaged open
/// entry while the follower needs a snapshot.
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

    enum Expected {
        SERVED,
        ANSWERED,
        NOT_COVERED
    }

    record Case(LeaderDamage leader, FollowerState follower, boolean isThirdAway) {
        Expected expected() {
            if (!isThirdAway || follower == FollowerState.CURRENT) {
                return Expected.SERVED;
            }
            if (follower == FollowerState.FULL) {
                return Expected.NOT_COVERED;
            }
            return switch (leader) {
                case NONE, APPLIED_ENTRY -> Expected.SERVED;
                case TABLE, MISSING_TABLE, DIFFERS -> Expected.ANSWERED;
                case OPEN_ENTRY -> Expected.NOT_COVERED;
            };
        }
    }

    FaultMatrixTest() throws IOException {}

    @AfterEach
    void close() {
        damage.close();
    }

    static List<Case> served() {
        return cases(Expected.SERVED);
    }

    static List<Case> answered() {
        return cases(Expected.ANSWERED);
    }

    /// Returns all such cases in a long run, and otherwise every fourth.
    private static List<Case> cases(Expected expected) {
        List<Case> cases = new ArrayList<>();
        for (LeaderDamage leader : LeaderDamage.values()) {
            for (FollowerState follower : FollowerState.values()) {
                cases.add(new Case(leader, follower, true));
                cases.add(new Case(leader, follower, false));
            }
        }
        cases.removeIf(each -> each.expected() != expected);
        return IntStream.range(0, cases.size())
                .filter(i -> i % Effort.of(4, 1) == 0)
                .mapToObj(cases::get)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("served")
    void write_whoseMajorityCanCatchUp_isServed(Case faults) throws IOException {
        CompletableFuture<Commit> write = writeDuring(faults);

        assertThat(write).isCompleted();
        trio.store(trio.leader()).put("next", "value");
        assertThat(trio.text(trio.leader(), "new")).contains(Damage.mark(OPEN));
    }

    @ParameterizedTest
    @MethodSource("answered")
    void write_thatNeedsTheSnapshotOfAnUnsoundLeader_hasAnUnknownOutcomeInTime(Case faults) throws IOException {
        CompletableFuture<Commit> write = writeDuring(faults);

        assertThat(write).isCompletedExceptionally();
        assertThat(write.exceptionNow())
                .isInstanceOfSatisfying(
                        NotLeadingException.class,
                        failure -> assertThat(failure.perhapsDone()).isTrue());
    }

    /// Returns a write at the leader when its time for an answer is over.
    private CompletableFuture<Commit> writeDuring(Case faults) throws IOException {
        prepareFollower(faults.follower());
        trio.cutOnly(follower, third);
        CompletableFuture<Commit> write = trio.putAsync(leader, "new", Damage.mark(OPEN));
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
            case FULL -> {
                long ampleBytes = 1 << 30;
                disk.capacityBytes(ampleBytes);
                disk.capacityBytes(ampleBytes - disk.usableBytes() + (64 << 10));
            }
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
            case OPEN_ENTRY -> damage.ofValue(leader, OPEN);
            case APPLIED_ENTRY -> damage.ofValue(leader, KEYS - 1);
            case TABLE -> damage.ofTable(leader);
            case MISSING_TABLE ->
                trio.disk(leader).atRest().remove(damage.files(leader, ".tbl").getFirst());
            case DIFFERS -> trio.node(leader).noteDiffers(true);
        }
    }
}
