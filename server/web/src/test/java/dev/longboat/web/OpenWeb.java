package dev.longboat.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.longboat.access.Access;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.TestPorts;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// A [WebServer] over a real store, on a free port of the loopback, with the sites that a test
/// gives it. Confined to the test's thread.
final class OpenWeb implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = HangTimeout.MILLIS;

    final ToldSites site = new ToldSites();
    private final HttpClient client = HttpClient.newHttpClient();
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    private final ExecutorService reading = Executors.newFixedThreadPool(2);
    private final ExecutorService longWork = Executors.newFixedThreadPool(2);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final CallStatistics statistics = new CallStatistics(Clock.system());
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Queue<WeakReference<Channel>> admitted = new ConcurrentLinkedQueue<>();
    private final Health health;
    private final CallTimer calls = new CallTimer(Clock.system());
    private final ExecutorService requests;
    private final ByteBudget budget;
    private final Store store;
    private final Access access;
    private final Metrics metrics;
    private final int port;
    private final WebServer service;
    private final HttpPort listener;

    OpenWeb(Path directory, Map<String, Site> sites, long budgetBytes, WebTimes times) throws IOException {
        this(directory, sites, budgetBytes, times, Executors.newVirtualThreadPerTaskExecutor());
    }

    /// @param requests runs each request
    OpenWeb(Path directory, Map<String, Site> sites, long budgetBytes, WebTimes times, ExecutorService requests)
            throws IOException {
        this(directory, sites, budgetBytes, times, requests, Optional.empty());
    }

    OpenWeb(
            Path directory,
            Map<String, Site> sites,
            long budgetBytes,
            WebTimes times,
            ExecutorService requests,
            Optional<SslContext> encryption)
            throws IOException {
        this.requests = requests;
        budget = new ByteBudget(budgetBytes);
        store = Store.open(directory.resolve("data"), StoreOptions.tiny());
        access = Access.open(store, Clock.system());
        CallResources resources = new CallResources(
                access,
                statistics,
                new ReaderPool(Runnable::run, 10),
                budget,
                timer,
                new Draining(),
                1 << 20,
                "test",
                new SingleServer("localhost:50051", "test", store::revision),
                site);
        health = new Health(failure, resources::node, site::health);
        metrics = new Metrics(resources, store::statistics, () -> 12_345_678, calls);
        metrics.measureHistory(store.space()::historySince, Clock.system());
        port = TestPorts.free();
        WebNetwork network = new WebNetwork(loops, this::admit, budget, encryption, Set.of("db1"), Set.of());
        WebContent content = new WebContent(
                health, () -> metrics, () -> sites, new Visitors(access, _ -> Optional.empty(), _ -> true));
        WebThreads threads = new WebThreads(requests, reading, longWork, longWork);
        service = WebServer.of(network, content, threads, Clock.system(), times);
        listener = HttpPort.open(
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)),
                loops.next(),
                NioServerSocketChannel::new,
                new StartupHealth(() -> "the store is being opened", () -> encryption));
        listener.handTo(service);
    }

    private boolean admit(Channel connection) {
        return admitted.add(new WeakReference<>(connection));
    }

    /// Returns the server's end of the first connection.
    Channel connection() {
        return Objects.requireNonNull(admitted.element().get());
    }

    /// Fills the socket of the first connection. Its client must read nothing from now on.
    void fillSocket() {
        Channel connection = connection();
        var _ = connection.pipeline().firstContext().writeAndFlush(Unpooled.wrappedBuffer(new byte[32 << 20]));
        connection.eventLoop().submit(() -> {}).syncUninterruptibly();
    }

    /// Returns whether all connections leave the memory, with whatever came on them.
    boolean forgetsItsConnections() throws InterruptedException {
        return areForgotten(admitted);
    }

    /// Returns whether there were such objects, and all of them leave the memory.
    static boolean areForgotten(Collection<? extends WeakReference<?>> objects) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        while (objects.stream().anyMatch(each -> !each.refersTo(null))) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            System.gc();
            TimeUnit.MILLISECONDS.sleep(50); // Nothing tells when the server has let go.
        }
        return !objects.isEmpty();
    }

    Store store() {
        return store;
    }

    Access access() {
        return access;
    }

    CallStatistics statistics() {
        return statistics;
    }

    ByteBudget budget() {
        return budget;
    }

    CallTimer calls() {
        return calls;
    }

    Health health() {
        return health;
    }

    /// What ends the store when it is completed.
    CompletableFuture<Throwable> failure() {
        return failure;
    }

    WebServer service() {
        return service;
    }

    /// Makes the user `root`, and returns a token of his.
    String login() {
        Principal everybody = access.withoutCredentials().principal();
        access.putUser(everybody, "root", Optional.of("a password"), Optional.of(List.of("root")));
        return access.login("root", "a password", 0, Origin.of(null), Optional.empty())
                .token();
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMillis(TIMEOUT_MILLIS));
    }

    /// Returns the name of the cookie that has a login.
    String cookie() {
        return "longboat-" + port;
    }

    HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) throws Exception {
        return client.send(request.build(), body);
    }

    Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /// Sends some bytes, and returns everything that comes until the server ends the connection.
    String say(String bytes) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
        listener.close();
        service.close();
        requests.shutdownNow();
        reading.shutdownNow();
        longWork.shutdownNow();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        timer.shutdownNow();
        metrics.close();
        access.close();
        store.close();
    }
}
