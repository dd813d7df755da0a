package dev.longboat.server.listen;

import dev.longboat.calls.CallResources;
import dev.longboat.console.ConsoleSites;
import dev.longboat.console.FollowedEtcd;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.tls.OwnCertificates;
import dev.longboat.server.tls.Tls;
import dev.longboat.transport.SparseLog;
import dev.longboat.web.Health;
import dev.longboat.web.Visitors;
import dev.longboat.web.WebContent;
import dev.longboat.web.WebNetwork;
import dev.longboat.web.WebServer;
import dev.longboat.web.WebThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Serves the console, metrics and health by HTTP, on the addresses of the services but on another
/// port. Safe for concurrent use.
public final class WebSide implements Listener {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.WebSide");

    private final Prepared parts;
    private final WebPort port;
    private final Listening listening;
    private final Health health;
    private final Threads threads;
    private final WebServer service;

    private WebSide(Prepared parts, WebPort port, Listening listening, GrpcServer.Prepared network) throws IOException {
        this.parts = parts;
        this.port = port;
        this.listening = listening;
        this.health = new Health(
                parts.store().failure(),
                parts.resources()::node,
                parts.resources().sites()::health);
        this.threads = Threads.start();
        try {
            WebThreads forWeb = threads.forWeb(
                    parts.config().spareReaders(), parts.resources().timer());
            this.service = WebServer.of(parts.network(listening, network), content(), forWeb, Clock.system());
        } catch (IOException e) {
            threads.interrupt();
            throw e;
        }
    }

    /// The threads that answer requests. Safe for concurrent use.
    public record Threads(
            ExecutorService requests,
            ThreadPoolExecutor reading,
            ThreadPoolExecutor longWork,
            ExecutorService reverts) {
        private static final int READING = 4;
        private static final int LONG_WORK = 2;
        private static final int IDLE_SECONDS = 10;

        public static Threads start() {
            return new Threads(
                    Executors.newThreadPerTaskExecutor(
                            Thread.ofVirtual().name("lb-web-", 1).factory()),
                    few(READING, "lb-web-read-"),
                    few(LONG_WORK, "lb-web-long-"),
                    few(1, "lb-web-revert-"));
        }

        /// Returns a few threads, which there are only while they are needed.
        private static ThreadPoolExecutor few(int count, String name) {
            ThreadFactory factory = Thread.ofPlatform().name(name, 1).factory();
            ThreadPoolExecutor threads = new ThreadPoolExecutor(
                    count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
            threads.allowCoreThreadTimeOut(true);
            return threads;
        }

        /// Returns the threads as the web server takes them.
        ///
        /// @param spares how many threads each of the two reading pools may add while long turns
        ///     hold all the others
        public WebThreads forWeb(int spares, ScheduledExecutorService timer) {
            return new WebThreads(requests, growing(reading, spares, timer), growing(longWork, spares, timer), reverts);
        }

        private static Executor growing(ThreadPoolExecutor threads, int spares, ScheduledExecutorService timer) {
            return new CallThreads(threads, timer).pool(0, spares)::executeAlone;
        }

        /// Interrupts whatever is under way.
        public void interrupt() {
            for (ExecutorService each : List.of(requests, reading, longWork, reverts)) {
                var _ = each.shutdownNow();
            }
        }

        /// Waits some seconds for what was interrupted.
        ///
        /// @return whether all of it has ended
        boolean awaitEnd() throws InterruptedException {
            boolean isOver = true;
            for (ExecutorService each : List.of(requests, reading, longWork, reverts)) {
                isOver &= each.awaitTermination(2, TimeUnit.SECONDS);
            }
            return isOver;
        }
    }

    /// What HTTP needs to know of the server. Immutable.
    ///
    /// @param store the whole store, whose figures and health are reported
    /// @param tls encrypts every connection; empty for clear text
    public record Prepared(
            ServerConfig config,
            CallResources resources,
            Store store,
            Optional<Tls> tls,
            ServerMetrics metrics,
            Optional<FollowedEtcd> etcd) {
        /// Takes over the port, unless HTTP is off. This comes when the services are ready. On the
        /// usual port, what speaks HTTP is loaded later, so that no start waits.
        ///
        /// @param port a single server's is closed with the web side; a node's outlasts its stores
        /// @param network the event loops and the places of connections, which all ports share
        /// @throws IOException when the port that was chosen is taken
        public Optional<WebSide> start(WebPort port, GrpcServer.Prepared network) throws IOException {
            Optional<Listening> listening = port.listen();
            if (listening.isEmpty()) {
                port.warnIfMissing();
                return Optional.empty();
            }
            WebSide web = new WebSide(this, port, listening.get(), network);
            if (!port.isUsual()) {
                // Whoever chooses the port wants calls measured, and probes answered in time.
                var _ = metrics.get();
                web.service.load();
            }
            port.handTo(web.service, tls);
            return Optional.of(web);
        }

        private WebNetwork network(Listening listening, GrpcServer.Prepared shared) throws IOException {
            return new WebNetwork(
                    shared.loops().serving(),
                    new WebEntrance(shared.slots(), tls.isPresent(), new SparseLog()),
                    resources.budget(),
                    tls.isPresent() ? Optional.of(tls.get().forHttp()) : Optional.empty(),
                    tls.isPresent() ? Set.of() : Set.copyOf(OwnCertificates.hosts(config, listening.sockets())),
                    Set.copyOf(config.publicNames()));
        }
    }

    private WebContent content() {
        return new WebContent(
                health,
                parts.metrics()::get,
                () -> ConsoleSites.of(
                        parts.resources(),
                        parts.store(),
                        () -> ShownSettings.of(parts.config(), parts.store()),
                        parts.etcd()),
                new Visitors(
                        parts.resources().access(),
                        session -> parts.tls().flatMap(it -> it.user(session)),
                        session -> parts.tls()
                                .map(it -> session.filter(it::admits).isPresent())
                                .orElse(true)));
    }

    @Override
    public Listening listening() {
        return listening;
    }

    /// Reports from now on that the server is stopping and not ready, and ends all streams of
    /// events.
    @Override
    public void refuseNew() {
        health.stopping();
        service.endEvents();
    }

    /// Takes no new request, and waits for those under way.
    @Override
    public boolean drain(Duration most) throws InterruptedException {
        threads.requests().shutdown();
        long endNanos = System.nanoTime() + most.toNanos();
        return service.drain(most)
                && threads.requests().awaitTermination(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /// Ends every connection. Requests that are still under way are interrupted, and get a moment
    /// to let go of the store.
    @Override
    public void close() {
        if (parts.config().node().isEmpty()) {
            port.close();
        }
        service.close();
        threads.interrupt();
        try {
            if (!threads.awaitEnd()) {
                LOGGER.log(System.Logger.Level.WARNING, "a request by HTTP does not end");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
