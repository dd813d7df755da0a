package dev.longboat.cli;

import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.calls.SessionHeader;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StreamControl;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcd.EtcdOptions;
import dev.longboat.etcd.EtcdServices;
import dev.longboat.etcd.LocalMember;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.grpc.server.AccessService;
import dev.longboat.grpc.server.AdminService;
import dev.longboat.grpc.server.AdviceService;
import dev.longboat.grpc.server.ClocksService;
import dev.longboat.grpc.server.ClusterService;
import dev.longboat.grpc.server.LongboatService;
import dev.longboat.grpc.server.SitesService;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.testkit.HangTimeout;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/// Runs a real store with the real doors, and the program, in this process. Confined to its
/// test's thread.
final class ServedStore {
    private final ExecutorService readers = Executors.newFixedThreadPool(2);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Store store;
    private final Access access;
    private final Server server;
    private final Map<String, AtomicInteger> callsLeft = new ConcurrentHashMap<>();
    private final AtomicReference<Runnable> afterTransaction = new AtomicReference<>(() -> {});
    private final Map<String, Runnable> beforeCalls = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> calls = new ConcurrentHashMap<>();
    private volatile Failure refusal = Failure.of(ErrorReason.DISK_FULL, "the disk is full");
    private volatile boolean omitsLeases;
    private String out = "";
    private String err = "";
    private byte[] input = {};
    private boolean isAtTerminal;
    private boolean errIsRedirected;

    ServedStore(Path data, StoreOptions options) throws IOException {
        this(data, options, 320 << 20);
    }

    ServedStore(Path data, StoreOptions options, long callBudgetBytes) throws IOException {
        this.store = Store.open(data, options);
        this.access = Access.open(store, Clock.system());
        CallResources resources = new CallResources(
                access,
                new CallStatistics(Clock.system()),
                new ReaderPool(readers, 100),
                new ByteBudget(callBudgetBytes),
                timer,
                new Draining(),
                8 << 20,
                "0.1.0-test",
                new SingleServer("localhost:50051", "0.1.0-test", store::revision));
        this.server = GrpcSetup.prepare(
                        resources,
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        _ -> StreamControl.NONE)
                .directExecutor()
                .maxInboundMessageSize(Limits.INBOUND_BYTES_MAX)
                .addService(new LongboatService(resources))
                .addService(new AdminService(resources))
                .addService(new AccessService(resources))
                .addService(new ClusterService(resources))
                .addService(new SitesService(resources))
                .addService(new ClocksService(resources))
                .addService(new AdviceService(resources, () -> store.space().ruleWaits()))
                .addServices(new EtcdServices(
                                resources,
                                store::id,
                                new LocalMember(() -> "", store::statistics),
                                EtcdOptions.DEFAULTS)
                        .definitions())
                .intercept(new FullAfterBatches())
                .intercept(SessionHeader.ignoring()) // The faults are those of unary calls.
                .intercept(new Others())
                .build()
                .start();
    }

    /// Refuses every sweep after this many batches, as if the disk were full.
    void fullAfterSweepBatches(int count) {
        fullAfter(LongboatGrpc.getSweepMethod(), count);
    }

    /// Refuses every call of a method after this many, as if the disk were full.
    void fullAfter(MethodDescriptor<?, ?> method, int count) {
        callsLeft.put(method.getFullMethodName(), new AtomicInteger(count));
    }

    /// Like [#fullAfter], as if the store were damaged.
    void damagedAfter(MethodDescriptor<?, ?> method, int count) {
        refusal = Failure.of(ErrorReason.CORRUPTION, "a block is damaged");
        fullAfter(method, count);
    }

    /// Runs an action between the commit of the next transaction and its answer.
    void afterTransaction(Runnable meanwhile) {
        afterTransaction.set(meanwhile);
    }

    /// Runs an action between what the next run of the program reads and the transaction that it
    /// then sends. The action stands for another writer.
    void beforeTransaction(Runnable meanwhile) {
        before(LongboatGrpc.getTransactMethod(), meanwhile);
    }

    /// Like [#beforeTransaction], before the next value that is streamed to the program.
    void beforeDownload(Runnable meanwhile) {
        before(LongboatGrpc.getGetStreamMethod(), meanwhile);
    }

    /// Like [#beforeTransaction], before the next call of any method.
    void before(MethodDescriptor<?, ?> method, Runnable meanwhile) {
        beforeCalls.put(method.getFullMethodName(), meanwhile);
    }

    /// The port on the loopback, which also has the etcd API.
    int callsOf(MethodDescriptor<?, ?> method) {
        return calls.getOrDefault(method.getFullMethodName(), new AtomicInteger())
                .get();
    }

    int port() {
        return server.getPort();
    }

