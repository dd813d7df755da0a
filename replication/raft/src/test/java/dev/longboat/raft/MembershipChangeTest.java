package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The cluster serves after a change of its members that meets a crash or a late message (RA9).
final class MembershipChangeTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    MembershipChangeTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    /// If only the removed voter had the entry, it would neither stand nor vote for a shorter log.
    /// It gets the entry with the news that the removal before it is committed.
    @Test
    void leaderOfTwo_thatLosesPowerAsItSendsTheOthersRemoval_servesAgain() throws IOException {
        trio.store(leader).put("key", "value");
        trio.pass(Duration.ofSeconds(2));
        long secondRemoval = trio.node(leader).status().appliedIndex() + 2;
        CompletableFuture<SimDisk> crashed = new CompletableFuture<>();
        trio.lose(envelope -> {
            boolean isTooLate = crashed.isDone();
            if (!isTooLate && brings(envelope, one, secondRemoval)) {
                crashed.complete(trio.disk(leader).crash(CrashChoice.dropAll()));
            }
            return isTooLate;
        });
        var _ = trio.node(leader).reform(new Reform.Remove(other));
        var _ = trio.node(leader).reform(new Reform.Remove(one));
        trio.await(crashed);

        trio.cutOnly(other);
        trio.restore(leader, crashed.join());
        trio.lose(_ -> false);
        trio.pass(Duration.ofSeconds(10));

        assertThat(trio.text(leader, "key")).contains("value");
    }

    /// In one step, the leader hears the late reply, commits the first change and begins the
    /// second. Raft allows a node only one change that is not committed.
    @Test
    void follower_thatGetsTwoChangesInOneMessage_isToldThatTheFirstIsCommitted() throws IOException {
        List<NodeId> learners = List.of(trio.addLearner(false), trio.addLearner(false));
        trio.pass(Duration.ofSeconds(2));
        List<Envelope> late = new ArrayList<>();
        trio.lose(envelope -> envelope.from().equals(one) && late.add(envelope));
        trio.store(leader).put("key", "value");
        long first = trio.node(leader).status().appliedIndex() + 1;
        List<Message.AppendEntries> withBoth = new ArrayList<>();
        trio.lose(envelope -> {
            if (brings(envelope, one, first) && brings(envelope, one, first + 1)) {
                withBoth.add((Message.AppendEntries) envelope.message());
            } else if (brings(envelope, other, first)) {
                late.forEach(trio::deliver);
                late.clear();
            }
            return false;
        });

        learners.stream()
                .map(learner -> trio.node(leader).reform(new Reform.Remove(learner)))
                .toList()
                .forEach(trio::await);

        assertThat(withBoth).extracting(Message.AppendEntries::committed).containsOnly(first);
        assertThat(trio.text(one, "key")).contains("value");
        assertThat(trio.node(one).status().members().learners()).isEmpty();
    }

    private static boolean brings(Envelope envelope, NodeId to, long index) {
        return envelope.to().equals(to)
                && envelope.message() instanceof Message.AppendEntries append
                && index > append.previous().index()
                && index <= append.previous().index() + append.entries().size();
    }
}
