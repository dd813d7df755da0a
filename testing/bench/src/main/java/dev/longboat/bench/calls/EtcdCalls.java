package dev.longboat.bench.calls;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.longboat.bench.calls.Calls.check;
import static dev.longboat.bench.calls.Calls.folder;
import static dev.longboat.bench.calls.Calls.giving;
import static dev.longboat.bench.calls.Calls.once;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseRevokeRequest;
import dev.longboat.etcdproto.LockGrpc;
import dev.longboat.etcdproto.LockRequest;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.UnlockRequest;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.BlockingClientCall;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The API of etcd through plain stubs, at etcd or at Longboat, with a connection for each caller.
/// Immutable.
record EtcdCalls(int port) implements Calls {
    @Override
    public @Nullable Call call(Job job, Input in) throws Exception {
        ManagedChannel channel = GrpcCalls.connect(port, in);
        KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
        LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(channel);
        LongSupplier grant = () -> leases.leaseGrant(LeaseGrantRequest.newBuilder()
                        .setTTL(Input.TTL.toSeconds())
                        .build())
                .getID();
        ByteString value = copyFromUtf8(in.value);
        ByteString own = copyFromUtf8(in.ownKey());
        Function<String, PutRequest.Builder> put =
                key -> PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(value);
        long now = kv.range(RangeRequest.newBuilder().setKey(own).build())
                .getHeader()
                .getRevision();
        return switch (job) {
            case GET, GET_PAST ->
                giving(value.size(), () -> {
                    RangeRequest.Builder get = RangeRequest.newBuilder().setKey(copyFromUtf8(in.key()));
                    get.setRevision(job == Job.GET ? 0 : now);
                    return kv.range(get.build()).getKvs(0).getValue().size();
                });
            case LIST -> folder(() -> kv.range(range(in.folder()).build()).getKvsCount());
            case COUNT ->
                giving(
                        Input.FOLDER,
                        () -> kv.range(range(in.folder()).setCountOnly(true).build())
                                .getCount());
            case SET -> once(() -> kv.put(put.apply(in.key()).build()));
            case SET_TTL ->
                once(() ->
                        kv.put(put.apply(in.key()).setLease(grant.getAsLong()).build()));
            case PUT -> once(() -> kv.put(put.apply(in.key()).setPrevKv(true).build()));
            case PUT_IF_ABSENT ->
                once(() -> {
                    PutRequest.Builder fresh = put.apply(in.prefix + in.freshName());
                    check(kv.txn(TxnRequest.newBuilder()
                                    .addCompare(Compare.newBuilder()
                                            .setKey(fresh.getKey())
                                            .setTarget(Compare.CompareTarget.VERSION)
                                            .setVersion(0))
                                    .addSuccess(RequestOp.newBuilder().setRequestPut(fresh))
                                    .build())
                            .getSucceeded());
                });
            case DELETE ->
                giving(1, () -> {
                    kv.put(put.apply(in.ownKey()).build());
                    return kv.deleteRange(
                                    DeleteRangeRequest.newBuilder().setKey(own).build())
                            .getDeleted();
                });
            case PUT_ALL ->
                folder(() -> {
                    TxnRequest.Builder all = TxnRequest.newBuilder();
                    in.folderKeys()
                            .forEach(
                                    key -> all.addSuccess(RequestOp.newBuilder().setRequestPut(put.apply(key))));
                    return kv.txn(all.build()).getResponsesCount();
                });
            case WATCH -> {
                BlockingClientCall<WatchRequest, WatchResponse> watch =
                        WatchGrpc.newBlockingV2Stub(channel).watch();
                watch.write(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(own))
                        .build());
                check(watch.read().getCreated());
                yield giving(1, () -> {
                    kv.put(put.apply(in.ownKey()).build());
                    return watch.read().getEventsCount();
                });
            }
            case LEASE ->
                once(() -> leases.leaseRevoke(
                        LeaseRevokeRequest.newBuilder().setID(grant.getAsLong()).build()));
            case LOCK, LOCK_ONE -> {
                LockGrpc.LockBlockingStub locks = LockGrpc.newBlockingStub(channel);
                LockRequest request = LockRequest.newBuilder()
                        .setName(job == Job.LOCK ? own : copyFromUtf8(in.prefix + "one"))
                        .setLease(grant.getAsLong())
                        .build();
                yield once(() -> locks.unlock(UnlockRequest.newBuilder()
                        .setKey(locks.lock(request).getKey())
                        .build()));
            }
            default -> null;
        };
    }

    /// `0` is the byte after `/`.
    private static RangeRequest.Builder range(String folder) {
        return RangeRequest.newBuilder()
                .setKey(copyFromUtf8(folder))
                .setRangeEnd(copyFromUtf8(folder.replaceFirst("/$", "0")));
    }
}
