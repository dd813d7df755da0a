package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.SealedText;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Claim;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.NodeId;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Issues, uses and withdraws the tickets of real members.
final class TicketIssuerTest extends MemberFixture {
    private static final NodeId HOLDER = new NodeId(76);

    /// PE4.
    @Test
    @Tag("ci")
    void ticket_letsInOneNode_untilItExpires() throws IOException {
        Member founder = listed("n1", "n1", true);
        founder.node().join().store().put("greeting", "hello");
        String command =
                change(founder, asking().setAdd("n4").setAsLearner(true)).getJoinCommand();
        assertThat(Files.readString(folder.resolve("n1/PEERS")))
                .doesNotContain(Ticket.parse(command.split(" ", -1)[1]).secret());

        Member learner = invited("n4", command);
        await(() -> learner.here().getReady());
        assertThat(learner.node().join().store().get("greeting")).isPresent();
        assertThatThrownBy(() -> invited("thief", command).node().join()).hasMessageContaining("has been used");
        assertThat(folder.resolve("thief/tls")).doesNotExist();

        learner.close();
        Member moved = invited("n4", command);
        await(() -> moved.here().getReady());
        ClusterStatus status = founder.status().join();
        assertThat(status.getNodes(1).getRole()).isEqualTo(NodeState.Role.LEARNER);
        assertThat(status.getNodes(1).getPeerAddress())
                .isEqualTo(moved.address().toString());
        assertThat(change(moved, asking().setPromote("n4")).getMessage()).isEqualTo("n4 has a vote now.");

        String withdrawn = change(founder, asking().setAdd("n6")).getJoinCommand();
        assertThat(moved.status().join().getNodes(0).getInvitedList()).containsExactly("n6");
        assertThat(change(founder, asking().setRemove("n6")).getMessage()).contains("withdrawn");
        assertThatThrownBy(() -> invited("n6", withdrawn).node().join()).hasMessageContaining("withdrawn");

        String late = change(founder, asking().setAdd("n5")).getJoinCommand();
        ahead.put("n1", TicketIssuer.LIFE);
        assertThat(founder.here().getInvitedList()).isEmpty();
        assertThatThrownBy(() -> invited("n5", late).node().join()).hasMessageContaining("has expired");
    }

    @Test
    @Tag("ci")
    void removalOfAMember_withdrawsTheTicketOfItsSuccessor() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        String command = inviteSuccessorOfTheLast(three);

        assertThat(change(n1, asking().setRemove("n3")).getMessage()).contains("removed", "withdrawn");

