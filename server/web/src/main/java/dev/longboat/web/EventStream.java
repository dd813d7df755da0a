package dev.longboat.web;

import dev.longboat.calls.Failures;
import dev.longboat.disk.Clock;
import io.netty.channel.ChannelFutureListener;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A stream of events on its way to a client. Confined to the thread that tells them, except that
/// anybody may end it.
final class EventStream implements Answer.Sink {
    private static final String TYPE = "text/event-stream";
    private static final byte[] COMMENT = ":\n\n".getBytes(StandardCharsets.UTF_8);

    private final Reply reply;
    private final Clock clock;
    private final long silenceNanosMax;
    private final Thread teller = Thread.currentThread();
    private final CountDownLatch over = new CountDownLatch(1);
    private BooleanSupplier mustEnd = () -> false;
    private long sentNanos;

    /// A comment, or an id that is newer than the last event.
    private byte[] signOfLife = COMMENT;

    /// @param silenceMax after how long a sign of life is sent when nothing happens
    EventStream(Reply reply, Clock clock, Duration silenceMax) {
        this.reply = reply;
        this.clock = clock;
        this.silenceNanosMax = silenceMax.toNanos();
    }

    /// Tells all events of a source. If it fails before the first one, the client gets an ordinary
    /// refusal, and otherwise an event named `failure`.
    void tell(Answer.Source source) throws Exception {
        ChannelFutureListener leaving = _ -> over.countDown();
        var _ = reply.channel().closeFuture().addListener(leaving);
        try {
            source.tell(this);
            begin();
        } catch (InterruptedException _) {
            begin(); // The client has left, the server is stopping, or the source has given up.
        } catch (RuntimeException e) {
            if (!reply.hasBegun()) {
                throw e;
            }
            String document = new String(Refusal.document(Failures.ofRead(e)), StandardCharsets.UTF_8);
            var _ = write(("event: failure\ndata: " + document + "\n\n").getBytes(StandardCharsets.UTF_8));
        } finally {
            // The connection may go on, and would keep this stream with its request (W6).
            var _ = reply.channel().closeFuture().removeListener(leaving);
        }
    }

    /// Ends the stream, because the server is stopping. Its source may be waiting for something
    /// else, so its thread is interrupted.
    void end() {
        over.countDown();
        teller.interrupt();
    }

    private void begin() {
        if (!reply.hasBegun()) {
            reply.begin(TYPE, Map.of());
            sentNanos = clock.monotonicNanos();
        }
    }

    private boolean write(byte[] text) {
        begin();
        sentNanos = clock.monotonicNanos();
        return reply.write(text, mustEnd);
    }

    @Override
    public boolean send(String id, String data) {
        signOfLife = COMMENT;
        String event = (id.isEmpty() ? "" : "id: " + id + "\n") + "data: " + data.replace("\n", "\ndata: ") + "\n\n";
        return over.getCount() > 0 && !mustEnd.getAsBoolean() && write(event.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean beginAt(String id) {
        signOfLife = COMMENT;
        return write(alone(id));
    }

    @Override
    public void passTo(String id) {
        signOfLife = alone(id);
    }

    /// Browsers keep an id without data, and make no event of it.
    private static byte[] alone(String id) {
        return ("id: " + id + "\n\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void endWhen(BooleanSupplier mustEnd) {
        this.mustEnd = mustEnd;
    }

    @Override
    public boolean pause(long millis) {
        begin();
        long end = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (over.getCount() > 0) {
            long now = clock.monotonicNanos();
            if (now - sentNanos >= silenceNanosMax && !write(signOfLife)) {
                return false;
            }
            if (now - end >= 0) {
                return true;
            }
            awaitEnd(Math.min(end - now, sentNanos + silenceNanosMax - now));
        }
        return false;
    }

    private void awaitEnd(long nanos) {
        try {
            var _ = over.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            over.countDown();
        }
    }
}
