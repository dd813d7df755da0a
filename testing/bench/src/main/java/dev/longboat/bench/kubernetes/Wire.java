package dev.longboat.bench.kubernetes;

import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A connection to the etcd API whose callbacks run on its event loop, so that a response wakes
/// only one thread. Safe for concurrent use.
final class Wire implements AutoCloseable {
    /// How long a call or an event may take before it counts as lost.
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ManagedChannel channel;

    Wire(int port) {
        channel = NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .withOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .flowControlWindow(4 << 20)
                .build();
    }

    Channel channel() {
        return channel;
    }

    /// Begins a Txn.
    CompletableFuture<TxnResponse> txn(TxnRequest request) {
        CompletableFuture<TxnResponse> done = new CompletableFuture<>();
        KVGrpc.newStub(channel).withDeadlineAfter(TIMEOUT).txn(request, new StreamObserver<>() {
            @Override
            public void onNext(TxnResponse response) {
                done.complete(response);
            }

            @Override
            public void onError(Throwable failure) {
                done.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                if (!done.isDone()) {
                    onError(new IllegalStateException("a Txn has ended without a response"));
                }
            }
        });
        return done;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
