package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.certs.Authority;
import dev.longboat.disk.Clock;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Claim;
import dev.longboat.proto.peers.Question;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Starts members that share a [ClusterSecret], or do not.
@Tag("ci")
final class ClusterSecretTest extends MemberFixture {
    private static final String HEALTHY = "Healthy. One more node may fail.";
    private static final String TEXT = "q0Jx3m8Zr5Vt1yBn7Ke2Lw9Hs4Dg6Fa0Pc8Uo3Ii5Ny=";
    private static final ClusterSecret SECRET = ClusterSecret.of(TEXT);
    private static final ClusterSecret OTHER = ClusterSecret.of("x" + TEXT);

    private Member declared(String directory, String name, ClusterSecret secret) throws IOException {
        return open(
                directory,
                new Entrance.Listed(name, plan, true),
                Optional.empty(),
                PeerOptions.DEFAULTS.withSecret(secret));
    }

    private String fingerprint(String directory) throws IOException {
        return Authority.find(folder.resolve(directory).resolve("tls"))
                .orElseThrow()
                .fingerprint();
    }

    private static void assertGreets(Member member) {
        await(() -> member.here().getReady());
        await(() -> member.node().join().store().get("greeting").isPresent());
    }

    @Test
    void secret_thatIsShortOrRepeatsItself_isRefused() {
        assertThatThrownBy(() -> ClusterSecret.of("hunter2\n")).hasMessageContaining("has 7 characters");
        assertThatThrownBy(() -> ClusterSecret.of("a".repeat(63) + "b")).hasMessageContaining("must be random");
        assertThatThrownBy(() -> ClusterSecret.of("0123456789".repeat(4))).hasMessageContaining("must be random");
        assertThat(ClusterSecret.of(" " + TEXT + "\r\n").proof("side", new byte[1]))
                .isEqualTo(SECRET.proof("side", new byte[1]));
        assertThat(PeerOptions.DEFAULTS.withSecret(SECRET).toString()).doesNotContain(TEXT);
    }

    /// PE1.
    @Test
    void nodesWithOneSecret_foundInAnyOrder_andTheWipedFirstComesBack_butTwoWipedOnesNeverFound() throws IOException {
        Member n3 = declared("n3", "n3", SECRET);
        Member n2 = declared("n2", "n2", SECRET);
        Member n1 = declared("n1", "n1", SECRET);
        awaitVerdict(n2, HEALTHY);
        n2.node().join().store().put("greeting", "hello");
        assertThat(n1.invitePlanned()).isEmpty();

        n1.close();
        Member wiped = declared("wiped", "n1", SECRET);
        awaitVerdict(wiped, HEALTHY);
        assertGreets(wiped);
        assertThat(List.of(fingerprint("n2"), fingerprint("n3"), fingerprint("wiped")))
                .containsOnly(fingerprint("n1"));

        n3.close();
        n2.close();
        wiped.close();
        declared("empty2", "n2", SECRET);
        Member first = declared("empty1", "n1", SECRET);
        await(() -> first.here().getTrouble().startsWith("n1 waits for n3 at "));
        assertThat(first.node()).isNotDone();
        assertThat(folder.resolve("empty1/tls")).doesNotExist();
    }

    @Test
    void emptyNode_besideTheLastSurvivor_namesItAndTheWayOut() throws IOException {
        Member n1 = declared("n1", "n1", SECRET);
        Member n2 = declared("n2", "n2", SECRET);
        Member n3 = declared("n3", "n3", SECRET);
        awaitVerdict(n3, HEALTHY);
        n1.close();
        n2.close();
        await(() -> n3.here().getTrouble().contains("knows of no leader"));

        Member empty = declared("empty", "n1", SECRET);

        await(() -> empty.here()
                .getTrouble()
                .matches("n1 does not bootstrap a new cluster, because n3 .* lbserver recover\\."));
    }

    /// PE8.
    @Test
    void nodeWithAnotherSecret_getsNothing_andSaysWhy() throws IOException {
        Member n1 = declared("n1", "n1", SECRET);
        Member n2 = declared("n2", "n2", SECRET);
        Member wrong = declared("wrong", "n3", OTHER);
        for (Member member : List.of(n1, wrong)) {
            await(() -> member.here().getTrouble().contains("its cluster secret differs"));
            assertThat(member.node()).isNotDone();
        }

        wrong.close();
        Member n3 = declared("n3", "n3", SECRET);
        awaitVerdict(n2, HEALTHY);
        n3.close();
        Member late = declared("wrong", "n3", OTHER);

        await(() -> late.here().getTrouble().contains("its cluster secret differs"));
        assertThat(Member.hasCluster(folder.resolve("wrong"))).isFalse();
        assertThat(folder.resolve("wrong/tls")).doesNotExist();
    }

