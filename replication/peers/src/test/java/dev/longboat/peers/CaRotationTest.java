package dev.longboat.peers;

import static dev.longboat.proto.v1.RotationStage.ROTATION_BEGUN;
import static dev.longboat.proto.v1.RotationStage.ROTATION_DROPPED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_ISSUED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_NONE;
import static dev.longboat.proto.v1.RotationStage.ROTATION_TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.proto.peers.Hello;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.peers.RotationOrder;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.RotateCaResponse;
import dev.longboat.proto.v1.RotationStage;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replaces the CA of members with real sockets and directories.
@Tag("ci")
final class CaRotationTest extends MemberFixture {
    private static final ClusterSecret OLD = secret("old");
    private static final ClusterSecret NEW = secret("new");
    private static final List<RotationStage> LATER_STAGES =
            List.of(ROTATION_TRUSTED, ROTATION_ISSUED, ROTATION_DROPPED);

    private final Map<String, Member> running = new TreeMap<>();

    private static ClusterSecret secret(String name) {
        return ClusterSecret.of(name + "q0Jx3m8Zr5Vt1yBn7Ke2Lw9Hs4Dg6Fa0Pc8Uo3Ii5Ny=");
    }

    private Member member(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    private void stop(String name) throws IOException {
        if (running.containsKey(name)) {
            member(name).retire().join();
            member(name).close();
            running.remove(name);
        }
    }

    private void start(ClusterSecret secret, String... names) throws IOException {
        for (String name : names) {
            stop(name);
            running.put(
                    name,
                    open(
                            name,
                            new Entrance.Listed(name, plan, true),
                            Optional.empty(),
                            PeerOptions.DEFAULTS.withSecret(secret)));
        }
        for (Member member : running.values()) {
            await(() -> member.status().join().getVerdict().startsWith("Healthy"));
        }
    }

    private static RotateCaResponse step(Member asked, RotationStage stage) {
        return asked.rotateCa(RotateCaRequest.newBuilder().setStage(stage).build())
                .join();
    }

    private static void reach(Member asked, RotationStage stage) {
        await(() -> step(asked, stage).getDone());
        assertThat(keeper(asked).ca().stage()).isEqualTo(stage);
    }

    private void assertWaits(RotationStage stage, String name, String obstacle) {
        Awaitility.await().untilAsserted(() -> {
            RotateCaResponse response = step(member("n1"), stage);
            assertThat(response.getDone() || response.getChanged()).isFalse();
            assertThat(response.getNodesList())
                    .filteredOn(node -> !node.getObstacle().isEmpty())
                    .singleElement()
                    .matches(node ->
                            node.getName().equals(name) && node.getObstacle().contains(obstacle));
        });
    }

    private static CaKeeper keeper(Member member) {
        return (CaKeeper) member.caSource().orElseThrow();
    }

    private static RotationOrder order(RotationStage stage) {
        return RotationOrder.newBuilder().setStage(stage).build();
    }

    /// Returns the transport of somebody who has a CA, and no secret.
    private static PeerTransport holding(ClusterCa ca, PeersDriver driver) throws IOException {
        return new PeerTransport(driver, Optional.of(PeerTls.of(ca, "f1", Clock.system())), false);
    }

    private Question.Builder helloOfFront() throws IOException {
        KnownPeers known = AddressBook.read(LinuxDisk.at(folder.resolve("n1"))).orElseThrow();
        return Question.newBuilder()
                .setHello(Hello.newBuilder()
                        .setContact(new Contact(new NodeId(78), "f1", Samples.freeAddress(), 1, true).text())
                        .setCensus(known.committed().orElseThrow().text())
                        .setFeatures(Features.SUPPORTED.bits()));
    }

    /// PE11. The certificates are put back as a kill between the writes of a step leaves them.
    @Test
    void eachStep_thatWasCutOffWithinOneNode_isFinishedByAnother() throws IOException {
        start(OLD, "n1", "n2", "n3");
        String first = keeper(member("n1")).issuer().fingerprint();
        var _ = keeper(member("n3")).answer(order(ROTATION_BEGUN), false);
        stop("n3");
        assertWaits(ROTATION_BEGUN, "n3", "does not answer");
        start(OLD, "n3");
        reach(member("n1"), ROTATION_BEGUN);
        start(NEW, "n1", "n2", "n3");

        Path published = folder.resolve("n3/tls/authority.crt");
        for (RotationStage stage : LATER_STAGES) {
            byte[] before = Files.readAllBytes(published);
            String made = keeper(member("n3")).answer(order(stage), true).getFingerprint();
            stop("n3");
            Files.write(published, before);
            assertWaits(stage, "n3", "does not answer");
            start(NEW, "n3");
            assertThat(Authority.find(folder.resolve("n3/tls")).orElseThrow().fingerprint())
                    .isEqualTo(made)
                    .isNotEqualTo(first);

            reach(member("n2"), stage);
            assertThat(folder.resolve("n1/tls/authority.crt")).hasSameTextualContentAs(published);
            assertThat(Certificates.read(published)).hasSize(stage == ROTATION_DROPPED ? 1 : 2);
            assertThat(step(member("n1"), stage).getChanged()).isFalse();
        }
        assertThatThrownBy(() -> reach(member("n1"), ROTATION_TRUSTED)).hasMessageContaining("rotate-ca begin");

        var _ = keeper(member("n3")).answer(order(ROTATION_BEGUN), false);
        reach(member("n1"), ROTATION_BEGUN);
        assertThat(step(member("n1"), ROTATION_TRUSTED).getNodesList())
                .allMatch(node -> node.getObstacle().contains("old cluster secret"));
    }

    /// PE10.
    @Test
    void newKey_needsTheNewSecret_andTheOldOneEndsWithItsConnections() throws IOException {
        start(OLD, "n1", "n2", "n3");
        ClusterCa copied = keeper(member("n1")).ca();
        reach(member("n1"), ROTATION_BEGUN);
        start(NEW, "n1", "n2");
        assertWaits(ROTATION_TRUSTED, "n3", "old cluster secret");
        assertThatThrownBy(() -> keeper(member("n3")).answer(order(ROTATION_TRUSTED), true))
                .hasMessageContaining("new cluster secret");
        start(secret("other"), "n3");
        assertWaits(ROTATION_TRUSTED, "n3", "same new cluster secret as n1");
        assertThat(running.values())
                .allMatch(member -> keeper(member).ca().next().isEmpty());
        start(NEW, "n3");
        reach(member("n1"), ROTATION_TRUSTED);

        try (PeersDriver driver = new PeersDriver();
                OutboundConnection open =
                        holding(copied, driver).dial(member("n1").address())) {
            assertThat(open.ask(helloOfFront()).hasHello()).isTrue();
            open.connection().greet();
            for (RotationStage stage : List.of(ROTATION_TRUSTED, ROTATION_ISSUED, ROTATION_NONE)) {
                assertThat(open.ask(Question.newBuilder().setRotation(order(stage)))
                                .getRefusal())
                        .contains("new cluster secret");
            }
            assertThat(open.ask(Question.newBuilder().setRotation(RotationOrder.getDefaultInstance()))
                            .getRotation())
                    .matches(report -> report.getStage() == ROTATION_TRUSTED && !report.hasNext());

            stop("n3"); // A node that loses its state halfway fetches both keys.
            Files.delete(folder.resolve("n3/tls/rotation"));
            start(NEW, "n3");
            reach(member("n3"), ROTATION_ISSUED);
            reach(member("n3"), ROTATION_DROPPED);
            await(() -> open.connection().ended().isDone());

            // It accepts the node's certificate, so the refusal is the node's.
            PeerTransport former = holding(copied.trust(keeper(member("n1")).issuer(), List.of()), driver);
            assertThatThrownBy(() -> former.dial(member("n1").address()).ask(helloOfFront()))
                    .isInstanceOf(IOException.class);

            start(OLD, "n3");
            assertThat(member("n1").status().join().getVerdict())
                    .contains("n3 has a cluster secret that has been replaced");
            PeerTransport empty = new PeerTransport(
                    driver, Optional.of(PeerTls.newcomer("n4", Clock.system())), Optional.of(OLD), false);
            for (Member member : running.values()) {
                assertThatThrownBy(() -> empty.dial(member.address())).isInstanceOf(SecretHandshake.Refusal.class);
            }
        }
    }

    @Test
    void clusterOfTickets_losesThem_canCancel_andKeepsItsCommands() throws IOException {
        Member founder = listed("n1", "n1", true);
        founder.node().join();
        List<String> commands = founder.invitePlanned();
        Entrance second = new Entrance.Invited(
                founder.address(), Ticket.parse(commands.getFirst().split(" ", -1)[1]));
        Member n2 = open("n2", second, Optional.empty());
        await(() -> founder.node().join().status().members().voters().size() == 2
                && n2.here().getReady());
        assertThat(founder.here().getInvitedList()).contains("n3");

        reach(n2, ROTATION_BEGUN);
        assertThat(founder.here().getInvitedList()).isEmpty();
        assertRefused(founder, asking().setAdd("n4"), "tickets are withdrawn");
        assertThat(step(n2, ROTATION_TRUSTED).getNodesList())
                .allMatch(node -> node.getObstacle().contains("no cluster secret"));
        assertThatThrownBy(() -> step(n2, ROTATION_DROPPED)).hasMessageContaining("rotate-ca trust");
        reach(n2, ROTATION_NONE);
        assertThatThrownBy(() -> invited("n3", commands.getLast()).node().join())
                .hasMessageContaining("withdrawn");

        reach(n2, ROTATION_BEGUN);
        founder.close();
        n2.close();
        Member restarted = open("n2", second, Optional.empty(), PeerOptions.DEFAULTS.withSecret(NEW));
        start(NEW, "n1");
        reach(restarted, ROTATION_TRUSTED);
        reach(restarted, ROTATION_ISSUED);
        assertThatThrownBy(() -> step(restarted, ROTATION_NONE)).hasMessageContaining("finish the steps");
        reach(restarted, ROTATION_DROPPED);
        restarted.close();
        Member again = open("n2", second, Optional.empty());
        await(() -> again.here().getReady());
        invited("n4", change(again, asking().setAdd("n4")).getJoinCommand());
        awaitVerdict(again, "Healthy. One more node may fail.");
        assertThat(change(again, asking().setRemove("n4")).getMessage()).contains("lbclient cluster rotate-ca");
    }

    @Test
    void secret_ofACancelledRotationAtOneNode_isRetiredAtAll() throws IOException {
        start(OLD, "n1", "n2", "n3");
        start(secret("second"), "n2");
        reach(member("n1"), ROTATION_BEGUN);
        reach(member("n1"), ROTATION_NONE);
        start(OLD, "n2");
        reach(member("n1"), ROTATION_BEGUN);
        start(NEW, "n1", "n2", "n3");
        reach(member("n1"), ROTATION_TRUSTED);

        assertThat(running.values()).allMatch(member -> keeper(member).ca().hasRetired(secret("second")));
    }
}
