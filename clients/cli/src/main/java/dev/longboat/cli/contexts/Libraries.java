package dev.longboat.cli.contexts;

import dev.longboat.client.Endpoint;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import java.net.InetAddress;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Initializes Netty and gRPC side by side, while the main thread reads the command line. That is
/// much of the life of a short command. Confined to the main thread.
///
/// Two threads that initialize classes of one library could wait for each other forever. So each
/// library has one thread, and nobody else uses it before [#await].
public final class Libraries {
    private final List<Thread> loading;

    /// The loggers of gRPC and Netty, which would write failures with stack traces. They are turned
    /// off, because the program reports each failure itself. The field keeps them reachable: an
    /// unreachable logger loses its level.
    private static final class Loggers {
        static final List<Logger> TRANSPORT = List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

        static void silence() {
            TRANSPORT.forEach(logger -> logger.setLevel(Level.OFF));
        }
    }

    private Libraries(List<Thread> loading) {
        this.loading = loading;
    }

    /// Leaves the work to the first connection.
    public static Libraries onDemand() {
        return new Libraries(List.of());
    }

    public static Libraries inBackground() {
        return new Libraries(List.of(start("load-netty", Libraries::netty), start("load-grpc", Libraries::grpc)));
    }

    /// Whatever fails here fails again on the main thread, which reports it.
    private static Thread start(String name, Runnable work) {
        return Thread.ofPlatform()
                .daemon()
                .name(name)
                .uncaughtExceptionHandler((_, _) -> {})
                .start(work);
    }

    private static void netty() {
        Loggers.silence();
        ByteBufAllocator.DEFAULT.ioBuffer().release();
        new NioSocketChannel().unsafe().closeForcibly();
        new DefaultHttp2FrameReader().close();
        new DefaultHttp2FrameWriter().close();
    }

    private static void grpc() {
        // These need only the JDK, and fill the time in which the other thread opens the jars.
        var _ = Runnable.class.getAnnotations(); // Netty reads annotations too.
        var _ = new Endpoint("localhost", 1).hashCode();
        var _ = String.format("%d", 0);
        var _ = InetAddress.getLoopbackAddress();
        Loggers.silence();
        var _ = LongboatGrpc.getGetMethod();
        var _ = NameResolverRegistry.getDefaultRegistry();
        var _ = LoadBalancerRegistry.getDefaultRegistry();
    }

    /// Waits until the libraries can be used, and are silent.
    public void await() {
        try {
            for (Thread thread : loading) {
                thread.join();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Loggers.silence();
    }
}
