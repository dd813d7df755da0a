package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.commit.CommitQueue;
import dev.longboat.engine.internal.commit.Committer;
import dev.longboat.engine.internal.commit.FairQueue;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that callers take turns on the one thread that commits for all of them (E22).
final class CallerTest {
    private final SimClock clock = new SimClock(1000);
    private final CommitQueue waiting = new CommitQueue(clock);
    private final Caller many = new Caller();
    private final Caller one = new Caller();

    @Test
    void whoAsksForOneThing_doesNotWaitForAllThatSomebodyElseAsksFor() {
        for (int i = 0; i < 1000; i++) {
            waiting.add(proposal(many));
        }
        waiting.add(proposal(one));

        assertThat(takeAll(2)).containsExactly(many, one);
        assertThat(takeAll(999)).containsOnly(many);
        assertThat(waiting.isEmpty()).isTrue();
        assertThat(waiting.bytes()).isZero();
    }

    /// The caller's later requests keep their order, and their bytes are counted wherever they
    /// wait.
    @Test
    void transactionThatTakesLong_holdsUpItsOwnCaller() {
        waiting.add(proposal(many));
        waiting.add(proposal(many));
        waiting.putOff(queueOfCallers(), TransactionBudget.Limit.WHOLE);
        waiting.end();
        waiting.add(proposal(one));
        waiting.add(proposal(many));
        assertThat(waiting.bytes()).isEqualTo(40);

        assertThat(takeAll(4)).containsExactly(many, one, many, many);
        assertThat(waiting.bytes()).isZero();
    }

    @Test
    void longOnes_leaveTheThreadToOthers_forThreeTimesAsLong() {
        takeQuickOne();
        takeLongOne(100);
        putOff(many, TransactionBudget.Limit.WHOLE);
        assertThat(waiting.millisToRest()).isEqualTo(300);
        takeQuickOne();
        clock.advance(Duration.ofMillis(300));
        assertThat(waiting.millisToRest()).isZero();
        waiting.add(proposal(one));
        assertThat(takeAll(2)).containsExactly(many, one);
    }

    @Test
    void transactionThatWritesMuch_letsSmallOnesPass() throws Exception {
        SimDisk disk = new SimDisk();
        try (Store store =
                Store.open(new StorePorts(disk, clock, new SimRandomness(7), true), StoreOptions.defaults())) {
            CountDownLatch allAsked = new CountDownLatch(1);
            CompletableFuture<Commit> first = holdWriter(store, disk, new Caller(), allAsked);
            CompletableFuture<Commit> much = store.core()
                    .commitAsync(
                            Transaction.of(new Operation.Put(Key.of("much"), NewValue.of(new byte[300_000]))), many);
            CompletableFuture<Commit> little = store.core().commitAsync(put("little"), one);
            allAsked.countDown();

            assertThat(List.of(
                            first.get().storeRevision(),
                            little.get().storeRevision(),
                            much.get().storeRevision()))
                    .containsExactly(2L, 3L, 4L);
        }
    }

    @ParameterizedTest
    @CsvSource({"128, 1000", "1000, 1"})
    void put_doesNotWaitForEverybodyWhoWritesSomeHundredKeys(int keys, int keyBytes) throws Exception {
        SimDisk disk = new SimDisk();
        try (Store store =
                Store.open(new StorePorts(disk, clock, new SimRandomness(7), true), StoreOptions.defaults())) {
            CountDownLatch allAsked = new CountDownLatch(1);
            CompletableFuture<Commit> first = holdWriter(store, disk, one, allAsked);
            List<CompletableFuture<Commit>> bulky = IntStream.range(0, 20)
                    .mapToObj(i -> store.core()
                            .commitAsync(puts(keys, i + "k".repeat(keyBytes)), i == 19 ? many : new Caller()))
                    .toList();
            CompletableFuture<Commit> behindBulky = store.core().commitAsync(put("behind"), many);
            CompletableFuture<Commit> little = store.core().commitAsync(put("little"), one);
            allAsked.countDown();

            assertThat(little.get().storeRevision())
                    .isLessThanOrEqualTo(first.get().storeRevision() + 3);
            assertThat(bulky.stream()
                            .map(commit -> commit.join().storeRevision())
                            .toList())
                    .isSorted();
            assertThat(behindBulky.get().storeRevision()).isEqualTo(first.get().storeRevision() + 22);
        }
    }

