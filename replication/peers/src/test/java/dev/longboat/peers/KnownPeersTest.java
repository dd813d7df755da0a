package dev.longboat.peers;

import static dev.longboat.peers.Samples.CLUSTER;
import static dev.longboat.peers.Samples.N1;
import static dev.longboat.peers.Samples.N2;
import static dev.longboat.peers.Samples.N3;
import static dev.longboat.peers.Samples.committed;
import static dev.longboat.peers.Samples.contact;
import static dev.longboat.peers.Samples.founded;
import static dev.longboat.peers.Samples.fresh;
import static dev.longboat.peers.Samples.peerHello;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Gives [KnownPeers] the hellos of other nodes, and looks what they found, adopt and remember.
final class KnownPeersTest {
    private static final Contact NEW_N1 = contact(11, "n1", "db1:7001");

    private static KnownPeers step(KnownPeers knownPeers, KnownPeers... others) {
        if (!ClusterBootstrap.isDue(
                knownPeers, Stream.of(others).map(Samples::peerHello).toList())) {
            return knownPeers;
        }
        List<Contact> contacts = Stream.of(others).map(KnownPeers::self).toList();
        return knownPeers.counting(
                CommittedMembers.founding(
                        ClusterBootstrap.newCluster(knownPeers.self(), contacts, new SimRandomness(1))),
                contacts);
    }

    /// PE1.
    @Test
    void cluster_isFoundedByTheFirst_whenAllOthersHaveNone() {
        assertThat(step(fresh(N1), fresh(N2)).committed()).isEmpty();
        assertThat(step(fresh(N2), fresh(N1), fresh(N3)).committed()).isEmpty();

        KnownPeers founder = step(fresh(N1), fresh(N2), fresh(N3));
        assertThat(founder.cluster().orElseThrow().founders()).containsExactly(N1.id(), N2.id(), N3.id());
        KnownPeers second = fresh(N2).hearing(peerHello(founder));
        assertThat(second.committed()).isEqualTo(founder.committed());
        assertThat(second.others()).containsExactly(N1, N3);
        assertThat(step(founder, fresh(N2), fresh(N3))).isEqualTo(founder);
    }

    /// PE1.
    @Test
    void wipedFounder_foundsNothing_andAdoptsTheClusterAsAnOutsider() {
        assertThat(step(fresh(NEW_N1), fresh(N2), founded(N3)).committed()).isEmpty();
        KnownPeers back = fresh(NEW_N1).hearing(peerHello(founded(N3)));
        assertThat(back.cluster()).contains(CLUSTER);
        assertThat(back.isMember(NEW_N1.id())).isFalse();
        assertThat(back.isDismissed()).isFalse();
    }

    @Test
    void nodesOfOtherListsAndClusters_areObjectedTo() {
        KnownPeers otherList = KnownPeers.of(N2, false, Optional.of(Plan.parse("n2=db2:7001,n1=db1:7001,n3=db3:7001")));
        KnownPeers otherCluster = step(fresh(N1), fresh(N2), fresh(N3));
        assertThat(fresh(N1).objection(peerHello(otherList), false).orElseThrow())
                .contains("not started with the same list");
        assertThat(founded(N1).objection(peerHello(otherList), false)).isPresent();
        assertThat(founded(N2).objection(peerHello(otherCluster), false).orElseThrow())
                .contains("different clusters");
        assertThat(founded(N2).objection(peerHello(founded(N2)), false).orElseThrow())
                .contains("the same node");
        assertThat(founded(N2).objection(peerHello(founded(N1).with(N1, Optional.empty())), false))
                .isEmpty();
    }

    /// PE2.
    @Test
    void whoIsMissingFromALaterCensus_isGone_inWhicheverOrderTheyAreHeard() {
        KnownPeers later = founded(N1).counting(committed(9, List.of(N1, N2)), List.of());
        assertThat(later.gone()).containsExactly(N3.id());
        assertThat(founded(N3).hearing(peerHello(later)).isDismissed()).isTrue();

        KnownPeers newcomer = fresh(NEW_N1).hearing(peerHello(later));
        assertThat(newcomer.gone()).isEmpty();
        KnownPeers informed = newcomer.hearing(peerHello(founded(N3)));
        assertThat(informed.gone()).containsExactly(N3.id());
        assertThat(informed.committed()).isEqualTo(later.committed());
        assertThat(informed.others()).containsExactly(N1, N2);
    }

    @Test
    void newerContact_winsOverHearsay() {
        Contact moved = N3.at(Address.parse("[fd00::3]:7001"));
        KnownPeers knownPeers = founded(N1).hearing(peerHello(founded(moved))).hearing(peerHello(founded(N2)));
        assertThat(knownPeers.others()).containsExactly(N2, moved);
    }

    @Test
    void file_isAsDocumented_andDamageIsNoticed() throws IOException {
        KnownPeers knownPeers = founded(N1)
                .counting(committed(9, List.of(N1, N2)), List.of())
                .withIssuedTickets(List.of(new IssuedTicket("ab12", "n4", 1_800_000_000_000L, true, Optional.empty())));
        byte[] bytes = PeersFile.encode(knownPeers);
        assertThat(new String(bytes, ISO_8859_1)).startsWith("""
                Longboat peers
                format 1
                self 0000000000000001 n1 db1:7001 1 voter
                tls no
                plan n1=db1:7001,n2=db2:7001,n3=db3:7001
                census 00000000-0000-0007-0000-000000000008 0000000000000001,0000000000000005,0000000000000009 \
                9 0000000000000001,0000000000000005 -
                other 0000000000000005 n2 db2:7001 1 voter
                gone 0000000000000009
                ticket ab12 n4 1800000000000 learner -
                crc32c\s""");
        assertThat(PeersFile.decode(bytes)).isEqualTo(knownPeers);
        bytes[40] ^= 1;
        assertThatThrownBy(() -> PeersFile.decode(bytes)).isInstanceOf(DamagedFileException.class);
    }

    @Test
    void ticket_isReadBack_onlyIfItIsWhole() {
        Ticket ticket =
                new Ticket("n2", Optional.of(N2.address()), Optional.of("sha256:" + "3f".repeat(32)), "0a".repeat(16));
        assertThat(Ticket.parse(ticket.text())).isEqualTo(ticket);
        assertThat(ticket.toString()).doesNotContain("0a0a");
        for (int length = 0; length < ticket.text().length(); length++) {
            String part = ticket.text().substring(0, length);
            assertThatThrownBy(() -> Ticket.parse(part)).hasMessageContaining("not a whole ticket");
        }
    }
}