    /// Returns the users and roles of the store.
    Access access() {
        return access;
    }

    /// Runs the actions of [#before] when their calls arrive.
    private final class Others implements ServerInterceptor {
        @Override
        public <A, B> ServerCall.Listener<A> interceptCall(
                ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
            String method = call.getMethodDescriptor().getFullMethodName();
            calls.computeIfAbsent(method, _ -> new AtomicInteger()).incrementAndGet();
            Runnable meanwhile = beforeCalls.remove(method);
            if (meanwhile != null) {
                meanwhile.run();
            }
            if (method.equals(LongboatGrpc.getTransactMethod().getFullMethodName())) {
                return next.startCall(answeringLate(call), headers);
            }
            return next.startCall(omitsLeases ? withoutListedLeases(call) : call, headers);
        }
    }

    /// Makes the etcd API leave the leases out of lists without values, as etcd 3.7 does.
    void omitListedLeases() {
        omitsLeases = true;
    }

    private static <A, B> ServerCall<A, B> withoutListedLeases(ServerCall<A, B> call) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // The server sends every response as a Reply.
            public void sendMessage(B response) {
                MethodDescriptor<A, B> method = call.getMethodDescriptor();
                if (!method.getFullMethodName().equals("etcdserverpb.KV/Range")) {
                    super.sendMessage(response);
                    return;
                }
                var range = KVGrpc.getRangeMethod().parseResponse(method.streamResponse(response)).toBuilder();
                range.getKvsBuilderList().stream()
                        .filter(pair -> pair.getValue().isEmpty())
                        .forEach(pair -> pair.clearLease());
                super.sendMessage((B) Reply.of(range.build()));
            }
        };
    }

    private <A, B> ServerCall<A, B> answeringLate(ServerCall<A, B> call) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(B answer) {
                afterTransaction.getAndSet(() -> {}).run();
                super.sendMessage(answer);
            }
        };
    }

    /// Refuses the calls that [#fullAfter] names.
    private final class FullAfterBatches implements ServerInterceptor {
        @Override
        public <A, B> ServerCall.Listener<A> interceptCall(
                ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
            AtomicInteger left = callsLeft.get(call.getMethodDescriptor().getFullMethodName());
            if (left != null && left.getAndDecrement() <= 0) {
                Failure refused = refusal.notApplied();
                call.close(refused.status(), refused.trailers());
                return new ServerCall.Listener<>() {};
            }
            return next.startCall(call, headers);
        }
    }

    Store store() {
        return store;
    }

    /// Gives the next run of the program this standard input.
    ServedStore piping(byte[] bytes) {
        input = bytes;
        return this;
    }

    /// Takes standard error of the next run away from its terminal.
    ServedStore redirectingErr() {
        errIsRedirected = true;
        return this;
    }

    /// Puts the next run of the program at a terminal, at which this text is typed.
    ServedStore typing(String text) {
        isAtTerminal = true;
        return piping(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Runs the program. Its output is raw unless the arguments choose another format.
    ///
    /// @return the exit code
    int lbclient(String... arguments) {
        return lbclient(Map.of(), arguments);
    }

    /// Like [#lbclient(String...)], with further variables of the environment.
    int lbclient(Map<String, String> variables, String... arguments) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        int code = lbclient(variables, data, arguments);
        out = data.toString(StandardCharsets.UTF_8);
        return code;
    }

    /// Like [#lbclient(Map, String...)], with another standard output.
    int lbclient(Map<String, String> variables, OutputStream data, String... arguments) {
        Map<String, String> env = new HashMap<>(variables);
        env.putIfAbsent("LB_TIMEOUT", HangTimeout.TEXT);
        env.putAll(Map.of("LB_ENDPOINT", "127.0.0.1:" + server.getPort(), "LB_OUTPUT", "raw"));
        ByteArrayOutputStream talk = new ByteArrayOutputStream();
        int code = LbClient.run(
                List.of(arguments),
                new ProcessEnvironment(
                        new ByteArrayInputStream(input),
                        data,
                        new PrintStream(talk, true, StandardCharsets.UTF_8),
                        env,
                        isAtTerminal,
                        isAtTerminal,
                        isAtTerminal && !errIsRedirected,
                        ZoneOffset.UTC,
                        Words.ENGLISH));
        input = new byte[0];
        isAtTerminal = false;
        errIsRedirected = false;
        err = talk.toString(StandardCharsets.UTF_8);
        return code;
    }

    /// Returns what the last run wrote to standard output.
    String out() {
        return out;
    }

    /// Returns what the last run wrote to standard error.
    String err() {
        return err;
    }

    void close() throws InterruptedException {
        server.shutdownNow().awaitTermination();
        store.close();
        readers.shutdown();
        timer.shutdownNow();
    }
}
