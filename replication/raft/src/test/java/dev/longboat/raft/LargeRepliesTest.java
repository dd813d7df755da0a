package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that short requests with long answers do not fill the leader's memory, or a message (RA9).
final class LargeRepliesTest {
    private final NodeOptions options = NodeOptions.of(
            StoreOptions.defaults().toBuilder().memoryBytes(64 << 20).build());
    private final Trio trio = new Trio(options);

    LargeRepliesTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    @Tag("ci")
    void answersToManyGets_thatAreLostForAWhile_takeNoMoreThanTheWindow() {
        Store store = trio.store(trio.followers().getFirst());
        String author = "a".repeat(Transaction.AUTHOR_BYTES_MAX);
        store.commit(Transaction.of(Operation.put("k", "")).by(author));
        AtomicBoolean isAway = new AtomicBoolean(true);
        AtomicLong longest = longestAnswers(isAway);
        Caller caller = Caller.accounted();
        Transaction gets = new Transaction(List.of(), Collections.nCopies(128, Operation.get("k")), List.of());

        CompletableFuture<?>[] each = new CompletableFuture<?>[400];
        Arrays.setAll(each, _ -> store.core().commitAsync(gets, caller));
        CompletableFuture<?> all = CompletableFuture.allOf(each);
        trio.pass(Duration.ofSeconds(2));
        isAway.set(false);
        trio.await(all);

        assertThat(longest.get()).isLessThan(options.windowBytes());
        assertThat(all).isCompleted();
    }

    @Test
    @Tag("ci")
    void longListOfLeases_comesInLettersThatFitIntoTheWindow() {
        Store store = trio.store(trio.followers().getFirst());
        String author = "a".repeat(Transaction.AUTHOR_BYTES_MAX);
        for (long first = 1; first <= 16_000; first += 1000) {
            List<Operation> grants = LongStream.range(first, first + 1000)
                    .<Operation>mapToObj(id -> new Operation.Grant(id, 3_600_000))
                    .toList();
            store.commit(new Transaction(List.of(), grants, List.of()).by(author));
        }
        AtomicLong longest = longestAnswers(new AtomicBoolean());

        CompletableFuture<List<LeaseStatus>> all = store.core().leasesAsync(0, Integer.MAX_VALUE);
        CompletableFuture<List<LeaseStatus>> some = store.core().leasesAsync(10, 5000);
        trio.await(CompletableFuture.allOf(all, some));

        assertThat(longest.get()).isLessThan(options.windowBytes());
        assertThat(ids(all.join())).isEqualTo(LongStream.rangeClosed(1, 16_000).toArray());
        assertThat(ids(some.join())).isEqualTo(LongStream.rangeClosed(11, 5010).toArray());
    }

    private static long[] ids(List<LeaseStatus> leases) {
        return leases.stream().mapToLong(each -> each.lease().id()).toArray();
    }

    /// Returns the most bytes of answers that a message has had from now on.
    private AtomicLong longestAnswers(AtomicBoolean areLost) {
        AtomicLong longest = new AtomicLong();
        trio.lose(envelope -> {
            if (!(envelope.message() instanceof Message.ForwardReplies told)) {
                return false;
            }
            long bytes = told.answers().stream()
                    .mapToLong(it -> it.bytes().remaining())
                    .sum();
            longest.accumulateAndGet(bytes, Math::max);
            return areLost.get();
        });
        return longest;
    }
}
