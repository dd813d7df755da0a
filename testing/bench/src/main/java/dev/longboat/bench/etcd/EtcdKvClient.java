package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// A client of the KV service of the etcd API that sums the time of its calls. So a job is not
/// charged for checking its responses. Confined to one thread at a time.
public final class EtcdKvClient implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 120;

    private final ManagedChannel channel;
    private long callNanosTotal;

    /// Connects to a port of the loopback, and waits until the connection is open.
    public EtcdKvClient(int port) {
        channel = NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .initialFlowControlWindow(4 << 20)
                .build();
        revision();
    }

    public long callNanosTotal() {
        return callNanosTotal;
    }

    long revision() {
        return range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("absent")))
                .getHeader()
                .getRevision();
    }

    RangeResponse range(RangeRequest.Builder request) {
        return call(kv -> kv.range(request.build()));
    }

    TxnResponse txn(TxnRequest.Builder request) {
        return call(kv -> kv.txn(request.build()));
    }

    void put(ByteString key, ByteString value) {
        call(kv -> kv.put(putOp(key, value).getRequestPut()));
    }

    /// Returns whether the key existed.
    boolean delete(ByteString key) {
        return call(kv -> kv.deleteRange(deleteOp(key).getRequestDeleteRange())).getDeleted() == 1;
    }

    /// Compacts at the newest revision, and does not wait until space is freed.
    void compact() {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision()).build();
        call(kv -> kv.compact(request));
    }

    public static RequestOp putOp(ByteString key, ByteString value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value))
                .build();
    }

    public static RequestOp deleteOp(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    private <R> R call(Function<KVGrpc.KVBlockingStub, R> method) {
        KVGrpc.KVBlockingStub stub =
                KVGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        long start = System.nanoTime();
        try {
            return method.apply(stub);
        } finally {
            callNanosTotal += System.nanoTime() - start;
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