    @Test
    void clusterOfTickets_takesUpASecret_nodeByNode() throws IOException {
        Member n1 = listed("n1", "n1", true);
        n1.node().join().store().put("greeting", "hello");
        List<Member> others = new ArrayList<>();
        for (String command : n1.invitePlanned()) {
            Ticket ticket = Ticket.parse(command.split(" ", -1)[1]);
            others.add(open(ticket.name(), new Entrance.Invited(n1.address(), ticket), Optional.empty()));
        }
        awaitVerdict(n1, HEALTHY);
        others.getLast().close();
        Member early = declared("early", "n3", SECRET);
        await(() -> early.here().getTrouble().contains("it has no cluster secret"));
        early.close();

        Member n3 = declared("n3", "n3", SECRET);
        awaitVerdict(n3, HEALTHY);
        n1.close();
        Member wiped = declared("wiped", "n1", SECRET);

        awaitVerdict(wiped, HEALTHY);
        assertGreets(wiped);
    }

    /// PE1. The members that came later are in no list.
    @Test
    void laterNodes_joinByTicketOrSecret_andKeepTheListFromFoundingAgain() throws IOException {
        PeerOptions options = PeerOptions.DEFAULTS.withSecret(SECRET);
        Plan two = new Plan(plan.places().subList(0, 2));
        Entrance first = new Entrance.Listed("n1", two, true);
        Entrance second = new Entrance.Listed("n2", two, true);
        Member n1 = open("n1", first, Optional.empty(), options);
        Member n2 = open("n2", second, Optional.empty(), options);
        await(() -> n1.here().getReady());
        n1.node().join().store().put("greeting", "hello");
        assertGreets(invited("n3", change(n1, asking().setAdd("n3")).getJoinCommand()));
        Member front = open("f1", Entrance.front("f1", n2.address()), Optional.of(Samples.freeAddress()), options);
        assertGreets(front);

        front.close();
        n1.close();
        n2.close();
        Member wiped = open("wiped1", first, Optional.empty(), options);
        await(() -> wiped.here().getTrouble().contains("does not bootstrap a new cluster, because something at "));
        assertThat(wiped.node()).isNotDone();
    }

    /// PE8. The listener has no secret, and keeps what it is shown.
    @Test
    void proof_isGoodOnlyOnItsConnection_andOnlyForItsSide() throws IOException {
        Member member = open(
                "n1",
                new Entrance.Listed("n1", new Plan(plan.places().subList(0, 1)), true),
                Optional.empty(),
                PeerOptions.DEFAULTS.withSecret(SECRET));
        member.node().join();
        List<Question> shown = new CopyOnWriteArrayList<>();
        try (PeersDriver driver = new PeersDriver()) {
            Optional<PeerTls> newcomer = Optional.of(PeerTls.newcomer("n2", Clock.system()));
            PeerTransport echo = new PeerTransport(driver, newcomer, false);
            Address address = Samples.freeAddress();
            echo.listen(address);
            echo.serve(new InboundConnection.Handler() {
                @Override
                public void take(NodeId from, byte[] message) {}

                @Override
                public Answer.Builder answer(Question question, InboundConnection from) {
                    shown.add(question);
                    return Answer.newBuilder().setProof(question.getProof());
                }
            });
            PeerTransport honest = new PeerTransport(driver, newcomer, Optional.of(SECRET), false);
            assertThatThrownBy(() -> honest.dial(address)).isInstanceOf(SecretHandshake.Refusal.class);
            assertThat(shown)
                    .singleElement()
                    .matches(question -> question.getProof().size() == 32);

            PeerTransport stranger =
                    new PeerTransport(driver, Optional.of(PeerTls.trusting(fingerprint("n1"), Clock.system())), false);
            Question.Builder claim =
                    Question.newBuilder().setClaim(Claim.newBuilder().setNode(78));
            try (OutboundConnection outbound = stranger.dial(member.address())) {
                assertThat(outbound.ask(shown.getFirst().toBuilder()).getProof())
                        .isEqualTo(ByteString.EMPTY);
                assertThatThrownBy(() -> outbound.ask(claim)).isInstanceOf(IOException.class);
            }
            try (OutboundConnection outbound = stranger.dial(member.address())) {
                assertThat(outbound.ask(claim).hasRefusal()).isTrue();
            }
            try (OutboundConnection outbound = honest.dial(member.address())) {
                assertThat(outbound.ask(claim).getWelcome().getAuthorityKey()).isNotEmpty();
            }
        }
    }
}
