package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A planned change of the leader fails no call, although messages are late or lost.
final class HandOverTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId one = trio.followers().getFirst();
    private final NodeId other = trio.followers().getLast();

    HandOverTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    /// The timers of both voters run before they hear that their candidate has won.
    @Test
    void successor_whoseFirstAppendsAreLost_isNotDeposedByItsVoters() {
        trio.pass(Duration.ofSeconds(2));
        long term = trio.node(leader).status().term();
        trio.lose(envelope -> envelope.from().equals(one) && envelope.message() instanceof Message.AppendEntries);
        trio.await(trio.node(leader).reform(new Reform.HandOver(one)));
        trio.pass(Duration.ofMillis(MessageSender.HEARTBEAT_MILLIS + 50));

        trio.lose(_ -> false);
        trio.store(other).put("key", "value");

        assertThat(trio.leader()).isEqualTo(one);
        assertThat(trio.node(one).status().term()).isEqualTo(term + 1);
    }

    @Test
    void request_thatARetiringLeaderNeverGot_isDoneByTheNext() {
        CompletableFuture<?> request = beginTrim();
        trio.lose(envelope -> envelope.to().equals(leader) && envelope.message() instanceof Message.ForwardBatch);
        trio.pass(Duration.ofMillis(50));

        assertIsDoneWithoutTheLeader(request);
    }

    /// The news that the session is closed overtakes its number, and so means nothing to the
    /// follower, which has not heard of the election either.
    @Test
    void request_toASessionThatIsClosedAlready_isDoneByTheNextLeader() {
        CompletableFuture<?> request = beginTrim();
        List<Envelope> late = new ArrayList<>();
        trio.lose(envelope -> switch (envelope.message()) {
            case Message.SessionOpened _ -> late.add(envelope);
            case Message.RaftRpc _ -> envelope.to().equals(one);
            default -> false;
        });
        trio.runUntil(() -> !late.isEmpty());
        trio.await(trio.node(leader).reform(new Reform.HandOver(other)));
        trio.pass(Duration.ofMillis(20));
        late.forEach(trio::deliver);
        trio.pass(Duration.ofMillis(20));
        trio.lose(envelope -> envelope.to().equals(leader) && envelope.message() instanceof Message.ForwardBatch);

        assertIsDoneWithoutTheLeader(request);
    }

    /// Begins a trim at a follower. The log tells the outcome of a put, but not that of a trim.
    private CompletableFuture<?> beginTrim() {
        trio.store(leader).put("key", "old");
        long revision = trio.store(leader).put("key", "value").revision();
        trio.pass(Duration.ofSeconds(2));
        return trio.store(one).core().trimToAsync(revision, new Caller());
    }

    private void assertIsDoneWithoutTheLeader(CompletableFuture<?> request) {
        trio.await(trio.node(leader).retire());
        trio.cutOnly(leader);
        trio.await(request);

        assertThat(request).isCompleted();
        assertThat(trio.text(other, "key")).contains("value");
        assertThat(trio.store(other).oldestRevision())
                .isEqualTo(trio.store(other).revision());
    }
}
