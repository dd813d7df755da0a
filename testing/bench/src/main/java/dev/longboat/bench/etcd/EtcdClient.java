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
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// A client of the etcd API that sums the time of its blocking calls, so that a job is not charged
/// for checking its responses. Callbacks run on its event loop, so that a response wakes only one
/// thread. Safe for concurrent use.
public final class EtcdClient implements AutoCloseable {
    /// How long a call or an event may take before it counts as lost.
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ManagedChannel channel;
    private final Duration timeout;
    private final LongAdder callNanosTotal = new LongAdder();

    /// Connects to a port of the loopback, and waits until the connection is open.
    public EtcdClient(int port, Duration timeout) {
        this.timeout = timeout;
        this.channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .withOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .flowControlWindow(4 << 20)
                .build();
        revision();
    }

    EtcdClient(int port) {
        this(port, TIMEOUT);
    }

    Channel channel() {
        return channel;
    }

    /// Does a job, and returns the time that it has spent in calls.
    ///
    /// @param job returns whether every response was right
    /// @throws IllegalStateException if one was not
    long nanosOf(Object name, BooleanSupplier job) {
        long before = callNanosTotal.sum();
        if (!job.getAsBoolean()) {
            throw new IllegalStateException("a server gave a wrong response in the job '" + name + "'");
        }
        return callNanosTotal.sum() - before;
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

    /// Begins a Txn.
    CompletableFuture<TxnResponse> begin(TxnRequest request) {
        CompletableFuture<TxnResponse> done = new CompletableFuture<>();
        var call = KVGrpc.newFutureStub(channel).withDeadlineAfter(timeout).txn(request);
        Runnable completion = () -> {
            if (call.state() == Future.State.SUCCESS) {
                done.complete(call.resultNow());
            } else {
                done.completeExceptionally(call.exceptionNow());
            }
        };
        call.addListener(completion, Runnable::run);
        return done;
    }

    public void put(ByteString key, ByteString value) {
        call(kv -> kv.put(putOp(key, value).getRequestPut()));
    }

    /// Returns whether the key existed.
    boolean delete(ByteString key) {
        return call(kv -> kv.deleteRange(deleteOp(key).getRequestDeleteRange())).getDeleted() == 1;
    }

    /// Compacts at the newest revision, and does not wait until space is freed.
    void compact() {
        call(kv -> kv.compact(
                CompactionRequest.newBuilder().setRevision(revision()).build()));
    }

    static RequestOp putOp(ByteString key, ByteString value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value))
                .build();
    }

    static RequestOp deleteOp(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    private <R> R call(Function<KVGrpc.KVBlockingStub, R> method) {
        KVGrpc.KVBlockingStub stub = KVGrpc.newBlockingStub(channel).withDeadlineAfter(timeout);
        long start = System.nanoTime();
        try {
            return method.apply(stub);
        } finally {
            callNanosTotal.add(System.nanoTime() - start);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
