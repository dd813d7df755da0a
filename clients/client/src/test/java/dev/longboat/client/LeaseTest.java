package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Condition;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.client.LongboatClient.LeaseKeys;
import dev.longboat.client.LongboatClient.LeasePage;
import dev.longboat.testkit.HangTimeout;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Leases are granted and kept as the caller asks, and the client never takes a lease for alive
/// longer than the server does. A whole client talks to a server in memory over a real connection.
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LeaseTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final LeaseClock clock = new LeaseClock();
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());
    private final ManagedChannel channel =
            ManagedChannelBuilder.forTarget(server.endpoint()).usePlaintext().build();

    @AfterEach
    void close() {
        channel.shutdownNow();
        client.close();
        server.close();
    }

    private KeyVersion set(String key, Lifetime lifetime) {
        return client.put(Operation.put(key, "v").living(lifetime)).written();
    }

    @Test
    void timeBelowAMillisecond_isNotTakenForNoEnd() {
        Duration moment = Duration.ofNanos(500_000);
        assertThatThrownBy(() -> Lifetime.of(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Lifetime.of(moment)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.access().createToken(Optional.empty(), "", moment))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.access().login("ada", "password", moment))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void lease_isGranted_told_renewed_andRevokedToItsLastKey() {
        Lease lease = client.grant(HOUR);
        assertThat(client.grant(7, HOUR).id()).isEqualTo(7);
        set("a", Lifetime.ofLease(lease.id()));
        set("b", Lifetime.ofLease(lease.id()));
        set("c", Lifetime.UNLIMITED);

        assertThat(client.lease(lease.id()).orElseThrow().remaining()).isEqualTo(HOUR.dividedBy(2));
        LeaseKeys status =
                client.lease(lease.id(), Optional.of(Key.of("a")), 10).orElseThrow();
        assertThat(status.keys()).containsExactly(Key.of("b"));
        assertThat(status.more()).isFalse();
        assertThat(client.lease(lease.id(), Optional.empty(), 1).orElseThrow().more())
                .isTrue();
        LeasePage page = client.leases(0, 1);
        assertThat(page.leases())
                .extracting(each -> each.lease().id())
                .containsExactly(Math.min(7, page.leases().getFirst().lease().id()));
        assertThat(page.more()).isTrue();
        assertThat(client.renew(lease.id())).contains(HOUR);

        assertThat(client.revoke(lease.id())).isEqualTo(2);
        assertThat(client.get("a")).isEmpty();
        assertThat(client.get("c")).isPresent();
        assertThat(client.renew(lease.id())).isEmpty();
        assertThat(client.lease(lease.id())).isEmpty();
    }

    /// If a key has a lease of its own, the server in memory returns its time to live in
    /// milliseconds as the id of the lease.
    @Test
    void lifetime_goesAlong_whicheverWayAKeyIsSet() throws IOException {
        Lifetime lifetime = Lifetime.of(Duration.ofMillis(4321));
        assertThat(set("short", lifetime).lease()).isEqualTo(4321);
        Operation.Put large = Operation.put(Key.of("large"), Value.wrap(new byte[9 << 20]));
        assertThat(client.put(large.living(lifetime)).written().lease()).isEqualTo(4321);
        ByteArrayInputStream source = new ByteArrayInputStream(new byte[1000]);
        assertThat(client.putStream(Key.of("streamed"), lifetime, source, 1000, Progress.SILENT)
                        .lease())
                .isEqualTo(4321);
        Transaction ifLeased = Transaction.when(Condition.on("short").lease(Condition.Is.EQUAL, 4321));
        assertThat(client.commit(ifLeased).succeeded()).isTrue();
    }

    @Test
    void keptLease_isRenewedUntilItIsClosed_andThenRevoked() {
        RenewalDriver kept = client.keepLease(HOUR, clock::now);
        set("a", kept.lifetime());
        for (int renewals = 0; renewals < 2; renewals++) {
            clock.advance(Duration.ofMinutes(40));
            await().until(() -> clock.isHeldAfter(kept, Duration.ofMinutes(59)));
        }
        assertThat(kept.isHeld()).isTrue();
        kept.close();
        assertThat(kept.isHeld()).isFalse();
        assertThat(client.get("a")).isEmpty();
        assertThat(kept.lost()).isNotDone();
        kept.close();
    }

    /// K8 holds however late the answers come. The server counts the time to live from when it
    /// granted the lease.
    @Test
    void keptLease_isBelievedInNoLongerThanItWasGivenFor() {
        server.door().beforeLeaseAnswer = () -> clock.skip(Duration.ofMinutes(1));
        try (RenewalDriver kept = client.keepLease(HOUR, clock::now)) {
            assertThat(clock.isHeldAfter(kept, Duration.ofMinutes(58))).isTrue();
            assertThat(clock.isHeldAfter(kept, Duration.ofMinutes(59))).isFalse();

            clock.advance(Duration.ofMinutes(20));
            await().until(() -> clock.isHeldAfter(kept, Duration.ofMinutes(58)));
            assertThat(clock.isHeldAfter(kept, Duration.ofMinutes(59))).isFalse();
        }
    }

    @Test
    void keptLease_whoseConnectionDiedSilently_isRenewedOnAnother() throws Exception {
        try (DeadConnections way = new DeadConnections(server.port());
                LongboatClient far = TestClients.connect(way.endpoint());
                RenewalDriver kept = far.keepLease(HOUR, clock::now)) {
            way.die();
            clock.advance(Duration.ofMinutes(20));
            clock.advance(Duration.ofMinutes(10));
            await().until(() -> clock.isHeldAfter(kept, Duration.ofMinutes(59)));
            assertThat(kept.isHeld()).isTrue();
        }
    }

    @Test
    void keptLease_thatTheServerKnowsNoMore_isLost() throws Exception {
        RenewalDriver kept = client.keepLease(HOUR, clock::now);
        client.revoke(kept.lease().id());
        clock.advance(Duration.ofMinutes(20));
        assertThat(kept.lost().get(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        LongboatException.class, why -> assertThat(why.reason()).isEqualTo("LEASE_NOT_FOUND"));
        assertThat(kept.hasEnded()).isTrue();
        kept.close();
    }

    @Test
    void keptLease_thatHasEnded_isClosedInPeace() {
        KeptLease kept = client.keepLease(HOUR);
        client.revoke(kept.lease().id());
        kept.close();
        assertThat(kept.lost()).isNotDone();
    }

    @Test
    void keptLease_ofWhichNothingIsHeard_isLost() throws Exception {
        RenewalDriver kept = client.keepLease(HOUR, clock::now);
        server.door().holdRenewals = true;
        clock.advance(Duration.ofMinutes(20));
        clock.advance(Duration.ofMinutes(40));
        assertThat(kept.lost().get(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .isInstanceOf(LongboatException.DeadlineExceeded.class);
        assertThat(kept.isHeld()).isFalse();
        kept.close();
        assertThat(kept.hasEnded()).isFalse();
        assertThat(client.lease(kept.lease().id())).isPresent();
    }

    @Test
    void revoke_ofALeaseThatEndsMeanwhile_tellsHowFarItHasCome() {
        long id = client.grant(HOUR).id();
        set("a", Lifetime.ofLease(id));
        set("b", Lifetime.ofLease(id));
        long ended = client.revoke(id, keys -> {
            assertThat(keys).isEqualTo(1);
            client.revoke(id);
        });
        assertThat(ended).isEqualTo(1);
    }

    @Test
    void keptLease_whoseOnlyServerLosesAnAnswer_saysSo() {
        KeptLease kept = client.keepLease(HOUR);
        server.order(new Fault.LoseAnswer(Faults.lost()), new Fault.LoseAnswer(Faults.lost()));
        assertThatThrownBy(kept::close).isInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThatThrownBy(() -> client.keepLease(HOUR)).isInstanceOf(LongboatException.OutcomeUnknown.class);
    }

    @Test
    void keptLease_atOneEndpointOfACluster_survivesLostAnswers() {
        server.node().lead(1);
        server.node().takeWriteIds();
        client.put("a", "one");
        server.order(new Fault.LoseAnswer(Faults.lost()));
        try (KeptLease kept = client.keepLease(HOUR)) {
            set("lock", kept.lifetime());
            server.order(new Fault.LoseAnswer(Faults.lost()));
        }
        assertThat(client.get("lock")).isEmpty();
    }

    @Test
    void keptLease_givesEachCallerAFutureOfItsOwn() {
        try (KeptLease kept = client.keepLease(HOUR)) {
            kept.lost().cancel(false);
            assertThat(kept.lost()).isNotDone();
        }
    }

    @Test
    void threadOfAKeptLease_rests_holdsUpNoExit_andEndsWithIt() throws InterruptedException {
        RenewalDriver renewals = new RenewalDriver(calls(), new Lease(4711, HOUR, 1), clock.now(), clock::now);
        renewals.start();
        Thread thread = Thread.getAllStackTraces().keySet().stream()
                .filter(each -> each.getName().equals("lb-lease-4711"))
                .findAny()
                .orElseThrow();
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait(); // The thread is still starting.
        }
        assertThat(renewals.stop()).isTrue();
        assertThat(thread.isDaemon()).isTrue();
        assertThat(thread.join(HangTimeout.DURATION)).isTrue();
    }

    /// A renewal is due at once, and the next regular one only ten minutes later.
    @Test
    void renewalThatFails_isSoonRepeated() throws Exception {
        LeaseTimer.Moment asked = new LeaseTimer.Moment(System.nanoTime() - HOUR.toNanos() / 2, 0);
        RenewalDriver renewals = new RenewalDriver(calls(), new Lease(7, HOUR, 1), asked, RenewalDriver::now);
        server.order(new Fault.Refuse(Faults.lost()));
        renewals.start();
        assertThat(((LongboatException) renewals.lost().get(HangTimeout.SECONDS, TimeUnit.SECONDS)).reason())
                .isEqualTo("LEASE_NOT_FOUND");
    }

    private CallDriver calls() {
        return new CallDriver(channel, ClientOptions.DEFAULTS, false, new OpenStreams());
    }

    @Test
    void keptLease_isRevokedByAnInterruptedThread_whichStaysInterrupted() {
        try (KeptLease lease = client.keepLease(Duration.ofHours(1))) {
            client.put(Operation.put("lock", "mine").living(lease.lifetime()));
            Thread.currentThread().interrupt();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(client.get("lock")).isEmpty();
    }

    @Test
    void keptLease_endsWithItsClient() {
        try (LongboatClient other = TestClients.connect(server.endpoint())) {
            set("a", other.keepLease(HOUR).lifetime());
        }
        assertThat(client.get("a")).isEmpty();
    }
}
