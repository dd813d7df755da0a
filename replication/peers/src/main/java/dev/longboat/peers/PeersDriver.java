package dev.longboat.peers;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// The threads of a member: one event loop for the connections of nodes, one for those of
/// strangers, and threads for tasks, which may wait. Safe for concurrent use.
final class PeersDriver implements Executor, AutoCloseable {
    private final EventLoopGroup loop;
    private final EventLoopGroup preAuthLoop;
    private final ExecutorService workers = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("peers-", 1).factory());
    private final CountDownLatch closed = new CountDownLatch(1);

    PeersDriver() {
        this(newLoop("peers-loop"), newLoop("peers-strangers"));
    }

    /// The timers of the loops decide when a connection's time is up. They end with this driver.
    PeersDriver(EventLoopGroup loop, EventLoopGroup preAuthLoop) {
        this.loop = loop;
        this.preAuthLoop = preAuthLoop;
    }

    private static EventLoopGroup newLoop(String name) {
        return new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), ioHandlers());
    }

    /// Returns what a loop needs in order to serve the sockets of this class.
    static IoHandlerFactory ioHandlers() {
        return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    EventLoopGroup loop() {
        return loop;
    }

    /// The loop that serves callers until their hello is accepted.
    EventLoopGroup preAuthLoop() {
        return preAuthLoop;
    }

    /// Returns a socket that suits the loop.
    static Channel socket() {
        return Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
    }

    /// Returns a socket to listen on that suits the loop.
    static ServerChannel listener() {
        return Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }

    /// Runs a task on a thread of its own. This works after the driver is closed, too; the
    /// task then finds that it cannot pause.
    @Override
    public void execute(Runnable task) {
        workers.execute(task);
    }

    /// Lets some time pass.
    ///
    /// @return false, at once, when the driver is closed
    boolean pause(long millis) {
        try {
            return !closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /// Ends all pauses, and waits until all connections are closed. Threads end when they have been
    /// idle for a while.
    @Override
    public void close() {
        closed.countDown();
        preAuthLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
