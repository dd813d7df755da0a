package dev.longboat.calls;

import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.v1.ErrorReason;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Counts the bytes that one connection makes the server hold, as its part of a [ByteBudget], and
/// lists its requests that are under way. The first [#OWN_BYTES] always belong to the connection
/// and are not counted in the budget, so most requests change only one atomic of their connection.
///
/// Code that takes bytes gives them back even after the connection has gone, because a write that
/// is under way does not end with its caller.
///
/// Safe for concurrent use, except that [#begin] is for the connection's own thread.
public final class ConnectionBudget implements AutoCloseable {
    /// The bytes that a connection may always hold.
    public static final int OWN_BYTES = 16 << 10;

    /// The heap that a write takes while it waits for the store, besides its bytes on the wire.
    public static final int WRITE_BYTES = 1 << 10;

    private static final int CALLS_MIN = 8;

    /// One part in so many of a connection's largest share is left for heads and idle connections.
    private static final int MARGIN_PARTS = 16;

    private final ByteBudget budget;
    private final AtomicLong held = new AtomicLong();
    private final Caller caller = Caller.accounted(new StorePurse());

    /// The requests that were begun, some of which have ended. Written by the connection's thread
    /// and read by [StallTimeout].
    private volatile AtomicReferenceArray<ActiveCall> begun = new AtomicReferenceArray<>(CALLS_MIN);

    /// The number of entries in `begun`.
    private int begunCount;

    private volatile Runnable whenRefused = () -> {};

    ConnectionBudget(ByteBudget budget) {
        this.budget = budget;
    }

    /// Counts in this budget what the store keeps for the writes of the connection.
    private final class StorePurse implements Caller.Purse {
        @Override
        public boolean tryTake(long bytes) {
            return tryTakeOnTop(bytes);
        }

        @Override
        public void give(long bytes) {
            ConnectionBudget.this.give(bytes);
        }

        @Override
        public RuntimeException refusal() {
            return new RefusedException(ConnectionBudget.this.refusal());
        }
    }

    /// Sets what runs whenever the connection is refused something for lack of room.
    public void whenRefused(Runnable action) {
        whenRefused = action;
    }

    /// Notes that the connection is refused something for lack of room.
    public void refused() {
        whenRefused.run();
    }

    /// The engine's [Caller] for the writes of this connection.
    public Caller caller() {
        return caller;
    }

    /// Takes this many bytes, or none if the connection has no room for them.
    public boolean tryTake(long bytes) {
        long counted = change(bytes);
        if (bytes <= 0 || counted == 0 || counted <= budget.share(counted)) {
            return true;
        }
        change(-bytes);
        return false;
    }

    /// Like [#tryTake], for what a request needs besides its own bytes, which are held already. The
    /// two together may never fit, so an otherwise idle server lets them exceed the share once.
    public boolean tryTakeOnTop(long bytes) {
        if (tryTake(bytes)) {
            return true;
        }
        if (room() == 0 || bytesHeld() + room() < fittingBytesMax()) {
            return false;
        }
        take(bytes);
        return true;
    }

    /// Takes bytes even if there is no room, such as those of the answer to a write that is done.
    public void take(long bytes) {
        change(bytes);
    }

    /// Takes bytes for a request that arrives when there is no room, or none if too many such
    /// requests are arriving. The request is refused when it is complete, unless there is room by
    /// then.
    public boolean tryTakeRefused(long bytes) {
        return budget.tryTakeRefused(bytes);
    }

    /// Gives back what [#tryTakeRefused] took.
    public void giveRefused(long bytes) {
        budget.giveRefused(bytes);
    }

    /// Gives back bytes that were taken.
    public void give(long bytes) {
        change(-bytes);
    }

    /// Returns how many more bytes the connection could take now.
    public long room() {
        long now = held.get();
        long counted = Math.max(0, now - OWN_BYTES);
        return Math.max(0, OWN_BYTES - now) + Math.max(0, budget.share(counted) - counted);
    }

    /// Returns how many bytes the connection could hold if no other held anything.
    public long roomMax() {
        return budget.shareMax();
    }

    /// Returns the most bytes for which it is worth trying again.
    public long fittingBytesMax() {
        return roomMax() - roomMax() / MARGIN_PARTS;
    }

    /// Changes the count of this connection by this many bytes, and that of the budget by the part
    /// beyond [#OWN_BYTES]. Each change adds only its own difference, so the sums agree whatever
    /// the order of the changes.
    ///
    /// @return the bytes that the connection now holds of the budget
    private long change(long bytes) {
        long after = held.addAndGet(bytes);
        long counted = Math.max(0, after - OWN_BYTES);
        long before = Math.max(0, after - bytes - OWN_BYTES);
        if (counted != before) {
            budget.count(counted - before);
        }
        return counted;
    }

    /// The bytes that the connection holds.
    public long bytesHeld() {
        return held.get();
    }

    /// Returns the failure that a caller gets when there is no room, and notes the refusal.
    public Failure refusal() {
        refused();
        return Failure.overloaded("bytes under way for this connection", budget.shareMax());
    }

    /// Like [#refusal()], but final if the request could not be held even by an idle server.
    public Failure refusalOfRequest(long bytes) {
        return refusal(ErrorReason.VALUE_TOO_LARGE, "the request", bytes, 1);
    }

    /// Like [#refusal()], but final if the answer could not be held even by an idle server.
    public Failure refusalOfAnswer(long bytes) {
        return refusal(ErrorReason.ANSWER_TOO_LARGE, "the answer", bytes, 1);
    }

    /// Like [#refusal()], but final, with this reason, if there is never room.
    ///
    /// @param what names what has found no room, such as `the request`
    /// @param copies how many bytes of memory each of its bytes takes
    public Failure refusal(ErrorReason reason, String what, long bytes, int copies) {
        long bytesMax = fittingBytesMax() / copies;
        if (bytes <= bytesMax) {
            return refusal();
        }
        refused();
        return Failure.of(
                reason,
                what + " is longer than " + bytesMax + " bytes, which is all that this server's --call-budget"
                        + " allows: raise that option, or use smaller calls; lbclient sends and reads long values"
                        + " in pieces",
                "bytes_max",
                bytesMax);
    }

    /// Lets [StallTimeout] watch a request or an answer until it is over. Nothing reports the end,
    /// so those that are over are removed when their places are needed.
    public void begin(ActiveCall what) {
        AtomicReferenceArray<ActiveCall> all = begun;
        if (begunCount >= all.length()) {
            all = compacted(all);
        }
        all.setRelease(begunCount++, what);
    }

    private AtomicReferenceArray<ActiveCall> compacted(AtomicReferenceArray<ActiveCall> all) {
        int left = 0;
        for (int i = 0; i < all.length(); i++) {
            left += all.getPlain(i).position() == ActiveCall.OVER ? 0 : 1;
        }
        AtomicReferenceArray<ActiveCall> next = new AtomicReferenceArray<>(Math.max(CALLS_MIN, 2 * left + 2));
        int count = 0;
        for (int i = 0; i < all.length(); i++) {
            ActiveCall what = all.getPlain(i);
            if (what.position() != ActiveCall.OVER && count < next.length()) {
                next.setPlain(count++, what);
            }
        }
        begunCount = count;
        begun = next;
        return next;
    }

    /// Returns the array of what was begun, in which some places are empty.
    AtomicReferenceArray<ActiveCall> begun() {
        return begun;
    }

    /// Closes the budget with its connection. Bytes that are still held are given back later by
    /// the code that took them.
    @Override
    public void close() {
        budget.closed(this);
    }
}
