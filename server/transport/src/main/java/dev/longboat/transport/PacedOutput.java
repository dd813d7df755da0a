package dev.longboat.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Hands bytes to a connection in chunks, and blocks while several have not left yet. Confined to
/// one thread, which must not be an event loop.
///
/// Lifetime: must be closed, which drops what has not been handed over.
public final class PacedOutput extends OutputStream {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int UNSENT_CHUNKS_MAX = 3;

    private final Channel connection;
    private final Function<ByteBuf, ChannelFuture> sink;
    private final Queue<Future<?>> unsent = new ArrayDeque<>();

    /// A buffer of the network, so that the event loop need not copy it. Empty until bytes come.
    private ByteBuf chunk = Unpooled.EMPTY_BUFFER;

    /// @param sink writes and flushes a chunk, which is only lent to it; called on the connection's
    ///     event loop
    public PacedOutput(Channel connection, Function<ByteBuf, ChannelFuture> sink) {
        this.connection = connection;
        this.sink = sink;
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (!chunk.isWritable()) {
                chunk = allocate();
            }
            int part = Math.min(length - done, chunk.writableBytes());
            chunk.writeBytes(bytes, offset + done, part);
            done += part;
            if (!chunk.isWritable()) {
                sendChunk();
            }
        }
    }

    private ByteBuf allocate() throws IOException {
        try {
            return connection.alloc().ioBuffer(CHUNK_BYTES, CHUNK_BYTES);
        } catch (OutOfMemoryError e) {
            throw new IOException("the buffers of the network are used up", e);
        }
    }

    /// Sends the rest, then what ends the response, and waits until all has left.
    ///
    /// @param end called on the connection's event loop
    public void finish(Supplier<ChannelFuture> end) throws IOException {
        if (chunk.isReadable()) {
            sendChunk();
        }
        submit(end);
        awaitAllBut(0);
    }

    private void sendChunk() throws IOException {
        ByteBuf full = chunk;
        submit(() -> {
            try {
                return sink.apply(full);
            } finally {
                full.release();
            }
        });
        chunk = Unpooled.EMPTY_BUFFER;
        awaitAllBut(UNSENT_CHUNKS_MAX);
    }

    @Override
    public void close() {
        chunk.release();
        chunk = Unpooled.EMPTY_BUFFER;
    }

    private void submit(Supplier<ChannelFuture> write) throws IOException {
        try {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            connection.eventLoop().execute(() -> start(write, done));
            unsent.add(done);
        } catch (RejectedExecutionException e) {
            throw new IOException("the server has stopped", e);
        }
    }

    private static void start(Supplier<ChannelFuture> write, CompletableFuture<Boolean> done) {
        try {
            var _ = write.get().addListener(sent -> {
                if (sent.isSuccess()) {
                    done.complete(true);
                } else {
                    done.completeExceptionally(sent.cause());
                }
            });
        } catch (RuntimeException | OutOfMemoryError e) { // The buffers of the network may be used up.
            done.completeExceptionally(e);
        }
    }

    private void awaitAllBut(int chunks) throws IOException {
        try {
            while (unsent.size() > chunks) {
                unsent.remove().get();
            }
        } catch (ExecutionException e) {
            throw new IOException("the client does not take the response", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the response was interrupted", e);
        }
    }
}
