package dev.longboat.etcd;

import static dev.longboat.etcd.OpenEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrantResponse;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseKeepAliveRequest;
import dev.longboat.etcdproto.LeaseKeepAliveResponse;
import dev.longboat.etcdproto.LeaseLeasesRequest;
import dev.longboat.etcdproto.LeaseRevokeRequest;
import dev.longboat.etcdproto.LeaseRevokeResponse;
import dev.longboat.etcdproto.LeaseStatus;
import dev.longboat.etcdproto.LeaseTimeToLiveRequest;
import dev.longboat.etcdproto.LeaseTimeToLiveResponse;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.LeaseOption;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The service `Lease`, as a client sees it.
final class LeaseTest {
    @AutoClose
    private final OpenEtcd etcd = new OpenEtcd();

    private final LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(etcd.channel);

    private LeaseGrantResponse grant(long id, long seconds) {
        return leases.leaseGrant(
                LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build());
    }

    private LeaseRevokeResponse revoke(long id) {
        return leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
    }

    private LeaseTimeToLiveResponse timeToLive(long id) {
        return leases.leaseTimeToLive(
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build());
    }

    private void attach(long lease, int keys) {
        etcd.store.commit(Transaction.of(IntStream.range(0, keys)
                .mapToObj(i -> new Operation.Put(Key.of("k" + i), NewValue.of(new byte[1]), lease))
                .toArray(Operation[]::new)));
    }

    private static void assertFails(ThrowableAssert.ThrowingCallable call, EtcdError error) {
        assertThatThrownBy(call).hasMessage(error.status().getCode() + ": " + error.text());
    }

