package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.engine.Store;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.NodeState;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows what members do and say when their disks are full.
@Tag("ci")
final class FullDisksTest extends MemberFixture {
    private static final long BALLAST_BYTES = 1 << 20;

    /// This is enough for votes, but not for entries.
    private static final long LITTLE_BYTES = 100 << 10;

    private Member leader;
    private Member full;
    private Member other;

    @BeforeEach
    void found() throws IOException {
        for (String name : List.of("n1", "n2", "n3")) {
            stores.put(name, STORE.toBuilder().ballastBytes(BALLAST_BYTES).build());
        }
        List<Member> three = three();
        leader = three.stream().filter(FullDisksTest::leads).findFirst().orElseThrow();
        List<Member> followers = three.stream().filter(it -> !it.equals(leader)).toList();
        full = followers.getFirst();
        other = followers.getLast();
    }

    @Test
    void leaderThatStaysFull_handsOver_toTheVoterWithTheMostRoom() {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger("dev.longboat.peers.Steward");
        log.setFilter(connection -> logged.add(connection.getMessage()));
        freeBytes.put(name(full), 10 * BALLAST_BYTES);
        fill(leader, 0);
        await(() -> !other.status().join().getTakesWrites());

        await(() -> leads(other));

        store(other).put("key", "value");
        await(() -> logged.stream().anyMatch(connection -> connection.endsWith("because this machine's disk is full")));
        log.setFilter(null);
    }

    @Test
    void write_thatNoFollowerTakes_isAnswered_andTheStatusSaysWhy() throws IOException {
        String absent = name(other);
        other.close();
        fill(full, LITTLE_BYTES);

        assertThatThrownBy(() -> store(leader).put("key", "value"))
                .hasMessageContainingAll(name(full) + " lacks disk space", absent + " does not answer");

        assertThat(full.status().join().getVerdict()).contains("The leader refuses writes");
        assertThat(store(leader).get("key")).isEmpty();
    }

    @Test
    void followerThatLacksAnEntry_saysSoAtOnce() {
        fill(full, LITTLE_BYTES);

        awaitTrouble(full, " has no room on its disk for the data of the leader.");
    }

    @Test
    void followerWithoutRoom_isNoSuccessor_andNoReasonToRemoveTheLeader() {
        fill(full, LITTLE_BYTES);
        await(() -> full.here().getStalled());
        var _ = leader.status().join(); // This brings the newest greetings.

        assertRefused(leader, asking().setRemove(name(leader)), "no majority would be ready and have disk space");
        assertThat(leads(leader)).isTrue();
    }

    /// The follower lacks no entry, so it is ready and as far as any.
    @Test
    void stalledFollowerThatIsReady_isNotChosenAsSuccessor() throws IOException {
        fill(full, BALLAST_BYTES / 4);
        await(() -> full.here().getAppliedIndex() == leader.here().getAppliedIndex());
        freeBytes.put(name(full), LITTLE_BYTES);
        await(() -> full.here().getStalled());
        other.close();
        await(() -> leader.status().join().getVerdict().contains("does not answer"));

        assertThat(full.here().getReady()).isTrue();
        assertThat(leader.status().join().getTakesWrites()).isFalse();
        assertRefused(leader, asking().setTransfer(""), "no other voter is ready and has disk space");
    }

    @Test
    void leaderWithoutRoomForAVote_isRemoved_andToldOfItsSuccessor() {
        fill(leader, 0);

        ClusterChanged changed = change(leader, asking().setRemove(name(leader)));

        assertThat(changed.getMessage()).contains("has been removed");
        assertThat(changed.getLeader()).isIn(name(full), name(other));
        await(() -> leader.here().getTrouble().contains("has been removed"));
    }

    @Test
    void followerThatWouldRefusePuts_isNotGivenTheLead() {
        fill(full, BALLAST_BYTES / 4);
        var _ = leader.status().join();

        assertRefused(leader, asking().setTransfer(name(full)), "would refuse puts");
        assertThat(change(leader, asking().setTransfer("")).getLeader()).isEqualTo(name(other));
    }

    @Test
    void followerWithoutRoomForATerm_isRefusedForItsDisk() {
        fill(full, 0);
        var _ = change(leader, asking().setTransfer(name(other)));
        awaitTrouble(full, " knows of no leader, and has no room on its disk.");
        var _ = other.status().join();

        assertRefused(other, asking().setTransfer(name(full)), name(full) + " has no room on its disk");
    }

    /// Takes a member's room, and makes it notice that by a write.
    private void fill(Member member, long leftBytes) {
        freeBytes.put(name(member), leftBytes);
        var _ = store(leader).putAsync(Key.of("first"), new byte[1]);
        await(() -> member.here().getFull());
    }

    private static void awaitTrouble(Member member, String trouble) {
        await(() -> member.here().getTrouble().equals(name(member) + trouble));
    }

    private static boolean leads(Member member) {
        return member.here().getRole() == NodeState.Role.LEADER;
    }

    private static String name(Member member) {
        return member.here().getName();
    }

    private static Store store(Member member) {
        return member.node().join().store();
    }
}
