package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.disk.Disk;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreRecovery;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster is founded from a store only while all its nodes are empty (PE1).
@Tag("ci")
final class SeedingTest extends MemberFixture {
    private static final String HEALTHY = "Healthy. One more node may fail.";

    private static final ClusterSecret SECRET = ClusterSecret.of("3q2+7wXk9Lm0aZ5RtYb8NcVd1HsJf6GpUe4IoWx0QzA=");

    private PeerOptions options = PeerOptions.DEFAULTS;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void survivor_delaysTheFounding_andCannotDisturbTheNewCluster(boolean isSecure) throws IOException {
        if (isSecure) {
            options = options.withSecret(SECRET);
        }
        List<Member> former = List.of(node("a1", "n1"), node("a2", "n2"), node("a3", "n3"));
        awaitVerdict(former.getLast(), HEALTHY);
        await(() -> former.getLast().here().getReady());
        store(former.getLast()).put("key", "former");
        for (Member member : former) {
            member.close();
        }
        StoreRecovery.recover(folder.resolve("a3"), folder.resolve("recovered"), _ -> {});
        options = options.withSeed(SeedSource.at(folder.resolve("recovered")));

        Member survivor = node("a3", "n3");
        Member first = node("b1", "n1");
        Member second = node("b2", "n2");
        await(() -> first.here().getTrouble().contains("n3 at " + survivor.address() + " has one"));
        survivor.close();
        Member third = node("b3", "n3");
        awaitVerdict(first, HEALTHY);
        await(() -> third.here().getReady());
        assertThat(text(third)).isEqualTo("former");

        third.close();
        Member returned = node("a3", "n3");
        await(() -> second.here().getReady());
        store(second).put("key", "new");
        assertThat(text(first)).isEqualTo("new");
        assertThat(returned.here().getReady()).isFalse();
    }

    @Test
    void founderThatHasSeenNewerData_doesNotFoundFromItsOldSource() throws IOException {
        options = options.withSeed(SeedSource.at(single()));
        List<Member> former = List.of(node("a1", "n1"), node("a2", "n2"), node("a3", "n3"));
        awaitVerdict(former.getFirst(), HEALTHY);
        former.get(1).close();
        former.getFirst().close();
        await(() -> former.getLast().here().getLeader().isEmpty());
        Member first = node("b1", "n1");
        var _ = node("b2", "n2");
        await(() -> first.here().getTrouble().contains("has one"));

        former.getLast().close();
        var _ = node("b3", "n3");

        await(() -> first.here().getTrouble().contains("has seen one with newer data at n3"));
        assertThat(first.node()).isNotDone();
    }

    @Test
    void wipedFounder_joins_andNeedsNoSource() throws IOException {
        options = options.withSeed(SeedSource.at(single()));
        Member first = node("n1", "n1");
        Member second = node("n2", "n2");
        await(() -> first.here().getTrouble().contains("waits for n3"));
        Member third = node("n3", "n3");
        awaitVerdict(first, HEALTHY);
        store(first).put("key", "later");
        first.close();
        await(() -> !List.of("", "n1").contains(second.here().getLeader()));

        options = options.withSeed(SeedSource.at(folder.resolve("gone")));
        Member wiped = node("wiped", "n1");

        await(() -> wiped.here().getVoter() && wiped.here().getReady());
        assertThat(text(wiped)).isEqualTo("later");
        assertThat(store(wiped).id()).isEqualTo(store(third).id());
    }

    @Test
    void sourceAtAnotherNodeThanTheFirst_foundsNoEmptyCluster() throws IOException {
        Member first = node("n1", "n1");
        var _ = node("n2", "n2");
        options = options.withSeed(SeedSource.at(single()));
        Member third = node("n3", "n3");
        await(() ->
                first.here().getTrouble().contains("does not bootstrap an empty cluster, because n3 has --found-from"));
        first.close();

        awaitVerdict(node("n1", "n1"), HEALTHY);

        await(() -> third.here().getReady());
        assertThat(text(third)).isEqualTo("single");
    }

    @Test
    void sourceThatIsAwayForAWhile_isWaitedFor() throws IOException {
        SeedSource single = SeedSource.at(single());
        AtomicBoolean isAway = new AtomicBoolean(true);
        SeedSource remote = new SeedSource() {
            @Override
            public String name() {
                return "the bucket";
            }

            @Override
            public Disk open(Consumer<String> progress) throws IOException {
                if (isAway.get()) {
                    throw new ConnectException("no connection");
                }
                return single.open(progress);
            }

            @Override
            public boolean isTemporary(Exception failure) {
                return failure instanceof ConnectException;
            }
        };
        Entrance alone = new Entrance.Listed("n1", new Plan(plan.places().subList(0, 1)), false);
        Member first = open("n1", alone, Optional.empty(), options.withSeed(remote));
        await(() -> first.here().getTrouble().contains("n1 waits for the bucket: no connection"));

        isAway.set(false);

        await(() -> first.here().getReady());
        assertThat(text(first)).isEqualTo("single");
    }

    @Test
    void unusableSource_orNodesThatCannotBeAsked_foundNothing() throws IOException {
        Plan alone = new Plan(plan.places().subList(0, 1));
        assertRefused(new Entrance.Listed("n1", alone, false), folder.resolve("typo"), "there is no such directory");
        assertRefused(new Entrance.Listed("n1", plan, true), single(), "--cluster-secret-file");
    }

    private void assertRefused(Entrance entrance, Path source, String reason) throws IOException {
        Member member = open("n1", entrance, Optional.empty(), options.withSeed(SeedSource.at(source)));
        assertThatThrownBy(member.node()::join)
                .cause()
                .isInstanceOf(EntranceException.class)
                .hasMessageContaining(reason);
        member.close();
        assertThat(Member.hasCluster(folder.resolve("n1"))).isFalse();
    }

    private Path single() {
        try (Store store = Store.open(folder.resolve("single"), STORE)) {
            store.put("key", "single");
        }
        return folder.resolve("single");
    }

    private Member node(String directory, String name) throws IOException {
        return open(
                directory, new Entrance.Listed(name, plan, options.secret().isPresent()), Optional.empty(), options);
    }

    private static Store store(Member member) {
        return member.node().join().store();
    }

    private static String text(Member member) {
        return store(member).get("key").orElseThrow().value().text();
    }
}
