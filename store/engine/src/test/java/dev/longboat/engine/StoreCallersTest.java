package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Reverted;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.Pointer;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A program that embeds a store may do all of this without harm to other callers: write more than
/// the disk can take, write long values, block in callbacks, and close the store from any thread.
/// Where a test needs to know what is waiting, it first holds the journal's thread in a write.
final class StoreCallersTest {
    private static final Key KEY = Key.of("key");

    private final SimDisk disk = new SimDisk();

    /// Small writes are limited by the heap that they take, not by the size of their values. A
    /// caller who waits for an answer is always accepted.
    @Test
    @Tag("ci")
    void deletesThatNobodyWaitsFor_areRefusedInTime_andWhoeverWaitsIsNot() throws Exception {
        try (Store store = open(StoreOptions.defaults());
                HeldJournal journal = new HeldJournal(store)) {
            int taken = 0;
            CompletableFuture<Boolean> last = store.deleteAsync(KEY);
            while (!last.isCompletedExceptionally()) {
                assertThat(++taken).isLessThan(200_000);
                last = store.deleteAsync(KEY);
            }
            assertThat(last.exceptionNow()).isInstanceOf(ResourceExhaustedException.class);

            Waiting<KeyVersion> put = new Waiting<>(() -> store.put(KEY, new byte[] {1}));
            Waiting<Long> sweep = new Waiting<>(() -> store.sweep(KeyRange.all(), new Sweep.Delete()));
            try (Upload upload = store.upload()) {
                CompletableFuture<Void> piece = upload.append(ByteBuffer.allocate(1000));
                journal.release();
                piece.join();
            }
            assertThat(put.answer().ordinal()).isEqualTo(1);
            assertThat(sweep.answer()).isNotNegative();
        }
    }

    @Test
    void writer_isIdle_onlyWhileItHasNothingToDo() {
        try (Store store = open(StoreOptions.tiny())) {
            Writer writer = store.parts.writer();
            try (HeldJournal _ = new HeldJournal(store)) {
                assertThat(writer.isIdle()).isFalse();
            }
            Awaitility.await().until(writer::isIdle);
        }
    }

    @Test
    void versionThatATrimForgets_isNotBroughtBackByTheEraseBehindIt() throws Exception {
        try (Store store = open(StoreOptions.tiny())) {
            store.put(KEY, new byte[] {1});
            long newest = store.put(KEY, new byte[] {2}).revision();
            CompletableFuture<Void> trimmed;
            CompletableFuture<Commit> erased;
            try (HeldJournal journal = new HeldJournal(store)) {
                trimmed = store.core().trimToAsync(newest, new Caller());
                erased = store.commitAsync(Transaction.of(new Operation.Erase(KEY, newest)));
                journal.release();
            }
            trimmed.join();
            assertThat(erased.join().changed()).isTrue();
            assertThat(store.get(KEY)).isEmpty();
        }
    }

    @Test
    void revert_comesAfterWhatItsThreadAskedForBefore() throws Exception {
        try (Store store = open(StoreOptions.tiny())) {
            long good = store.put(KEY, new byte[] {1}).revision();
            CompletableFuture<KeyVersion> bad;
            try (HeldJournal journal = new HeldJournal(store)) {
                bad = store.putAsync(KEY, new byte[] {2});
                Waiting<Reverted> reverted = new Waiting<>(() -> {
                    var _ = store.putAsync(KEY, new byte[] {3});
                    return store.revert(KeyRange.only(KEY), good);
                });
                journal.release();
                assertThat(reverted.answer().changed()).isOne();
            }
            bad.join();
            assertThat(store.get(KEY).orElseThrow().value().bytes()).containsExactly(1);
        }
    }

    /// A server counts what each connection holds, and these together may hold more than 64 MiB.
    @Test
    void writesOfAccountedCallers_takeNoRoomFromOthers() throws Exception {
        try (Store store = open(StoreOptions.defaults());
                HeldJournal journal = new HeldJournal(store)) {
            Caller caller = Caller.accounted();
            Transaction large = Transaction.of(new Operation.Put(KEY, NewValue.of(new byte[1 << 20])));
            List<CompletableFuture<Commit>> commits = new ArrayList<>();
            for (int i = 0; i < 70; i++) {
                commits.add(store.core().commitAsync(large, caller));
            }
            CompletableFuture<KeyVersion> other = store.putAsync(Key.of("other"), new byte[1]);
            journal.release();
            assertThat(other.join().ordinal()).isOne();
            assertThat(commits)
                    .allSatisfy(commit -> assertThat(commit.join().changed()).isTrue());
        }
    }

