package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.commit.SoloReplicator;
import dev.longboat.engine.internal.lease.Lessor;
import dev.longboat.engine.internal.lsm.Leases;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.ManifestState;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the time of a long granted lease counts across restarts, and that none ends early
/// (E13).
final class LeaseDeadlineTest {
    private static final Key A = Key.of("a");
    private static final long LEASE = 7;
    private static final StoreOptions OPTIONS =
            StoreOptions.tiny().toBuilder().ballastBytes(0).build();

    private final SimClock clock = new SimClock();
    private SimDisk disk = new SimDisk();
    private Store store = open(new SoloReplicator());

    private Store open(Replicator replicator) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), OPTIONS, replicator);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void put(Duration ttl) {
        store.commit(Transaction.of(
                new Operation.Grant(LEASE, ttl.toMillis()), new Operation.Put(A, NewValue.of(new byte[3]), LEASE)));
    }

    /// Lets time pass, and steps the lessor whenever its thread would.
    private void run(Duration time) {
        Lessor lessor = store.parts.lessor();
        for (long left = time.toNanos(); left > 0 || lessor.untilNextNanos().orElse(1) == 0; ) {
            long nanos = Math.min(left, lessor.untilNextNanos().orElse(left));
            clock.advance(Duration.ofNanos(nanos));
            left -= nanos;
            lessor.step();
        }
    }

    /// The store is down for a day, which does not count.
    private void restart(boolean isKilled) {
        if (isKilled) {
            SimDisk left = disk.crash(CrashChoice.dropAll());
            ModelledStore.abandon(disk, store);
            disk = left;
        } else {
            store.close();
        }
        clock.advance(Duration.ofDays(1));
        store = open(new SoloReplicator());
    }

    private Duration remaining() {
        return store.lease(LEASE).orElseThrow().remaining();
    }

    private long entries() {
        return store.parts.state().index();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twentySeconds_endInTheThirdRunOfEight_andOnlyTheEndTakesARevision(boolean isKilled) {
        put(Duration.ofSeconds(20));
        long revision = store.revision();
        for (int left : new int[] {12, 4}) {
            restart(isKilled);
            run(Duration.ofSeconds(8));
            assertThat(remaining()).isEqualTo(Duration.ofSeconds(left));
            assertThat(store.revision()).isEqualTo(revision);
        }
        restart(isKilled);
        run(Duration.ofSeconds(8));
        assertThat(store.get(A)).isEmpty();
        assertThat(store.revision()).isEqualTo(revision + 1);
    }

    @Test
    void programThatIsKilledAfterSomeMinutes_losesLittleOfEachRun() {
        put(Duration.ofHours(1));
        int runs = 0;
        for (; store.get(A).isPresent() && runs < 100; runs++) {
            restart(true);
            run(Duration.ofMinutes(5));
        }
        assertThat(runs).isBetween(12, 14);
    }

    @Test
    void runsThatAreShorterThanTheGrace_endALeaseToo() {
        put(Duration.ofSeconds(11));
        for (int i = 0; i < 22; i++) {
            assertThat(remaining()).isGreaterThanOrEqualTo(Duration.ofSeconds(5));
            run(Duration.ofMillis(500));
            restart(false);
        }
        run(Duration.ZERO);
        assertThat(store.get(A)).isEmpty();
    }

    @Test
    void shortLease_hasItsWholeTimeAgain_andNeedsNeitherWritesNorAFeature() {
        store.commit(Transaction.of(new Operation.Grant(LEASE, Leases.SHORT_TTL_MAX.toMillis())));
        long entries = entries();
        run(Duration.ofSeconds(9));
        store.renew(LEASE);
        run(Duration.ofSeconds(9));
        restart(false);

        assertThat(remaining()).isEqualTo(Leases.SHORT_TTL_MAX);
        assertThat(entries()).isEqualTo(entries);
        assertThat(store.parts.manifest().state().features()).isZero();
    }

    @Test
    void longLease_keepsOutReleasesThatWouldNotStoreItsRenewals() {
        store.grant(Duration.ofMinutes(1));
        assertThat(store.parts.manifest().state().features()).isEqualTo(ManifestState.LEASE_UPKEEP);
    }

    @Test
    void renewal_outlivesAPowerCutAndMerges_andTakesNoRevision() throws IOException {
        Duration ttl = Duration.ofMinutes(10);
        put(ttl);
        run(Duration.ofMinutes(9));
        long revision = store.revision();
        assertThat(store.renew(LEASE)).contains(ttl);
        restart(true);
        assertThat(remaining()).isEqualTo(ttl);
        assertThat(store.revision()).isEqualTo(revision);

        for (int i = 0; i < 40; i++) {
            run(Duration.ofSeconds(6));
            store.flush();
        }
        restart(false);
        assertThat(remaining()).isBetween(Duration.ofMinutes(6), Duration.ofMinutes(7));
    }

    @Test
    void storeThatHasRunForLong_writesTwiceAMinute_howeverOftenALeaseIsRenewed() {
        put(Duration.ofDays(7));
        run(Duration.ofMinutes(10));
        long before = entries();
        for (int i = 0; i < 600; i++) {
            run(Duration.ofSeconds(1));
            store.renew(LEASE);
        }
        assertThat(entries() - before).isBetween(10L, 21L);
    }

    @Test
    void renewalThatCannotBeStored_isRefused() {
        put(Duration.ofMinutes(1));
        run(Duration.ofSeconds(30));
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.NoSpace()));
        assertThatThrownBy(() -> store.renew(LEASE)).isInstanceOf(ResourceExhaustedException.class);
        disk.clearFaults();
    }

    @Test
    void grantLateInARun_isNotChargedWithTheTimeBeforeIt() {
        run(Duration.ofDays(3));
        put(Duration.ofMinutes(1));
        restart(true);
        run(Duration.ofSeconds(20));
        restart(false);
        assertThat(remaining()).isEqualTo(Duration.ofSeconds(40));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @Tag("ci")
    void lease_neverEndsBeforeItsTimeHasRun_whateverHappens(long seed) throws IOException {
        Random random = new Random(seed);
        Duration ttl = Duration.ofSeconds(40);
        Duration unrenewed = Duration.ZERO;
        int ends = 0;
        put(ttl);
        for (int i = 0; i < 300; i++) {
            Duration time = Duration.ofMillis(random.nextInt(9000));
            run(time);
            unrenewed = unrenewed.plus(time);
            if (store.get(A).isEmpty()) {
                assertThat(unrenewed).isGreaterThanOrEqualTo(ttl);
                ends++;
                put(ttl);
                unrenewed = Duration.ZERO;
            }
            switch (random.nextInt(10)) {
                case 0 -> unrenewed = store.renew(LEASE).isPresent() ? Duration.ZERO : unrenewed;
                case 1, 2 -> restart(random.nextBoolean());
                case 3, 4 -> store.flush();
                default -> clock.stepWall(Duration.ofDays(random.nextInt(-9, 10)));
            }
        }
        assertThat(ends).isPositive();
    }
}
