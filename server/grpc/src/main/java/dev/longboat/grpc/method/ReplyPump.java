package dev.longboat.grpc.method;

import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Sends the messages of a source as fast as the caller takes them and not faster (G3). When they
/// have been sent, another source may follow.
///
/// Everything that can matter to the pump is a signal: the source has something to send, the
/// transport has room, or the call has ended. A signal that finds the pump idle starts it on the
/// reader pool, where it runs on one thread at a time. So a source needs no lock, and no thread
/// waits for a slow caller.
///
/// While a source has something to send, room for one message is reserved for it. So a source that
/// has begun can go on however full its budget is, but only one message at a time: the message
/// takes the reserved room, and the next one waits until it has left. Safe for concurrent use.
final class ReplyPump {
    /// The bytes after which a call lets others use its thread.
    private static final int TURN_BYTES = 4 << 20;

    /// The time after which it does so too, because a short message may take long to make.
    private static final int TURN_MILLIS = 20;

    /// After a turn that took this long, the next one of the call waits among the lengthy work.
    private static final int LENGTHY_MILLIS = 2;

    /// How long a source that found no room waits before it tries again.
    private static final int RETRY_MILLIS = 500;

    private final PumpedCall<?> owner;
    private final CallResources resources;
    private final ConnectionBudget budget;
    private final Outbox outbox;
    private final Grace grace;
    private final AtomicInteger signals = new AtomicInteger();
    private final AtomicBoolean willRetry = new AtomicBoolean();

    private volatile boolean ended;

    /// Why the source must end before all of it has been sent.
    private volatile @Nullable Failure cut;

    /// The bytes taken from the connection's budget for the source. Set by the thread that starts a
    /// source, and then only by the pump.
    private volatile int reservedBytes;

    /// Whether a message of the source has taken the reserved room.
    private boolean reservationUsed;

    /// The bytes taken from the connection's budget for data that the source has read and not sent.
    private long heldBytes;

    /// The source that is being sent. Set by the thread that starts it, and cleared only by the
    /// pump.
    private volatile @Nullable ReplySource source;

    /// Whether the source has a message that the transport has not accepted yet.
    private volatile boolean blocked;

    /// Written by the pump alone.
    private boolean headersSent;

    /// Whether the next turn waits among the lengthy work.
    private volatile boolean isLengthy;

    ReplyPump(PumpedCall<?> owner, CallResources resources) {
        this.owner = owner;
        this.resources = resources;
        this.budget = owner.budget;
        this.outbox = new Outbox(owner.call, budget, Limits.STREAM_QUEUED_BYTES);
        this.grace = new Grace(resources.statistics()::uptimeMillis);
    }

    /// Begins to send the messages of a source.
    ///
    /// @return the refusal if there is no room; the source is closed in this case
    Optional<Failure> start(ReplySource opened) {
        if (!reserve(opened)) {
            owner.closeSource(opened);
            return Optional.of(budget.refusal());
        }
        isLengthy = opened.beginsWithLengthyWork();
        if (opened.isOftenCancelled()) {
            outbox.startSlowly();
        }
        grace.renew();
        source = opened;
        signal();
        return Optional.empty();
    }

    private boolean reserve(ReplySource from) {
        int bytes = from.reservedBytes();
        if (reservedBytes == 0) {
            if (from.reportsDoneWork()) {
                budget.take(bytes);
            } else if (!budget.tryTake(bytes)) {
                return false;
            }
            reservedBytes = bytes;
        }
        return true;
    }

    private void unreserve() {
        budget.give(reservedBytes);
        reservedBytes = 0;
        reservationUsed = false;
    }

    /// Tells the pump that there may be room, or something to send.
    void signal() {
        if (signals.getAndIncrement() == 0) {
            askForATurn();
        }
    }

    private void askForATurn() {
        if (isLengthy) {
            resources.readers().executeLengthy(budget, this::run);
        } else {
            resources.readers().execute(budget, this::run);
        }
    }

    /// Ends the pump, because nothing more can be sent. A source that is left is closed.
    void end() {
        ended = true;
        outbox.end();
        if (source != null) {
            signal();
        }
    }

    /// Ends the source, because its caller does not read.
    void cutOff(Failure why) {
        cut = why;
        signal();
    }

    /// Returns [ActiveCall#UNREAD] while a message of the source waits for the caller, and
    /// otherwise [ActiveCall#AT_REST].
    long position() {
        return blocked && source != null ? ActiveCall.UNREAD : ActiveCall.AT_REST;
    }

