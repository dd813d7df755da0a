package dev.longboat.releases.life;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.longboat.releases.life.Waits.answered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseRevokeRequest;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.io.Closeable;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A client of the etcd API, at a real etcd or at Longboat. Safe for concurrent use.
final class EtcdClient implements Closeable {
    private final int port;
    private final ManagedChannel channel;

    EtcdClient(int port, String token) {
        Metadata headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        this.port = port;
        this.channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
    }

    String url() {
        return "etcd://127.0.0.1:" + port;
    }

    /// Returns the revision of the put.
    long put(String key, String value) {
        return put(key, value, 0);
    }

    long put(String key, String value, long lease) {
        return answered(() ->
                kv().put(putOf(key, value).setLease(lease).build()).getHeader().getRevision());
    }

    /// Puts a key if it was last changed at a revision, as Kubernetes does.
    boolean putIf(String key, long revision, String value) {
        return answered(() -> kv().txn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(copyFromUtf8(key))
                                .setTarget(Compare.CompareTarget.MOD)
                                .setModRevision(revision))
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putOf(key, value)))
                        .build())
                .getSucceeded());
    }

    long delete(String key) {
        return answered(() -> kv().deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(copyFromUtf8(key))
                        .build())
                .getHeader()
                .getRevision());
    }

    Optional<String> get(String key) {
        return get(key, 0);
    }

    Optional<String> get(String key, long revision) {
        return answered(
                () -> kv()
                        .range(RangeRequest.newBuilder()
                                .setKey(copyFromUtf8(key))
                                .setRevision(revision)
                                .build())
                        .getKvsList()
                        .stream()
                        .map(pair -> pair.getValue().toStringUtf8())
                        .findAny());
    }

    Map<String, String> list(String prefix) {
        return answered(() -> kv()
                .range(RangeRequest.newBuilder()
                        .setKey(copyFromUtf8(prefix))
                        .setRangeEnd(copyFromUtf8(prefix + "~"))
                        .build())
                .getKvsList()
                .stream()
                .collect(Collectors.toMap(
                        pair -> pair.getKey().toStringUtf8(),
                        pair -> pair.getValue().toStringUtf8())));
    }

    /// Discards all history, as Kubernetes does every five minutes.
    void compact() {
        long revision = kv().range(
                        RangeRequest.newBuilder().setKey(copyFromUtf8("absent")).build())
                .getHeader()
                .getRevision();
        var _ = kv().compact(
                        CompactionRequest.newBuilder().setRevision(revision).build());
    }

    long grantAnHour() {
        return answered(() -> LeaseGrpc.newBlockingStub(channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3600).build())
                .getID());
    }

    void revoke(long lease) {
        answered(() -> LeaseGrpc.newBlockingStub(channel)
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
    }

    /// Returns the first value that a watch from a revision reports; empty if that is compacted.
    Optional<String> watch(String key, long revision) throws InterruptedException, StatusException {
        BlockingClientCall<WatchRequest, WatchResponse> call = WatchGrpc.newBlockingV2Stub(channel)
                .withDeadlineAfter(Waits.PATIENCE)
                .watch();
        try {
            call.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(copyFromUtf8(key))
                            .setStartRevision(revision))
                    .build());
            WatchResponse response = call.read();
            while (response.getEventsCount() == 0 && response.getCompactRevision() == 0) {
                assertThat(response.getCanceled()).as("%s", response).isFalse();
                response = call.read();
            }
            return response.getEventsList().stream()
                    .map(event -> event.getKv().getValue().toStringUtf8())
                    .findFirst();
        } finally {
            call.cancel("done", null);
        }
    }

    private static PutRequest.Builder putOf(String key, String value) {
        return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
    }

    private KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(Waits.PATIENCE);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
