package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a lease that changes between the check of a transaction and its turn gives nobody more
/// rights (A2). Method: the disk hangs while several transactions are admitted.
final class LeaseRacesTest {
    private static final long LEASE = 7;
    private static final long TTL_MILLIS = 3_600_000;
    private static final NewValue VALUE = NewValue.of(new byte[1]);
    private static final Transaction REVOCATION = Transaction.of(new Operation.Revoke(LEASE));

    private final SimDisk disk = new SimDisk();
    private final Store store = Store.open(
            new StorePorts(disk, new SimClock(), new SimRandomness(7), true),
            StoreOptions.builder().memoryBytes(8L << 20).segmentBytes(16 << 20).build());
    private final GuardedStore mia = new GuardedStore(
            store,
            new Principal(
                    "mia", GrantedSpans.of(Right.WRITE, Span.prefix("mia/")).rights()));
    private final Caller inOrder = new Caller();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void close() {
        released.complete(true);
        store.close();
    }

    private void holdTheDisk() {
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(released::join))
                .under("journal/"));
    }

    private static Transaction put(String key, long ttlMillis) {
        return Transaction.of(new Operation.Put(Key.of(key), VALUE, LEASE, ttlMillis));
    }

    @Test
    void foreignLeaseThatIsNotDurableYet_canNeitherBeUsedNorRevoked() {
        holdTheDisk();
        var _ = store.core().commitAsync(put("lock", TTL_MILLIS).by("eva"), inOrder);
        CompletableFuture<Commit> attached = mia.commitAsync(put("mia/1", 0), inOrder);
        CompletableFuture<Commit> revoked = mia.commitAsync(REVOCATION, inOrder);
        released.complete(true);

        await().until(() -> attached.isDone() && revoked.isDone());
        assertThat(store.get("lock")).isPresent();
        assertThat(attached).isCompletedExceptionally();
        assertThat(revoked).isCompletedExceptionally();
    }

    @Test
    void ownLeaseThatIsNotDurableYet_canBeUsed() {
        holdTheDisk();
        var _ = mia.commitAsync(put("mia/1", TTL_MILLIS), inOrder);
        CompletableFuture<Commit> attached = mia.commitAsync(put("mia/2", 0), inOrder);
        released.complete(true);

        assertThat(attached.join().changed()).isTrue();
    }

    @Test
    void twoRevocationsAtOnce_deleteNoKeyThatTheOwnerHasLost() {
        store.commit(put("taken from her", TTL_MILLIS).by("mia"));
        mia.commit(Transaction.of(IntStream.range(0, Operation.Revoke.KEYS_MAX + 1)
                .mapToObj(i -> new Operation.Put(Key.of("mia/" + i), VALUE, LEASE))
                .toArray(Operation[]::new)));
        holdTheDisk();
        var _ = mia.commitAsync(REVOCATION, inOrder);
        CompletableFuture<Commit> second = mia.commitAsync(REVOCATION, inOrder);
        released.complete(true);

        await().until(second::isDone);
        assertThat(store.get("taken from her")).isPresent();
        assertThatThrownBy(() -> mia.commit(REVOCATION)).isInstanceOf(DeniedException.class);
        assertThat(store.revoke(LEASE)).isEqualTo(1);
    }
}