    /// Returns whether the source keeps files whose room the store needs. One that reports done
    /// work may keep them during its [Grace], which each look renews until the room is needed.
    boolean isInTheWay() {
        ReplySource from = source;
        if (from == null || !from.isInTheWay()) {
            grace.renew();
            return false;
        }
        return !from.reportsDoneWork() || grace.isOver();
    }

    /// Sends one message that belongs to no source. No source may be open.
    void send(Reply reply) {
        budget.take(reply.bytes());
        sendCounted(reply);
    }

    private void sendCounted(Reply reply) {
        if (!headersSent) {
            headersSent = true;
            owner.call.sendHeaders(new Metadata());
        }
        outbox.send(reply);
    }

    /// Counts a message that a source has made. The reserved room is enough for a common message,
    /// while a long one needs more.
    private void count(Reply reply, ReplySource from) {
        if (!budget.tryTake(reply.bytes())) {
            if (!from.reportsDoneWork() && reply.bytes() > 2 * from.reservedBytes()) {
                throw new RefusedException(budget.refusalOfAnswer(reservedBytes + reply.bytes()));
            }
            budget.take(reply.bytes() - reservedBytes);
            reservedBytes = 0;
            reservationUsed = true;
        }
    }

    private void run() {
        int seen = signals.get();
        long begunMillis = resources.statistics().uptimeMillis();
        boolean more = step(begunMillis);
        isLengthy = resources.statistics().uptimeMillis() - begunMillis >= LENGTHY_MILLIS;
        if (more || signals.addAndGet(-seen) != 0) {
            askForATurn();
        }
    }

    /// Sends the messages for which there is room.
    ///
    /// @return whether there is room for more, but others have a turn first
    private boolean step(long begunMillis) {
        ReplySource from = source;
        if (from == null) {
            outbox.signalWhenEmpty();
            return false;
        }
        budget.give(heldBytes);
        heldBytes = 0;
        if (ended) {
            close(from);
            owner.sourceSent();
            return false;
        }
        Failure silent = cut;
        if (silent != null) {
            close(from);
            owner.sourceFailed(from.reportsDoneWork() ? silent.perhapsApplied() : silent);
            return false;
        }
        try {
            boolean more = send(from, begunMillis);
            if (from.equals(source)) {
                rest(from);
            }
            return more;
        } catch (RuntimeException e) {
            close(from);
            owner.sourceFailed(Failures.ofRead(e));
            return false;
        }
    }

    private boolean send(ReplySource from, long begunMillis) {
        int bytes = 0;
        while (!ended && mayMakeAnother(from)) {
            from.noteRoom(budget.room());
            Optional<Reply> next = owner.next(from);
            if (next.isEmpty() && from.isWaiting()) {
                grace.renew();
                if (from.keptBytes() == 0) {
                    unreserve();
                }
                outbox.signalWhenEmpty();
                return false;
            }
            if (next.isEmpty()) {
                close(from);
                owner.sourceSent();
                return false;
            }
            count(next.get(), from);
            sendCounted(next.get());
            bytes += next.get().bytes();
            grace.lengthenFor(next.get().bytes());
            if (bytes >= TURN_BYTES || resources.statistics().uptimeMillis() - begunMillis >= TURN_MILLIS) {
                return true;
            }
        }
        return ended;
    }

    /// Returns whether there is room for another message. If a source that waited finds no room, it
    /// tries again soon, and does not end just because others have taken all the room.
    private boolean mayMakeAnother(ReplySource from) {
        blocked = !outbox.isReady();
        if (blocked) {
            return false;
        }
        boolean reserved = reserve(from);
        if (reserved && budget.room() >= from.reservedBytes()) {
            return true;
        }
        if (!reserved && !reservationUsed) {
            retryLater();
            return false;
        }
        blocked = !outbox.signalWhenEmpty();
        if (!blocked && !reserved) {
            reservedBytes = from.reservedBytes();
            budget.take(reservedBytes);
        }
        return !blocked;
    }

    /// Signals the pump after a while, because nothing tells when others give room back.
    private void retryLater() {
        if (willRetry.getAndSet(true)) {
            return;
        }
        try {
            var _ = resources.timer().schedule(this::retry, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            // The server has stopped.
        }
    }

    private void retry() {
        willRetry.set(false);
        signal();
    }

    /// Counts or releases the data that a source holds while it is not asked for messages, because
    /// thousands of sources may be in this state.
    private void rest(ReplySource from) {
        int bytes = from.heldBytes();
        if (bytes > 0 && budget.tryTake(bytes)) {
            heldBytes = bytes;
        } else {
            from.release();
        }
        long kept = from.keptBytes();
        budget.take(kept);
        heldBytes += kept;
    }

    private void close(ReplySource from) {
        source = null;
        blocked = false;
        unreserve();
        owner.closeSource(from);
    }
}