    /// The pieces of one caller take turns with those of another, however many uploads he has.
    @Test
    void callerWithManyUploads_leavesOthersTheirTurns() throws Exception {
        Caller greedy = new Caller();
        List<Upload> uploads = new ArrayList<>();
        try (Store store = open(StoreOptions.builder().callbacksBlock(false).build());
                Upload honest = store.upload(new Caller())) {
            List<CompletableFuture<Void>> pieces = new ArrayList<>();
            AtomicBoolean greedyWasDone = new AtomicBoolean();
            CompletableFuture<Void> looked;
            try (HeldJournal journal = new HeldJournal(store)) {
                for (int i = 0; i < 32; i++) {
                    uploads.add(store.upload(greedy));
                    pieces.add(uploads.getLast().append(ByteBuffer.allocate(1 << 20)));
                }
                looked = honest.append(ByteBuffer.allocate(1 << 20))
                        .thenRun(() -> greedyWasDone.set(pieces.get(16).isDone()));
                journal.release();
            }
            looked.join();
            assertThat(greedyWasDone).isFalse();
            CompletableFuture.allOf(pieces.toArray(CompletableFuture[]::new)).join();
            uploads.forEach(Upload::close);
        }
    }

    /// Each piece of a value takes a place in its map, which must fit into a frame.
    @Test
    void shortPieces_areGathered() {
        try (Store store = open(StoreOptions.tiny());
                Upload upload = store.upload()) {
            for (int i = 0; i < 10_000; i++) {
                upload.append(ByteBuffer.wrap(new byte[] {(byte) i})).join();
            }
            store.commit(Transaction.of(new Operation.Put(KEY, upload.finish().join())));
            byte[] value = store.get(KEY).orElseThrow().value().bytes();
            assertThat(value).hasSize(10_000);
            for (int i = 0; i < value.length; i++) {
                assertThat(value[i]).isEqualTo((byte) i);
            }
        }
    }

    /// The store accepts 64 MiB from callers that do not wait.
    @Test
    void putOfAnyLength_isTaken() throws Exception {
        byte[] value = new byte[70 << 20];
        value[value.length - 1] = 7;
        try (Store store = open(StoreOptions.defaults());
                HeldJournal journal = new HeldJournal(store)) {
            Waiting<KeyVersion> put = new Waiting<>(() -> store.put(KEY, value));
            put.awaitWaiting();
            journal.release();
            assertThat(put.answer().ordinal()).isEqualTo(1);
            assertThat(store.get(KEY).orElseThrow().value().size()).isEqualTo(value.length);
        }
    }

    /// A value that the store moves overtakes pieces that callers have added before it.
    @Test
    void housekeeping_waitsForNoQueueOfCallers() throws Exception {
        try (Store store = open(StoreOptions.defaults());
                HeldJournal journal = new HeldJournal(store);
                Upload upload = store.upload()) {
            List<CompletableFuture<Void>> pieces = new ArrayList<>();
            for (int i = 0; i < 32; i++) {
                pieces.add(upload.append(ByteBuffer.allocate(1 << 20)));
            }
            AtomicBoolean callersWereDone = new AtomicBoolean();
            CompletableFuture<Pointer> moved = new CompletableFuture<>();
            CompletableFuture<Void> looked =
                    moved.thenAccept(_ -> callersWereDone.set(pieces.getLast().isDone()));
            store.parts.writer().proposeOwn(Proposal.Extent.moving(1, 0, ByteBuffer.allocate(100), moved));
            journal.release();
            looked.join();
            assertThat(callersWereDone).isFalse();
            CompletableFuture.allOf(pieces.toArray(CompletableFuture[]::new)).join();
        }
    }

    /// Each of these transactions costs as much as a whole batch may, so no other fits beside it.
    @Test
    void pieceOfAValue_waitsForNoQueueOfCostlyTransactions() throws Exception {
        byte[] value = {1};
        Condition costly = new Condition.Content(KeyRange.only(KEY), Condition.Is.EQUAL, value);
        Transaction full = new Transaction(Collections.nCopies(2500, costly), List.of(), List.of());
        try (Store store = open(StoreOptions.builder().callbacksBlock(false).build());
                Upload upload = store.upload()) {
            store.put(KEY, value);
            List<CompletableFuture<Commit>> commits = new ArrayList<>();
            AtomicBoolean callersWereDone = new AtomicBoolean();
            CompletableFuture<Void> looked;
            try (HeldJournal journal = new HeldJournal(store)) {
                for (int i = 0; i < 8; i++) {
                    commits.add(store.commitAsync(full));
                }
                looked = upload.append(ByteBuffer.allocate(1000))
                        .thenRun(() -> callersWereDone.set(commits.getLast().isDone()));
                journal.release();
            }
            looked.join();
            assertThat(callersWereDone).isFalse();
            assertThat(commits.getLast().join().succeeded()).isTrue();
        }
    }

