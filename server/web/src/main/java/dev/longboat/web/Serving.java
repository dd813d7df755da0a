package dev.longboat.web;

import dev.longboat.access.Access;
import dev.longboat.access.Authenticator;
import dev.longboat.access.GuardedStore;
import dev.longboat.calls.RefusedException;
import dev.longboat.disk.Clock;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.netty.Connection;
import reactor.netty.ConnectionObserver;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerConfig;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.util.context.Context;

/// Speaks HTTP with visitors. The event loop of a connection gathers a request, and answers it
/// if that needs no blocking. Any other request gets a thread of its own. Safe for concurrent use.
final class Serving {
    /// The longest first line of a request, and the longest rest of its head.
    static final int HEAD_BYTES_MAX = 256 << 10;

    /// How many requests a client may have under way on one connection of HTTP/2.
    private static final int STREAMS_MAX = 100;

    /// How much of a connection is read before the others on its event loop come first (W7). A few
    /// bytes can be a chunk or a frame, and each of those takes time.
    static final int TURN_BYTES = 16 << 10;

    private static final RecvByteBufAllocator ONE_READ_AT_A_TIME = new AdaptiveRecvByteBufAllocator(
                    AdaptiveRecvByteBufAllocator.DEFAULT_MINIMUM,
                    AdaptiveRecvByteBufAllocator.DEFAULT_INITIAL,
                    TURN_BYTES)
            .maxMessagesPerRead(1);

    private static final int REQUEST_TIMEOUT = 408;
    private static final int UNAVAILABLE = 503;
    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE");

    /// Reactor Netty tells twice why a body has failed, and would log the second time as an error,
    /// with a stack trace. This ignores the second time, so that strangers cannot fill the log.
    private static final Context FAILING_ONCE =
            Context.of("reactor.onErrorDropped.local", (Consumer<Throwable>) _ -> {});

    private final WebNetwork network;
    private final Visitors visitors;
    private final Monitoring monitoring;
    private final OriginCheck originCheck;
    private final List<Mount> mounts;
    private final WebThreads threads;
    private final Clock clock;
    private final WebTimes times;
    private final ChannelHandler http;
    private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
    private final Semaphore answersWithoutRoom = new Semaphore(Reply.WITHOUT_ROOM_MAX);
    private volatile boolean isStopping;

    /// Lends a permit to each request that is answered without a thread.
    private final Semaphore withoutThread = new Semaphore(Integer.MAX_VALUE);

    private volatile boolean isDraining;

    Serving(WebNetwork network, WebContent content, WebThreads threads, Clock clock, WebTimes times) {
        this.network = network;
        this.visitors = content.visitors();
        this.monitoring = new Monitoring(content.health(), content.metrics());
        this.originCheck = new OriginCheck(
                network.hosts(), network.publicNames(), network.encryption().isPresent());
        this.mounts = Mount.of(content.sites().get());
        this.threads = threads;
        this.clock = clock;
        this.times = times;
        this.http = handlers();
    }

    /// Returns what gives a connection its handlers. They are those of Reactor Netty, which does
    /// not listen itself here.
    private ChannelHandler handlers() {
        HttpServer server = HttpServer.create()
                .httpRequestDecoder(
                        limits -> limits.maxInitialLineLength(HEAD_BYTES_MAX).maxHeaderSize(HEAD_BYTES_MAX))
                .readTimeout(times.arrival())
                .idleTimeout(times.idle())
                .handle(this::serve);
        if (network.encryption().isPresent()) {
            SslContext encryption = network.encryption().get();
            server = server.protocol(HttpProtocol.HTTP11, HttpProtocol.H2)
                    .http2Settings(settings ->
                            settings.maxConcurrentStreams(STREAMS_MAX).maxHeaderListSize(HEAD_BYTES_MAX))
                    .secure(tls -> tls.sslContext(encryption).handshakeTimeout(times.handshake()));
        }
        HttpServerConfig config = server.configuration();
        return config.channelInitializer(new Ending(config.childObserver()), null, true);
    }

    /// Ends connections that cannot go on. Reactor Netty does the same where it listens itself, and
    /// also logs what strangers do wrong.
    private record Ending(ConnectionObserver next) implements ConnectionObserver {
        @Override
        public void onStateChange(Connection connection, State state) {
            if (state.equals(State.DISCONNECTING) && connection.channel().isActive() && !connection.isPersistent()) {
                connection.dispose();
            }
            next.onStateChange(connection, state);
        }

        @Override
        public void onUncaughtException(Connection connection, Throwable failure) {
            connection.dispose();
        }
    }

    /// Begins to speak with a visitor. Called on the event loop of the connection.
    void open(Channel connection) {
        connection.config().setRecvByteBufAllocator(ONE_READ_AT_A_TIME);
        connection.pipeline().addLast(http);
        WebConnection.follow(connection, network.budget().open(), threads, times);
    }

