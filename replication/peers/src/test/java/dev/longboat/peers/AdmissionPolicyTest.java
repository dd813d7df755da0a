package dev.longboat.peers;

import static dev.longboat.peers.Samples.N1;
import static dev.longboat.peers.Samples.N2;
import static dev.longboat.peers.Samples.N3;
import static dev.longboat.peers.Samples.committed;
import static dev.longboat.peers.Samples.contact;
import static dev.longboat.peers.Samples.founded;
import static dev.longboat.peers.Samples.fresh;
import static dev.longboat.peers.Samples.peerHello;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.Reform;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Asks what the leader n1 would do about newcomers and clocks.
final class AdmissionPolicyTest {
    private static final AdmissionPolicy.Due NOTHING = new AdmissionPolicy.Due(List.of(), List.of());
    private static final Contact WIPED = contact(13, "n3", "db3:7001");
    private static final Contact ELSEWHERE = contact(23, "n3", "db9:7001");
    private static final Contact FRONT = contact(30, "f1", "db4:7001");
    private static final long LATER = AdmissionPolicy.PATIENCE_NANOS;

    private final AdmissionPolicy admissionPolicy = new AdmissionPolicy();

    private AdmissionPolicy.Due due(KnownPeers leader, long nanos, Contact... answering) {
        List<PeerHello> peerHellos = Stream.of(answering)
                .map(other -> peerHello(fresh(other).hearing(peerHello(leader))))
                .toList();
        return admissionPolicy.due(leader, peerHellos, nanos);
    }

    @Test
    void wipedNode_replacesItsFormerSelf_stepByStep() {
        KnownPeers leader = founded(N1);
        assertThat(due(leader, 0, N2, WIPED).reforms()).containsExactly(new Reform.Remove(N3.id()));
        leader = leader.counting(committed(5, List.of(N1, N2)), List.of());
        assertThat(due(leader, 0, N2, WIPED).reforms()).containsExactly(new Reform.Add(WIPED.id()));
        leader = leader.counting(committed(6, List.of(N1, N2), WIPED), List.of(WIPED));
        assertThat(due(leader, 0, N2, WIPED).reforms()).containsExactly(new Reform.Promote(WIPED.id()));
        assertThat(due(leader, 0, N2, WIPED.stayingLearner(true))).isEqualTo(NOTHING);
    }

    @ParameterizedTest
    @CsvSource({"REPAIRING_VALUES, 0", "NEEDS_STORE, 0", "DISK_FAILING, 0", "VALUES_LOST, 1", "NO_SOUND_STORE, 1"})
    void damagedLearner_isPromotedOnlyIfNoBetterCopyExists(NodeDamage.State damage, int promotions) {
        KnownPeers leader = founded(N1).counting(committed(6, List.of(N1, N2), WIPED), List.of(WIPED));
        NodeState state = NodeState.newBuilder()
                .setReady(true)
                .setDamage(NodeDamage.newBuilder().setState(damage))
                .build();
        PeerHello learner = new PeerHello(WIPED, leader.plan(), leader.committed(), List.of(), state, false, 0, false);

        assertThat(admissionPolicy.due(leader, List.of(learner), 0).reforms()).hasSize(promotions);
    }

    @Test
    void namesakeAtAnotherAddress_replacesOnlyAMemberThatStaysSilent() {
        assertThat(due(founded(N1), 0, N2, ELSEWHERE)).isEqualTo(NOTHING);
        assertThat(due(founded(N1), LATER, N2, ELSEWHERE).reforms()).containsExactly(new Reform.Remove(N3.id()));
    }

    /// PE2.
    @Test
    void namesakeOfALiveMember_isTurnedAwayForGood() {
        Contact leadersNamesake = contact(21, "n1", "db8:7001");
        assertThat(due(founded(N1), 0, N3, ELSEWHERE, leadersNamesake)).isEqualTo(NOTHING);
        assertThat(due(founded(N1), LATER, N3, ELSEWHERE, leadersNamesake))
                .isEqualTo(new AdmissionPolicy.Due(List.of(), List.of(ELSEWHERE.id(), leadersNamesake.id())));
        assertThat(due(founded(N1).dismissing(ELSEWHERE.id()), 2 * LATER, N2, ELSEWHERE))
                .isEqualTo(NOTHING);
    }

