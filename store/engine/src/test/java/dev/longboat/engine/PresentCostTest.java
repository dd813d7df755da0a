package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Order;
import dev.longboat.api.Tally;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.PartialCount;
import dev.longboat.engine.internal.commit.CommitQueue;
import dev.longboat.engine.internal.commit.InlineWriter;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.table.CacheStatistics;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Reading the present costs what is alive (E25). All history is kept, keys have scattered names,
/// and the tests count the blocks that are fetched, from the cache or from the disk.
@Tag("ci")
final class PresentCostTest {
    private static final KeyRange JOBS = KeyRange.prefix("job/");
    private static final int ALIVE = 20;
    private static final int DEAD = 10_000;

    private final SimDisk disk = new SimDisk();
    private Store store = open(16 << 20);

    private Store open(long memoryBytes) {
        StoreOptions options = StoreOptions.builder()
                .memoryBytes(memoryBytes)
                .blockBytes(512)
                .memtableRowsMax(1_000_000)
                .zeroAheadBytes(0)
                .ballastBytes(0)
                .build();
        return Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(7), false), options);
    }

    private void reopen(long memoryBytes) {
        store.close();
        store = open(memoryBytes);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @EnumSource
    void list_costsNoMoreThanGetsOfItsKeys_straightAfterTheDeletes_andAgainAfterAStart(Order order) {
        assertThat(list(View.NEWEST, order)).isEmpty();
        put(jobs(0, ALIVE + DEAD));
        delete(jobs(ALIVE, ALIVE + DEAD));
        List<Key> left =
                order == Order.ASCENDING ? jobs(0, ALIVE) : jobs(0, ALIVE).reversed();
        Runnable list = () -> assertThat(list(View.NEWEST, order)).isEqualTo(left);

        assertThat(blocks(list)).isLessThan(2 * blocks(() -> left.forEach(store::get)));

        reopen(16 << 20);
        long gets = blocks(() -> left.forEach(store::get));
        list.run();
        assertThat(blocks(list)).isLessThan(2 * gets);
    }

    @Test
    void rangeCheckAndTakeFirst_costWhatIsAlive() {
        put(jobs(0, ALIVE + DEAD));
        delete(jobs(ALIVE, ALIVE + DEAD));
        reopen(16 << 20);
        List<Key> left = jobs(0, ALIVE);
        Runnable recount = () ->
                store.transact(tx -> tx.put("count", "" + tx.prefix("job/").count()));
        long gets = blocks(() -> left.forEach(store::get));
        recount.run();

        assertThat(blocks(recount)).isLessThan(6 * gets);
        assertThat(blocks(() -> left.forEach(key ->
                        assertThat(store.takeFirst(JOBS).map(KeyValue::key)).contains(key))))
                .isLessThan(12 * gets);
        assertThat(blocks(() -> assertThat(store.takeFirst(JOBS)).isEmpty())).isZero();
    }

    @Test
    void laterPage_costsWhatWasAliveAtItsRevision() {
        put(jobs(0, ALIVE + DEAD));
        delete(jobs(ALIVE, ALIVE + DEAD));
        List<Key> left = list(View.NEWEST, Order.ASCENDING);
        View then = View.at(store.revision());
        delete(jobs(0, ALIVE / 2));
        put(jobs(ALIVE, 1000));
        delete(jobs(ALIVE, 900));
        store.commit(Transaction.of(
                new Operation.Purge(KeyRange.only(store.put("other", "").key()))));

        assertThat(blocks(() -> assertThat(list(then, Order.ASCENDING)).isEqualTo(left)))
                .isLessThan(2 * blocks(() -> left.forEach(key -> store.get(key, then))));
        assertThat(blocks(() -> assertThat(count(then, JOBS)).isEqualTo(ALIVE))).isZero();
        try (Snapshot snapshot = store.snapshot(then)) {
            assertThat(snapshot.tally(JOBS, 1000)).isEqualTo(new Tally(ALIVE, ALIVE, true));
        }
    }

    @Test
    void purge_costsAReadOfThePastOnlyItsOwnKey() {
        put(jobs(0, ALIVE + DEAD));
        delete(jobs(ALIVE, ALIVE + DEAD));
        View then = View.at(store.revision());
        store.commit(Transaction.of(new Operation.Purge(KeyRange.only(job(0)))));
        List<Key> left = list(View.NEWEST, Order.ASCENDING);
        long gets = blocks(() -> left.forEach(store::get));

        assertThat(blocks(() -> assertThat(list(then, Order.ASCENDING)).isEqualTo(left)))
                .isLessThan(2 * gets);
        assertThat(blocks(() -> assertThat(count(then, JOBS)).isEqualTo(ALIVE - 1)))
                .isLessThan(gets);
    }

    @ParameterizedTest
    @EnumSource
    void listOfKeysThatWereAllDeletedSince_isWhole(Order order) {
        reopen(64 << 20);
        put(jobs(0, DEAD));
        List<Key> all = list(View.NEWEST, order);
        View then = View.at(store.revision());
        delete(jobs(ALIVE, DEAD));

        assertThat(list(then, order)).hasSize(DEAD).isEqualTo(all);
    }

    /// The index has no room for these keys, only for their counts.
    @Test
    void repeatedCount_readsOnlyTheEdgeOfItsRange() {
        put(jobs(0, 30_000));
        reopen(4 << 20);
        long first = blocks(() -> assertThat(count(View.NEWEST, JOBS)).isEqualTo(30_000));
        delete(jobs(0, 100));
        KeyRange rest = JOBS.after(jobs(100, 30_000).get(899));

        assertThat(blocks(() -> assertThat(count(View.NEWEST, JOBS)).isEqualTo(29_900)))
                .isZero();
        assertThat(blocks(() -> assertThat(count(View.NEWEST, rest)).isEqualTo(29_000)))
                .isLessThan(first / 20);
        assertThat(blocks(() -> count(View.NEWEST, rest))).isZero();
    }

    @Test
    void firstCount_canTakeTurns() {
        List<Key> keys = jobs(0, 100);
        put(keys);
        try (Snapshot now = store.snapshot()) {
            assertThat(now.count(JOBS, 60)).isEqualTo(new PartialCount(60, JOBS.after(keys.get(59))));
            assertThat(now.count(JOBS, 60).keys()).isEqualTo(100);
        }
    }

    /// The backlog leaves more rows than a transaction may look at. Its puts lie in a table and its
    /// deletes in the memtable, so no block can be skipped. It is so long that the slices grow.
    @Test
    void transactionOnAnEmptiedQueue_letsAWriterGoOnThroughout_andIsCheapFromThenOn() {
        reopen(1 << 30);
        List<Key> backlog = jobs(1, TransactionBudget.ROWS_MAX * 3 / 4);
        put(backlog);
        reopen(1 << 30);
        delete(backlog);
        Transaction take = Transaction.of(
                new Operation.Put(job(0), NewValue.of(new byte[1])),
                new Operation.Range(JOBS, 1),
                new Operation.Count(JOBS));
        CommitQueue waiting = new CommitQueue(new SimClock());
        CompletableFuture<Commit> taken = enqueue(take, waiting);
        CompletableFuture<Long> longestWait = writeUntil(taken, waiting);

        long all = blocks(() -> ((InlineWriter) store.parts.writer()).carryOut(waiting));

        assertThat(taken.join().results().getLast()).isEqualTo(new OperationResult.Count(1));
        assertThat(longestWait.join()).isLessThan(all / 10);
        assertThat(blocks(() -> store.commit(take))).isZero();
    }

    @Test
    void transaction_ends_thoughTheIndexCannotKeepItsKeys() {
        put(jobs(0, 16_000));
        delete(jobs(700, 16_000));
        reopen(1 << 20);

        store.commit(Transaction.of(new Operation.Delete(JOBS)));

        assertThat(list(View.NEWEST, Order.ASCENDING)).isEmpty();
    }

    /// Makes one put after the other, and returns the most blocks that were fetched during one.
    private CompletableFuture<Long> writeUntil(CompletableFuture<?> end, CommitQueue waiting) {
        long before = blocks();
        return enqueue(Transaction.of(new Operation.Put(Key.of("other"), NewValue.of(new byte[1]))), waiting)
                .thenCompose(_ -> {
                    long waited = blocks() - before;
                    return end.isDone()
                            ? CompletableFuture.completedFuture(waited)
                            : writeUntil(end, waiting).thenApply(later -> Math.max(waited, later));
                });
    }

    private static CompletableFuture<Commit> enqueue(Transaction transaction, CommitQueue waiting) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        waiting.add(new Proposal.Transact(transaction, new Caller(), 0, done));
        return done;
    }

    private static Key job(int number) {
        return Key.of("job/" + Integer.toHexString(number * 0x9E3779B1));
    }

    private static List<Key> jobs(int from, int to) {
        return IntStream.range(from, to).mapToObj(PresentCostTest::job).sorted().toList();
    }

    private void put(List<Key> keys) {
        commit(keys, key -> new Operation.Put(key, NewValue.of(new byte[1])));
    }

    private void delete(List<Key> keys) {
        commit(keys, key -> new Operation.Delete(KeyRange.only(key)));
    }

    private void commit(List<Key> keys, Function<Key, Operation> change) {
        keys.stream()
                .map(change)
                .gather(Gatherers.windowFixed(500))
                .forEach(batch -> store.commit(Transaction.of(batch.toArray(Operation[]::new))));
    }

    private List<Key> list(View view, Order order) {
        List<Key> keys = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot(view);
                KeyCursor cursor = snapshot.keys(JOBS, order)) {
            while (cursor.next()) {
                keys.add(cursor.current().key());
            }
        }
        return keys;
    }

    private long count(View view, KeyRange range) {
        try (Snapshot snapshot = store.snapshot(view)) {
            return snapshot.count(range);
        }
    }

    private long blocks(Runnable read) {
        long before = blocks();
        read.run();
        return blocks() - before;
    }

    private long blocks() {
        CacheStatistics cache = store.parts.blockCache().statistics();
        return cache.hits() + cache.misses();
    }
}
