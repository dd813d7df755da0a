package dev.longboat.server;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// Writes the log on a thread of its own, because standard error can block for any time: as a pipe
/// that nobody reads, or as a console of Windows with selected text. Safe for concurrent use.
///
/// A caller waits a moment for its event, so that a crash does not lose the last ones. Once an
/// event has taken longer, nobody waits until the queue is empty again. Events beyond its size are
/// dropped and counted. Logback's `AsyncAppender` does neither.
final class LogQueue extends OutputStream {
    private static final Duration PATIENCE = Duration.ofMillis(100);
    private static final int BYTES_MAX = 1 << 20;

    private final Executor writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("lb-log").factory());
    private final Supplier<PrintStream> target;
    private final LongConsumer dropReport;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();

    /// @param dropReport is told how many events were dropped, when the others have been written
    LogQueue(Supplier<PrintStream> target, LongConsumer dropReport) {
        this.target = target;
        this.dropReport = dropReport;
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    /// Writes one event.
    @Override
    public void write(byte[] bytes, int offset, int length) {
        long ahead = queuedBytes.getAndUpdate(now -> now < BYTES_MAX ? now + length : now);
        if (ahead >= BYTES_MAX) {
            dropped.incrementAndGet();
            return;
        }
        byte[] event = Arrays.copyOfRange(bytes, offset, offset + length);
        PrintStream stream = target.get();
        CompletableFuture<Void> written = CompletableFuture.runAsync(() -> pass(event, stream), writer);
        if (ahead == 0) {
            await(written, PATIENCE);
        }
    }

    private void pass(byte[] event, PrintStream stream) {
        stream.write(event, 0, event.length);
        stream.flush();
        if (queuedBytes.get() == event.length && dropped.get() > 0) {
            dropReport.accept(dropped.getAndSet(0)); // The queue is not empty yet, so its event does not wait.
        }
        queuedBytes.addAndGet(-event.length);
    }

    /// Waits until the events so far are written, but at most this long.
    void drain(Duration patience) {
        if (queuedBytes.get() > 0) {
            await(CompletableFuture.runAsync(() -> {}, writer), patience);
        }
    }

    private static void await(CompletableFuture<Void> written, Duration patience) {
        written.copy()
                .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
