package dev.longboat.grpc.method;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.access.Authorization;
import dev.longboat.access.GuardedStore;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A method with a stream of requests and a stream of answers. Requests are read only as fast as
/// its [DuplexSource] takes them, and answers are made only as fast as the caller takes them (G3).
/// It admits every caller: the source decides what to tell one without rights. Safe for concurrent
/// use.
///
/// @param <Q> the request
/// @param opener makes the source of a call from its headers, on the event loop. The source is
///     signalled when the server stops, and must end then
public record DuplexMethod<Q>(CallResources resources, BiFunction<Requests<Q>, Metadata, DuplexSource> opener)
        implements ServerCallHandler<Received<Q>, Reply> {
    /// The bytes of waiting requests from which no further one is read.
    private static final int WAITING_BYTES_MAX = 64 << 10;

    /// The heap that a waiting request takes, besides its bytes.
    private static final int REQUEST_BYTES = 256;

    @Override
    public ServerCall.Listener<Received<Q>> startCall(ServerCall<Received<Q>, Reply> call, Metadata headers) {
        try {
            DuplexCall listener = new DuplexCall(call, Admission.shown(resources.access(), call, headers));
            CallMeter.begun(call, listener);
            listener.start(opener.apply(listener, headers));
            return listener;
        } catch (RuntimeException e) {
            return Admission.refuse(resources, call, e);
        }
    }

    /// One call. Safe for concurrent use.
    private final class DuplexCall extends PumpedCall<Q> implements Requests<Q> {
        private final @Nullable Authorization shown;
        private final Runnable whenDraining = this::signal;
        private volatile @Nullable DuplexSource source;

        /// Whether everything has been sent.
        private volatile boolean closed;

        @GuardedBy("this")
        private final Queue<Received.Message<Q>> waiting = new ArrayDeque<>();

        @GuardedBy("this")
        private long waitingBytes;

        @GuardedBy("this")
        private boolean halfClosed;

        @GuardedBy("this")
        private boolean ended;

        DuplexCall(ServerCall<Received<Q>, Reply> call, @Nullable Authorization shown) {
            super(call, resources);
            this.shown = shown;
        }

        void start(DuplexSource opened) {
            source = opened;
            resources.draining().add(whenDraining);
            call.request(1);
            pump.start(opened).ifPresent(this::sourceFailed);
        }

        @Override
        public void onMessage(Received<Q> received) {
            switch (received) {
                case Received.Message<Q> message -> add(message);
                case Received.Unreadable<Q>(Failure failure) -> pump.cutOff(failure);
            }
        }

        private void add(Received.Message<Q> message) {
            if (!budget.tryTake(bytes(message))) {
                pump.cutOff(budget.refusalOfRequest(bytes(message)));
                return;
            }
            boolean hasRoom;
            synchronized (this) {
                waiting.add(message);
                waitingBytes += bytes(message);
                hasRoom = waitingBytes < WAITING_BYTES_MAX;
            }
            if (hasRoom) {
                CallMeter.askForMore(call, 1);
            }
            signal();
        }

        private static long bytes(Received.Message<?> message) {
            return (long) message.bytes() + REQUEST_BYTES;
        }

        @Override
        public synchronized Optional<Q> peek() {
            return Optional.ofNullable(waiting.peek()).map(Received.Message::message);
        }

        @Override
        public void remove() {
            boolean hasRoomAgain;
            synchronized (this) {
                if (ended) {
                    return;
                }
                long bytes = bytes(waiting.remove());
                hasRoomAgain = waitingBytes >= WAITING_BYTES_MAX && waitingBytes - bytes < WAITING_BYTES_MAX;
                waitingBytes -= bytes;
                budget.give(bytes);
            }
            if (hasRoomAgain) {
                CallMeter.askForMore(call, 1);
            }
        }

        @Override
        public synchronized int size() {
            return waiting.size();
        }

        @Override
        public synchronized boolean isExhausted() {
            return halfClosed && waiting.isEmpty();
        }

        @Override
        public GuardedStore store() {
            return Admission.store(resources.access(), call, shown);
        }

        @Override
        public ConnectionBudget budget() {
            return budget;
        }

        @Override
        public void signal() {
            pump.signal();
        }

        @Override
        public void onHalfClose() {
            synchronized (this) {
                halfClosed = true;
            }
            signal();
        }

        @Override
        public void onComplete() {
            synchronized (this) {
                ended = true;
                waiting.clear();
                budget.give(waitingBytes);
                waitingBytes = 0;
            }
            resources.draining().remove(whenDraining);
            pump.end();
        }

        @Override
        public long position() {
            return closed ? LEAVING : pump.position();
        }

        @Override
        public Optional<Failure> reasonToEnd() {
            return Optional.ofNullable(source).flatMap(DuplexSource::reasonToEnd);
        }

        @Override
        public void cutOff(Failure why) {
            pump.cutOff(why);
        }

        private synchronized boolean isEnded() {
            return ended;
        }

        @Override
        void sourceSent() {
            closed = true;
            if (!isEnded()) {
                call.close(Status.OK, new Metadata());
            }
        }

        @Override
        void sourceFailed(Failure why) {
            closed = true;
            refuse(why, FailureReply.NONE);
        }
    }
}