    /// Answers one request.
    @FunctionalInterface
    private interface Work {
        void answer() throws Exception;
    }

    private Publisher<Void> serve(HttpServerRequest request, HttpServerResponse response) {
        Channel channel = channel(request);
        WebConnection connection = WebConnection.of(channel);
        connection.headCame(channel, Arrivals.heapBytes(request));
        long headBytes = connection.requestBytes(channel, request);
        Reply reply = new Reply(
                request, response, channel, connection.connectionBudget(), answersWithoutRoom, times.unread());
        Body body = new Body(connection.connectionBudget());
        boolean hasRoom = body.tryHold(headBytes);
        if (!hasRoom && !connection.tryKeepWithoutRoom(channel, headBytes)) {
            connection.cutOff(channel, headBytes); // A refusal would keep the head until the body has come.
            return Mono.empty();
        }
        Mono<Void> answer =
                answer(request, connection, reply, body, hasRoom).doOnTerminate(() -> connection.answered(channel));
        Future<?> deadline = endAfter(channel, times.request());
        return request.receive()
                .contextWrite(FAILING_ONCE)
                .doFinally(_ -> deadline.cancel(false))
                .doOnNext(connection::partCame)
                .doOnNext(body::add)
                .then(answer)
                .onErrorResume(failure -> {
                    body.release();
                    response.status(failure instanceof RejectedExecutionException ? UNAVAILABLE : REQUEST_TIMEOUT);
                    return Mono.empty();
                })
                .doOnTerminate(
                        () -> request.withConnection(exchange -> connection.awaitDeparture(exchange, headBytes)));
    }

