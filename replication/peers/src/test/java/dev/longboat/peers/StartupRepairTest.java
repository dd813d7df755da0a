package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.raft.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts real members whose own files are damaged or missing.
@Tag("ci")
final class StartupRepairTest extends MemberFixture {
    private static final String HEALTHY = "Healthy. One more node may fail.";

    private void spoil(String name, boolean removes) throws IOException {
        Path file = folder.resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] = (byte) (bytes[bytes.length / 2] == 'A' ? 'B' : 'A');
        Files.write(file, bytes);
        if (removes) {
            Files.delete(file);
        }
    }

    private static void assertBack(Member member) {
        await(() -> member.here().getReady());
        awaitVerdict(member, HEALTHY);
        assertThat(member.node().join().store().get("key")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"NODE, false", "NODE, true", "PEERS, false", "PEERS, true"})
    void founder_comesBackToItsCluster_underANewIdOnlyIfItsVoteIsLost(String file, boolean removes) throws IOException {
        Member n1 = three().getFirst();
        Node before = n1.node().join();
        before.store().put("key", "value");
        n1.close();
        spoil("n1/" + file, removes);

        assertThat(Member.hasCluster(folder.resolve("n1"))).isTrue();
        Member again = listed("n1", "n1", false);

        assertBack(again);
        assertThat(again.node().join().id().equals(before.id())).isEqualTo(file.equals("PEERS"));
        assertThat(again.here().getDamage().getFilesRepaired()).isEqualTo(1);
    }

    @Test
    void nodesThatHaveAllLostTheirPeers_findEachOther() throws IOException {
        List<Member> three = three();
        three.getFirst().node().join().store().put("key", "value");
        for (Member member : three) {
            member.close();
            spoil(member.here().getName() + "/PEERS", true);
        }

        three().forEach(StartupRepairTest::assertBack);
    }

    /// The node with the ticket also gets another address at each start.
    @ParameterizedTest
    @ValueSource(strings = {"NODE", "PEERS", "store-1/IDENTITY"})
    void withTls_theLoneFounderAndANodeWithASpentTicket_comeBack(String file) throws IOException {
        Member n1 = listed("n1", "n1", true);
        n1.node().join().store().put("key", "value");
        List<String> commands = n1.invitePlanned();
        Member n2 = invited("n2", commands.get(0));
        assertBack(invited("n3", commands.get(1)));
        assertBack(n2);
        assertBack(n1);

        n1.close();
        spoil("n1/" + file, false);
        Member founder = listed("n1", "n1", true);
        var _ = founder.node().join();
        assertThat(founder.invitePlanned()).isEmpty();
        assertBack(founder);
        assertBack(n2);

        n2.close();
        spoil("n2/" + file, false);
        assertBack(invited("n2", commands.get(0)));
    }

    @Test
    void authority_isRewrittenAfterAScrub_andFetchedByTheSecretAtAStart() throws IOException {
        Member n1 = withSecret("n1");
        withSecret("n2");
        withSecret("n3");
        awaitVerdict(n1, HEALTHY);
        n1.node().join().store().put("key", "value");
        String certificate = Files.readString(folder.resolve("n1/tls/authority.crt"));

        spoil("n1/tls/authority.crt", false);
        spoil("n1/PEERS", true);
        n1.node().join().store().core().scrub().start();
        await(() -> Files.readString(folder.resolve("n1/tls/authority.crt")).equals(certificate));
        assertThat(folder.resolve("n1/PEERS")).exists();

        n1.close();
        spoil("n1/tls/authority.key", true);
        assertThatThrownBy(() -> listed("n1", "n1", true)).hasMessageContaining("authority.key from another node");
        assertBack(withSecret("n1"));
        assertThat(folder.resolve("n1/tls/authority.key"))
                .hasSameTextualContentAs(folder.resolve("n2/tls/authority.key"));
    }

    /// A lack of disk space holds up the repair.
    @Test
    void whileANodeRepairs_noOtherIsRemoved() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        n1.node().join().store().put(Key.of("key"), new byte[32 << 20]);
        three.get(2).close();
        spoil("n3/store-1/IDENTITY", true);
        freeBytes.put("n3", 16L << 20);
        Member n3 = listed("n3", "n3", false);
        await(() -> n1.status().join().getVerdict().startsWith("Degraded: n3 cannot open its damaged store"));

        assertRefused(n1, asking().setRemove("n2"), "n2 may have the last good copy");

        freeBytes.remove("n3");
        assertBack(n3);
        await(() -> n1.status().join().getVerdict().equals(HEALTHY));
        assertThat(change(n1, asking().setRemove("n2")).getMessage()).startsWith("n2 has been removed");
    }

    private Member withSecret(String name) throws IOException {
        return open(
                name,
                new Entrance.Listed(name, plan, true),
                Optional.empty(),
                PeerOptions.DEFAULTS.withSecret(ClusterSecret.of("q3Zt8Lw1Xv7Rk2Nc9Hb4Jm6Pd0Fs5GyAeUiOoTt1234=")));
    }

    @Test
    void onlyVoter_getsNoNewId_norDoesANodeThatHasLostBothFiles() throws IOException {
        Member n1 = listed("n1", "n1", true);
        n1.node().join().store().put("key", "value");
        n1.close();
        spoil("n1/NODE", false);
        byte[] peers = Files.readAllBytes(folder.resolve("n1/PEERS"));

        assertThatThrownBy(() -> listed("n1", "n1", true))
                .isInstanceOf(DamagedFileException.class)
                .hasMessageContaining("no majority");
        assertThat(folder.resolve("n1/PEERS")).hasBinaryContent(peers);
        spoil("n1/PEERS", false);
        assertThatThrownBy(() -> listed("n1", "n1", true)).hasMessageContaining("names no cluster");
    }
}
