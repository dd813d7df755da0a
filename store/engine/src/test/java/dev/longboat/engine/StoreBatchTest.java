package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests proposals that wait together. The journal's thread is held in a write until they are all
/// waiting, so it is known which of them share a step. Each one is carried out once, and is refused
/// only if it was not carried out.
final class StoreBatchTest {
    private static final String SEGMENTS = "journal/";
    private static final Key KEY = Key.of("key");

    private final SimDisk disk = new SimDisk();

    /// A mark after a delete finds no space. The delete has already been carried out. It must not
    /// be repeated, neither when the ballast makes room for the mark, nor when the mark is refused.
    @ParameterizedTest
    @ValueSource(longs = {0, 64 << 10})
    void markThatFindsNoRoom_changesNoOtherAnswer(long ballastBytes) throws Exception {
        try (Store store = open(ballastBytes)) {
            store.put(KEY, new byte[] {1});
            while (store.statistics().space().ballastBytes() < ballastBytes) {
                Thread.onSpinWait(); // It is made in the background.
            }
            CountDownLatch queued = new CountDownLatch(1);
            CompletableFuture<KeyVersion> first = putHeld(store, queued);
            CompletableFuture<Boolean> deleted = store.deleteAsync(KEY);
            CompletableFuture<Void> covered = new CompletableFuture<>();
            disk.plan(Fault.nth(CallKind.WRITE, 2, new FaultEffect.NoSpace()).under(SEGMENTS));
            store.parts.writer().propose(new Proposal.SyncMark(covered));
            queued.countDown();

            first.get();
            assertThat(deleted.get()).isTrue();
            if (ballastBytes > 0) {
                covered.get();
            } else {
                assertThatThrownBy(covered::get).hasCauseInstanceOf(ResourceExhaustedException.class);
            }
            assertThat(store.revision()).isEqualTo(4);
            assertThat(store.failure()).isNotDone();
        }
    }

    /// Proposals in one step are evaluated in order, so the second of two deletes finds nothing.
    @Test
    void deletesOfOneKeyInOneBatch_findItOnce() throws Exception {
        try (Store store = open(0)) {
            store.put(KEY, new byte[] {1});
            long batches = store.parts.journal().statistics().batches();
            CountDownLatch queued = new CountDownLatch(1);
            CompletableFuture<KeyVersion> first = putHeld(store, queued);
            CompletableFuture<Boolean> once = store.deleteAsync(KEY);
            CompletableFuture<Boolean> again = store.deleteAsync(KEY);
            queued.countDown();

            first.get();
            assertThat(once.get()).isTrue();
            assertThat(again.get()).isFalse();
            assertThat(store.parts.journal().statistics().batches()).isEqualTo(batches + 2);
        }
    }

    /// A lease that ends makes room for another one, although neither is durable yet.
    @Test
    void leaseThatEnds_makesRoomForAnother_inTheSameBatch() throws Exception {
        try (Store store = open(StoreOptions.tiny().toBuilder().leasesMax(1).build())) {
            Lease lease = store.grant(Duration.ofSeconds(10));
            CountDownLatch queued = new CountDownLatch(1);
            CompletableFuture<KeyVersion> first = putHeld(store, queued);
            CompletableFuture<Commit> ended = store.commitAsync(Transaction.of(new Operation.Revoke(lease.id())));
            CompletableFuture<Commit> granted =
                    store.commitAsync(Transaction.of(new Operation.Grant(lease.id() + 1, 1000)));
            queued.countDown();

            first.get();
            assertThat(ended.get().changed()).isTrue();
            assertThat(granted.get().changed()).isTrue();
            assertThat(store.leases(0, 10)).hasSize(1);
        }
    }

    /// No applied entry has the name of the author yet.
    @Test
    void newAuthor_isNamedToHimselfAndToOthers_inTheSameBatch() throws Exception {
        Operation get = Operation.get(KEY);
        Operation range = new Operation.Range(KeyRange.prefix("k"), 0);
        try (Store store = open(0)) {
            CountDownLatch queued = new CountDownLatch(1);
            CompletableFuture<KeyVersion> first = putHeld(store, queued);
            CompletableFuture<Commit> written = store.commitAsync(
                    Transaction.of(Operation.put("key", "1"), get, range).by("anna"));
            CompletableFuture<Commit> replaced =
                    store.commitAsync(Transaction.when(Condition.on(KEY).author(Condition.Is.EQUAL, "anna"))
                            .then(get, range, Operation.put("key", "2")));
            queued.countDown();

            first.get();
            assertThat(authors(written.get())).containsExactly("anna", "anna");
            assertThat(replaced.get().succeeded()).isTrue();
            assertThat(authors(replaced.get())).containsExactly("anna", "anna", "anna");
        }
    }

    /// Returns who wrote the versions that were read or replaced.
    private static List<String> authors(Commit commit) {
        List<String> authors = new ArrayList<>();
        commit.results()
                .forEach(result -> result.map(found -> {
                    authors.add(found.version().author());
                    return found;
                }));
        return authors;
    }

    /// The second grant is refused because of the first one, which is then lost. So no caller may
    /// learn that the first one existed (E1).
    @Test
    void refusalForWhatIsInFlight_isNotToldBeforeThatIsDurable() throws Exception {
        try (Store store = open(0)) {
            CountDownLatch queued = new CountDownLatch(1);
            CompletableFuture<KeyVersion> first = putHeld(store, queued);
            Transaction grant = Transaction.of(new Operation.Grant(5, 1000));
            CompletableFuture<Commit> granted = store.commitAsync(grant);
            CompletableFuture<Commit> refused = store.commitAsync(grant);
            disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.InputOutput(false))
                    .under(SEGMENTS));
            queued.countDown();

            first.get();
            assertThatThrownBy(granted::get).hasCauseInstanceOf(StoreFailedException.class);
            assertThatThrownBy(refused::get).hasCauseInstanceOf(StoreFailedException.class);
        }
    }

    /// Puts a key. Returns when the journal's thread is about to write it, and holds the thread
    /// there until `until` is released.
    private CompletableFuture<KeyVersion> putHeld(Store store, CountDownLatch until) throws Exception {
        CountDownLatch writing = new CountDownLatch(1);
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> hold(writing, until)))
                .under(SEGMENTS));
        CompletableFuture<KeyVersion> put = store.putAsync(Key.of("held"), new byte[] {1});
        assertThat(writing.await(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
        return put;
    }

    private static void hold(CountDownLatch writing, CountDownLatch until) {
        writing.countDown();
        try {
            assertThat(until.await(HangTimeout.SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Store open(long ballastBytes) {
        return open(StoreOptions.tiny().toBuilder()
                .segmentBytes(1 << 20)
                .ballastBytes(ballastBytes)
                .build());
    }

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, new SimClock(), new SimRandomness(7), true), options);
    }
}
