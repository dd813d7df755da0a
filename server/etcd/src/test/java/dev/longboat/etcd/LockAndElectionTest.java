package dev.longboat.etcd;

import static dev.longboat.etcd.OpenEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.AnswerSender;
import dev.longboat.etcdproto.CampaignRequest;
import dev.longboat.etcdproto.CampaignResponse;
import dev.longboat.etcdproto.ElectionGrpc;
import dev.longboat.etcdproto.LeaderKey;
import dev.longboat.etcdproto.LeaderRequest;
import dev.longboat.etcdproto.LeaderResponse;
import dev.longboat.etcdproto.LockGrpc;
import dev.longboat.etcdproto.LockRequest;
import dev.longboat.etcdproto.LockResponse;
import dev.longboat.etcdproto.ProclaimRequest;
import dev.longboat.etcdproto.ResignRequest;
import dev.longboat.etcdproto.UnlockRequest;
import dev.longboat.testkit.HangTimeout;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The services `Lock` and `Election`, as clients see them.
@Tag("ci")
final class LockAndElectionTest {
    private static final Duration PATIENCE = HangTimeout.DURATION;
    private static final LeaderRequest LEADER =
            LeaderRequest.newBuilder().setName(bytes("job")).build();

    @AutoClose
    private final OpenEtcd etcd = new OpenEtcd();

    private final ElectionGrpc.ElectionBlockingStub election = ElectionGrpc.newBlockingStub(etcd.channel);

    @BeforeEach
    void grantLeases() {
        etcd.store.commit(Transaction.of(
                new Operation.Grant(10, 60_000), new Operation.Grant(11, 60_000), new Operation.Grant(12, 60_000)));
    }

    private Future<LockResponse> lock(long lease) {
        return LockGrpc.newFutureStub(etcd.channel)
                .lock(LockRequest.newBuilder()
                        .setName(bytes("job"))
                        .setLease(lease)
                        .build());
    }

    private void unlock(String key) {
        var _ = LockGrpc.newBlockingStub(etcd.channel)
                .unlock(UnlockRequest.newBuilder().setKey(bytes(key)).build());
    }

    private Future<CampaignResponse> campaign(long lease, String value) {
        return ElectionGrpc.newFutureStub(etcd.channel)
                .campaign(CampaignRequest.newBuilder()
                        .setName(bytes("job"))
                        .setLease(lease)
                        .setValue(bytes(value))
                        .build());
    }

    private void proclaim(LeaderKey leader, String value) {
        var _ = election.proclaim(ProclaimRequest.newBuilder()
                .setLeader(leader)
                .setValue(bytes(value))
                .build());
    }

    private void awaitKey(String key, boolean exists) {
        await().atMost(PATIENCE).until(() -> etcd.store.get(Key.of(key)).isPresent() == exists);
    }

    @Test
    void lock_goesToTheWaitersInTheOrderOfTheirKeys() throws ExecutionException, InterruptedException {
        etcd.store.commit(Transaction.of(Operation.put("job/of-another-client", "")));
        Future<LockResponse> first = lock(12);
        awaitKey("job/c", true);
        Future<LockResponse> second = lock(10);
        awaitKey("job/a", true);

        unlock("job/of-another-client");
        assertThat(first.get().getKey()).isEqualTo(bytes("job/c"));
        assertThat(first.get().getHeader().getRevision()).isEqualTo(etcd.store.revision());
        assertThat(lock(12).get().getKey()).as("the holder asks again").isEqualTo(bytes("job/c"));
        etcd.store.revoke(12);
        assertThat(second.get().getHeader().getRevision()).isEqualTo(etcd.store.revision());
    }

    @Test
    void waiterWhoGivesUp_leavesNoKey_andPassesNoLockOn() throws ExecutionException, InterruptedException {
        lock(10).get();
        Future<LockResponse> impatient = lock(11);
        awaitKey("job/b", true);
        Future<LockResponse> last = lock(12);
        awaitKey("job/c", true);

        impatient.cancel(true);
        awaitKey("job/b", false);
        unlock("job/a");
        assertThat(last.get().getHeader().getRevision()).isEqualTo(etcd.store.revision());
    }

