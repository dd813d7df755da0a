package dev.longboat.grpc.method;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reply;
import io.grpc.ServerCall;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Sends the messages of one call, and keeps their bytes counted until they have certainly left.
/// The transport accepts any number of messages, and tells only whether few of their bytes are
/// left. A small remainder may stay counted while a call is idle.
///
/// The objects of a short message take much more than its bytes. They are counted as well, until
/// everything has left, and limit how many messages may wait.
///
/// Confined to one thread at a time, except for [#end()].
public final class Outbox {
    /// The most bytes that may stay counted while a call has nothing more to send.
    private static final int BYTES_LEFT = 16 << 10;

    /// The heap that a message takes while it waits in the transport, besides its bytes.
    static final int MESSAGE_BYTES = 256;

    /// After so many messages, it is worth a look whether they have all left.
    private static final int MESSAGES_A_LOOK = 8;

    /// The bytes that may wait in the transport during a slow start. It is less than one chunk.
    private static final int STARTING_BYTES = Limits.CHUNK_BYTES / 2;

    private final ServerCall<?, Reply> call;
    private final ConnectionBudget budget;
    private final int queuedBytesMax;

    /// The bytes that were sent and may not have left yet.
    private final AtomicLong bytesLeaving = new AtomicLong();

    /// The messages that were sent since everything had last left.
    private final AtomicInteger messagesLeaving = new AtomicInteger();

    /// The transport is ready while fewer bytes than these wait in it.
    private int threshold;

    /// The bytes that are still to be sent in a slow start.
    private int slowBytes;

    private volatile boolean ended;

    /// @param queuedBytesMax the bytes that may wait in the transport before it counts as not ready
    public Outbox(ServerCall<?, Reply> call, ConnectionBudget budget, int queuedBytesMax) {
        this.call = call;
        this.budget = budget;
        this.queuedBytesMax = queuedBytesMax;
        setThreshold(queuedBytesMax);
    }

    /// Lets only one chunk wait at a time, until as many bytes have been sent as may wait later. So
    /// a call that is cancelled early has not made and sent much for nothing.
    void startSlowly() {
        slowBytes = queuedBytesMax;
    }

    private void setThreshold(int bytes) {
        if (threshold != bytes) {
            threshold = bytes;
            call.setOnReadyThreshold(bytes);
        }
    }

    /// Returns whether the transport accepts more. If not, it will signal when it does.
    public boolean isReady() {
        int messages = messagesLeaving.get();
        if (messages >= queuedBytesMax / MESSAGE_BYTES) {
            return isEmpty();
        }
        if (messages > 0 && messages % MESSAGES_A_LOOK == 0 && isEmpty()) {
            return true;
        }
        setThreshold(slowBytes > 0 ? STARTING_BYTES : queuedBytesMax);
        if (!call.isReady()) {
            return false;
        }
        leave(threshold);
        return true;
    }

    /// Sends a message whose bytes have been taken from the connection's budget. They are given
    /// back when they have left.
    public void send(Reply reply) {
        bytesLeaving.addAndGet(reply.bytes());
        budget.take(MESSAGE_BYTES);
        messagesLeaving.incrementAndGet();
        slowBytes = Math.max(0, slowBytes - reply.bytes());
        call.sendMessage(reply);
        if (ended) {
            leaveAll();
        }
    }

    /// Asks the transport to signal when everything has left. Called when there is nothing more to
    /// send for now, or no room to make it.
    ///
    /// @return whether everything, but for a small remainder, has left already
    public boolean signalWhenEmpty() {
        return bytesLeaving.get() + (long) messagesLeaving.get() * MESSAGE_BYTES <= BYTES_LEFT || isEmpty();
    }

    /// Returns whether everything has left. If not, the transport will signal when it has.
    public boolean isEmpty() {
        setThreshold(1);
        if (!call.isReady()) {
            return false;
        }
        leaveAll();
        return true;
    }

    private void leaveAll() {
        leave(0);
        budget.give((long) messagesLeaving.getAndSet(0) * MESSAGE_BYTES);
    }

    /// Records that at most this many bytes are left in the transport.
    private void leave(long bytes) {
        long before = bytesLeaving.get();
        while (before > bytes) {
            if (bytesLeaving.compareAndSet(before, bytes)) {
                budget.give(before - bytes);
                return;
            }
            before = bytesLeaving.get();
        }
    }

    /// Records that the call has ended, and that nothing of it is left in the transport.
    public void end() {
        ended = true;
        leaveAll();
    }
}