        assertThatThrownBy(() -> invited("new", command).node().join()).hasMessageContaining("withdrawn");
    }

    @Test
    @Tag("ci")
    void removalThatIsRefused_withdrawsTheTicketOfTheSuccessor_andSaysSo() throws IOException {
        Member n1 = listed("n1", "n1", true);
        await(() -> n1.here().getReady());
        Member n2 = invited("n2", change(n1, asking().setAdd("n2")).getJoinCommand());
        await(() -> n1.status().join().getNodesList().stream()
                        .filter(NodeState::getVoter)
                        .count()
                == 2);
        n2.close();
        await(() -> n1.here().getTrouble().contains("knows of no leader"));
        String command = change(n1, asking().setAdd("n2")).getJoinCommand();

        CompletableFuture<ClusterChanged> removal =
                n1.change(asking().setRemove("n2").build());

        await(removal::isDone);
        assertThatThrownBy(() -> invited("thief", command).node().join()).hasMessageContaining("withdrawn");
        assertThatThrownBy(removal::join).hasMessageContainingAll("n2 has not been removed", "has been withdrawn");
    }

    /// PE4.
    @Test
    @Tag("ci")
    void ticketWhoseHolderStaysSilent_isNotCalledUnused_orWithdrawn() throws IOException {
        Member founder = listed("n1", "n1", true);
        await(() -> founder.here().getReady());
        Ticket ticket = Ticket.parse(
                change(founder, asking().setAdd("n4")).getJoinCommand().split(" ", -1)[1]);
        PeerTls tls = PeerTls.trusting(ticket.fingerprint().orElseThrow(), Clock.system());
        try (PeersDriver driver = new PeersDriver();
                OutboundConnection thief = new PeerTransport(driver, Optional.of(tls), false).dial(founder.address())) {
            Claim.Builder claim = Claim.newBuilder().setNode(77).setSecret(ByteString.copyFromUtf8(ticket.secret()));
            Answer answer = thief.ask(Question.newBuilder().setClaim(claim));
            assertThat(answer.getWelcome().getAuthorityKey()).isNotEmpty();
        }

        List<String> invited = founder.here().getInvitedList();
        String told = change(founder, asking().setRemove("n4")).getMessage();

        assertThat(told).contains("used already").doesNotContain("withdrawn");
        assertThat(invited).isEmpty();
    }

    @Test
    @Tag("ci")
    void ticketWhoseHolderSaysHelloDuringTheWithdrawal_isNotCalledWithdrawn() throws IOException {
        KnownPeers used = withUsedTicket();
        try (PeersDriver driver = new PeersDriver();
                AddressBook book = AddressBook.open(LinuxDisk.at(folder), used)) {
            Clock interrupting = new Clock() {
                @Override
                public long wallMillis() {
                    assertThatCode(() -> book.update(known -> known.hearing(helloOfTheHolder("n4"))))
                            .doesNotThrowAnyException();
                    return 0;
                }

                @Override
                public long monotonicNanos() {
                    return 0;
                }
            };
            PeerTransport transport = new PeerTransport(driver, Optional.empty(), false);

            Optional<String> told =
                    new TicketIssuer(book, transport, interrupting, new SimRandomness(1)).withdraw("n4");

            assertThat(told.orElse("")).doesNotContain("withdrawn");
        }
    }

    /// PE4.
    @Test
    @Tag("ci")
    void ticket_isSpent_whateverNameItsHolderTakes() {
        assertThat(withUsedTicket().hearing(helloOfTheHolder("other")).issuedTickets())
                .isEmpty();
    }

    /// PE4.
    @Test
    @Tag("ci")
    void ticket_isSpent_whenOthersHaveAdmittedItsHolder() {
        CommittedMembers admitted = Samples.committed(9, List.of(Samples.N1, Samples.N2, Samples.N3), holder("n4"));
        KnownPeers other = Samples.founded(Samples.N2).counting(admitted, List.of());

        assertThat(withUsedTicket().hearing(Samples.peerHello(other)).issuedTickets())
                .isEmpty();
    }

    private static KnownPeers withUsedTicket() {
        return Samples.founded(Samples.N1)
                .withIssuedTickets(List.of(new IssuedTicket("hash", "n4", Long.MAX_VALUE, false, Optional.of(HOLDER))));
    }

    private static Contact holder(String name) {
        return Samples.contact(HOLDER.number(), name, "db4:7001");
    }

    private static PeerHello helloOfTheHolder(String name) {
        return Samples.peerHello(Samples.founded(holder(name)));
    }

    @Test
    @Tag("ci")
    void removalById_leavesTheTicketOfTheSuccessor() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        String id = three.getLast().node().join().id().toString();
        inviteSuccessorOfTheLast(three);

        assertThat(change(n1, asking().setRemove(id)).getMessage()).contains("n3 has been removed");

        assertThat(n1.here().getInvitedList()).containsExactly("n3");
    }

    @Test
    @Tag("ci")
    void removalWhoseWithdrawalCannotBeWritten_isToldAsDone() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        inviteSuccessorOfTheLast(three);
        Files.createDirectories(folder.resolve("n1")
                .resolve(SealedText.beingMade(PeersFile.NAME))
                .resolve("content"));

        CompletableFuture<ClusterChanged> removal =
                n1.change(asking().setRemove("n3").build());

        await(() -> n1.node().join().status().members().voters().size() == 2);
        assertThatThrownBy(removal::join).hasMessageContainingAll("n3 has been removed", "cannot be withdrawn");
    }

    private static String inviteSuccessorOfTheLast(List<Member> three) throws IOException {
        three.getLast().retire().join();
        three.getLast().close();
        awaitVerdict(three.getFirst(), "Degraded: n3 does not answer. If one more voter fails, the store stops.");
        return change(three.getFirst(), asking().setAdd("n3")).getJoinCommand();
    }

    @Test
    @Tag("ci")
    void withdrawalThatCannotBeWritten_isRefused_andCanBeRepeated() throws IOException {
        Member founder = listed("n1", "n1", true);
        await(() -> founder.here().getReady());
        String command = change(founder, asking().setAdd("n4")).getJoinCommand();
        Path obstacle = folder.resolve("n1").resolve(SealedText.beingMade(PeersFile.NAME));
        Path content = Files.createDirectories(obstacle.resolve("content"));

        assertRefused(founder, asking().setRemove("n4"), "the ticket of n4 cannot be withdrawn");

        Files.delete(content);
        assertThat(change(founder, asking().setRemove("n4")).getMessage()).contains("has been withdrawn");
        assertThatThrownBy(() -> invited("n4", command).node().join()).hasMessageContaining("withdrawn");
    }

    /// PE4.
    @Test
    @Tag("ci")
    void frontOfASecureCluster_getsNothingForABlankTicket() throws IOException {
        Member founder = listed("n1", "n1", true);
        founder.node().join();
        String[] words = change(founder, asking().setAdd("f1")).getJoinCommand().split(" ", -1);
        Ticket ticket = Ticket.parse(words[1]);
        Ticket blank = new Ticket("thief", Optional.empty(), ticket.fingerprint(), "");

        Member thief =
                open("thief", new Entrance.Invited(founder.address(), blank, true), Optional.of(Samples.freeAddress()));
        Member front = open(
                "f1", new Entrance.Invited(founder.address(), ticket).asFront(), Optional.of(Samples.freeAddress()));

        assertThatThrownBy(() -> thief.node().join()).hasCauseInstanceOf(EntranceException.class);
        await(() -> front.here().getRole() == NodeState.Role.FRONT);
    }
}
