package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Reverted;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Shows that one caller of a follower cannot make the leader keep many long answers.
final class LargeReplyGateTest {
    @Test
    void errandsWithLongAnswers_goOneAtATime_andOthersPassThem() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()))) {
            Store follower = trio.store(trio.followers().getFirst());
            Caller greedy = new Caller();
            Transaction range = Transaction.of(new Operation.Range(KeyRange.all(), 0));
            List<CompletableFuture<Commit>> reads = Stream.generate(
                            () -> follower.core().commitAsync(range, greedy))
                    .limit(20)
                    .toList();
            CompletableFuture<Commit> behind =
                    follower.core().commitAsync(Transaction.of(Operation.put("behind", "")), greedy);

            follower.put("other", "");
            assertThat(reads).filteredOn(CompletableFuture::isDone).hasSizeLessThan(3);

            trio.await(behind);
            assertThat(reads)
                    .allSatisfy(read -> assertThat(read.join().storeRevision())
                            .isLessThan(behind.join().storeRevision()));
        }
    }

    /// To the leader, an answer that is still on a slow line looks the same as one that is lost.
    @Test
    void longAnswer_isGivenTimeToArrive_beforeItIsSentAgain() throws IOException {
        try (Trio trio = new Trio(new NodeOptions(StoreOptions.tiny(), 1 << 20, 512))) {
            Store follower = trio.store(trio.followers().getFirst());
            for (int i = 0; i < 16; i++) {
                follower.put(i + "k".repeat(1000), "");
            }
            AtomicInteger copies = new AtomicInteger();
            trio.lose(envelope -> envelope.message() instanceof Message.ForwardReplies it
                    && !it.answers().isEmpty()
                    && copies.incrementAndGet() > 0);

            CompletableFuture<Commit> read =
                    follower.commitAsync(Transaction.of(new Operation.Range(KeyRange.all(), 0)));
            trio.pass(Duration.ofMillis(1400));

            assertThat(copies).hasValue(1);
            trio.lose(_ -> false);
            trio.await(read);
            assertThat(read).isCompleted();
        }
    }

    @Test
    void longRevert_holdsUpNoRange() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()))) {
            Store follower = trio.store(trio.followers().getFirst());
            follower.put("key", "old");
            long revision = follower.revision();
            follower.put("key", "new");
            Transaction range = Transaction.of(new Operation.Range(KeyRange.all(), 0));
            CompletableFuture<Commit> read = new CompletableFuture<>();
            trio.duringLongWork(() -> read.complete(follower.commit(range)));

            Reverted reverted = follower.revert(KeyRange.all(), revision);

            assertThat(read).isCompletedWithValueMatching(commit -> commit.storeRevision() < reverted.revision());
        }
    }
}
