package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.internal.commit.CommitQueue;
import dev.longboat.engine.internal.commit.InlineWriter;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a lease which a put has granted ends with its last key, and no earlier (E13).
final class ImplicitLeaseTest {
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Key A = Key.of("a");
    private static final Key B = Key.of("b");
    private static final NewValue VALUE = NewValue.of(new byte[3]);
    private static final StoreOptions ROOMY =
            StoreOptions.builder().ballastBytes(0).memoryBytes(64 << 20).build();

    private final SimClock clock = new SimClock();
    private SimDisk disk = new SimDisk();
    private Store store = open(StoreOptions.tiny());
    private long lastLease;

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }

    private void reopen(StoreOptions options) {
        store.close();
        store = open(options);
    }

    private void kill() {
        SimDisk left = disk.crash(CrashChoice.keepAll());
        ModelledStore.abandon(disk, store);
        disk = left;
        store = open(StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Operation withTtl(Key key) {
        return new Operation.Put(key, VALUE, ++lastLease, WEEK.toMillis());
    }

    private static Operation delete(Key key) {
        return new Operation.Delete(KeyRange.only(key));
    }

    private long commit(Operation... operations) {
        return store.commit(Transaction.of(operations)).revision();
    }

    private List<Long> leases() {
        return store.leases(0, Integer.MAX_VALUE).stream()
                .map(status -> status.lease().id())
                .toList();
    }

    private void stepLessor() {
        while (store.parts.lessor().step()) {
            // The store has no threads.
        }
    }

    private void merge() throws IOException {
        for (int i = 0; i < 40; i++) {
            store.put(Key.of("other"), new byte[40]);
            store.flush();
        }
    }

    @Test
    void heartbeat_isWrittenAgainAndAgain_evenAtTheLimitOfLeases() {
        reopen(StoreOptions.tiny().toBuilder().leasesMax(1).build());
        for (int i = 0; i < 101; i++) {
            commit(withTtl(A));
            assertThat(leases()).containsExactly(lastLease);
        }
        assertThatThrownBy(() -> commit(withTtl(B))).isInstanceOf(ResourceExhaustedException.class);
        store.delete(A);
        store.grant(WEEK);
    }

    static Stream<Operation> waysToLeave() {
        return Stream.of(
                new Operation.Put(A, VALUE),
                delete(A),
                new Operation.Delete(KeyRange.all()),
                new Operation.Purge(KeyRange.only(A)),
                new Operation.Purge(KeyRange.all()),
                new Operation.Erase(A, 2),
                new Operation.Nested(Transaction.of(delete(A))));
    }

    @ParameterizedTest
    @MethodSource("waysToLeave")
    void lease_endsInTheRevisionInWhichItsKeyLeaves_alsoAfterARestart(Operation leaving) throws IOException {
        commit(withTtl(A));
        merge();
        kill();
        long before = store.revision();

        assertThat(commit(leaving)).isEqualTo(before + 1);

        assertThat(leases()).isEmpty();
        kill();
        assertThat(leases()).isEmpty();
        assertThat(store.revision()).isEqualTo(before + 1);
    }

    @Test
    void lease_staysWhileItsKeyDoes() {
        commit(withTtl(A));
        commit(new Operation.Put(A, VALUE, 1));
        commit(new Operation.Put(A, VALUE, 1));
        commit(new Operation.Erase(A, 2));
        commit(new Operation.Trim(KeyRange.only(A), 1));
        store.commit(Transaction.when(Condition.on(A).isAbsent()).then(withTtl(A)));

        assertThat(leases()).containsExactly(1L);
    }

    @Test
    void leaseThatOtherKeysHaveJoined_endsWithTheLastOfThem() {
        commit(withTtl(A));
        commit(delete(A), new Operation.Put(B, VALUE, 1));
        commit(new Operation.Put(A, VALUE, 1));
        store.delete(B);
        assertThat(leases()).containsExactly(1L);

        store.delete(A);
        assertThat(leases()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaseOfOneKey_needsNoSearch_untilAnotherJoinsIt(boolean byDraft) {
        store.commit(Transaction.of(withTtl(A)));
        assertThat(store.core().parts().state().leases().hasHadOneKey(lastLease))
                .isTrue();
        Operation joining = new Operation.Put(B, VALUE, lastLease);

        long _ = byDraft
                ? store.core().commitLarge(List.of(joining), List.of(), store.revision(), "")
                : store.commit(Transaction.of(joining)).revision();
        store.delete(A);

        assertThat(store.lease(lastLease)).isPresent();
    }

    @Test
    void leaseThatWasAskedFor_outlivesItsKeys() {
        commit(new Operation.Grant(9, WEEK.toMillis()), new Operation.Put(A, VALUE, 9));
        store.delete(A);
        assertThat(leases()).containsExactly(9L);
    }

    @Test
    void revertAndUndo_endTheLeasesOfTheKeysThatTheyReplace_withoutAnotherRevision() {
        long plain = commit(new Operation.Put(A, VALUE));
        commit(withTtl(A), withTtl(B));
        long reverted = store.revert(KeyRange.all(), plain).revision();
        assertThat(leases()).isEmpty();
        assertThat(store.revision()).isEqualTo(reverted);

        store.undo(commit(withTtl(B)));
        kill();
        assertThat(leases()).isEmpty();
        assertThat(store.revision()).isEqualTo(reverted + 2);
    }

    /// The first store has no room in the entry for all ends, and the second would have to look at
    /// too many keys.
    @ParameterizedTest
    @ValueSource(ints = {200, 3000})
    void deleteThatIsTooLargeToEndAllLeases_isDone_andTheRestEndAfterIt(int keys) {
        reopen(keys == 200 ? StoreOptions.tiny() : ROOMY);
        for (int first = 0; first < keys; first += 20) {
            commit(IntStream.range(first, first + 20)
                    .mapToObj(i -> withTtl(Key.of("k" + i)))
                    .toArray(Operation[]::new));
        }
        long deleted = commit(new Operation.Delete(KeyRange.all()));
        assertThat(leases()).isNotEmpty();

        stepLessor();

        assertThat(leases()).isEmpty();
        assertThat(store.revision()).isEqualTo(deleted);
    }

    @Test
    void versionThatAnEraseBringsBack_endsAtItsOldDeadline_alsoAfterMerges() throws IOException {
        long first = commit(withTtl(A));
        clock.advance(Duration.ofDays(1));
        store.renew(1);
        long second = commit(new Operation.Put(A, VALUE));
        clock.advance(Duration.ofDays(2));
        merge();
        commit(new Operation.Erase(A, second));
        kill();
        Duration left = Duration.ofDays(5);
        assertThat(store.leases(0, 10)).containsExactly(new LeaseStatus(new Lease(1, WEEK, first), left));

        clock.advance(left);
        stepLessor();
        assertThat(store.get(A)).isEmpty();
    }

    @Test
    void versionWhoseDeadlineHasPassed_isNotCurrentAfterAnErase_andNoWatchSeesIt() {
        commit(withTtl(A));
        long second = commit(new Operation.Put(A, VALUE));
        clock.advance(WEEK);
        try (Watch watch = store.watch(WatchQuery.of(KeyRange.only(A)))) {
            commit(new Operation.Erase(A, second));

            assertThat(store.get(A)).isEmpty();
            assertThat(store.statistics().keys()).isZero();
            assertThat(watch.next(Duration.ZERO).events()).isNotEmpty().noneMatch(WatchEvent.Put.class::isInstance);
        }
        assertThat(leases()).isEmpty();
    }

    @Test
    void leaseThatCameBackAndWasRevoked_doesNotComeBackAgain() {
        commit(withTtl(A), new Operation.Put(B, VALUE, 1));
        long laterA = commit(new Operation.Put(A, VALUE));
        long laterB = commit(new Operation.Put(B, VALUE));
        commit(new Operation.Erase(A, laterA));
        store.revoke(1);
        commit(new Operation.Erase(B, laterB));

        assertThat(store.statistics().keys()).isZero();
    }

    @Test
    @Tag("ci")
    void heartbeats_leaveNothingBehindInTables() throws IOException {
        reopen(StoreOptions.tiny().toBuilder().retention(Retention.newest()).build());
        for (int i = 0; i < 1500; i++) {
            commit(withTtl(A));
        }
        merge();
        assertThat(store.statistics().tableBytes()).isLessThan(16 << 10);
    }

    /// Transactions that share an entry see the leases of each other only in flight.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void afterAnyBatch_theLeasesAreExactlyThoseThatKeysName(long seed) {
        Random random = new Random(seed);
        List<Key> keys = IntStream.range(0, 6).mapToObj(i -> Key.of("k" + i)).toList();
        for (int round = 0; round < 100; round++) {
            commitTogether(Stream.generate(() -> Transaction.of(draw(random, keys), draw(random, keys)))
                    .limit(1 + random.nextInt(8))
                    .toList());
            if (random.nextInt(20) == 0) {
                kill();
            }
            assertThat(leases())
                    .containsExactlyInAnyOrderElementsOf(keys.stream()
                            .flatMap(key -> store.get(key).stream())
                            .map(pair -> pair.version().lease())
                            .filter(lease -> lease != 0)
                            .distinct()
                            .toList());
        }
    }

    private Operation draw(Random random, List<Key> keys) {
        Key key = keys.get(random.nextInt(keys.size()));
        long recent = Math.max(1, lastLease - random.nextInt(4));
        return switch (random.nextInt(9)) {
            case 0, 1, 2 -> withTtl(key);
            case 3, 4 -> new Operation.Put(key, VALUE, recent);
            case 5 -> new Operation.Put(key, VALUE);
            case 6 -> delete(key);
            case 7 -> new Operation.Purge(KeyRange.only(key));
            default -> new Operation.Revoke(recent);
        };
    }

    /// Commits transactions in as few entries as possible. Some may be refused.
    private void commitTogether(List<Transaction> transactions) {
        CommitQueue waiting = new CommitQueue(clock);
        List<CompletableFuture<Commit>> answers = new ArrayList<>();
        for (Transaction transaction : transactions) {
            answers.add(new CompletableFuture<>());
            waiting.add(new Proposal.Transact(transaction, new Caller(), 0, answers.getLast()));
        }
        ((InlineWriter) store.parts.writer()).carryOut(waiting);
        assertThat(answers).allMatch(CompletableFuture::isDone);
    }
}