    /// The next write of the same caller waits for it. The writes of other callers do not.
    @Test
    void transactionThatReadsManyKeys_holdsUpItsOwnCaller() throws Exception {
        Transaction counting = Transaction.of(
                new Operation.Count(KeyRange.all()), new Operation.Range(KeyRange.all(), 0), put("counted"));
        try (Store store = open(StoreOptions.defaults())) {
            store.commit(Transaction.of(
                    IntStream.range(0, 1500).mapToObj(i -> put("key " + i)).toArray(Operation[]::new)));
            Caller caller = new Caller();
            CompletableFuture<Commit> counted;
            CompletableFuture<Commit> behind;
            CompletableFuture<Commit> other;
            try (HeldJournal journal = new HeldJournal(store)) {
                counted = store.core().commitAsync(counting, caller);
                behind = store.core().commitAsync(Transaction.of(put("behind")), caller);
                other = store.core().commitAsync(Transaction.of(put("other")), new Caller());
                journal.release();
            }
            assertThat(other.join().revision()).isLessThan(counted.join().storeRevision());
            assertThat(counted.join().storeRevision()).isLessThan(behind.join().revision());
            assertThat(counted.join().results().getFirst()).isEqualTo(new OperationResult.Count(1502));
        }
    }

    /// A program can move the horizon on behalf of a caller, who then waits for his turn.
    @Test
    void trimOfACaller_waitsForHisEarlierRequests() throws Exception {
        Transaction counting = Transaction.of(
                new Operation.Count(KeyRange.all()), new Operation.Range(KeyRange.all(), 0), put("counted"));
        try (Store store = open(StoreOptions.builder().callbacksBlock(false).build())) {
            long revision = store.commit(Transaction.of(IntStream.range(0, 1500)
                            .mapToObj(i -> put("key " + i))
                            .toArray(Operation[]::new)))
                    .revision();
            Caller caller = new Caller();
            CompletableFuture<Boolean> countedBeforeTheTrim;
            try (HeldJournal journal = new HeldJournal(store)) {
                CompletableFuture<Commit> counted = store.core().commitAsync(counting, caller);
                countedBeforeTheTrim =
                        store.core().trimToAsync(revision, caller).thenApply(_ -> counted.isDone());
                journal.release();
            }
            assertThat(countedBeforeTheTrim.join()).isTrue();
        }
    }

    private static Operation put(String key) {
        return new Operation.Put(Key.of(key), NewValue.of(new byte[] {1}));
    }

    @Test
    void callbackThatBlocks_holdsUpNobody() throws Exception {
        try (Store store = open(StoreOptions.tiny());
                HeldJournal journal = new HeldJournal(store)) {
            CountDownLatch others = new CountDownLatch(1);
            CompletableFuture<Void> audited = store.putAsync(KEY, new byte[] {1})
                    .thenAccept(_ -> {
                        store.put(Key.of("audit"), new byte[] {1});
                        store.putAsync(Key.of("audit"), new byte[] {2}).join();
                        await(others);
                    });
            var _ = store.putAsync(Key.of("other"), new byte[] {1}).thenRun(others::countDown);
            journal.release();
            audited.join();
            assertThat(store.get(Key.of("audit")).orElseThrow().version().ordinal())
                    .isEqualTo(2);
        }
    }

    /// Applies to programs that have promised that their callbacks do not block.
    @Test
    void blockingCallOnTheThreadThatCommits_isRefused() throws Exception {
        StoreOptions options =
                StoreOptions.tiny().toBuilder().callbacksBlock(false).build();
        try (Store store = open(options);
                HeldJournal journal = new HeldJournal(store)) {
            CompletableFuture<KeyVersion> put = store.putAsync(KEY, new byte[] {1});
            CompletableFuture<Void> blocking = put.thenAccept(_ -> store.put(KEY, new byte[] {2}));
            CompletableFuture<Void> closing = put.thenAccept(_ -> closed(store));
            journal.release();
            for (CompletableFuture<Void> refused : List.of(blocking, closing)) {
                assertThatThrownBy(refused::join)
                        .hasCauseInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("callbacksBlock");
            }
            assertThat(store.put(KEY, new byte[] {3}).ordinal()).isEqualTo(2);
        }
    }

