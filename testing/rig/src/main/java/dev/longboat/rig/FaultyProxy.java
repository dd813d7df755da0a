package dev.longboat.rig;

import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.Transaction;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A gRPC proxy on the loopback interface that mishandles some of the writes which have an id. It
/// cuts their caller off, and delivers the request at once, late, or both. Safe for concurrent use.
public final class FaultyProxy implements Closeable {
    private static final int LATE_MILLIS_MAX = 300;
    private static final int MESSAGE_BYTES_MAX = 16 << 20;

    private final ManagedChannel channel;
    private final Server server;
    private final Random random;
    private final int odds;
    private final AtomicLong faults = new AtomicLong();

    /// Starts a proxy on a free port.
    ///
    /// @param odds one write in so many meets a fault
    public FaultyProxy(String target, int odds, long seed) throws IOException {
        this.odds = odds;
        this.random = new Random(seed);
        this.channel = NettyChannelBuilder.forTarget(target)
                .usePlaintext()
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .build();
        this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .addService(passing(LongboatGrpc.getServiceDescriptor()))
                .addService(passing(ClusterGrpc.getServiceDescriptor()))
                .build()
                .start();
    }

    public String endpoint() {
        return "127.0.0.1:" + server.getPort();
    }

    /// Returns how many writes it has mishandled.
    public long faults() {
        return faults.get();
    }

    private ServerServiceDefinition passing(ServiceDescriptor service) {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
        service.getMethods().forEach(method -> definition.addMethod(passing(method)));
        return definition.build();
    }

    private <Q, R> ServerMethodDefinition<Q, R> passing(MethodDescriptor<Q, R> method) {
        return ServerMethodDefinition.create(method, (call, headers) -> new Passage<>(call).start(headers));
    }

    private static boolean hasId(Object request) {
        return switch (request) {
            case SetRequest set -> set.hasWriteId();
            case DeleteRequest delete -> delete.hasWriteId();
            case Transaction transaction -> transaction.hasWriteId();
            case SetStreamRequest part -> part.hasWriteId();
            case SessionRequest item -> hasId(item.getSet()) || hasId(item.getDelete()) || hasId(item.getTransact());
            default -> false;
        };
    }

    /// Returns a call that outlives the one which has caused it.
    private <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method) {
        channel.resetConnectBackoff();
        Context caller = Context.ROOT.attach();
        try {
            return channel.newCall(method, CallOptions.DEFAULT);
        } finally {
            Context.ROOT.detach(caller);
        }
    }

    private void late(Runnable delivery) {
        CompletableFuture.delayedExecutor(random.nextInt(LATE_MILLIS_MAX), TimeUnit.MILLISECONDS)
                .execute(delivery);
    }

    /// One call on its way through. What goes to its caller is guarded by its monitor.
    private final class Passage<Q, R> extends ServerCall.Listener<Q> {
        private final ServerCall<Q, R> near;
        private final ClientCall<Q, R> far;
        private final CompletableFuture<Status> farEnd = new CompletableFuture<>();
        private boolean isMultiplexed;

        /// Whether a request has passed that later ones must not overtake.
        private boolean hasPredecessor;

        private boolean isClosed;
        private boolean isCut;

        Passage(ServerCall<Q, R> near) {
            this.near = near;
            this.far = newCall(near.getMethodDescriptor());
        }

        Passage<Q, R> start(Metadata headers) {
            isMultiplexed = headers.keys().contains("longboat-session");
            far.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata received) {
                            tell(() -> near.sendHeaders(received));
                        }

                        @Override
                        public void onMessage(R answer) {
                            tell(() -> near.sendMessage(answer));
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            end(status.getCause() == null ? status : Status.UNAVAILABLE, trailers);
                            farEnd.complete(status);
                        }
                    },
                    headers);
            far.request(Integer.MAX_VALUE);
            near.request(Integer.MAX_VALUE);
            return this;
        }

        private synchronized void tell(Runnable news) {
            if (!isClosed) {
                news.run();
            }
        }

        private synchronized void end(Status status, Metadata trailers) {
            tell(() -> near.close(status, trailers));
            isClosed = true;
        }

        @Override
        public void onMessage(Q request) {
            if (isCut) {
                return;
            }
            if (!hasId(request) || random.nextInt(odds) != 0) {
                hasPredecessor = request instanceof SessionRequest && !isMultiplexed;
                far.sendMessage(request);
                return;
            }
            isCut = true;
            faults.incrementAndGet();
            end(Status.UNAVAILABLE.withDescription("the proxy has cut the call"), new Metadata());
            if (random.nextBoolean()) {
                sendLast(far, request);
            } else {
                late(() -> sendLast(far, request));
            }
            if (random.nextBoolean()) {
                // Only its stream orders a session, so a copy on another one could overtake.
                CompletableFuture<?> turn = hasPredecessor ? farEnd : CompletableFuture.completedFuture(true);
                var _ = turn.thenRun(() -> late(() -> duplicate(request)));
            }
        }

        private void duplicate(Q request) {
            ClientCall<Q, R> again = newCall(near.getMethodDescriptor());
            again.start(new ClientCall.Listener<>() {}, new Metadata());
            again.request(Integer.MAX_VALUE);
            sendLast(again, request);
        }

        private void sendLast(ClientCall<Q, R> call, Q request) {
            call.sendMessage(request);
            call.halfClose();
        }

        @Override
        public void onHalfClose() {
            if (!isCut) {
                far.halfClose();
            }
        }

        @Override
        public void onCancel() {
            if (!isCut) {
                far.cancel("the caller has given up", null);
            }
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        channel.shutdownNow();
    }
}