    @Test
    void waiterWhoseLeaseEnds_orWhoseServerStops_isTold() throws ExecutionException, InterruptedException {
        lock(10).get();
        Future<LockResponse> expiring = lock(11);
        Future<LockResponse> stopped = lock(12);
        awaitKey("job/b", true);
        awaitKey("job/c", true);

        etcd.store.revoke(11);
        assertThatThrownBy(expiring::get).hasMessageContaining("mutex: session is expired");
        etcd.resources.draining().begin();
        assertThatThrownBy(stopped::get).hasMessageContaining(EtcdError.STOPPED.text());
        assertThat(etcd.store.get(Key.of("job/c"))).isEmpty();
    }

    @Test
    void lock_needsALeaseThatExists_orGetsOneOfAMinute() throws ExecutionException, InterruptedException {
        assertThatThrownBy(lock(99)::get).hasMessageContaining(EtcdError.LEASE_NOT_FOUND.text());

        long lease = Long.parseLong(lock(0).get().getKey().toStringUtf8().substring("job/".length()), 16);
        assertThat(etcd.store.lease(lease).orElseThrow().lease().ttl()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void observer_seesEveryLeaderAndWhatItProclaims() throws ExecutionException, InterruptedException {
        assertThatThrownBy(() -> election.leader(LEADER)).hasMessage("UNKNOWN: election: no leader");
        LeaderKey first = campaign(11, "b1").get().getLeader();
        Iterator<LeaderResponse> seen = election.observe(LEADER);
        assertThat(seen.next().getKv().getCreateRevision()).isEqualTo(first.getRev());

        Future<CampaignResponse> second = campaign(10, "a1");
        awaitKey("job/a", true);
        proclaim(first, "b2");
        assertThat(campaign(11, "b3").get().getLeader()).isEqualTo(first);
        var _ = election.resign(ResignRequest.newBuilder().setLeader(first).build());
        assertThat(second.get().getLeader().getKey()).isEqualTo(bytes("job/a"));
        assertThat(election.leader(LEADER).getKv().getValue()).isEqualTo(bytes("a1"));
        assertThatThrownBy(() -> proclaim(first, "late")).hasMessage("UNKNOWN: election: not leader");
        etcd.store.revoke(10);
        campaign(12, "c1").get();

        assertThat(Stream.generate(seen::next).limit(4))
                .extracting(each -> each.getKv().getValue().toStringUtf8())
                .containsExactly("b2", "b3", "a1", "c1");
    }

    @Test
    void leaderWhoseValueNoMessageHolds_isRefused() {
        etcd.store.put("job/a", "v".repeat(AnswerSender.COMMON_BYTES_MAX + 1));

        assertThatThrownBy(() -> election.leader(LEADER))
                .hasMessageContaining("at most " + AnswerSender.COMMON_BYTES_MAX);
    }

    @Test
    void requestWithoutALeader_isRefused() {
        assertThatThrownBy(() -> election.resign(ResignRequest.getDefaultInstance()))
                .hasMessage("UNKNOWN: \"leader\" field must be provided");
        assertThatThrownBy(() -> election.proclaim(ProclaimRequest.getDefaultInstance()))
                .hasMessage("UNKNOWN: \"leader\" field must be provided");
    }

    @Test
    void jetcd_holdsTheLockOneAtATime_andWinsAnElection() {
        ByteSequence name = ByteSequence.from("job", StandardCharsets.UTF_8);
        AtomicInteger holders = new AtomicInteger();
        try (Client client = etcd.jetcd().build()) {
            List<CompletableFuture<Void>> contenders = Stream.of(10L, 11L, 12L)
                    .map(lease -> CompletableFuture.runAsync(
                            () -> {
                                for (int i = 0; i < 10; i++) {
                                    ByteSequence key = client.getLockClient()
                                            .lock(name, lease)
                                            .join()
                                            .getKey();
                                    assertThat(holders.incrementAndGet()).isOne();
                                    client.getLeaseClient().keepAliveOnce(lease).join();
                                    holders.decrementAndGet();
                                    client.getLockClient().unlock(key).join();
                                }
                            },
                            Thread::startVirtualThread))
                    .toList();
            contenders.forEach(CompletableFuture::join);

            client.getElectionClient().campaign(name, 10, name).join();
            assertThat(client.getElectionClient().leader(name).join().getKv().getLease())
                    .isEqualTo(10);
        }
    }
}
