package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that the callers of a follower take turns, as those of a leader do. The window is so small
/// that one request, or one part of a value, fills it.
@Tag("ci")
final class TurnsTest {
    private static final Duration TTL = Duration.ofSeconds(2);
    private static final int MANY = 400;

    private final Trio trio = new Trio(new NodeOptions(StoreOptions.tiny(), 1 << 20, 512));
    private final Store follower = trio.store(trio.followers().getFirst());

    TurnsTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    @Test
    void write_passesTheManyOfAnotherCaller() {
        List<CompletableFuture<Commit>> many = askOften(put("1x3000"));

        follower.put("other", "");

        assertThat(many.stream().filter(CompletableFuture::isDone).count()).isLessThan(5);
        trio.await(many.getLast());
        assertThat(many.stream().map(each -> each.join().revision())).isSorted();
    }

    @Test
    void errandWithALongAnswer_passesTheManyOfAnotherCaller() {
        Transaction range = Transaction.of(new Operation.Range(KeyRange.all(), 0));
        List<CompletableFuture<Commit>> many = askOften(range);
        trio.await(many.getFirst());

        follower.commit(range);

        assertThat(many.stream().filter(CompletableFuture::isDone).count()).isLessThan(5);
    }

    @Test
    void write_passesATransactionThatScansManyDeletedKeys() throws IOException {
        try (Trio aged = new Trio(new NodeOptions(
                StoreOptions.builder().zeroAheadBytes(0).ballastBytes(0).build(), 1 << 20, 1 << 20))) {
            Store leader = aged.store(aged.leader());
            List<Key> jobs =
                    IntStream.range(0, 15_000).mapToObj(i -> Key.of("job/" + i)).toList();
            leader.commit(Transaction.of(jobs.stream()
                    .map(key -> new Operation.Put(key, NewValue.of(new byte[0])))
                    .toArray(Operation[]::new)));
            leader.commit(Transaction.of(jobs.stream()
                    .map(key -> new Operation.Delete(KeyRange.only(key)))
                    .toArray(Operation[]::new)));
            CompletableFuture<Commit> count =
                    leader.core().commitAsync(Transaction.of(new Operation.Count(KeyRange.all())), new Caller());
            aged.stepWithoutTime(1);

            leader.put("other", "");

            aged.await(count);
            assertThat(count.join().results()).containsExactly(new OperationResult.Count(1));
        }
    }

    @Test
    void lease_isKept_whileAnotherCallerWritesMuch() {
        long lease = follower.grant(TTL).id();

        keepUntil(lease, askOften(put("1x3000")).getLast());
    }

    @Test
    void lease_isKept_whileALargeValueGoesToTheLeader() {
        long lease = follower.grant(TTL).id();

        keepUntil(lease, follower.commitAsync(put("1x1500000")));

        assertThat(Values.nameOf(follower.get("key").orElseThrow().value())).isEqualTo("1x1500000");
    }

    private void keepUntil(long lease, CompletableFuture<Commit> end) {
        do {
            assertThat(follower.renew(lease)).contains(TTL);
            trio.pass(TTL.dividedBy(3));
        } while (!end.isDone());
        assertThat(follower.renew(lease)).contains(TTL);
    }

    private static Transaction put(String value) {
        return Transaction.of(new Operation.Put(Key.of("key"), NewValue.of(Values.of(value))));
    }

    private List<CompletableFuture<Commit>> askOften(Transaction transaction) {
        Caller greedy = new Caller();
        return Stream.generate(() -> follower.core().commitAsync(transaction, greedy))
                .limit(MANY)
                .toList();
    }
}
