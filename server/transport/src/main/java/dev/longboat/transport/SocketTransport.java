package dev.longboat.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.Executor;

/// Chooses how to wait for sockets: by epoll where the system has it, otherwise as the JDK does.
/// Immutable.
public final class SocketTransport {
    /// How long a loop runs tasks before it looks at its sockets again. Netty allows a second, and
    /// the replies to a few busy clients keep a loop supplied with tasks for that long.
    private static final long TASKS_MILLIS = ReadThrottle.TURN_NANOS / 1_000_000;

    private SocketTransport() {}

    /// Starts event loops.
    public static EventLoopGroup loops(int count, String name) {
        IoHandlerFactory waiting = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory(name, true), waiting) {
            @Override
            protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... unused) {
                return new SingleThreadIoEventLoop(
                        this, executor, handlers, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), TASKS_MILLIS);
            }
        };
    }

    /// Returns a socket to listen on.
    public static ServerChannel listener() {
        return Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }

    /// Returns a socket to listen on. Its connections pass the gate first.
    public static ServerChannel listener(ConnectionGate gate) {
        ServerChannel listener = listener();
        listener.pipeline().addLast(gate);
        return listener;
    }
}
