package dev.longboat.etcd.gateway;

import dev.longboat.calls.ConnectionBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;

/// The body of a request, and its memory. A long body reserves all of that at once, because bodies
/// that each held a part could wait for each other for ever. Confined to the event loop of the
/// connection.
final class RequestBody {
    /// A body is held this many times until its messages have been taken.
    private static final int COPIES = 2;

    /// This much needs no reservation, because every connection may hold it.
    private static final int SHORT_BYTES = ConnectionBudget.OWN_BYTES / COPIES;

    private final ConnectionBudget budget;
    private final long announcedBytes;
    private final int bytesMax;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);
    private long reservedBytes;

    /// What had been read from the socket before the body had memory, beyond a short body.
    private long earlyBytes;

    /// @param announcedBytes the `Content-Length`, or 0
    RequestBody(ConnectionBudget budget, long announcedBytes, int bytesMax) {
        this.budget = budget;
        this.announcedBytes = announcedBytes;
        this.bytesMax = bytesMax;
    }

    /// Reserves memory if the body needs some, and returns whether it may be read on. A body of
    /// unknown length counts as the longest. One that needs more than half of a connection's
    /// largest share gets all when that half is free, so that every allowed body gets its turn.
    boolean tryReserve() {
        if (reservedBytes > 0 || Math.max(announcedBytes, bytes.size()) <= SHORT_BYTES) {
            return true;
        }
        long needed = COPIES * (announcedBytes > 0 ? announcedBytes : bytesMax);
        long awaited = Math.min(needed, budget.roomMax() / 2);
        if (budget.room() < awaited || !budget.tryTake(awaited)) {
            return false;
        }
        budget.take(needed - awaited);
        reservedBytes = needed;
        releaseEarlyBytes();
        return true;
    }

    /// Adds a part, unless it comes early and the waiting bodies together have too many such bytes.
    boolean tryAdd(ByteBuf part) {
        bytes.writeBytes(ByteBufUtil.getBytes(part));
        if (tryReserve() || bytes.size() <= SHORT_BYTES) {
            return true;
        }
        long more = bytes.size() - earlyBytes - SHORT_BYTES;
        boolean fits = budget.tryTakeRefused(more);
        earlyBytes += fits ? more : 0;
        return fits;
    }

    int size() {
        return bytes.size();
    }

    long reservedBytes() {
        return reservedBytes;
    }

    /// Returns the bytes and forgets them. Their memory stays reserved for the messages.
    byte[] take() {
        byte[] all = bytes.toByteArray();
        bytes = new ByteArrayOutputStream(0);
        return all;
    }

    /// Gives back the reserved memory beyond this much.
    void shrinkTo(long keptBytes) {
        long freed = Math.max(0, reservedBytes - keptBytes);
        budget.give(freed);
        reservedBytes -= freed;
    }

    /// Gives back everything.
    void release() {
        bytes = new ByteArrayOutputStream(0);
        shrinkTo(0);
        releaseEarlyBytes();
    }

    private void releaseEarlyBytes() {
        budget.giveRefused(earlyBytes);
        earlyBytes = 0;
    }
}
