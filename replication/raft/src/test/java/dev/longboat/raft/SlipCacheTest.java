package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The leader dies while it has a transaction of a front, and has told the front nothing (RA10).
final class SlipCacheTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));
    private final NodeId leader = trio.leader();
    private final NodeId front = trio.addLearner(true);
    private final Caller caller = new Caller();

    SlipCacheTest() throws IOException {
        trio.store(front).put("key", "first"); // This opens a desk.
    }

    @AfterEach
    void close() {
        trio.close();
    }

    private CompletableFuture<Commit> commit(Transaction transaction) {
        return trio.store(front).core().commitAsync(transaction, caller);
    }

    private void killLeaderAndAwait(CompletableFuture<?> answer) {
        assertThat(answer).isNotDone();
        trio.cutOnly(leader);
        trio.await(answer);
    }

    private long versions() {
        return trio.store(front).get("key").orElseThrow().version().version();
    }

    @Test
    void transactionThatWasCommitted_isToldAsDone_andNotRepeated() {
        long before = trio.store(leader).revision();
        trio.lose(envelope -> envelope.from().equals(leader) && envelope.to().equals(front));
        CompletableFuture<Commit> answer = commit(Transaction.of(Operation.put("key", "second")));
        trio.runUntil(() -> trio.store(leader).revision() > before);

        killLeaderAndAwait(answer);

        assertThat(answer.join().revision()).isEqualTo(before + 1);
        assertThat(versions()).isEqualTo(2);
    }

    @Test
    void transactionThatOnlyTheLeaderHad_goesToTheNextOne() {
        int[] appends = {0};
        trio.lose(envelope -> envelope.message() instanceof Message.AppendEntries append
                && envelope.from().equals(leader)
                && (append.entries().isEmpty() ? appends[0] : ++appends[0]) > 0);
        CompletableFuture<Commit> answer = commit(Transaction.of(Operation.put("key", "second")));
        trio.runUntil(() -> appends[0] > 0);

        killLeaderAndAwait(answer);

        assertThat(answer.join().changed()).isTrue();
        assertThat(versions()).isEqualTo(2);
    }

    @Test
    @Tag("ci")
    void slips_countTowardsTheSizeOfAMessage() {
        NodeId lagging = trio.followers().stream()
                .filter(id -> !id.isFront())
                .findFirst()
                .orElseThrow();
        for (int i = 0; i < 500; i++) {
            trio.store(leader).put("long/" + i + "x".repeat(200), "");
        }
        trio.cutOnly(lagging);
        Operation listing = new Operation.Range(KeyRange.prefix("long/"), Order.ASCENDING, 500);
        for (int i = 0; i < 30; i++) {
            trio.store(front).commit(Transaction.of(Operation.put("key", "next"), listing));
        }
        LongAccumulator longest = new LongAccumulator(Math::max, 0);
        trio.lose(envelope -> {
            longest.accumulate(MessageCodec.encode(envelope).length);
            return false;
        });

        trio.cutOnly();
        trio.catchUp(lagging, leader);

        assertThat(longest.get()).isBetween(1L << 20, 2L << 20);
    }

    @Test
    void transactionThatChangedNothing_isNotRepeatedBehindALaterOne() {
        trio.lose(envelope -> envelope.message() instanceof Message.ForwardReplies);
        CompletableFuture<Commit> swap =
                commit(Transaction.when(Condition.on("flag").exists()).then(Operation.put("key", "second")));
        trio.await(trio.node(front).barrier());
        trio.await(trio.node(front).barrier());
        trio.await(commit(Transaction.of(Operation.put("flag", "up"))));

        killLeaderAndAwait(swap);

        assertThat(swap.exceptionNow()).isInstanceOf(NotLeadingException.class);
        assertThat(versions()).isEqualTo(1);
    }
}
