package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.base.Uptime;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.lease.Lessor;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the keys of a lease end with it, and that it never ends before its time (E13).
/// [StoreModelTest] and [StoreCrashTest] compare leases with a model after random transactions,
/// merges, kills and power cuts.
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LeaseTest {
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration MOMENT = Duration.ofMillis(1);
    private static final Key A = Key.of("a");
    private static final Key B = Key.of("b");

    /// A writer that must not get any proposal.
    private static final Writer NOBODY = new Writer() {
        @Override
        public void propose(Proposal proposal) {
            throw new AssertionError("nothing is due");
        }

        @Override
        public void close() {}
    };

    private final SimClock clock = new SimClock();
    private SimDisk disk = new SimDisk();
    private Store store = open(StoreOptions.tiny());

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options);
    }

    @AfterEach
    void end() {
        store.close();
    }

    private Lessor lessor(Writer writer) {
        return new Lessor(clock, new Uptime(clock, 0), store.parts.state().leases(), writer);
    }

    private KeyVersion put(Key key, long lease) {
        Commit commit = store.commit(Transaction.of(new Operation.Put(key, NewValue.of(new byte[40]), lease)));
        return ((OperationResult.Put) commit.results().getFirst()).written();
    }

    /// Ends all leases that are due, because the store has no threads.
    private void endDueLeases() {
        while (store.parts.lessor().step()) {
            // Each step ends some leases.
        }
    }

    private void pass(Duration time) {
        clock.advance(time);
        endDueLeases();
    }

    private List<Key> held(Lease lease) {
        return store.core().heldKeys(lease, new byte[0], 100).keys();
    }

    private static void refused(InvalidRequestException.Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        InvalidRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void leaseThatIsNotRenewed_endsWithItsKeys_inOneRevision_andNotEarlier() {
        endInTime();
    }

    void endInTime() {
        pass(TTL); // The time before the grant must not count.
        Lease lease = store.grant(TTL);
        put(A, lease.id());
        put(B, lease.id());
        long revision = store.revision();

        pass(TTL.minus(MOMENT));
        assertThat(store.lease(lease.id())).contains(new LeaseStatus(lease, Duration.ofMillis(1)));
        assertThat(store.statistics().keys()).isEqualTo(2);

        pass(MOMENT);
        assertThat(store.lease(lease.id())).isEmpty();
        assertThat(store.leases(0, 10)).isEmpty();
        assertThat(store.statistics().keys()).isZero();
        assertThat(store.revision()).isEqualTo(revision + 1);
        assertThat(store.get(A, View.at(revision))).isPresent();
    }

    @Test
    void keyWithATimeToLiveOfItsOwn_isATransactionOfOne() {
        store.commit(Transaction.of(new Operation.Put(A, NewValue.of(new byte[5000]), 3, TTL.toMillis())));
        assertThat(store.revision()).isEqualTo(2);
        assertThat(store.leases(0, 10)).containsExactly(new LeaseStatus(new Lease(3, TTL, 2), Duration.ofSeconds(10)));
        pass(TTL);
        assertThat(store.get(A)).isEmpty();
    }

    @Test
    void renewedLease_hasItsWholeTimeAgain() {
        Lease lease = store.grant(TTL);
        put(A, lease.id());
        for (int i = 0; i < 5; i++) {
            pass(TTL.minus(MOMENT));
            assertThat(store.renew(lease.id())).contains(TTL);
        }
        assertThat(store.get(A)).isPresent();
        pass(TTL);
        assertThat(store.get(A)).isEmpty();
    }

    @Test
    void leaseThatIsDue_isRenewedNoMore() {
        refuseWhatIsDue();
    }

    void refuseWhatIsDue() {
        Lease lease = store.grant(TTL);
        put(A, lease.id());
        clock.advance(TTL);
        assertThat(store.renew(lease.id())).isEmpty();
        assertThat(store.lease(lease.id())).contains(new LeaseStatus(lease, Duration.ZERO));
        endDueLeases();
        assertThat(store.get(A)).isEmpty();
        assertThat(store.renew(lease.id())).isEmpty();
    }

    @Test
    void wallClock_hasNoSay() {
        Lease lease = store.grant(TTL);
        clock.stepWall(Duration.ofDays(400));
        endDueLeases();
        assertThat(store.lease(lease.id())).isPresent();
        clock.stepWall(Duration.ofDays(-800));
        pass(TTL);
        assertThat(store.lease(lease.id())).isEmpty();
    }

    @Test
    void key_hangsOnTheLeaseOfItsNewestVersion() {
        Lease first = store.grant(TTL);
        Lease second = store.grant(TTL.multipliedBy(3));
        put(A, first.id());
        put(B, first.id());
        put(A, second.id());
        store.put(B, new byte[1]);
        assertThat(held(first)).isEmpty();
        assertThat(held(second)).containsExactly(A);

        pass(TTL);
        assertThat(store.get(A)).isPresent();
        assertThat(store.get(B)).isPresent();
        pass(TTL.multipliedBy(2));
        assertThat(store.get(A)).isEmpty();
        assertThat(store.get(B)).isPresent();
    }

    @Test
    void keyThatAnEraseBringsBack_hangsOnItsLeaseAgain_orStaysAwayIfThatHasEnded() {
        comeBackByAnErase();
    }

    void comeBackByAnErase() {
        store.commit(Transaction.of(new Operation.Grant(7, 10_000)));
        long first = put(A, 7).revision();
        long second = store.put(A, new byte[1]).revision();
        mergeAway();
        store.commit(Transaction.of(new Operation.Erase(A, second)));
        assertThat(store.get(A).orElseThrow().version().revision()).isEqualTo(first);
        assertThat(held(store.lease(7).orElseThrow().lease())).containsExactly(A);

        long third = store.put(A, new byte[1]).revision();
        store.revoke(7);
        store.commit(Transaction.of(new Operation.Grant(7, 10_000)));
        store.commit(Transaction.of(new Operation.Erase(A, third)));
        assertThat(store.get(A)).isEmpty();
        assertThat(store.get(A, View.at(store.revision() - 1))).isEmpty();
        assertThat(store.get(A, View.at(first))).isPresent();
        assertThat(store.revoke(7)).isZero();
    }

    @Test
    void afterARestart_aShortLeaseHasItsWholeTime() {
        outliveARestart();
    }

    void outliveARestart() {
        Lease kept = store.grant(TTL);
        Lease revoked = store.grant(TTL);
        put(A, kept.id());
        store.revoke(revoked.id());
        for (int i = 0; i < 2; i++) {
            clock.advance(TTL.minus(MOMENT));
            SimDisk left = disk.crash(CrashChoice.keepAll());
            ModelledStore.abandon(disk, store);
            disk = left;
            store = open(StoreOptions.tiny());
            assertThat(store.leases(0, 10)).containsExactly(new LeaseStatus(kept, TTL));
            mergeAway();
        }
        pass(TTL);
        assertThat(store.get(A)).isEmpty();
    }

    @Test
    void whatCannotBe_isRefused_andChangesNothing() {
        Lease lease = store.grant(TTL);
        long revision = store.revision();
        refused(InvalidRequestException.Reason.LEASE_NOT_FOUND, () -> put(A, lease.id() + 1));
        refused(InvalidRequestException.Reason.LEASE_NOT_FOUND, () -> store.revoke(lease.id() + 1));
        refused(
                InvalidRequestException.Reason.LEASE_EXISTS,
                () -> store.commit(Transaction.of(new Operation.Grant(lease.id(), 5))));
        refused(InvalidRequestException.Reason.TTL_OUT_OF_RANGE, () -> store.grant(Duration.ZERO));
        refused(InvalidRequestException.Reason.TTL_OUT_OF_RANGE, () -> store.grant(Duration.ofDays(200_000)));
        refused(InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE, () -> new Operation.Grant(0, 5));
        refused(
                InvalidRequestException.Reason.KEY_TWICE,
                () -> store.commit(Transaction.of(new Operation.Grant(5, 5), new Operation.Revoke(5))));
        assertThat(store.revision()).isEqualTo(revision);
        assertThat(store.leases(0, 10)).hasSize(1);
    }

    @Test
    void noMoreLeasesAreGranted_thanTheSettingsAllow() {
        store.close();
        store = open(StoreOptions.tiny().toBuilder().leasesMax(3).build());
        for (int i = 1; i <= 3; i++) {
            store.grant(TTL);
        }
        assertThatThrownBy(() -> store.grant(TTL)).isInstanceOfSatisfying(ResourceExhaustedException.class, e -> {
            assertThat(e.reason()).isEqualTo(ResourceExhaustedException.Reason.TOO_MANY_LEASES);
            assertThat(e.limit()).isEqualTo(3);
        });
        store.revoke(store.leases(0, 1).getFirst().lease().id());
        store.grant(TTL);
        store.configure(store.settings().withLeasesMax(4));
        store.grant(TTL);
    }

    @Test
    void leaseThatEnds_makesRoomForAnother_inTheSameTransaction() {
        store.close();
        store = open(StoreOptions.tiny().toBuilder().leasesMax(1).build());
        long first = store.grant(TTL).id();
        store.commit(Transaction.of(new Operation.Revoke(first), new Operation.Grant(first + 1, 1000)));
        assertThat(store.leases(0, 10))
                .extracting(status -> status.lease().id())
                .containsExactly(first + 1);
    }

    @Test
    @Tag("ci")
    void moreKeysThanEndAtOnce_endInSeveralRevisions_andTheLeaseWithTheLast() {
        store.close();
        store = open(StoreOptions.tiny().toBuilder()
                .frameBytesMax(1 << 20)
                .segmentBytes(4 << 20)
                .build());
        Lease lease = store.grant(TTL);
        int keys = 2 * Operation.Revoke.KEYS_MAX + 50;
        for (int i = 0; i < keys; i++) {
            put(Key.of("key" + i), lease.id());
        }
        long revision = store.revision();
        pass(TTL);
        assertThat(store.statistics().keys()).isZero();
        assertThat(store.lease(lease.id())).isEmpty();
        assertThat(store.revision()).isEqualTo(revision + 3);
    }

    @Test
    void keysThatNoEntryHolds_endInSeveralRevisions() {
        store.close();
        store = open(StoreOptions.tiny().toBuilder()
                .frameBytesMax(256 << 10)
                .segmentBytes(4 << 20)
                .build());
        Lease lease = store.grant(TTL);
        for (int i = 0; i < 10; i++) {
            put(Key.of(i + "k".repeat(60_000)), lease.id());
        }
        assertThat(store.revoke(lease.id())).isEqualTo(10);
        assertThat(store.lease(lease.id())).isEmpty();
        assertThat(store.statistics().keys()).isZero();
    }

    /// Each batch goes on where the last one stopped. A key that joins the lease meanwhile and lies
    /// before that place must still end with the lease (E13).
    @Test
    void keyThatIsHungOnALeaseAmidItsRevocation_endsWithIt() {
        Lease lease = store.grant(TTL);
        for (String key : List.of("a", "b", "c", "d", "e")) {
            put(Key.of(key), lease.id());
        }
        assertThat(endsWhole(lease, 2)).isFalse();
        assertThat(endsWhole(lease, 1)).isFalse();
        put(B, lease.id());
        store.commit(Transaction.of(new Operation.Delete(KeyRange.only(Key.of("d")))));

        assertThat(held(lease)).containsExactly(B, Key.of("e"));
        assertThat(endsWhole(lease, 10)).isTrue();
        assertThat(store.get(B)).isEmpty();
        assertThat(store.statistics().keys()).isZero();
    }

    /// Revokes up to this many keys, and returns whether the lease has ended.
    private boolean endsWhole(Lease lease, int keysMax) {
        Commit commit = store.commit(Transaction.of(new Operation.Revoke(lease.id(), keysMax)));
        return ((OperationResult.Revoke) commit.results().getFirst()).ended();
    }

    /// If ended leases were kept, a client could fill the heap by granting and revoking leases.
    @Test
    void leaseThatEnded_isNotLookedAtAnyMore() {
        Lessor lessor = lessor(NOBODY);
        for (int i = 1; i <= 3; i++) {
            lessor.granted(new Lease(7, Duration.ofSeconds(i), i));
        }
        assertThat(lessor.untilNextNanos()).hasValue(Duration.ofSeconds(3).toNanos());
        assertThat(lessor.renew(7).join()).isPresent();
        lessor.ended(7);
        assertThat(lessor.untilNextNanos()).isEmpty();
    }

    /// A node that has followed for long has not looked at any lease meanwhile.
    @Test
    void leasesThatWereRestarted_areLookedAtInSeveralSteps() {
        Lessor lessor = lessor(NOBODY);
        for (int id = 1; id <= 1500; id++) {
            lessor.granted(new Lease(id, TTL, 1));
        }
        clock.advance(TTL);
        lessor.restart();

        assertThat(lessor.stepWithoutWaiting()).isTrue();
        assertThat(lessor.stepWithoutWaiting()).isFalse();
        assertThat(lessor.untilNextNanos()).hasValue(TTL.toNanos());
    }

    @Test
    @Tag("ci")
    void leasesThatEnded_leaveNothingBehindInTables() {
        store.close();
        store = open(
                StoreOptions.tiny().toBuilder().retention(Retention.newest()).build());
        for (int i = 0; i < 1500; i++) {
            Lease lease = store.grant(TTL);
            put(A, lease.id());
            if (i % 2 == 0) {
                store.revoke(lease.id());
            }
        }
        pass(TTL);
        mergeAway();
        assertThat(store.statistics().leases()).isZero();
        assertThat(store.statistics().tableBytes()).isLessThan(16 << 10);
    }

    /// Puts and flushes until merges have left out all rows that no read sees.
    private void mergeAway() {
        try {
            for (int i = 0; i < 40; i++) {
                store.put(Key.of("other"), new byte[40]);
                store.flush();
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void revocationThatFails_isTriedAgain_andTheLeaseIsNotRenewedMeanwhile() {
        tryAgain();
    }

    void tryAgain() {
        store.close();
        store = open(StoreOptions.tiny().toBuilder().ballastBytes(0).build());
        Lease lease = store.grant(TTL);
        put(A, lease.id());
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.NoSpace()).forGood());
        pass(TTL);
        assertThat(store.get(A)).isPresent();
        assertThat(store.renew(lease.id())).isEmpty();

        disk.clearFaults();
        pass(Duration.ofMillis(499));
        assertThat(store.get(A)).isPresent();
        pass(MOMENT);
        assertThat(store.get(A)).isEmpty();
        assertThat(store.lease(lease.id())).isEmpty();
    }

    @Test
    void storeWithThreads_endsLeasesByItself_andTellsWatches(@TempDir Path directory) {
        try (Store running = Store.open(directory, StoreOptions.tiny())) {
            StoreWatch watch = running.core().watch(WatchQuery.of(KeyRange.only(A)));
            long start = System.nanoTime();
            running.commit(Transaction.of(new Operation.Put(A, NewValue.of(new byte[3]), 5, 300)));
            Optional<WatchEvent> end = Optional.empty();
            while (end.isEmpty()) {
                try (PinnedBatch batch = watch.poll(HangTimeout.DURATION)) {
                    end = batch.events().stream()
                            .filter(WatchEvent.Deleted.class::isInstance)
                            .findFirst();
                }
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
            assertThat(running.get(A)).isEmpty();
            assertThat(running.lease(5)).isEmpty();
            watch.close();
        }
    }

    /// While the revocation of a lease that is due waits for its turn, the holder gives the lease
    /// up, and the next holder takes the same id (E13).
    @Test
    void leaseThatTakesTheIdOfADueOne_doesNotEndInItsPlace() {
        Operation lock = new Operation.Put(A, NewValue.of(new byte[1]), 7, TTL.toMillis());
        Lessor lessor = lessor(new Writer() {
            @Override
            public void propose(Proposal proposal) {
                if (proposal instanceof Proposal.Transact) {
                    store.revoke(7);
                    store.commit(Transaction.of(lock));
                }
                store.parts.writer().proposeOwn(proposal);
            }

            @Override
            public void close() {}
        });
        store.parts.state().leases().attach(lessor);
        store.commit(Transaction.of(lock));
        clock.advance(TTL);

        assertThat(lessor.step()).isTrue();

        assertThat(store.get(A)).isPresent();
        assertThat(lessor.renew(7).join()).contains(TTL);
    }

    /// The monotonic clock may begin anywhere, and the end of this lease lies beyond its highest
    /// number.
    @Test
    void longestLease_keepsNoOtherFromEnding() {
        clock.advance(Duration.ofDays(8 * 365));
        Lease longest = store.grant(Duration.ofMillis(Lease.TTL_MILLIS_MAX));
        put(A, store.grant(TTL).id());

        pass(TTL);

        assertThat(store.get(A)).isEmpty();
        assertThat(store.lease(longest.id())).isPresent();
    }

    /// Long keys cost more of a transaction's allowance. A revocation that passed 4,000 of these at
    /// once would be refused each time.
    @Test
    void longKeysThatHaveLeftALease_arePassedInSeveralRevocations() {
        store.close();
        store = open(StoreOptions.builder().ballastBytes(0).build());
        Lease lease = store.grant(TTL);
        for (int i = 0; i < 150; i++) {
            Key former = Key.of(i + "k".repeat(64_000));
            put(former, lease.id());
            put(former, 0);
        }
        put(A, lease.id());

        assertThat(endsWhole(lease, 1)).isFalse();
        assertThat(endsWhole(lease, 1)).isTrue();
        assertThat(store.get(A)).isEmpty();
    }
}
