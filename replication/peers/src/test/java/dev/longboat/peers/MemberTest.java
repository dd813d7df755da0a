package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LockedException;
import dev.longboat.engine.Store;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Node;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs members with real sockets and directories, and does to them what operators do.
final class MemberTest extends MemberFixture {
    /// PE2.
    @Test
    @Tag("ci")
    void removedLeader_handsOver_saysSo_andStaysOut() throws IOException {
        List<Member> three = three();
        assertThat(change(three.get(2), asking().setTransfer("n1")).getLeader()).isEqualTo("n1");
        awaitVerdict(three.get(0), "Healthy. One more node may fail.");
        assertRefused(three.get(1), asking().setRemove("n9"), "the cluster has n1, n2 and n3");
        assertRefused(three.get(1), asking().setPromote("n3"), "n3 has a vote already");
        assertRefused(three.get(1), asking().setAdd("n3"), "n3 is a member already");

        assertThat(change(three.get(0), asking().setRemove("n1")).getMessage()).startsWith("n1 has been removed");
        await(() -> three.get(0).here().getTrouble().startsWith("n1 has been removed"));
        three.get(0).close();
        Member again = listed("n1", "n1", false);
        again.node().join();
        assertThat(again.here().getTrouble()).startsWith("n1 has been removed");
        assertThat(again.status().join().getNodesList())
                .extracting(NodeState::getName)
                .containsExactly("n2", "n3");
        awaitVerdict(three.get(1), "Healthy. If one more voter fails, the store stops.");
    }

    @Test
    @Tag("ci")
    void changesThatWouldLoseTheMajority_areRefusedByName() throws IOException {
        List<Member> three = three();
        Member n2 = three.get(1);
        change(n2, asking().setTransfer("n1"));
        three.get(2).close();
        awaitVerdict(n2, "Degraded: n3 does not answer. If one more voter fails, the store stops.");
        assertRefused(n2, asking().setRemove("n1"), "without n1, no majority would answer");
        assertRefused(n2, asking().setRemove("n2"), "without n2, no majority would answer");
        assertRefused(n2, asking().setTransfer("n3"), "n3 does not answer");

        three.get(0).close();
        awaitVerdict(n2, "Down. There is no leader: 2 of the 3 voters must answer, but 1 does.");
        await(() -> n2.here().getTrouble().equals("n2 knows of no leader; n1 and n3 do not answer."));
    }

    /// The front cannot note that the others have moved.
    @Test
    @Tag("ci")
    void nodeThatReachesOnlyTheLeader_saysDown_onlyIfThatHasNoMajority() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        Member front = front("f1", n1);
        await(() -> front.here().getReady());
        awaitVerdict(front, "Healthy. One more node may fail.");
        Files.createDirectories(folder.resolve("f1/PEERS.new/in the way"));
        List<Member> moved = new ArrayList<>();
        for (Member member : three.subList(1, 3)) {
            String name = member.here().getName();
            member.close();
            moved.add(open(name, new Entrance.Listed(name, plan, false), Optional.of(Samples.freeAddress())));
            awaitVerdict(n1, "Healthy. One more node may fail.");
        }
        change(n1, asking().setTransfer("n1"));
        front.node().join().store().put("greeting", "hello");

        awaitVerdict(front, "Degraded: n2 and n3 do not answer. If one more voter fails, the store stops.");