    /// Sends all renewals on one stream, ends it, and returns the responses.
    private List<LeaseKeepAliveResponse> keepAlive(LongStream ids) {
        List<LeaseKeepAliveResponse> responses = new ArrayList<>();
        CompletableFuture<List<LeaseKeepAliveResponse>> all = new CompletableFuture<>();
        StreamObserver<LeaseKeepAliveRequest> requests = LeaseGrpc.newStub(etcd.channel)
                .leaseKeepAlive(new StreamObserver<>() {
                    @Override
                    public void onNext(LeaseKeepAliveResponse response) {
                        responses.add(response);
                    }

                    @Override
                    public void onError(Throwable thrown) {
                        all.completeExceptionally(thrown);
                    }

                    @Override
                    public void onCompleted() {
                        all.complete(responses);
                    }
                });
        ids.forEach(id ->
                requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build()));
        requests.onCompleted();
        return all.orTimeout(2, TimeUnit.MINUTES).join();
    }

    @Test
    void listsWithoutMemory_takeTurns() throws Exception {
        etcd.store.commit(Transaction.of(LongStream.rangeClosed(1, 1000)
                .mapToObj(id -> new Operation.Grant(id, 60_000))
                .toArray(Operation[]::new)));
        attach(1, 1000);
        etcd.exhaustBudget();

        try (Client one = etcd.jetcd().build();
                Client other = etcd.jetcd().build()) {
            var reads = Stream.of(one, other)
                    .map(client -> client.getLeaseClient()
                            .timeToLive(
                                    1, LeaseOption.builder().withAttachedKeys().build()))
                    .toList();

            assertThat(leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                            .getLeasesCount())
                    .isEqualTo(1000);
            for (var read : reads) {
                assertThat(read.get().getKeys()).hasSize(1000);
            }
        }
    }

    @Test
    void grant_takesOrDrawsAnId_andRaisesAShortTime() {
        assertThat(grant(Long.MAX_VALUE, 60).getID()).isEqualTo(Long.MAX_VALUE);
        assertThat(grant(0, 60).getID()).isPositive();
        assertThat(grant(0, 1).getTTL()).isEqualTo(2);
        assertThat(grant(0, -5).getTTL()).isEqualTo(2);
        assertThat(grant(0, 9_000_000_000L).getHeader().getRevision()).isEqualTo(etcd.store.revision());

        assertFails(() -> grant(Long.MAX_VALUE, 60), EtcdError.LEASE_EXISTS);
        assertFails(() -> grant(0, 9_000_000_001L), EtcdError.LEASE_TTL_TOO_LARGE);
        assertFails(() -> grant(0, Long.MAX_VALUE), EtcdError.LEASE_TTL_TOO_LARGE);
        assertThatThrownBy(() -> grant(-1, 60)).hasMessageContaining("must be positive");
    }

    @Test
    void unknownLease_isAnErrorOnlyForRevoke() {
        grant(8, 60);
        for (long id : new long[] {7, 0, -1, Long.MIN_VALUE}) {
            assertFails(() -> revoke(id), EtcdError.LEASE_NOT_FOUND);
            assertThat(timeToLive(id).getTTL()).isEqualTo(-1);
            assertThat(keepAlive(LongStream.of(id)))
                    .singleElement()
                    .matches(response -> response.getID() == id && response.getTTL() == 0);
        }
    }

    @Test
    void keepAlive_givesTheWholeTimeAgain() {
        grant(7, 60);
        attach(7, 2);
        etcd.clock.advance(Duration.ofMillis(20_500));
        LeaseTimeToLiveResponse before = timeToLive(7);

        assertThat(before.getTTL()).isEqualTo(39);
        assertThat(before.getGrantedTTL()).isEqualTo(60);
        assertThat(before.getKeysList()).containsExactly(bytes("k0"), bytes("k1"));
        assertThat(keepAlive(LongStream.of(7)).getFirst().getTTL()).isEqualTo(60);
        assertThat(timeToLive(7).getTTL()).isEqualTo(60);
    }

    @Test
    void manyKeepAlives_areAnsweredInOrder() {
        grant(1, 60);
        grant(2, 5);

        assertThat(keepAlive(LongStream.range(0, 1500).map(i -> i % 3)))
                .extracting(LeaseKeepAliveResponse::getTTL)
                .isEqualTo(IntStream.range(0, 1500)
                        .mapToObj(i -> List.of(0L, 60L, 5L).get(i % 3))
                        .toList());
    }

    @Test
    void revoke_isAnsweredAfterTheLastKey() {
        grant(7, 60);
        attach(7, 5000);
        assertThat(timeToLive(7).getKeysCount()).isEqualTo(5000);

        assertThat(revoke(7).getHeader().getRevision()).isEqualTo(etcd.store.revision());
        assertThat(etcd.store.statistics().keys()).isZero();
        assertThat(timeToLive(7).getTTL()).isEqualTo(-1);
    }

    @Test
    @Tag("ci")
    void expiry_isADeleteForWatchers() {
        grant(7, 2);
        attach(7, 1);
        try (WatchCall call = new WatchCall(etcd.channel)) {
            call.create(WatchCall.key("k0").setPrevKv(true));
            etcd.clock.advance(Duration.ofSeconds(3));

            assertThat(call.next().getEvents(0).getPrevKv().getLease()).isEqualTo(7);
        }
        assertThat(timeToLive(7).getTTL()).isEqualTo(-1);
    }

    @Test
    void leases_beginWithTheOneThatEndsFirst() {
        grant(1, 300);
        grant(2, 100);
        grant(3, 200);

        assertThat(leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList())
                .extracting(LeaseStatus::getID)
                .containsExactly(2L, 3L, 1L);
    }

    @Test
    void jetcd_grantsRenewsAndRevokes() {
        try (Client client = etcd.jetcd().build()) {
            long id = client.getLeaseClient().grant(30).join().getID();

            assertThat(client.getLeaseClient().keepAliveOnce(id).join().getTTL())
                    .isEqualTo(30);
            client.getLeaseClient().revoke(id).join();
            assertThat(etcd.store.lease(id)).isEmpty();
        }
    }
}