    @Test
    void front_neverGetsAVote_isForgottenAfterTenSilentMinutes_andMayComeBack() {
        long absence = AdmissionPolicy.ABSENCE_MAX.toNanos();
        KnownPeers leader = founded(N1).counting(committed(5, List.of(N1, N2, N3), FRONT), List.of(FRONT));
        assertThat(due(leader, 0, N2)).isEqualTo(NOTHING);
        assertThat(due(leader, absence - 1, N2, FRONT)).isEqualTo(NOTHING);
        assertThat(due(leader, absence, N2)).isEqualTo(NOTHING);
        assertThat(due(leader, 2 * absence - 1, N2)).isEqualTo(NOTHING);
        assertThat(due(leader, 2 * absence, N2).reforms()).containsExactly(new Reform.Remove(FRONT.id()));

        leader = leader.counting(committed(6, List.of(N1, N2, N3)), List.of());
        assertThat(leader.gone()).isEmpty();
        assertThat(due(leader, 3 * absence, N2, FRONT).reforms()).containsExactly(new Reform.Add(FRONT.id()));
    }

    /// PE2.
    @Test
    void frontWithTheNameOfASilentVoter_isTurnedAway() {
        Contact front = contact(32, "n3", "db3:7001");
        assertThat(due(founded(N1), 0, N2, front)).isEqualTo(new AdmissionPolicy.Due(List.of(), List.of(front.id())));
    }

    @Test
    void leaderWithAFullDisk_handsOver_onlyWhenAMajorityHasClearlyMoreRoom() {
        DiskSpaceCheck diskSpaceCheck = new DiskSpaceCheck(100);
        assertThat(diskSpaceCheck.successor(0, Map.of(N2.id(), 200L, N3.id(), 900L), 2, _ -> true))
                .contains(N3.id());
        assertThat(diskSpaceCheck.successor(0, Map.of(N2.id(), 199L, N3.id(), 900L), 2, _ -> true))
                .isEmpty();
        assertThat(diskSpaceCheck.successor(0, Map.of(N3.id(), 900L), 2, _ -> true))
                .isEmpty();
    }

    @Test
    void successorOfAFullLeader_hasAGoodClockIfPossible() {
        DiskSpaceCheck diskSpaceCheck = new DiskSpaceCheck(100);
        Map<NodeId, Long> free = Map.of(N2.id(), 200L, N3.id(), 900L);
        assertThat(diskSpaceCheck.successor(0, free, 2, N2.id()::equals)).contains(N2.id());
        assertThat(diskSpaceCheck.successor(0, free, 2, _ -> false)).contains(N3.id());
    }

    @Test
    void diskThatIsFullForAMoment_isNoReasonToHandOver() {
        DiskSpaceCheck diskSpaceCheck = new DiskSpaceCheck(100);
        long second = 1_000_000_000;
        assertThat(diskSpaceCheck.staysFull(true, 0)).isFalse();
        assertThat(diskSpaceCheck.staysFull(false, 10 * second)).isFalse();
        assertThat(diskSpaceCheck.staysFull(true, 20 * second)).isFalse();
        assertThat(diskSpaceCheck.staysFull(true, 35 * second)).isTrue();
    }

    @Test
    void leader_handsOver_onlyWhenMostClocksDisagreeWithIt() {
        assertThat(ClockSkewCheck.successor(Map.of(N1.id(), 0L, N2.id(), 9000L, N3.id(), 5L)))
                .isEmpty();
        assertThat(ClockSkewCheck.successor(Map.of(N1.id(), 0L, N2.id(), 9000L)))
                .isEmpty();
        assertThat(ClockSkewCheck.successor(Map.of(N1.id(), 0L, N2.id(), 9000L, N3.id(), 1500L)))
                .contains(N3.id());
        assertThat(ClockSkewCheck.successor(Map.of(N1.id(), 0L, N2.id(), -1200L, N3.id(), -1500L)))
                .contains(N2.id());
    }
}