    @Test
    void renewal_onTheThreadThatCommits_isRefused_ifItWouldBeAnsweredBeforeItIsStored() {
        SimClock clock = new SimClock();
        Duration ttl = Duration.ofHours(1);
        StoreOptions options = StoreOptions.builder()
                .memoryBytes(8 << 20)
                .ballastBytes(0)
                .callbacksBlock(false)
                .build();
        try (Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(7), true), options)) {
            long lease = store.grant(ttl).id();
            clock.advance(Duration.ofMinutes(30));
            try (HeldJournal journal = new HeldJournal(store)) {
                var renewed = store.putAsync(KEY, new byte[] {1}).thenApply(_ -> store.renew(lease));
                journal.release();
                assertThatThrownBy(renewed::join).hasCauseInstanceOf(IllegalStateException.class);
            }
            assertThat(store.renew(lease)).contains(ttl);
            assertThat(store.parts.state().leases().deadlineMillis(lease).orElseThrow())
                    .isGreaterThanOrEqualTo(Duration.ofMinutes(90).toMillis());
        }
    }

    /// A signal runs on the thread that commits, whatever the options say.
    @Test
    @Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void copyOfAValue_onTheThreadThatCommits_isRefused() {
        try (Store store = open(StoreOptions.tiny());
                Upload upload = store.upload()) {
            store.put(KEY, new byte[20_000]);
            var value = store.get(KEY).orElseThrow().value();
            assertRefusedInASignal(store, () -> upload.copy(value));
        }
    }

    @Test
    @Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void waitForEvents_onTheThreadThatCommits_isRefused() {
        try (Store store = open(StoreOptions.tiny());
                StoreWatch idle = store.core().watch(WatchQuery.prefix("idle/"))) {
            assertRefusedInASignal(store, idle::next);
        }
    }

    @Test
    @Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void waitForAFuture_onTheThreadThatCommits_isRefused() {
        try (Store store = open(StoreOptions.tiny())) {
            assertRefusedInASignal(store, () -> store.putAsync(KEY, new byte[1]).join());
        }
    }

    private static void assertRefusedInASignal(Store store, Runnable blocking) {
        CompletableFuture<Void> signalled = new CompletableFuture<>();
        CompletableFuture<Void> tried = signalled.thenRun(blocking);
        try (StoreWatch watch = store.core().watch(WatchQuery.of(KeyRange.only(KEY)), () -> signalled.complete(null))) {
            watch.poll().close();
            store.put(KEY, new byte[1]);
            assertThatThrownBy(tried::join).hasCauseInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void failure_isToldWhereTheStoreCanBeClosed_andWhoeverWaitsHasHisAnswer() throws Exception {
        Store store = open(StoreOptions.tiny());
        store.put(KEY, new byte[] {1});
        disk.plan(Fault.nth(CallKind.WRITE, 1, FaultEffect.inputOutput()).forGood());
        Waiting<KeyVersion> put = new Waiting<>(() -> store.put(KEY, new byte[] {2}));
        CompletableFuture<Void> closed = store.failure().thenAccept(_ -> {
            assertThatThrownBy(put::answer).hasRootCauseInstanceOf(IOException.class);
            closeFailed(store);
        });
        assertThat(store.failure().complete(new Throwable("somebody else's"))).isFalse();
        closed.join();
        disk.clearFaults();
        open(StoreOptions.tiny()).close();
    }

    private static void closeFailed(Store store) {
        try {
            store.close();
        } catch (StoreFailedException _) {
            // The last mark could not be written either.
        }
    }

    @Test
    void secondClose_returnsWhenTheDirectoryIsFree() throws Exception {
        Store store = open(StoreOptions.tiny());
        HeldJournal journal = new HeldJournal(store);
        Waiting<Boolean> first = new Waiting<>(() -> closed(store));
        first.awaitWaiting();
        Waiting<Boolean> second = new Waiting<>(() -> closed(store));
        second.awaitWaiting();
        journal.close();
        assertThat(second.answer()).isTrue();
        open(StoreOptions.tiny()).close();
        first.answer();
    }

    private static boolean closed(Store store) {
        store.close();
        return true;
    }

    @Test
    void valueUploadedToAnotherStore_isRefused() {
        try (Store store = open(StoreOptions.tiny());
                Store other = Store.open(
                        new StorePorts(new SimDisk(), Clock.system(), new SimRandomness(8), true),
                        StoreOptions.tiny());
                Upload upload = other.upload()) {
            upload.append(ByteBuffer.allocate(20_000)).join();
            Operation put = new Operation.Put(KEY, upload.finish().join());
            assertThatThrownBy(() -> store.commit(Transaction.of(put)))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("another store");
            assertThat(other.commit(Transaction.of(put)).changed()).isTrue();
        }
    }

    @Test
    void watchOfAClosedStore_saysSo_whateverIsLeftOpen() {
        Store store = open(StoreOptions.tiny());
        store.put(KEY, new byte[] {1});
        try (Snapshot kept = store.snapshot();
                StoreWatch watch = store.core().watch(WatchQuery.of(KeyRange.all()))) {
            store.close();
            assertThatThrownBy(() -> watch.poll(Duration.ofDays(1))).isInstanceOf(StoreClosedException.class);
            assertThat(kept.get(KEY)).isPresent();
        }
    }

    @Test
    void timesBeyondAllMeasure_areTakenForWhatTheyMean() {
        try (Store store = open(StoreOptions.tiny())) {
            store.put(KEY, new byte[] {1});
            assertThat(store.revisionAt(Instant.MAX)).isEqualTo(store.revision());
            assertThat(store.revisionAt(Instant.MIN)).isEqualTo(1);
            assertThatThrownBy(() -> store.grant(ChronoUnit.FOREVER.getDuration()))
                    .isInstanceOf(InvalidRequestException.class);
            try (StoreWatch watch =
                            store.core().watch(WatchQuery.of(KeyRange.all()).from(2));
                    PinnedBatch batch = watch.poll(ChronoUnit.FOREVER.getDuration())) {
                assertThat(batch.events()).hasSize(1);
            }
            try (StoreWatch watch = store.core().watch(WatchQuery.of(KeyRange.all()))) {
                Waiting<Integer> next = new Waiting<>(() -> {
                    try (PinnedBatch batch = watch.poll(ChronoUnit.FOREVER.getDuration())) {
                        return batch.events().size();
                    }
                });
                next.awaitWaiting();
                store.put(KEY, new byte[] {2});
                assertThat(next.answer()).isOne();
            }
        }
    }

    @Test
    void moreMemoryThanCachesCanHave_isRefusedByTheOptions() {
        StoreOptions.Builder options = StoreOptions.builder();
        assertThat(options.memoryBytes(1L << 40).build().memoryBytes()).isEqualTo(1L << 40);
        assertThatThrownBy(() -> options.memoryBytes((1L << 40) + 1).build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("memoryBytes");
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// Holds the journal's thread in the middle of a write until it is released.
    private final class HeldJournal implements AutoCloseable {
        private final CountDownLatch released = new CountDownLatch(1);

        HeldJournal(Store store) {
            CountDownLatch writing = new CountDownLatch(1);
            FaultEffect hold = new FaultEffect.Delay(() -> {
                writing.countDown();
                await(released);
            });
            disk.plan(Fault.nth(CallKind.WRITE, 1, hold).under("journal/"));
            var _ = store.deleteAsync(Key.of("held"));
            var _ = store.putAsync(Key.of("held"), new byte[] {1});
            await(writing);
        }

        void release() {
            released.countDown();
        }

        @Override
        public void close() {
            release();
        }
    }

    /// A blocking call on a thread of its own.
    private static final class Waiting<T> {
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final Thread thread;

        private interface Call<T> {
            T answer();
        }

        Waiting(Call<T> call) {
            thread = Thread.ofPlatform().daemon().start(() -> {
                try {
                    answer.complete(call.answer());
                } catch (Throwable e) {
                    answer.completeExceptionally(e);
                }
            });
        }

        /// Returns when the call is waiting. Fails if the call has already returned.
        void awaitWaiting() {
            Optional<Thread.State> state = Optional.empty();
            while (state.isEmpty()
                    || !List.of(Thread.State.WAITING, Thread.State.TIMED_WAITING)
                            .contains(state.get())) {
                assertThat(answer).isNotDone();
                Thread.onSpinWait();
                state = Optional.of(thread.getState());
            }
        }

        T answer() {
            return Threads.join(answer);
        }
    }

    private Store open(StoreOptions options) {
        return Store.open(
                new StorePorts(disk, Clock.system(), new SimRandomness(7), true),
                options.toBuilder().ballastBytes(0).build());
    }
}
