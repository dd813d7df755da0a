package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// When followers hear of commits. The clock stands still unless a test moves it, so whatever is
/// answered has waited for no timer.
final class CommitNoticesTest {
    private static final int PUTS = 10;

    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId follower = trio.followers().getFirst();

    CommitNoticesTest() throws IOException {
        trio.store(follower).put("session", "open");
        trio.pass(Duration.ofMillis(2 * MessageSender.PATIENCE_MILLIS));
    }

    @AfterEach
    void close() {
        trio.close();
    }

    private long put(NodeId at) {
        CompletableFuture<Commit> done =
                trio.store(at).commitAsync(Transaction.of(new Operation.Put(Key.of("key"), NewValue.of(new byte[1]))));
        trio.stepWithoutTime(12);
        assertThat(done).isCompleted();
        return done.join().revision();
    }

    private long putSeries(NodeId at) {
        long revision = 0;
        for (int i = 0; i < PUTS; i++) {
            revision = put(at);
        }
        return revision;
    }

    @Test
    void singleWrite_isToldAtOnce() {
        long revision = put(leader);

        assertThat(trio.store(follower).revision()).isEqualTo(revision);
    }

    @Test
    void seriesOfWrites_takesOneMessageEach_andTheLastIsToldSoon() {
        var _ = put(leader);
        AtomicInteger messages = new AtomicInteger();
        trio.lose(envelope -> {
            messages.addAndGet(envelope.to().equals(follower) ? 1 : 0);
            return false;
        });

        long revision = putSeries(leader);

        assertThat(messages).hasValue(PUTS);
        assertThat(trio.store(follower).revision()).isEqualTo(revision - 1);
        trio.pass(Duration.ofMillis(CommitNotices.LINGER_MILLIS));
        trio.stepWithoutTime(2);
        assertThat(trio.store(follower).revision()).isEqualTo(revision);
    }

    @Test
    void readAfterASeries_waitsForNoTimer_atAnyNode() {
        for (NodeId reader : List.of(leader, follower, trio.followers().getLast())) {
            long revision = putSeries(leader);

            CompletableFuture<Long> passed = trio.node(reader).barrier();
            trio.stepWithoutTime(8);

            assertThat(passed).isCompletedWithValue(revision);
        }
    }

    @Test
    void seriesOfForwardedWrites_waitsForNoTimer() {
        long revision = putSeries(follower);

        assertThat(trio.store(follower).revision()).isEqualTo(revision);
    }
}
