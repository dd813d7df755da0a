package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.LockLostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What leases, times to live and locks do.
abstract class LeaseContract extends JoiningContract {
    @Test
    void lease_isGrantedRenewedAndRevokedWithItsKeys() {
        String prefix = filled("stays");
        Lease lease = store().grant(HOUR);
        Stream.of("a", "b")
                .forEach(name -> store().put(Operation.put(prefix + name, "").living(Lifetime.ofLease(lease.id()))));
        long revision = store().revision();

        assertThat(lease.ttl()).isEqualTo(HOUR);
        assertThat(version(prefix + "a").lease()).isEqualTo(lease.id());
        assertThat(store().renew(lease.id())).contains(HOUR);
        assertThat(store().renew(Key.of(prefix + "b"))).contains(HOUR);
        assertThat(store().revision()).isEqualTo(revision);
        LeaseStatus status = store().lease(lease.id()).orElseThrow();
        assertThat(status.lease()).isEqualTo(lease);
        assertThat(status.remaining()).isBetween(HOUR.minus(HANG), HOUR.plus(HANG));
        assertThat(store().revoke(lease.id())).isEqualTo(2);

        assertThat(contents(prefix)).isEqualTo("stays=1");
        assertHasEnded(lease.id(), prefix + "a");
    }

    private void assertHasEnded(long lease, String key) {
        assertThat(store().lease(lease)).isEmpty();
        assertThat(store().renew(lease)).isEmpty();
        assertThat(store().renew(key)).isEmpty();
        assertFails(Kind.INVALID, () -> store().revoke(lease));
        Operation.Put put = Operation.put(key, "").living(Lifetime.ofLease(lease));
        assertFails(Kind.INVALID, () -> store().put(put));
        assertFails(Kind.INVALID, () -> store().transact(tx -> tx.put(put)));
        assertThat(store().get(key)).isEmpty();
    }

    @Test
    void keyWithATimeToLive_endsWithItsLease() {
        String key = prefix() + "a";
        long lease = store().put(key, "", Duration.ofMillis(1)).lease();

        until(() -> store().get(key).isEmpty());

        assertHasEnded(lease, key);
    }

    @Test
    void timeToLive_isKeptByUpdates_andRemovedByAPut() {
        String prefix = prefix();
        long lease = store().put(Key.of(prefix + "a"), Value.of("1"), HOUR).lease();
        store().increment(prefix + "a");
        store().update(prefix + "a", old -> old.orElseThrow() + "0");
        assertThat(store().putIfAbsent(prefix + "a", "", HANG)).isFalse();
        assertThat(version(prefix + "a").lease()).isEqualTo(lease).isPositive();
        store().transact(tx -> {
            store().putIfAbsent(prefix + "b", "0", HOUR);
            tx.increment(prefix + "b");
        });
        store().commit(Transaction.of(new Operation.Nested(
                Transaction.of(Operation.put(prefix + "c", "3").living(Lifetime.of(HOUR))))));

        assertThat(contents(prefix)).isEqualTo("a=20 b=1 c=3");
        assertThat(Stream.of("a", "b", "c").map(name -> store().renew(prefix + name)))
                .containsOnly(Optional.of(HOUR));
        store().put(prefix + "a", "plain");
        assertThat(store().renew(prefix + "a")).isEmpty();
        assertThat(store().lease(lease)).isEmpty();
    }

    @Test
    void timeToLiveOutOfRange_isRefused() {
        String prefix = prefix();
        assertThatThrownBy(() -> store().put(prefix + "a", "", Duration.ZERO)).hasMessageContaining("at least 1 ms");
        assertFails(Kind.INVALID, () -> store().putIfAbsent(prefix + "a", "", HOUR.negated()));
        assertFails(Kind.INVALID, () -> store().grant(HOUR.negated()));
        assertFails(Kind.INVALID, () -> store().grant(Duration.ofMillis(Lease.TTL_MILLIS_MAX + 1)));
        assertThat(contents(prefix)).isEmpty();
    }

