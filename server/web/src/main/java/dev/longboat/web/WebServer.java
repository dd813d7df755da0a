package dev.longboat.web;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves the visitors that an [HttpPort] hands to it. Unless [#load] is called before, what speaks
/// HTTP with them is loaded when the first one comes, and that one waits for it. So a server starts
/// no later for it. Safe for concurrent use.
public final class WebServer implements AutoCloseable {
    /// Its name is part of the logs that operators filter, so it does not follow the class.
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.web.WebDoor");

    private final WebNetwork network;
    private final Executor loading;
    private final Supplier<Serving> making;

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /// Null until the first visitor comes.
    @GuardedBy("this")
    private @Nullable CompletableFuture<Serving> serving;

    /// @param loading loads what speaks HTTP, on a thread that may wait
    private WebServer(WebNetwork network, Executor loading, Supplier<Serving> making) {
        this.network = network;
        this.loading = loading;
        this.making = making;
    }

    /// Returns a server that answers the connections which it is handed.
    public static WebServer of(WebNetwork network, WebContent content, WebThreads threads, Clock clock) {
        return of(network, content, threads, clock, WebTimes.USUAL);
    }

    static WebServer of(WebNetwork network, WebContent content, WebThreads threads, Clock clock, WebTimes times) {
        return new WebServer(network, threads.requests(), () -> new Serving(network, content, threads, clock, times));
    }

    /// Loads what speaks HTTP now, so that no visitor waits for it. A failure is logged.
    public void load() {
        var _ = serving().handle((_, _) -> true).join();
    }

    private synchronized CompletableFuture<Serving> serving() {
        if (serving != null) {
            return serving;
        }
        CompletableFuture<Serving> made = CompletableFuture.supplyAsync(making, loading);
        serving = made;
        var _ = made.whenComplete((_, failure) -> {
            if (failure != null) {
                LOGGER.log(System.Logger.Level.ERROR, "HTTP cannot be served", failure);
                forget(); // Perhaps it can be when the next visitor comes.
            }
        });
        return made;
    }

    private synchronized void forget() {
        serving = null;
    }

    /// Returns what speaks HTTP; empty until it has been loaded.
    private synchronized Optional<Serving> loaded() {
        return Optional.ofNullable(serving)
                .filter(it -> it.state() == Future.State.SUCCESS)
                .map(Future::resultNow);
    }

    boolean isOpen() {
        return !closed;
    }

    /// Lets a connection in if there is a place, as soon as somebody can speak with it.
    ///
    /// @param connection has no event loop yet
    void accept(Channel connection) {
        if (!network.entrance().admits(connection)) {
            connection.unsafe().closeForcibly();
            return;
        }
        connection.config().setAutoRead(false);
        connection.pipeline().addLast(new Opening());
        var _ = serving().whenComplete((_, _) -> {
            var _ = network.serving().register(connection); // It is closed if that fails.
        });
    }

    /// Gives each connection its handlers, or closes it if nobody can speak with it.
    private final class Opening extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel connection) {
            open.add(connection);
            var _ = connection.closeFuture().addListener(_ -> open.remove(connection));
            Optional<Serving> speaker = loaded();
            if (speaker.isEmpty() || closed) {
                var _ = connection.close();
                return;
            }
            connection.config().setOption(ChannelOption.TCP_NODELAY, true);
            speaker.get().open(connection);
            network.entrance().prepare(connection);
        }
    }

    /// Ends all streams of events, because they would last as long as their clients like. Other
    /// requests are still answered.
    public void endEvents() {
        CompletableFuture<Serving> known;
        synchronized (this) {
            known = serving;
        }
        if (known != null) {
            var _ = known.thenAccept(Serving::endEvents);
        }
    }

    /// Waits for the requests that are being answered without a thread. All later ones need one.
    ///
    /// @return whether they have ended in time
    public boolean drain(Duration most) throws InterruptedException {
        Optional<Serving> speaker = loaded();
        return speaker.isEmpty() || speaker.get().drain(most);
    }

    /// Takes no more connections, and ends those that it has.
    @Override
    public void close() {
        closed = true;
        open.forEach(channel -> {
            var _ = channel.close();
        });
    }
}
