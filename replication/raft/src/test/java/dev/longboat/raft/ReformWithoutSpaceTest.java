package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that no change of the members or the leader counts on a node without room for entries.
@Tag("ci")
final class ReformWithoutSpaceTest {
    private static final NodeOptions OPTIONS = NodeOptions.of(StoreOptions.tiny().toBuilder()
            .zeroAheadBytes(0)
            .ballastBytes(256 << 10)
            .build());
    private static final NodeOptions LARGE_BALLAST =
            NodeOptions.of(OPTIONS.store().toBuilder().ballastBytes(4 << 20).build());
    private static final long PLENTY = 1 << 30;

    /// A node that has been offered nothing since its disk was filled lacks no entry.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removalOfAHealthyVoter_isRefused_untilThereIsRoom(boolean lacksAnEntry) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            Reform removal = new Reform.Remove(trio.followers().getLast());
            fill(trio, full);
            if (lacksAnEntry) {
                trio.store(trio.leader()).put("key", "value");
            }

            assertThat(ask(trio, removal)).isInstanceOf(Reform.Outcome.Refused.class);

            trio.disk(full).capacityBytes(PLENTY);
            trio.pass(Duration.ofSeconds(4));
            assertThat(ask(trio, removal)).isInstanceOf(Reform.Outcome.Done.class);
        }
    }

    @Test
    void removal_isRefusedAtOnce_whileAWriteWaitsForRoom() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            List<NodeId> others = trio.followers();
            leaveFree(trio.disk(others.getFirst()), 0);
            fill(trio, others.getLast());
            leaveFree(trio.disk(others.getFirst()), 0);
            var _ = trio.store(trio.leader()).putAsync(Key.of("key"), Values.of("1x100"));
            trio.pass(Duration.ofSeconds(1));

            assertThat(ask(trio, new Reform.Remove(others.getFirst()))).isInstanceOf(Reform.Outcome.Refused.class);
        }
    }

    @Test
    void removalThatIsAskedForTwice_isNotToldAsPast_whileTheFirstMayFail() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            Reform removal = new Reform.Remove(trio.followers().getFirst());
            trio.pass(Duration.ofSeconds(2));
            trio.cutOnly(leader);
            var _ = trio.node(leader).reform(removal);

            assertThat(ask(trio, removal)).isNotEqualTo(new Reform.Outcome.Refused(removal.node() + " is no member"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void plannedEnd_leavesTheLeadToANodeThatTakesPuts(int placeOfFull) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            List<NodeId> others = trio.followers();
            leaveFree(trio.disk(others.get(placeOfFull)), 0);
            trio.store(leader).put("key", "value");
            trio.pass(Duration.ofSeconds(1));

            trio.await(trio.node(leader).retire());

            assertThat(trio.leader()).isEqualTo(others.get(1 - placeOfFull));
        }
    }

    @Test
    void promotion_isRefused() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId learner = trio.addLearner(false);
            fill(trio, learner);

            assertThat(ask(trio, new Reform.Promote(learner)))
                    .isEqualTo(new Reform.Outcome.Refused(
                            learner + " has no room on its disk, or is fetching a snapshot"));
        }
    }

    @Test
    void handOver_isRefused() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            fill(trio, full);

            assertThat(ask(trio, new Reform.HandOver(full))).isInstanceOf(Reform.Outcome.Refused.class);
            assertThat(trio.node(full).status().room()).isEqualTo(NodeStatus.Room.NOT_FOR_ENTRIES);
        }
    }

    @Test
    void leaderWithoutRoom_removesNobody_andKeepsALeadThatItCouldNotFollow() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            List<NodeId> others = trio.followers();
            fill(trio, trio.leader());
            assertThat(ask(trio, new Reform.Remove(others.getFirst()))).isInstanceOf(Reform.Outcome.Refused.class);

            trio.cutOnly(others.getFirst());
            trio.pass(Duration.ofSeconds(2));

            assertThat(ask(trio, new Reform.HandOver(others.getLast()))).isInstanceOf(Reform.Outcome.Refused.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void election_endsNoNodeWithoutRoomForItsVote(boolean hasLed) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = hasLed ? trio.leader() : trio.followers().getFirst();
            NodeId next = trio.followers().getLast();
            fill(trio, full);

            var _ = ask(trio, new Reform.HandOver(next));
            trio.runUntil(() -> trio.leads(next));
            trio.pass(Duration.ofSeconds(10));
            trio.store(next).put("key", "value");

            trio.disk(full).capacityBytes(PLENTY);
            trio.catchUp(full, next);
        }
    }

    @Test
    void removal_justAfterAHandOver_waitsForASlowVoter() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId first = trio.leader();
            List<NodeId> others = trio.followers();
            trio.lose(envelope -> envelope.from().equals(others.getLast()));
            var _ = ask(trio, new Reform.HandOver(others.getFirst()));
            trio.runUntil(() -> trio.leads(others.getFirst()));

            CompletableFuture<Reform.Outcome> outcome =
                    trio.node(others.getFirst()).reform(new Reform.Remove(first));
            trio.pass(Duration.ofMillis(100));
            trio.lose(_ -> false);
            trio.await(outcome);

            assertThat(outcome.join()).isInstanceOf(Reform.Outcome.Done.class);
        }
    }

    /// The ballast is large, so the leader has too little room for entries in all these cases.
    @ParameterizedTest
    @ValueSource(ints = {64, 68, 100})
    void leaderWithRoomOnlyForNotes_replacesAVoterThatIsGone(int freeKib) throws IOException {
        try (Trio trio = new Trio(LARGE_BALLAST)) {
            NodeId gone = loseAVoter(trio, freeKib);

            assertThat(ask(trio, new Reform.Remove(gone))).isInstanceOf(Reform.Outcome.Done.class);
            assertThat(ask(trio, new Reform.Promote(trio.addLearner(false)))).isInstanceOf(Reform.Outcome.Done.class);
        }
    }

    @Test
    void leaderWithRoomForOneNote_beginsNoReplacement() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId gone = loseAVoter(trio, 34);

            assertThat(ask(trio, new Reform.Remove(gone)))
                    .isEqualTo(new Reform.Outcome.Refused(trio.leader() + " has no room on its disk"));
        }
    }

    /// Leaves the leader this much room, and cuts off a follower, which is returned.
    private static NodeId loseAVoter(Trio trio, int freeKib) throws IOException {
        NodeId gone = trio.followers().getFirst();
        fill(trio, trio.leader());
        leaveFree(trio.disk(trio.leader()), freeKib << 10);
        trio.cutOnly(gone);
        trio.pass(Duration.ofSeconds(2));
        return gone;
    }

    @Test
    void removal_waitsForANodeThatFetchesALargeValue() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            trio.lose(partsOf(trio.followers().getFirst()));
            trio.store(trio.leader()).put(Key.of("large"), Values.of("1x20000"));

            CompletableFuture<Reform.Outcome> outcome = trio.node(trio.leader())
                    .reform(new Reform.Remove(trio.followers().getLast()));
            trio.pass(Duration.ofMillis(50));
            trio.lose(_ -> false);
            trio.await(outcome);

            assertThat(outcome.join()).isInstanceOf(Reform.Outcome.Done.class);
        }
    }

    /// The leader could not follow, so its successor needs the slow node.
    @Test
    void plannedEndOfAFullLeader_waitsForANodeThatFetchesALargeValue() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            List<NodeId> others = trio.followers();
            trio.lose(partsOf(others.getFirst()));
            trio.store(leader).put(Key.of("large"), Values.of("1x20000"));
            fill(trio, leader);

            CompletableFuture<Void> retired = trio.node(leader).retire();
            trio.pass(Duration.ofMillis(50));
            trio.lose(_ -> false);
            trio.await(retired);

            assertThat(others).anyMatch(trio::leads);
        }
    }

    @Test
    void nodeThatRestartsOnAFullDisk_saysSo_althoughNobodyLeads() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            fill(trio, full);
            trio.cutOnly(full);
            leaveFree(trio.disk(full), 48 << 10);

            trio.restart(full);
            trio.pass(Duration.ofSeconds(1));

            assertThat(trio.node(full).status().room()).isEqualTo(NodeStatus.Room.NOT_FOR_ENTRIES);
        }
    }

    /// A steward asks again and again.
    @Test
    void reformThatHasWaitedInVain_doesNotHoldUpWritesAgainAtOnce() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            Reform removal = new Reform.Remove(trio.followers().getLast());
            trio.lose(partsOf(trio.followers().getFirst()));
            trio.store(trio.leader()).put(Key.of("large"), Values.of("1x20000"));
            assertThat(ask(trio, removal)).isInstanceOf(Reform.Outcome.Refused.class);

            CompletableFuture<Reform.Outcome> again = trio.node(trio.leader()).reform(removal);
            trio.stepWithoutTime(1);

            assertThat(again).isDone();
        }
    }

    private static Predicate<Envelope> partsOf(NodeId node) {
        return envelope -> envelope.from().equals(node) && envelope.message() instanceof Message.PartRequest;
    }

    @Test
    void nodeThatRestartsWithAStuckValue_leavesTheElectionToThoseThatLackIt() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            for (int i = 0; i < 2; i++) {
                var _ = ask(trio, new Reform.Promote(trio.addLearner(false)));
            }
            NodeId holder = trio.followers().getLast();
            for (NodeId node : trio.followers().subList(0, 3)) {
                leaveFree(trio.disk(node), 300 << 10);
            }
            var _ = trio.store(leader).putAsync(Key.of("large"), Values.of("1x500000"));
            trio.pass(Duration.ofSeconds(12));

            trio.restart(holder);
            trio.pass(Duration.ofMillis(500));
            List<NodeId> candidates = new ArrayList<>();
            trio.lose(
                    envelope -> envelope.message() instanceof Message.RequestVote && !candidates.add(envelope.from()));
            trio.runUntil(() -> !trio.leads(leader) && trio.followers().size() == 4);

            assertThat(candidates).doesNotContain(holder);
        }
    }

    /// No other leader could be elected to take the value back.
    @Test
    void largeValueThatNoMajorityTakes_leavesReadsAlone_ifAFollowerCannotVote() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            fill(trio, trio.followers().getFirst());
            leaveFree(trio.disk(trio.followers().getLast()), 300 << 10);

            var _ = trio.store(leader).putAsync(Key.of("large"), Values.of("1x2000000"));
            trio.pass(Duration.ofSeconds(45));

            assertThat(trio.store(leader).get("first")).isPresent();
        }
    }

    /// So no pause between two messages can make it look able. It has room for just one vote.
    @Test
    void everyAnswerOfAFullFollower_saysThatItCannotVote() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            fill(trio, full);
            leaveFree(trio.disk(full), 32 << 10);
            List<WriteCapacity> told = new ArrayList<>();
            trio.lose(envelope -> envelope.from().equals(full)
                    && envelope.message() instanceof Message.AppendReply answer
                    && !told.add(answer.capacity()));

            trio.pass(Duration.ofSeconds(2));

            assertThat(told).containsOnly(WriteCapacity.NOTHING);
        }
    }

    @Test
    void fullFollowerThatIsGone_isNoLongerCalledFull() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId full = trio.followers().getFirst();
            fill(trio, full);
            trio.cutOnly(full);
            trio.pass(Duration.ofSeconds(2));

            assertThat(ask(trio, new Reform.HandOver(full)))
                    .isEqualTo(new Reform.Outcome.Refused(full + " has not caught up"));
        }
    }

    /// Nobody knows yet whether the value will fit there.
    @Test
    void removal_doesNotCountOnANodeThatStillFetchesALargeValue() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId slow = trio.followers().getFirst();
            trio.catchUp(slow, trio.leader());
            trio.lose(partsOf(slow));
            trio.store(trio.leader()).put(Key.of("large"), Values.of("1x100000"));

            assertThat(ask(trio, new Reform.Remove(trio.followers().getLast())))
                    .isInstanceOf(Reform.Outcome.Refused.class);
        }
    }

    /// The learner lacks few entries, but they weigh more than a message.
    @ParameterizedTest
    @ValueSource(ints = {4000, 100_000})
    void promotion_waitsForHeavyEntries(int valueBytes) throws IOException {
        try (Trio trio = new Trio(new NodeOptions(OPTIONS.store(), 8 << 20, 16 << 10))) {
            NodeId learner = trio.addLearner(false);
            trio.lose(envelope -> envelope.to().equals(learner));
            for (int i = 0; i < 5; i++) {
                trio.store(trio.leader()).put(Key.of("key"), Values.of(i + "x" + valueBytes));
            }

            assertThat(ask(trio, new Reform.Promote(learner))).isInstanceOf(Reform.Outcome.Refused.class);
        }
    }

    /// With two nodes short of room and one away, nobody could take the value back. With three
    /// short, they can, if the follower that has the value leaves the election to them.
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void largeValueThatNoMajorityOfFiveTakes_leavesReadsAlone(int shortCount) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            for (int i = 0; i < 2; i++) {
                var _ = ask(trio, new Reform.Promote(trio.addLearner(false)));
            }
            trio.store(leader).put("first", "value");
            List<NodeId> others = trio.followers();
            for (NodeId node : others.subList(0, shortCount)) {
                leaveFree(trio.disk(node), 300 << 10);
            }
            if (shortCount == 2) {
                trio.cutOnly(others.get(2));
            }
            List<NodeId> candidates = new ArrayList<>();
            trio.lose(envelope -> envelope.message() instanceof Message.RequestVote request
                    && !request.isTrial()
                    && !candidates.add(envelope.from()));

            var _ = trio.store(leader).putAsync(Key.of("large"), Values.of("1x2000000"));
            trio.pass(Duration.ofSeconds(45));

            assertThat(trio.store(leader).get("first")).isPresent();
            assertThat(candidates).doesNotContain(others.getLast());
        }
    }

    /// A successor could be elected, but could not commit its first entry.
    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {200, 512, 516, 520})
    void largeValue_leavesReadsAlone_ifTheOthersHaveRoomOnlyForVotes(int freeKib) throws IOException {
        try (Trio trio = new Trio(LARGE_BALLAST)) {
            NodeId leader = trio.leader();
            var _ = ask(trio, new Reform.Promote(trio.addLearner(false)));
            for (NodeId node : trio.followers()) {
                leaveFree(trio.disk(node), 0);
            }
            trio.store(leader).put("first", "value");
            trio.pass(Duration.ofSeconds(1));
            for (NodeId node : trio.followers()) {
                leaveFree(trio.disk(node), freeKib << 10);
            }

            var _ = trio.store(leader).putAsync(Key.of("large"), Values.of("1x2000000"));
            trio.pass(Duration.ofSeconds(45));

            assertThat(trio.store(leader).get("first")).isPresent();
        }
    }

    /// Two of five could take a membership entry, but not the committed value before it.
    @Test
    void largeValue_leavesReadsAlone_ifOthersHaveNoRoomForAnEarlierOne() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = trio.leader();
            for (int i = 0; i < 2; i++) {
                var _ = ask(trio, new Reform.Promote(trio.addLearner(false)));
            }
            List<NodeId> others = trio.followers();
            leaveFree(trio.disk(others.get(0)), 300 << 10);
            leaveFree(trio.disk(others.get(1)), 300 << 10);
            trio.store(leader).put(Key.of("first"), Values.of("1x1000000"));
            trio.pass(Duration.ofSeconds(1));
            leaveFree(trio.disk(others.get(2)), 300 << 10);
            trio.cutOnly(others.get(3));

            var _ = trio.store(leader).putAsync(Key.of("large"), Values.of("1x1000000"));
            trio.pass(Duration.ofSeconds(45));

            assertThat(trio.store(leader).get("first")).isPresent();
        }
    }

    @Test
    void candidateThatIsCutOff_standsOnce_andOutlivesAFullDisk() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            long term = trio.node(trio.leader()).status().term();
            NodeId candidate = trio.followers().getFirst();
            trio.lose(envelope -> envelope.message() instanceof Message.RequestVote);
            var _ = ask(trio, new Reform.HandOver(candidate));
            trio.cutOnly(candidate);

            for (int i = 0; i < 2; i++) { // The first time, it still has its ballast.
                leaveFree(trio.disk(candidate), 0);
                trio.pass(Duration.ofSeconds(5));
            }

            assertThat(trio.node(candidate).status().term()).isEqualTo(term + 1);
        }
    }

    /// Makes a node give up its ballast for an entry, and then takes that room too.
    private static void fill(Trio trio, NodeId node) throws IOException {
        leaveFree(trio.disk(node), 0);
        trio.store(trio.leader()).put(Key.of("first"), Values.of("1x100"));
        trio.catchUp(node, trio.leader());
        trio.pass(Duration.ofSeconds(1));
        leaveFree(trio.disk(node), 0);
        trio.pass(Duration.ofSeconds(1));
    }

    private static void leaveFree(SimDisk disk, long bytes) throws IOException {
        disk.capacityBytes(PLENTY);
        disk.capacityBytes(PLENTY - disk.usableBytes() + bytes);
    }

    private static Reform.Outcome ask(Trio trio, Reform reform) {
        CompletableFuture<Reform.Outcome> outcome = trio.node(trio.leader()).reform(reform);
        trio.await(outcome);
        return outcome.join();
    }
}
