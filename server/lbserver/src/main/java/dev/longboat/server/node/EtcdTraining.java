package dev.longboat.server.node;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import io.grpc.ManagedChannel;
import java.time.Duration;

/// Calls the etcd API as Kubernetes does, for a [WarmUp] and for the training of the AOT cache.
/// Confined to one thread.
///
/// @param channel is closed with this
public record EtcdTraining(ManagedChannel channel) implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int PAGE_KEYS = 10_000;

    /// Reads an object, writes it unless it has changed, and lists its folder. Now and then it
    /// also takes a lock.
    public void call(int object, byte[] value) {
        KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE);
        ByteString key = ByteString.copyFromUtf8("/objects/" + object);
        RangeRequest get = RangeRequest.newBuilder().setKey(key).build();
        PutRequest put = PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFrom(value))
                .build();
        RangeResponse found = kv.range(get);
        long revision = found.getKvsCount() == 0 ? 0 : found.getKvs(0).getModRevision();
        var _ = kv.txn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addFailure(RequestOp.newBuilder().setRequestRange(get))
                .build());
        var _ = kv.range(folder("/objects").build());
        if (object % 4 == 0) {
            var _ = kv.put(put);
            lockAndUnlock(kv, ByteString.copyFromUtf8("/lock/" + object));
        }
    }

    private static void lockAndUnlock(KVGrpc.KVBlockingStub kv, ByteString key) {
        RangeRequest.Builder owner = folder("/lock")
                .setLimit(1)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND);
        var _ = kv.txn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.CREATE)
                        .setCreateRevision(0))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key)))
                .addSuccess(RequestOp.newBuilder().setRequestRange(owner))
                .build());
        var _ = kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(key).build());
    }

    /// Reads a long folder in pages, all at the revision of the first.
    public void listPages(String name) {
        KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel).withDeadlineAfter(DEADLINE);
        RangeRequest.Builder request = folder(name).setLimit(PAGE_KEYS);
        RangeResponse page = kv.range(request.build());
        request.setRevision(page.getHeader().getRevision());
        while (page.getMore()) {
            page = kv.range(request.setKey(page.getKvsList().getLast().getKey()).build());
        }
    }

    private static RangeRequest.Builder folder(String name) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(name + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(name + "0"));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
