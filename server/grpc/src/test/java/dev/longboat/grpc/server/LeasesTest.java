package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Lease;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.Condition;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GetLeaseResponse;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.GrantLeaseResponse;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.ListLeasesResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.TransactResponse;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
import dev.longboat.testkit.HangTimeout;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Goal: leases are granted, renewed, shown and revoked as `longboat.proto` says, and every way to
/// set a key can attach it to one. Method: generated stubs against a real store.
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LeasesTest {
    private static final long LONG_MS = 3_600_000;

    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    private static String refused(Runnable call) {
        return reason(catchThrowableOfType(StatusRuntimeException.class, call::run));
    }

    private GrantLeaseResponse grant(long lease, long ttlMs) {
        return service.stub()
                .grantLease(GrantLeaseRequest.newBuilder()
                        .setLease(lease)
                        .setTtlMs(ttlMs)
                        .build());
    }

    private static SetRequest.Builder set(String key) {
        return SetRequest.newBuilder().setKey(bytes(key)).setValue(bytes("v"));
    }

    private RevokeLeaseResponse revoke(long lease) {
        return service.stub()
                .revokeLease(RevokeLeaseRequest.newBuilder().setLease(lease).build());
    }

    private GetLeaseResponse get(long lease, int keysLimit, String after) {
        return service.stub()
                .getLease(GetLeaseRequest.newBuilder()
                        .setLease(lease)
                        .setKeysLimit(keysLimit)
                        .setKeysAfter(bytes(after))
                        .build());
    }

    /// Many JSON readers turn longer numbers into floating point, which changes them.
    @Test
    void drawnIds_have53BitsAtMost() {
        for (int i = 0; i < 20; i++) {
            assertThat(grant(0, 1000).getLease()).isBetween(1L, (1L << 53) - 1);
        }
    }

    @Test
    void lease_isGranted_told_renewed_andRevokedWithItsKeys() {
        GrantLeaseResponse granted = grant(0, LONG_MS);
        assertThat(granted.getLease()).isPositive();
        assertThat(granted.getRevision()).isEqualTo(2);
        for (String key : new String[] {"a", "b", "c"}) {
            SetResponse written =
                    service.stub().set(set(key).setLease(granted.getLease()).build());
            assertThat(written.getWritten().getLease()).isEqualTo(granted.getLease());
        }
        service.set("b", "without");

        GetLeaseResponse told = get(granted.getLease(), 1, "");
        assertThat(told.getLease().getTtlMs()).isEqualTo(LONG_MS);
        assertThat(told.getLease().getRemainingMs()).isBetween(1L, LONG_MS);
        assertThat(told.getKeysList()).containsExactly(bytes("a"));
        assertThat(told.getMore()).isTrue();
        GetLeaseResponse rest = get(granted.getLease(), 1000, "a");
        assertThat(rest.getKeysList()).containsExactly(bytes("c"));
        assertThat(rest.getMore()).isFalse();
        assertThat(get(granted.getLease(), 0, "").getKeysList()).isEmpty();

        RenewLeaseRequest renew =
                RenewLeaseRequest.newBuilder().setLease(granted.getLease()).build();
        assertThat(service.stub().renewLease(renew).getTtlMs()).isEqualTo(LONG_MS);

        RevokeLeaseResponse revoked = revoke(granted.getLease());
        assertThat(revoked.getKeys()).isEqualTo(2);
        assertThat(revoked.getMore()).isFalse();
        assertThat(service.get("a").hasVersion()).isFalse();
        assertThat(service.get("b").hasVersion()).isTrue();
        assertThat(refused(() -> service.stub().renewLease(renew))).isEqualTo("NOT_FOUND LEASE_NOT_FOUND {}");
        assertThat(refused(() -> get(granted.getLease(), 0, ""))).isEqualTo("NOT_FOUND LEASE_NOT_FOUND {}");
        assertThat(refused(() -> revoke(granted.getLease()))).isEqualTo("NOT_FOUND LEASE_NOT_FOUND {applied=no}");
    }

    @Test
    void revocationThatLeavesKeys_saysThatThereIsMore() {
        grant(7, LONG_MS);
        for (int batch = 0; batch < 11; batch++) {
            Transaction.Builder sets = Transaction.newBuilder();
            for (int i = 0; i < 100; i++) {
                sets.addThen(Operation.newBuilder().setSet(set(batch + "/" + i).setLease(7)));
            }
            service.stub().transact(sets.build());
        }

        RevokeLeaseResponse first = revoke(7);
        assertThat(first.getKeys()).isEqualTo(1024);
        assertThat(first.getMore()).isTrue();
        RevokeLeaseResponse rest = revoke(7);
        assertThat(rest.getKeys()).isEqualTo(1100 - 1024);
        assertThat(rest.getMore()).isFalse();
    }

    @Test
    void laterBatchOfARevocation_doesNotEndANewLeaseWithTheSameId() {
        grant(7, LONG_MS);
        RevokeLeaseRequest next = RevokeLeaseRequest.newBuilder()
                .setLease(7)
                .setGrantedBy(revoke(7).getRevision())
                .build();
        grant(7, LONG_MS);

        assertThatThrownBy(() -> service.stub().revokeLease(next)).hasMessageContaining("there is no lease 7");
        assertThat(get(7, 0, "").getLease().getLease()).isEqualTo(7);
    }

    @Test
    void leases_areListedInPages_andCounted() {
        for (long lease : new long[] {7, 3, 5}) {
            grant(lease, lease * LONG_MS);
        }
        ListLeasesResponse first = service.stub()
                .listLeases(ListLeasesRequest.newBuilder().setLimit(2).build());
        assertThat(first.getLeasesList()).extracting("lease_").containsExactly(3L, 5L);
        assertThat(first.getMore()).isTrue();
        ListLeasesResponse rest = service.stub()
                .listLeases(ListLeasesRequest.newBuilder().setAfter(5).build());
        assertThat(rest.getLeasesList()).extracting("lease_").containsExactly(7L);
        assertThat(rest.getMore()).isFalse();
        assertThat(service.stub().stat(StatRequest.getDefaultInstance()).getLeases())
                .isEqualTo(3);
    }

    /// The store may have to look at very many leases to find those that the caller may use.
    @Test
    void listOfLeases_isMadeByAReader_andNotOnTheEventLoop() {
        CountDownLatch busy = new CountDownLatch(1);
        service.readers.execute(() -> OpenService.hold(busy));
        service.readers.execute(() -> OpenService.hold(busy));
        RecordedCall<ListLeasesRequest> call =
                new RecordedCall<>(service.resources.budget().open());
        ServerCall.Listener<Received<ListLeasesRequest>> listener = new UnaryMethod<ListLeasesRequest>(
                        service.resources, new LeaseOperations(service.resources)::list)
                .startCall(call, new Metadata());
        listener.onMessage(new Received.Message<>(ListLeasesRequest.getDefaultInstance(), 0));
        listener.onHalfClose();
        List<String> whileBusy = List.copyOf(call.events);
        busy.countDown();
        assertThat(whileBusy).isEmpty();
        await().until(() -> call.events.contains("OK"));
    }

    @Test
    void badRequests_areRefused() {
        grant(7, LONG_MS);
        assertThat(refused(() -> grant(7, LONG_MS))).isEqualTo("ALREADY_EXISTS LEASE_EXISTS {applied=no}");
        assertThat(refused(() -> grant(8, 0))).isEqualTo("INVALID_ARGUMENT TTL_OUT_OF_RANGE {applied=no}");
        assertThat(refused(() -> grant(8, Lease.TTL_MILLIS_MAX + 1)))
                .isEqualTo("INVALID_ARGUMENT TTL_OUT_OF_RANGE {applied=no}");
        assertThat(refused(() -> grant(-8, 5))).startsWith("INVALID_ARGUMENT NUMBER_OUT_OF_RANGE {");
        assertThat(refused(() -> service.stub().set(set("a").setTtlMs(-1).build())))
                .isEqualTo("INVALID_ARGUMENT TTL_OUT_OF_RANGE {applied=no}");
        assertThat(refused(() ->
                        service.stub().set(set("a").setLease(7).setTtlMs(5).build())))
                .isEqualTo("ALREADY_EXISTS LEASE_EXISTS {applied=no}");
        assertThat(service.get("a").hasVersion()).isFalse();
    }

    @Test
    void keyWithATimeToLive_endsByItself_andItsWatchIsTold_whicheverWayItWasSet() {
        WatchRequest all = WatchRequest.newBuilder().setPrefix(bytes("")).build();
        Iterator<WatchResponse> watch = service.stub().watch(all);
        assertThat(watch.next().getEventsList()).isEmpty();

        service.stub().set(set("unary").setTtlMs(200).build());
        SetStreamHead.Builder streamed =
                SetStreamHead.newBuilder().setKey(bytes("streamed")).setTtlMs(200);
        assertThat(stream(streamed, 1).join().getWritten().getLease()).isPositive();
        Transaction transaction = Transaction.newBuilder()
                .addThen(Operation.newBuilder().setSet(set("stepped").setTtlMs(200)))
                .build();
        TransactResponse done = service.stub().transact(transaction);
        assertThat(done.getResults(0).getSet().getWritten().getLease()).isPositive();

        int ended = 0;
        while (ended < 3) {
            ended += (int) watch.next().getEventsList().stream()
                    .filter(event -> event.getDeleted())
                    .count();
        }
        for (String key : new String[] {"unary", "streamed", "stepped"}) {
            assertThat(service.get(key).hasVersion()).isFalse();
        }
        assertThat(service.stub().stat(StatRequest.getDefaultInstance()).getWatches())
                .isEqualTo(1);
        assertThat(service.stub().stat(StatRequest.getDefaultInstance()).getWatchEvents())
                .isEqualTo(6);
    }

    private CompletableFuture<SetResponse> stream(SetStreamHead.Builder head, int chunks) {
        CompletableFuture<SetResponse> done = new CompletableFuture<>();
        StreamObserver<SetStreamRequest> parts =
                LongboatGrpc.newStub(service.channel).setStream(new OpenService.Answer(done));
        parts.onNext(SetStreamRequest.newBuilder().setHead(head).build());
        for (int i = 0; i < chunks; i++) {
            parts.onNext(SetStreamRequest.newBuilder()
                    .setChunk(ByteString.copyFrom(new byte[1 << 20]))
                    .build());
        }
        parts.onCompleted();
        return done;
    }

    /// The refusal comes before a value of any length has arrived.
    @Test
    void streamedValue_isRefusedByItsHead() {
        for (int chunks : new int[] {0, 1, 5}) {
            SetStreamHead.Builder head = SetStreamHead.newBuilder().setKey(bytes("k"));
            assertThat(refused(stream(head.clone().setTtlMs(-1), chunks)))
                    .isEqualTo("INVALID_ARGUMENT TTL_OUT_OF_RANGE {applied=no}");
            assertThat(refused(stream(head.clone().setLease(7), chunks)))
                    .isEqualTo("NOT_FOUND LEASE_NOT_FOUND {applied=no}");
            assertThat(refused(stream(head.clone().setLease(-7), chunks)))
                    .startsWith("INVALID_ARGUMENT NUMBER_OUT_OF_RANGE {");
        }
        service.awaitNothingHeld();
        assertThat(stream(SetStreamHead.newBuilder().setKey(bytes("k")).setTtlMs(LONG_MS), 5)
                        .join()
                        .getWritten()
                        .getValueBytes())
                .isEqualTo(5 << 20);
    }

    private static String refused(CompletableFuture<SetResponse> answer) {
        return answer.handle((_, thrown) -> reason((StatusRuntimeException) thrown))
                .join();
    }

    @Test
    void keysOfALease_comeInPagesThatFitAMessage() {
        grant(7, LONG_MS);
        for (int i = 10; i < 50; i++) {
            service.stub().set(set(i + "k".repeat(60_000)).setLease(7).build());
        }
        GetLeaseResponse page = get(7, 1000, "");
        assertThat(page.getSerializedSize()).isLessThan(1 << 20);
        int keys = 0;
        while (page.getMore()) {
            keys += page.getKeysCount();
            page = service.stub()
                    .getLease(GetLeaseRequest.newBuilder()
                            .setLease(7)
                            .setKeysLimit(1000)
                            .setKeysAfter(page.getKeys(page.getKeysCount() - 1))
                            .build());
        }
        assertThat(keys + page.getKeysCount()).isEqualTo(40);
    }

    @Test
    void condition_comparesTheLease() {
        service.stub().set(set("a").setLease(9).setTtlMs(LONG_MS).build());
        Transaction ifNine = Transaction.newBuilder()
                .addConditions(Condition.newBuilder()
                        .setKey(bytes("a"))
                        .setComparison(Condition.Comparison.EQUAL)
                        .setLease(9))
                .build();
        assertThat(service.stub().transact(ifNine).getSucceeded()).isTrue();
        service.set("a", "without");
        assertThat(service.stub().transact(ifNine).getSucceeded()).isFalse();
    }

    @Test
    void streamOnAnUnknownLease_isRefusedWhileItIsStillOpen() {
        CompletableFuture<SetResponse> answer = new CompletableFuture<>();
        LongboatGrpc.newStub(service.channel)
                .setStream(new OpenService.Answer(answer))
                .onNext(MessageText.parse("head{key:'k' lease:7}", SetStreamRequest.class));

        assertThat(refused(answer)).isEqualTo("NOT_FOUND LEASE_NOT_FOUND {applied=no}");
    }
}