    /// Ends a request whose body has not come in time. Reactor Netty's own timer for this outlasts
    /// a client who leaves, and keeps his head in memory, where no budget counts it (W6).
    private static Future<?> endAfter(Channel channel, Duration time) {
        Runnable ending = () -> {
            var _ = channel.pipeline()
                    .fireExceptionCaught(ReadTimeoutException.INSTANCE)
                    .close();
        };
        return channel.eventLoop().schedule(ending, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Channel channel(HttpServerRequest request) {
        AtomicReference<Channel> channel = new AtomicReference<>();
        request.withConnection(connection -> channel.set(connection.channel()));
        return channel.get();
    }

    /// Decides how a request is answered when its body is complete. What can be refused by its head
    /// alone is refused, and its body is not kept.
    ///
    /// @param hasRoom whether the connection had room for the head
    private Mono<Void> answer(
            HttpServerRequest request, WebConnection connection, Reply reply, Body body, boolean hasRoom) {
        try {
            Head head = Head.of(request);
            if (monitoring.isAboutHealth(head)) {
                return atOnce(monitoring.health(head), reply, body);
            }
            visitors.requireAdmitted(connection.encryption());
            originCheck.check(head);
            if (!hasRoom) {
                throw new RefusedException(connection.connectionBudget().refusal());
            }
            return route(head, connection, reply, body);
        } catch (RuntimeException e) {
            return atOnce(reply.refusal(e), reply, body);
        }
    }

    /// Answers on the event loop. So whoever watches over the server gets their answer even while
    /// it has too much to do.
    private static Mono<Void> atOnce(Answer.Bytes answer, Reply reply, Body body) {
        body.drop();
        return Mono.fromRunnable(() -> {
            body.release();
            reply.sendAtOnce(answer);
        });
    }

    /// Answers on a thread of its own, without the body.
    private Mono<Void> withoutBody(Supplier<Answer.Bytes> answer, Reply reply, Body body) {
        body.drop();
        return Mono.create(end -> onThread(() -> reply.send(answer.get()), reply, body, end));
    }

    private void onThread(Work work, Reply reply, Body body, MonoSink<Void> end) {
        try {
            threads.requests().execute(() -> carryOut(work, reply, body, end::success));
        } catch (RejectedExecutionException e) {
            body.release();
            end.error(e);
        }
    }

    private Mono<Void> route(Head head, WebConnection connection, Reply reply, Body body) {
        Access access = visitors.access();
        if (monitoring.isAboutMetrics(head)) {
            if (head.isRead()) {
                originCheck.checkUse(head, false); // From the first question on, every call is measured.
            }
            return withoutBody(
                    () -> monitoring.metrics(head, visitors.store(access.lastKnown(), head, connection.encryption())),
                    reply,
                    body);
        }
        if (!METHODS.contains(head.method())) {
            return withoutBody(() -> Refusal.wrongMethod(METHODS), reply, body);
        }
        if (!head.isRead() && !head.hasPlainBody()) {
            return withoutBody(Refusal::encodedBody, reply, body);
        }
        for (Mount mount : mounts) {
            Optional<String> path = mount.below(head.path());
            if (path.isPresent()) {
                originCheck.checkUse(head, mount.isPage());
                Site site = mount.site();
                Authenticator authenticator = site.needsStore(head.method(), path.get()) ? access : access.lastKnown();
                Supplier<GuardedStore> store = () -> visitors.store(authenticator, head, connection.encryption());
                GuardedStore found = store.get(); // Whoever shows wrong credentials is refused at once.
                body.allow(site.bodyBytesMax(head.method(), path.get(), found));
                Supplier<Request> whole = () -> request(head, path.get(), connection, store, body);
                return Mono.create(end -> dispatch(site, whole, reply, body, end));
            }
        }
        return withoutBody(() -> Refusal.notFound("there is nothing here"), reply, body);
    }

    /// Hands a request whose body is complete to its site: here if that can be, or on a thread.
    private void dispatch(Site site, Supplier<Request> whole, Reply reply, Body body, MonoSink<Void> end) {
        if (!body.isShort() || isDraining || !withoutThread.tryAcquire()) {
            onThread(() -> answerBy(site, whole.get(), reply), reply, body, end);
            return;
        }
        CompletableFuture<Answer.Bytes> answer;
        try {
            Request request = whole.get();
            Optional<CompletableFuture<Answer.Bytes>> begun = site.tryAnswer(request);
            if (begun.isEmpty()) {
                withoutThread.release();
                onThread(() -> answerBy(site, request.renewed(), reply), reply, body, end);
                return;
            }
            answer = begun.get();
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        BiConsumer<Answer.Bytes, Throwable> sending =
                (made, thrown) -> send(thrown == null ? made : reply.refusal(thrown), reply, body, end);
        var _ = answer.isDone()
                ? answer.whenComplete(sending)
                : answer.whenCompleteAsync(sending, reply.channel().eventLoop());
    }

    /// Sends an answer from the event loop, unless it takes a thread to wait for a slow client.
    private void send(Answer.Bytes answer, Reply reply, Body body, MonoSink<Void> end) {
        if (reply.isShort(answer)) {
            reply.sendShort(answer, () -> {
                body.release();
                end.success();
                withoutThread.release();
            });
        } else {
            withoutThread.release();
            onThread(() -> reply.send(answer), reply, body, end);
        }
    }

    /// Returns a request whose body is complete. The store is found anew, because the visitor's
    /// rights may have been taken away while the body arrived.
    private static Request request(
            Head head, String path, WebConnection connection, Supplier<GuardedStore> store, Body body) {
        Visitor visitor = connection.visitor(head, store);
        return new Request(head.method(), path, head.query(), head.headers(), body.whole(), visitor);
    }

    private void answerBy(Site site, Request request, Reply reply) throws Exception {
        switch (site.answer(request)) {
            case Answer.Bytes answer -> reply.send(answer);
            case Answer.Events(Answer.Source source) -> tell(source, reply);
            case Answer.Download(Answer.Writer writer) -> writer.write(reply);
        }
    }

    private void tell(Answer.Source source, Reply reply) throws Exception {
        EventStream stream = new EventStream(reply, clock, times.signOfLife());
        streams.add(stream);
        try {
            if (isStopping) {
                stream.end();
            }
            stream.tell(source);
        } finally {
            streams.remove(stream);
        }
    }

    /// Runs on a thread of its own. Whatever goes wrong there, the visitor learns it, and the
    /// server goes on. If the visitor leaves, the thread is interrupted, because nobody waits for
    /// it then.
    ///
    /// @param end runs on the event loop when everything has been written
    private static void carryOut(Work work, Reply reply, Body body, Runnable end) {
        Thread thread = Thread.currentThread();
        ChannelFutureListener leaving = _ -> thread.interrupt();
        var _ = reply.channel().closeFuture().addListener(leaving);
        try {
            work.answer();
        } catch (Throwable e) {
            if (reply.channel().isActive()) {
                reply.fail(e);
            }
        } finally {
            var _ = reply.channel().closeFuture().removeListener(leaving);
            body.release();
            endOnLoop(reply, end);
        }
    }

    private static void endOnLoop(Reply reply, Runnable end) {
        try {
            reply.channel().eventLoop().execute(end);
        } catch (RejectedExecutionException _) {
            // The server has stopped while the work waited for the store.
        }
    }

    /// Does what [WebServer#drain] says.
    boolean drain(Duration most) throws InterruptedException {
        isDraining = true;
        boolean isOver = withoutThread.tryAcquire(Integer.MAX_VALUE, most.toMillis(), TimeUnit.MILLISECONDS);
        withoutThread.release(isOver ? Integer.MAX_VALUE : 0);
        return isOver;
    }

    /// Ends all streams of events, and every one that begins later.
    void endEvents() {
        isStopping = true;
        streams.forEach(EventStream::end);
    }
}
