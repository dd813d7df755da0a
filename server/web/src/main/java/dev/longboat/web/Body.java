package dev.longboat.web;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.atomic.AtomicLong;

/// The body of a request while it arrives, and the bytes that the request takes of the budget of
/// its connection. If there are too many, the rest of the body is passed over, so that the client
/// learns why once it has sent everything.
///
/// Confined to the event loop of the connection, then to the thread that answers.
final class Body {
    /// How many bytes of memory each byte of a body may take while it is read: as it came, as text,
    /// and as the value that it holds.
    static final int HEAP_SHARE = 6;

    private final ConnectionBudget budget;
    private final AtomicLong held = new AtomicLong();
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int bytesMax = Site.BODY_BYTES_MAX;
    private boolean isDropped;
    private boolean isRefused;
    private long receivedBytes;

    Body(ConnectionBudget budget) {
        this.budget = budget;
    }

    /// Takes bytes that are needed until the request is over.
    ///
    /// @return false if the connection has no room for them
    boolean tryHold(long more) {
        if (!budget.tryTake(more)) {
            return false;
        }
        held.addAndGet(more);
        return true;
    }

    /// Sets how long the body may be. To be called before it arrives.
    void allow(int most) {
        bytesMax = most;
    }

    /// Takes the next part, which stays with its owner.
    void add(ByteBuf part) {
        int length = part.readableBytes();
        receivedBytes += length;
        if (isDropped) {
            return;
        }
        if (receivedBytes > bytesMax) {
            isRefused = true;
            drop();
        } else if (!budget.tryTake((long) HEAP_SHARE * length)) {
            budget.refused();
            isRefused = true;
            drop();
        } else {
            held.addAndGet((long) HEAP_SHARE * length);
            bytes.writeBytes(ByteBufUtil.getBytes(part));
        }
    }

    /// Whether an event loop may read it.
    boolean isShort() {
        return receivedBytes <= Site.BODY_BYTES_MAX;
    }

    /// Forgets what has arrived, and passes over the rest.
    void drop() {
        isDropped = true;
        long counted = (long) HEAP_SHARE * bytes.size();
        bytes = new ByteArrayOutputStream(0);
        held.addAndGet(-counted);
        budget.give(counted);
    }

    /// Returns the whole body, and forgets it.
    ///
    /// @throws RefusedException when there was no room for it
    byte[] whole() {
        if (isRefused) {
            throw new RefusedException(refusal());
        }
        byte[] whole = bytes.toByteArray();
        bytes = new ByteArrayOutputStream(0);
        return whole;
    }

    /// Returns why the body was passed over. Only its whole length tells whether that is final.
    private Failure refusal() {
        return receivedBytes > bytesMax && bytesMax <= budget.fittingBytesMax() / HEAP_SHARE
                ? Failure.of(
                        ErrorReason.VALUE_TOO_LARGE,
                        "the request is longer than " + bytesMax + " bytes",
                        "bytes_max",
                        bytesMax)
                : budget.refusal(ErrorReason.VALUE_TOO_LARGE, "the request", receivedBytes, HEAP_SHARE);
    }

    /// Gives back what was taken. Nobody may need the request any more.
    void release() {
        budget.give(held.getAndSet(0));
    }
}
