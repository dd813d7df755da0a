package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.raft.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts members from copies of directories: beside the original, after it, and in its place
/// (PE7).
@Tag("ci")
final class CopiedDirectoryTest extends MemberFixture {
    private static final String HEALTHY = "Healthy. One more node may fail.";

    /// A copy that remembers its new address cannot ask its former one, so only the others see it.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cloneOfTheLeader_isTurnedAwayForGood_andTheStatusNamesBothAddresses(boolean remembersItsAddress)
            throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        three.getLast().close();
        copy("n3", "clone");
        Member n3 = listed("n3", "n3", false);
        awaitVerdict(n1, HEALTHY);
        change(n1, asking().setTransfer("n3"));
        Entrance entrance = new Entrance.Listed("n3", plan, false);
        Address elsewhere = Samples.freeAddress();
        if (remembersItsAddress) {
            rememberAddress("clone", elsewhere);
        }

        Member clone = open("clone", entrance, Optional.of(elsewhere));

        String warning = assertTurnedAway(clone, n3);
        awaitVerdict(n1, HEALTHY + " " + warning);
        three.get(1).close();
        n1.node().join().store().put("paid", "yes");
        assertThat(n3.node().join().store().get("paid")).isPresent();
        clone.close();
        n3.close();
        assertThatThrownBy(() -> open("clone", entrance, Optional.of(elsewhere)))
                .isInstanceOf(EntranceException.class)
                .hasMessageContaining(warning);
    }

    @Test
    void oldMachineOfANodeThatHasMoved_isTurnedAway() throws IOException {
        List<Member> three = three();
        three.getLast().close();
        copy("n3", "moved");
        Member moved = open("moved", new Entrance.Listed("n3", plan, false), Optional.of(Samples.freeAddress()));
        awaitVerdict(three.get(0), HEALTHY);
        awaitVerdict(three.get(1), HEALTHY);

        Member old = listed("n3", "n3", false);

        String warning = assertTurnedAway(old, moved);
        awaitVerdict(moved, HEALTHY + " " + warning);
    }

    /// The first node has taken a clone for the third, as one does that makes no check or is
    /// partitioned from the original.
    @Test
    void moveThatOnlyAThirdNodeReports_neitherDisplacesNorEndsTheOriginal() throws IOException {
        List<Member> three = three();
        Member n2 = three.get(1);
        Member n3 = three.get(2);
        three.getFirst().close();
        KnownPeers fooled = knownPeers("n1");
        Contact clone = knownPeers("n3").self().at(Samples.freeAddress());
        remember("n1", fooled.counting(fooled.committed().orElseThrow(), List.of(clone)));

        Member n1 = listed("n1", "n1", false);

        CompletableFuture<Void> ended = n3.ended();
        await(() -> ended.isDone() || (warnsOf(n1, clone) && warnsOf(n2, clone)));
        n3.status().join(); // It has now asked both again.
        n1.close();
        assertThat(ended).isNotDone();
        assertThat(folder.resolve("n3").resolve(DuplicateShutdown.NAME)).doesNotExist();

        n3.close();
        Member stillFooled = listed("n1", "n1", false);
        await(() -> stillFooled.here().getReady());
        n2.status().join();
        assertThat(knownPeers("n2").contact(clone.id()).map(Contact::address)).contains(n3.address());
    }

    @Test
    void directoryThatWasTurnedAway_takesThePlaceOfTheOther_asItsMessageSays() throws IOException {
        List<Member> three = three();
        three.getLast().close();
        copy("n3", "clone");
        Entrance entrance = new Entrance.Listed("n3", plan, false);
        Member clone = open("clone", entrance, Optional.of(Samples.freeAddress()));
        awaitVerdict(three.get(0), HEALTHY);
        awaitVerdict(three.get(1), HEALTHY);
        Member original = listed("n3", "n3", false);
        assertTurnedAway(original, clone);
        assertThat(original.ended().exceptionNow()).hasMessageContainingAll("file DUPLICATE", "docs/cluster.md");
        original.close();

        clone.close();
        Files.delete(folder.resolve("n3").resolve(DuplicateShutdown.NAME));
        Member back = open("n3", entrance, Optional.of(clone.address()));

        await(() -> back.status().join().getVerdict().startsWith(HEALTHY));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cloneOfALearnerOrFront_isTurnedAway_withTls(boolean isFront) throws IOException {
        Member n1 = listed("n1", "n1", true);
        n1.node().join().store().put("greeting", "hello");
        String[] words = change(n1, asking().setAdd("n4").setAsLearner(true))
                .getJoinCommand()
                .split(" ", -1);
        Entrance entrance = new Entrance.Invited(Address.parse(words[0]), Ticket.parse(words[1]), isFront);
        Member first = open("n4", entrance, Optional.of(Samples.freeAddress()));
        await(() -> first.here().getReady());
        first.close();
        copy("n4", "clone");
        Member n4 = open("n4", entrance, Optional.of(first.address()));
        await(() -> n4.here().getReady());
        Address elsewhere = Samples.freeAddress();
        rememberAddress("clone", elsewhere);

        assertTurnedAway(open("clone", entrance, Optional.of(elsewhere)), n4);

        n4.node().join().store().put("greeting", "still here");
    }

    @Test
    void cloneOfTheOnlyMember_neverOpens() throws IOException {
        Entrance alone = new Entrance.Listed("n1", new Plan(plan.places().subList(0, 1)), false);
        Member first = open("n1", alone, Optional.empty());
        first.node().join();
        first.close();
        copy("n1", "clone");
        Member n1 = open("n1", alone, Optional.empty());

        Member clone = open("clone", alone, Optional.of(Samples.freeAddress()));

        assertTurnedAway(clone, n1);
        assertThat(clone.node()).isCompletedExceptionally();
    }

    @Test
    void nodesThatSwapTheirAddresses_haveMoved() throws IOException {
        List<Member> three = three();
        three.get(1).close();
        three.get(2).close();

        Member n2 = open("n2", new Entrance.Listed("n2", plan, false), plan.address("n3"));
        Member n3 = open("n3", new Entrance.Listed("n3", plan, false), plan.address("n2"));

        for (Member member : List.of(three.getFirst(), n2, n3)) {
            awaitVerdict(member, HEALTHY);
        }
    }

    @Test
    void memberThatIsSetBack_saysSo_untilItHasCopiedTheStore() throws IOException {
        List<Member> three = three();
        Member n1 = three.getFirst();
        change(n1, asking().setTransfer("n1"));
        three.getLast().close();
        copy("n3", "old");
        Member n3 = listed("n3", "n3", false);
        three.get(1).close();
        await(() -> n3.here().getReady() && n1.here().getReady());
        change(n1, asking().setTransfer("n1"));
        n1.node().join().store().put("paid", "yes"); // Only n3 can have confirmed this.
        Member n2 = listed("n2", "n2", false);
        awaitVerdict(n2, HEALTHY);
        n3.close();
        freeBytes.put("old", 100_000L); // That is enough for a vote, but not for a copy.

        Member restored = listed("old", "n3", false);

        Node node = restored.node().join();
        CompletableFuture<Void> exchanged = node.exchanged();
        await(() -> restored.here().getTrouble().startsWith("n3 has less than it has confirmed"));
        freeBytes.remove("old");
        await(exchanged::isDone);
        awaitVerdict(n1, HEALTHY);
        assertThat(node.store().get("paid")).isPresent();
    }

    /// @return the sentence that says why
    private static String assertTurnedAway(Member duplicate, Member incumbent) {
        CompletableFuture<Void> ended = duplicate.ended();
        await(ended::isDone);
        assertThat(ended.exceptionNow())
                .isInstanceOf(EntranceException.class)
                .hasMessageContainingAll(
                        "turned away",
                        duplicate.address().toString(),
                        incumbent.address().toString());
        String message = String.valueOf(ended.exceptionNow().getMessage());
        return message.substring(0, message.indexOf(" This copy"));
    }

    private void rememberAddress(String directory, Address address) throws IOException {
        KnownPeers knownPeers = knownPeers(directory);
        remember(directory, knownPeers.with(knownPeers.self().at(address), knownPeers.plan()));
    }

    private KnownPeers knownPeers(String directory) throws IOException {
        return PeersFile.decode(Files.readAllBytes(folder.resolve(directory).resolve(PeersFile.NAME)));
    }

    private void remember(String directory, KnownPeers knownPeers) throws IOException {
        Files.write(folder.resolve(directory).resolve(PeersFile.NAME), PeersFile.encode(knownPeers));
    }

    private static boolean warnsOf(Member asked, Contact clone) {
        return asked.here().toString().contains(clone.address().toString());
    }

    private void copy(String from, String to) throws IOException {
        Path source = folder.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(to).resolve(source.relativize(file)));
            }
        }
    }
}