    @Test
    void stepThatIsTriedAgain_keepsTheOrderOfACallerWhoWasInTwoQueues() {
        List<Proposal> asked = List.of(proposal(many), proposal(many));
        asked.forEach(waiting::add);
        waiting.putOff(queueOfCallers(), TransactionBudget.Limit.SHORT);
        for (int i = 0; i < asked.size(); i++) {
            FairQueue queue = queueOfCallers();
            queue.answers().add(new Committer.Answer(() -> {}, waiting.remove(queue)));
        }

        waiting.putBack();

        assertThat(List.of(waiting.remove(queueOfCallers()), waiting.remove(queueOfCallers())))
                .isEqualTo(asked);
    }

    @Test
    void costlyStep_takesEverybody_whenNoSlightTransactionHasComeForASecond() {
        waiting.add(proposal(one));
        FairQueue queue = queueOfCallers();
        waiting.note(queue, TransactionBudget.Limit.SLIGHT);
        assertThat(waiting.limit(queue, false)).contains(TransactionBudget.Limit.SHORT);
        assertThat(waiting.limit(queue, true)).contains(TransactionBudget.Limit.SLIGHT);
        waiting.end();

        clock.advance(Duration.ofSeconds(1));
        assertThat(waiting.limit(queueOfCallers(), true)).contains(TransactionBudget.Limit.SHORT);
    }

    @Test
    void transactionOnAKeyWithManyErasedVersions_letsSmallOnesPass() throws Exception {
        SimDisk disk = new SimDisk();
        try (Store store =
                Store.open(new StorePorts(disk, clock, new SimRandomness(7), true), StoreOptions.defaults())) {
            long last = store.put("erased", "v").revision();
            for (int i = 0; i < 1100; i++) {
                long previous = last;
                last = store.put("erased", "v").revision();
                store.commit(Transaction.of(new Operation.Erase(Key.of("erased"), previous)));
            }
            store.commit(Transaction.of(new Operation.Erase(Key.of("erased"), last)));
            CountDownLatch allAsked = new CountDownLatch(1);
            CompletableFuture<Commit> first = holdWriter(store, disk, new Caller(), allAsked);
            CompletableFuture<Commit> much = store.core().commitAsync(put("erased"), many);
            CompletableFuture<Commit> little = store.core().commitAsync(put("little"), one);
            allAsked.countDown();

            assertThat(List.of(
                            first.get().storeRevision(),
                            little.get().storeRevision(),
                            much.get().storeRevision()))
                    .isSorted();
        }
    }

    @Test
    @Tag("ci")
    void transactionThatIsALittleTooCostly_doesNotWaitForAllThatCostTheMost() throws Exception {
        SimDisk disk = new SimDisk();
        try (Store store =
                Store.open(new StorePorts(disk, clock, new SimRandomness(7), true), StoreOptions.defaults())) {
            store.commit(Transaction.of(IntStream.range(0, 1500)
                    .mapToObj(i -> new Operation.Put(Key.of("stock" + i), NewValue.of(new byte[1])))
                    .toArray(Operation[]::new)));
            CountDownLatch allAsked = new CountDownLatch(1);
            var _ = holdWriter(store, disk, new Caller(), allAsked);
            List<CompletableFuture<Commit>> costliest = IntStream.range(0, 10)
                    .mapToObj(i -> store.core().commitAsync(listing(10, "costliest" + i), new Caller()))
                    .toList();
            CompletableFuture<Commit> writing = store.core()
                    .commitAsync(
                            Transaction.of(new Operation.Put(Key.of("much"), NewValue.of(new byte[300_000]))), many);
            CompletableFuture<Commit> reading = store.core().commitAsync(listing(1, "reading"), one);
            allAsked.countDown();

            long last = costliest.getLast().get().storeRevision();
            assertThat(writing.get().storeRevision()).isLessThan(last);
            assertThat(reading.get().storeRevision()).isLessThan(last);
        }
    }

    @Test
    void mediumOnes_goOnWhileLongOnesRest_andRestByTheirOwnTime() {
        takeQuickOne();
        takeLongOne(100);
        putOff(many, TransactionBudget.Limit.WHOLE);
        putOff(one, TransactionBudget.Limit.MEDIUM);
        assertThat(waiting.millisToRest()).isZero();
        assertThat(takeSlowOne(50)).isSameAs(one);

        putOff(one, TransactionBudget.Limit.MEDIUM);
        assertThat(waiting.millisToRest()).isEqualTo(150);
        clock.advance(Duration.ofMillis(150));
        assertThat(takeSlowOne(100)).isSameAs(one);
        assertThat(takeSlowOne(100)).isSameAs(many);
    }