    @Test
    void keptLease_endsWithItsKeysWhenItIsClosed_andIsNotReportedAsLost() {
        String prefix = prefix();
        KeptLease kept = store().keepLease(HOUR);
        try (kept) {
            store().put(Operation.put(prefix + "a", "").living(kept.lifetime()));
            assertThat(kept.isHeld()).isTrue();
            assertThat(kept.lease().ttl()).isEqualTo(HOUR);
        }
        kept.close();

        assertThat(kept.isHeld()).isFalse();
        assertThat(kept.lost()).isNotDone();
        assertHasEnded(kept.lease().id(), prefix + "a");
    }

    @Test
    @Tag("ci")
    void keptLeaseAndLock_outliveTheirTimeToLive_untilTheLeaseIsRevoked() throws InterruptedException {
        String name = prefix();
        Duration ttl = Duration.ofSeconds(5);
        try (KeptLease kept = store().keepLease(ttl);
                FencedLock lock = store().lock(name, ttl)) {
            assertThat(store().tryLock(name, ttl.plusSeconds(1))).isEmpty();
            assertThat(List.of(lock.isHeld(), kept.isHeld())).containsOnly(true);

            store().revoke(kept.lease().id());

            assertThat(kept.lost()).succeedsWithin(HANG);
            assertThat(kept.isHeld()).isFalse();
            assertThat(kept.hasEnded()).isTrue();
        }
    }

    @Test
    void lock_isAKeyWithALease_inEachOfItsForms() throws InterruptedException {
        String prefix = filled("plain");
        Key binary = Key.of((prefix + "é").getBytes(ISO_8859_1));
        try (FencedLock usual = store().lock(prefix + "a");
                FencedLock _ = store().lock(prefix + "b", HOUR);
                FencedLock _ = store().tryLock(prefix + "c", HANG).orElseThrow();
                FencedLock _ = store().tryLock(binary.bytes(), HANG, HOUR).orElseThrow()) {
            assertThat(usual.token()).isEqualTo(version(prefix + "a").revision());
            assertThat(Stream.of("a", "b", "c")
                            .map(name -> store().renew(prefix + name).orElseThrow()))
                    .containsExactly(FencedLock.TTL_DEFAULT, HOUR, FencedLock.TTL_DEFAULT);
            assertThat(store().renew(binary)).contains(HOUR);
        }
        assertThatIllegalStateException().isThrownBy(() -> store().lock(prefix + "plain"));
        assertThat(contents(prefix)).isEqualTo("plain=1");
    }

    @Test
    void lock_goesToAWaiter_withAHigherToken_evenFromAnInterruptedThread() throws Exception {
        String name = prefix();
        FencedLock first =
                store().tryLock(name, Duration.ZERO, Duration.ofHours(1)).orElseThrow();
        assertThat(store().tryLock(name, Duration.ofMillis(20))).isEmpty();
        assertThatThrownBy(() -> store().lock(name)).hasMessageContaining("not reentrant");
        var waiting = new FutureTask<>(() -> store().tryLock(name, HANG, HANG).orElseThrow());
        startAndAwaitItsWait(waiting);
        Thread.currentThread().interrupt();
        try {
            first.close();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        try (FencedLock second = waiting.get()) {
            first.close();
            second.requireHeld();
            assertThat(second.token()).isGreaterThan(first.token());
            assertThat(first.isHeld()).isFalse();
            assertThat(first.lost()).isNotDone();
        }
    }

    @Test
    void lockThatIsLostBeforeTheCommit_fencesTheTransaction() throws InterruptedException {
        String prefix = prefix();
        try (FencedLock lock = store().lock(prefix + "lock")) {
            assertThatThrownBy(() -> store().atomically(() -> {
                        lock.requireHeld();
                        store().put(prefix + "guarded", "late");
                        elsewhere(() -> store().put(prefix + "lock", "rival")).join();
                        lock.lost().join();
                    }))
                    .isInstanceOf(LockLostException.class);
        }
        assertThat(contents(prefix)).isEqualTo("lock=rival");
    }
}