        for (Member member : moved) {
            member.close();
        }
        assertThat(front.status().join().getHealth()).isEqualTo(ClusterStatus.Health.DOWN);
    }

    /// The thread of the store stands still as in a sync that does not return, and all others run.
    @Test
    @Tag("ci")
    void leaderWhoseDiskHangs_isNotReady_onceAnotherLeads() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        Node node = n1.node().join();
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        CompletableFuture<Void> over = new CompletableFuture<>();
        try {
            await(() -> {
                var _ = node.barrier().thenRun(() -> {
                    if (Thread.currentThread().getName().equals("store-journal")) {
                        hanging.complete(null);
                        over.join();
                    }
                });
                return hanging.isDone();
            });
            awaitVerdict(n1, "Degraded: n1 is not ready. If one more voter fails, the store stops.");
        } finally {
            over.complete(null);
        }
        awaitVerdict(n1, "Healthy. One more node may fail.");
    }

    @Test
    @Tag("ci")
    void leader_grantsNoMoreLeases_thanEveryVoterHasRoomFor_evenOneThatIsAway() throws IOException {
        stores.put("n3", STORE.toBuilder().leasesHeldMax(2).build());
        stores.put("f1", STORE.toBuilder().leasesHeldMax(1).build());
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        Member front = front("f1", n1);
        await(() -> front.here().getReady());
        Store store = n1.node().join().store();
        await(() -> store.statistics().leasesMax() == 2);
        three.getLast().close();
        awaitVerdict(n1, "Degraded: n3 does not answer. If one more voter fails, the store stops.");

        store.commit(Transaction.of(new Operation.Grant(1, 3_600_000), new Operation.Grant(2, 3_600_000)));
        Transaction third = Transaction.of(new Operation.Grant(3, 3_600_000));
        assertThatThrownBy(() -> store.commit(third)).hasMessageContaining("leases");

        change(n1, asking().setRemove("n3"));
        await(() -> store.statistics().leasesMax() > 2);
        store.commit(third);
    }

    @Test
    @Tag("ci")
    void leaderWithAWrongClock_handsOver() throws IOException {
        List<Member> three = three();
        change(three.get(0), asking().setTransfer("n1"));
        ahead.put("n1", Duration.ofSeconds(-5));
        await(() -> List.of("n2", "n3").contains(three.get(0).here().getLeader()));
    }

    @Test
    @Tag("ci")
    void front_needsNoTicket_servesWithoutAVote_andComesBackAfterItWasForgotten() throws IOException {
        Member n1 = listed("n1", "n1", false);
        Member front = front("f1", n1); // There is no cluster yet.
        listed("n2", "n2", false);
        listed("n3", "n3", false);
        await(() -> front.here().getReady());
        front.node().join().store().put("greeting", "hello");
        assertThat(front.here().getRole()).isEqualTo(NodeState.Role.FRONT);
        await(() -> n1.status().join().getNodesCount() == 4);
        assertRefused(n1, asking().setPromote("f1"), "f1 is a front server, and never gets a vote");
        assertRefused(n1, asking().setRemove("f1"), "stop it first");
        Member namesake = open("namesake", Entrance.front("n2", n1.address()), Optional.of(Samples.freeAddress()));
        assertThatThrownBy(() -> namesake.node().join()).hasMessageContaining("give the front another name");

        front.close();
        awaitVerdict(n1, "Healthy. One more node may fail.");
        Awaitility.await().ignoreExceptions().until(() -> change(n1, asking().setRemove("f1")), Objects::nonNull);
        n1.node().join().store().put("greeting", "welcome back");
        Member again = front("f1", n1);
        await(() -> again.here().getReady() && n1.status().join().getNodesCount() == 4);
        assertThat(again.here().getId()).isEqualTo(front.here().getId());
        assertThat(again.node()
                        .join()
                        .store()
                        .get("greeting")
                        .orElseThrow()
                        .value()
                        .text())
                .isEqualTo("welcome back");

        again.close();
        assertThatThrownBy(() -> listed("f1", "n2", false)).hasMessageContaining("a node that is a front server");
    }

    @Test
    @Tag("ci")
    void front_withSeveralAddresses_joinsAtTheOneThatAnswers() throws IOException {
        Plan alone = new Plan(plan.places().subList(0, 1));
        Member n1 = open("n1", new Entrance.Listed("n1", alone, false), Optional.empty());
        Entrance entrance = Entrance.front("f1", List.of(Samples.freeAddress(), n1.address()));

        Member front = open("f1", entrance, Optional.of(Samples.freeAddress()));

        await(() -> front.here().getReady());
    }

    @Test
    @Tag("ci")
    void front_whosePortWasTakenWhileItWasStopped_takesAnother() throws IOException {
        Plan alone = new Plan(plan.places().subList(0, 1));
        Member n1 = open("n1", new Entrance.Listed("n1", alone, false), Optional.empty());
        Entrance entrance = new Entrance.Invited(n1.address(), Ticket.blank("f1"), true);
        Member first = open("f1", entrance, Optional.empty());
        await(() -> first.here().getReady());
        first.close();
        Member other = open("f2", new Entrance.Invited(n1.address(), Ticket.blank("f2"), true), Optional.empty());
        await(() -> other.here().getReady());

        Member again = open("f1", entrance, Optional.empty());

        await(() -> again.here().getReady());
        again.node().join().store().put("greeting", "hello");
    }

    @Test
    @Tag("ci")
    void frontOfAFormerCluster_saysWhyItIsTurnedAway() throws IOException {
        Entrance founder = new Entrance.Listed("n1", new Plan(plan.places().subList(0, 1)), false);
        Member former = open("former", founder, Optional.empty());
        Member first = front("f1", former);
        await(() -> first.here().getReady());
        first.close();
        former.close();
        Member n1 = open("n1", founder, Optional.empty());
        await(() -> n1.here().getReady());

        Member again = front("f1", n1);

        await(() -> again.here().getTrouble().contains("turned away"));
        assertThat(again.here().getTrouble()).contains("different clusters", "empty directory");
    }

    /// PE1.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void wipedFounder_foundsNoSecondCluster_besideNodesThatAreNotInItsList(boolean isSecure) throws IOException {
        Entrance alone = new Entrance.Listed("n1", new Plan(plan.places().subList(0, 1)), isSecure);
        Member founder = open("n1", alone, Optional.empty());
        founder.node().join();
        Member second = invited("n2", change(founder, asking().setAdd("n2")).getJoinCommand());
        second.node().join();
        founder.close();

        assertThatThrownBy(() -> open("wiped", alone, Optional.empty()))
                .isInstanceOf(EntranceException.class)
                .hasMessageContaining("no new cluster is bootstrapped");
    }

    /// PE1.
    @Tag("long")
    @Test
    void wipedNodesOfTheList_foundNoSecondCluster_besideOneThatCameByATicket() throws IOException {
        Plan two = new Plan(plan.places().subList(0, 2));
        Entrance first = new Entrance.Listed("n1", two, false);
        Entrance second = new Entrance.Listed("n2", two, false);
        Member n1 = open("n1", first, Optional.empty());
        Member n2 = open("n2", second, Optional.empty());
        n1.node().join();
        Member n3 = invited("n3", change(n1, asking().setAdd("n3")).getJoinCommand());
        awaitVerdict(n3, "Healthy. One more node may fail.");
        n1.close();
        n2.close();

        open("wiped2", second, Optional.empty());
        Member wiped = open("wiped1", first, Optional.empty());
        await(() -> wiped.node().isDone() || wiped.here().getTrouble().contains("does not bootstrap a new cluster"));
        assertThat(wiped.node()).isNotDone();

        n3.close();
        wiped.node().join();
    }

    /// PE1. Nobody calls a founder that has been removed.
    @Tag("long")
    @Test
    void removedFounder_foundsNoSecondCluster_withANodeThatIsCalledByTheFirst() throws IOException {
        Plan two = new Plan(plan.places().subList(0, 2));
        Entrance first = new Entrance.Listed("n1", two, false);
        Entrance second = new Entrance.Listed("n2", two, false);
        Member n1 = open("n1", first, Optional.empty());
        Member n2 = open("n2", second, Optional.empty());
        n1.node().join();
        Member n3 = invited("n3", change(n1, asking().setAdd("n3")).getJoinCommand());
        awaitVerdict(n3, "Healthy. One more node may fail.");
        change(n3, asking().setRemove("n1"));
        n1.close();
        awaitVerdict(n3, "Healthy. If one more voter fails, the store stops.");
        n2.close();

        Member wiped2 = open("wiped2", second, Optional.empty());
        Member wiped = open("wiped1", first, Optional.empty());
        await(() -> wiped.node().isDone()
                || (wiped.here().getTrouble().contains("waits for n2")
                        && wiped2.here().getTrouble().contains("does not bootstrap a new cluster")));
        assertThat(wiped.node()).isNotDone();

        n3.close();
        wiped.node().join();
    }

    @Test
    @Tag("ci")
    void invitedNode_onTheSameMachine_leavesTheFirstPortsToAPlan() throws IOException {
        Member founder = listed("n1", "n1", true);
        founder.node().join().store().put("greeting", "hello");
        String[] words = change(founder, asking().setAdd("n4")).getJoinCommand().split(" ", -1);

        Member joiner =
                open("n4", new Entrance.Invited(Address.parse(words[0]), Ticket.parse(words[1])), Optional.empty());

        assertThat(joiner.address().port()).isGreaterThan(7005);
    }

    @Test
    @Tag("ci")
    void restart_needsNoRoomForItsRoster() throws IOException {
        listed("n1", "n1", false);
        listed("n3", "n3", false);
        Member n2 = listed("n2", "n2", false);
        n2.node().join();
        n2.close();
        Files.createDirectories(folder.resolve("n2/PEERS.new/in the way"));

        assertThat(listed("n2", "n2", false).node().join().id().toString())
                .isEqualTo(n2.here().getId());
    }

    @Test
    @Tag("ci")
    void nodeThatCannotWriteItsRoster_staysInTouch_whenThereIsNews() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        Path obstacle = Files.createDirectories(folder.resolve("n2/PEERS.new/in the way"));
        Member n4 = invited(
                "n4", change(n1, asking().setAdd("n4").setAsLearner(true)).getJoinCommand());
        await(() -> n4.here().getReady());
        three.get(2).close();
        n1.status().join(); // Its hellos tell the news.

        n1.node().join().store().put("greeting", "hello");
        assertThat(three.get(1).node().join().store().get("greeting")).isPresent();

        Files.delete(obstacle);
        await(() -> Files.readString(folder.resolve("n2/PEERS")).contains(" n4 "));
    }

    @Test
    @Tag("ci")
    void nodeThatCannotWriteItsRoster_renewsItsCertificate() throws IOException {
        Member n1 = listed("n1", "n1", true);
        n1.node().join().store().put("greeting", "hello");
        Member n4 = invited("n4", change(n1, asking().setAdd("n4")).getJoinCommand());
        await(() -> n4.here().getVoter());
        Files.createDirectories(folder.resolve("n4/PEERS.new/in the way"));
        Member n5 = invited(
                "n5", change(n1, asking().setAdd("n5").setAsLearner(true)).getJoinCommand());
        await(() -> n5.here().getReady());
        n5.close();
        n1.close();

        List.of("n1", "n4").forEach(name -> ahead.put(name, Duration.ofDays(400)));
        Member again = listed("n1", "n1", true);

        await(() -> again.here().getReady());
        assertThat(again.node().join().store().get("greeting")).isPresent();
    }

    /// Without them, a node that has run out of handles could not record its next vote, and would
    /// end.
    @Test
    void member_keepsFileHandlesInReserve_untilItIsClosed() throws IOException {
        Member member = listed("n2", "n2", false);
        assertThat(handlesOn(folder.resolve("n2"))).isGreaterThan(1);
        member.close();
        assertThat(handlesOn(folder.resolve("n2"))).isZero();
    }

    private static int handlesOn(Path directory) throws IOException {
        int count = 0;
        try (DirectoryStream<Path> handles = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path handle : handles) {
                try {
                    count += Files.isSameFile(handle, directory) ? 1 : 0;
                } catch (NoSuchFileException _) {
                    // It has been closed meanwhile.
                }
            }
        }
        return count;
    }

    @Test
    @Tag("ci")
    void startsThatDoNotSuitTheDirectory_areExplained() throws IOException {
        Member founder = listed("n1", "n1", true);
        founder.node().join();
        assertThatThrownBy(() -> listed("n1", "n1", true)).isInstanceOf(LockedException.class);
        founder.close();
        assertThatThrownBy(() -> listed("n1", "n2", true)).hasMessageEndingWith("belongs to the node n1, not to n2");
        assertThatThrownBy(() -> listed("n1", "n1", false)).hasMessageContaining("bootstrapped with TLS");
        assertThatThrownBy(() ->
                        open("n1", new Entrance.Listed("n1", Plan.parse("n1=localhost:1"), true), Optional.empty()))
                .hasMessageContaining("started with the list " + plan);
        assertThatThrownBy(() -> listed("n2", "n2", true)).hasMessageContaining("only n1 is started with the list");

        Member waiting = listed("n2", "n2", false);
        assertThatThrownBy(() -> listed("wiped", "n1", true)).hasMessageContaining("no new cluster is bootstrapped");
        waiting.close();
        assertThat(waiting.node()).isCompletedExceptionally();

        Store.open(folder.resolve("single"), STORE).close();
        assertThatThrownBy(() -> listed("single", "n3", false))
                .isInstanceOf(ForeignFormatException.class)
                .hasMessageContaining("single server");
    }
}