    @Test
    void mediumOnes_leaveLongOnesTheirTurns() {
        Caller other = new Caller();
        List.of(one, other, many).forEach(caller -> waiting.add(proposal(caller)));
        FairQueue queue = queueOfCallers();
        waiting.putOff(queue, TransactionBudget.Limit.MEDIUM);
        waiting.putOff(queue, TransactionBudget.Limit.MEDIUM);
        waiting.putOff(queue, TransactionBudget.Limit.WHOLE);
        waiting.end();

        assertThat(List.of(takeSlowOne(1), takeSlowOne(1), takeSlowOne(1))).containsExactly(one, many, other);
    }

    /// Being put off does not count as a turn.
    @Test
    void longOnes_needNotRest_whereThereIsNobodyElse() {
        takeQuickOne();
        clock.advance(Duration.ofSeconds(10));
        for (int i = 0; i < 3; i++) {
            takeLongOne(100);
            assertThat(waiting.millisToRest()).isZero();
        }
    }

    /// A disk that hangs makes any turn long.
    @Test
    void longOnes_restNoLongerThanASecond() {
        takeQuickOne();
        takeLongOne(60_000);
        putOff(many, TransactionBudget.Limit.WHOLE);
        assertThat(waiting.millisToRest()).isEqualTo(1000);
    }

    @Test
    void oneCallerOfTwoStores_findsInEachWhatHeHasPutThere() {
        try (Store a = open();
                Store b = open()) {
            List<CompletableFuture<Commit>> commits = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                commits.add(a.core().commitAsync(put("a" + i), many));
                commits.add(b.core().commitAsync(put("b" + i), many));
            }
            commits.forEach(CompletableFuture::join);
            assertThat(a.get(Key.of("a999"))).isPresent();
            assertThat(b.get(Key.of("b999"))).isPresent();
            assertThat(a.statistics().keys()).isEqualTo(1000);
        }
    }

    /// Commits a put, and returns when the writing thread has taken it and waits for a latch. So
    /// the thread sees together all that is committed meanwhile.
    private static CompletableFuture<Commit> holdWriter(Store store, SimDisk disk, Caller caller, CountDownLatch until)
            throws InterruptedException {
        CountDownLatch isWriting = new CountDownLatch(1);
        disk.onEveryCall(_ -> {
            // If the thread that makes the ballast waited here, it would lock the disk.
            if (Thread.currentThread().getName().equals("store-journal")) {
                isWriting.countDown();
                until.await();
            }
        });
        CompletableFuture<Commit> first = store.core().commitAsync(put("first"), caller);
        isWriting.await();
        return first;
    }

    private static Store open() {
        return Store.open(
                new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(7), true), StoreOptions.tiny());
    }

    private static Transaction put(String key) {
        return Transaction.of(new Operation.Put(Key.of(key), NewValue.of(new byte[1])));
    }

    private static Transaction puts(int count, String prefix) {
        return Transaction.of(IntStream.range(0, count)
                .mapToObj(i -> new Operation.Put(Key.of(prefix + i), NewValue.of(new byte[1])))
                .toArray(Operation[]::new));
    }

    private void takeQuickOne() {
        waiting.add(proposal(one));
        assertThat(takeAll(1)).containsExactly(one);
    }

    /// Returns a transaction that lists all keys this many times, and puts one.
    private static Transaction listing(int times, String key) {
        List<Operation> operations =
                new ArrayList<>(Collections.nCopies(times, new Operation.Range(KeyRange.all(), 0)));
        operations.add(new Operation.Put(Key.of(key), NewValue.of(new byte[1])));
        return Transaction.of(operations.toArray(Operation[]::new));
    }

    private void takeLongOne(long millis) {
        putOff(many, TransactionBudget.Limit.WHOLE);
        assertThat(takeSlowOne(millis)).isSameAs(many);
    }

    private void putOff(Caller caller, TransactionBudget.Limit needed) {
        waiting.add(proposal(caller));
        waiting.putOff(queueOfCallers(), needed);
        waiting.end();
    }

    private Caller takeSlowOne(long millis) {
        Caller caller = waiting.remove(waiting.begin().getFirst()).caller();
        clock.advance(Duration.ofMillis(millis));
        waiting.end();
        return caller;
    }

    private FairQueue queueOfCallers() {
        return waiting.begin().stream()
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /// Takes one proposal in each step.
    private List<Caller> takeAll(int count) {
        List<Caller> callers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            callers.add(waiting.remove(queueOfCallers()).caller());
            waiting.end();
        }
        return callers;
    }

    private static Proposal proposal(Caller caller) {
        return new Proposal.Trim(1, caller, 10, new CompletableFuture<>());
    }
}
