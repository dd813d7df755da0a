package dev.longboat.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.netty.util.internal.ThreadExecutorMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One multiplexed session, which carries the [MultiplexedCall]s of any number of threads. Nothing
/// is sent before the server has *granted* it by a header. Once *retired*, it takes no more calls,
/// and ends after its last response. Safe for concurrent use.
///
/// No caller waits for another. The requests that have gathered when the event loop wakes leave as
/// one message, a *bundle*, if the server has granted those too. One alarm serves all deadlines.
/// Neither gRPC nor a call is entered while the monitor is held.
final class SharedSession extends ClientCall.Listener<SessionResponse> {
    static final Metadata.Key<String> HEADER = Metadata.Key.of("longboat-session", Metadata.ASCII_STRING_MARSHALLER);
    static final String MULTIPLEXED = "multiplexed";
    static final Metadata.Key<String> BUNDLES = Metadata.Key.of("longboat-bundles", Metadata.ASCII_STRING_MARSHALLER);
    static final String YES = "yes";

    /// The most requests of a bundle, and the bytes from which it takes no further one.
    private static final int BUNDLE_REQUESTS_MAX = 64;

    private static final int BUNDLE_BYTES_ENOUGH = 16 << 10;

    /// Further calls are unary. It is below the number at which the server stops reading.
    static final int IN_FLIGHT_MAX = 512;

    /// Calls are unary while this much waits in the transport, where no cancel can overtake it.
    private static final int QUEUED_BYTES_MAX = 256 << 10;

    /// A session that has sent this much is *spent*, and retires. To a proxy all its requests are
    /// one body, which nginx by default cuts at 1 MiB.
    private static final int SENT_BYTES_MAX = 1_000_000;

    /// The most that a request adds to its message: its frame, and a cancel.
    private static final int OVERHEAD_BYTES = 24;

    /// This many calls for a value are unary after a long one, because those seldom come alone.
    private static final int UNARY_GETS = 16;

    private final ClientCall<SessionRequest, SessionResponse> stream;
    private final SynchronizationContext writer;
    private final Duration lifetime;
    private final Deadline retirement;
    private final Runnable whenRefused;

    /// The calls that the server has not answered.
    @GuardedBy("this")
    private final Map<Long, MultiplexedCall<?, ?>> calls = new LinkedHashMap<>();

    /// The ids of unanswered requests that nobody waits for any more.
    @GuardedBy("this")
    private final Set<Long> givenUp = new HashSet<>();

    /// The requests that wait for the grant.
    @GuardedBy("this")
    private final Map<Long, SessionRequest> unsent = new LinkedHashMap<>();

    /// The requests that the writer has been asked to send.
    @GuardedBy("this")
    private List<Outgoing> gathered = new ArrayList<>();

    /// The event loop of the connection; null unless the server takes bundles.
    private volatile @Nullable Executor loop;

    @GuardedBy("this")
    private long lastId;

    @GuardedBy("this")
    private int sentBytes;

    @GuardedBy("this")
    private int unaryGets;

    @GuardedBy("this")
    private @Nullable Deadline alarm;

    @GuardedBy("this")
    private boolean ended;

    /// This field and `retired` are written under the monitor.
    private volatile boolean granted;

    private volatile boolean retired;

    private record Outgoing(MultiplexedCall<?, ?> call, SessionRequest request) {}

    /// @param whenRefused runs if the server is reached, but does not grant the session, or a
    ///     proxy resets it
    SharedSession(Channel channel, Duration lifetime, Runnable whenRefused) {
        this.lifetime = lifetime;
        this.retirement = Deadline.after(lifetime.toNanos(), TimeUnit.NANOSECONDS);
        this.whenRefused = whenRefused;
        Context caller = Context.ROOT.attach(); // It must not end with the call that opens it.
        try {
            this.stream = channel.newCall(
                    LongboatGrpc.getSessionMethod(), CallOptions.DEFAULT.withOnReadyThreshold(QUEUED_BYTES_MAX));
        } finally {
            Context.ROOT.detach(caller);
        }
        this.writer = new SynchronizationContext((thread, thrown) -> stream.cancel("a request cannot be sent", thrown));
        writer.executeLater(this::start);
    }

    private void start() {
        Metadata headers = new Metadata();
        headers.put(HEADER, MULTIPLEXED);
        headers.put(BUNDLES, YES);
        stream.start(this, headers);
        stream.request(Integer.MAX_VALUE);
    }

    void open() {
        synchronized (this) {
            wakeBy(retirement);
        }
        writer.drain();
    }

    boolean isGranted() {
        return granted;
    }

    synchronized boolean isSpent() {
        return sentBytes >= SENT_BYTES_MAX;
    }

    boolean isRetired() {
        return retired;
    }

    /// Sends the request of a call.
    ///
    /// @return its id, or 0 if the session does not take it
    long offer(MultiplexedCall<?, ?> call, SessionRequest.Builder request) {
        if (granted && !stream.isReady()) {
            return 0;
        }
        long id;
        boolean isFirst;
        synchronized (this) {
            if (retired || calls.size() + givenUp.size() >= IN_FLIGHT_MAX) {
                return 0;
            }
            if (unaryGets > 0 && SessionWire.returnsValue(request)) {
                unaryGets--;
                return 0;
            }
            id = ++lastId;
            calls.put(id, call);
            wakeBy(call.deadline());
            SessionRequest message = request.setId(id).build();
            sentBytes += message.getSerializedSize() + OVERHEAD_BYTES;
            retired = isSpent();

            isFirst = gathered.isEmpty();
            if (granted) {
                queue(call, message);
            } else {
                unsent.put(id, message);
            }
        }
        if (isFirst) {
            drainSoon();
        }
        return id;
    }

    @GuardedBy("this")
    private void queue(MultiplexedCall<?, ?> call, SessionRequest request) {
        if (gathered.isEmpty()) {
            writer.executeLater(this::sendGathered);
        }
        gathered.add(new Outgoing(call, request));
    }

    private void drainSoon() {
        try {
            Objects.<Executor>requireNonNullElse(loop, Runnable::run).execute(writer::drain);
        } catch (RejectedExecutionException e) { // The client is closed.
            writer.drain();
        }
    }

    private void sendGathered() {
        List<Outgoing> due;
        synchronized (this) {
            due = gathered;
            gathered = new ArrayList<>();
        }
        SessionRequest.Builder bundle = null;
        int bytes = 0;
        for (Outgoing next : due) {
            if (!next.call().markSent()) {
                var unused = remove(next.request().getId());
                continue;
            }
            bundle = bundle == null ? next.request().toBuilder() : bundle.addMore(next.request());
            bytes += next.request().getSerializedSize();
            if (loop == null || bundle.getMoreCount() + 1 == BUNDLE_REQUESTS_MAX || bytes >= BUNDLE_BYTES_ENOUGH) {
                stream.sendMessage(bundle.build());
                bundle = null;
                bytes = 0;
            }
        }
        if (bundle != null) {
            stream.sendMessage(bundle.build());
        }
    }

    /// Tells the server that nobody waits for a request any more.
    void cancel(long id) {
        synchronized (this) {
            if (granted && calls.remove(id) != null) {
                givenUp.add(id);
                writer.executeLater(() -> stream.sendMessage(
                        SessionRequest.newBuilder().setId(id).setCancel(true).build()));
            }
        }
        if (retired) {
            retire();
        }

        writer.drain();
    }

    private @Nullable MultiplexedCall<?, ?> remove(long id) {
        MultiplexedCall<?, ?> call;
        synchronized (this) {
            call = calls.remove(id);
            givenUp.remove(id);
        }
        if (retired) {
            retire();
        }
        return call;
    }

    /// Takes no more calls, and ends the stream unless responses are awaited. Resetting the stream
    /// drops the requests that were given up and have not left.
    void retire() {
        synchronized (this) {
            retired = true;
            if (ended || (granted && !calls.isEmpty())) {
                return;
            }
            ended = true;
            writer.executeLater(
                    granted && givenUp.isEmpty()
                            ? stream::halfClose
                            : () -> stream.cancel("the session was given up", null));
        }
        writer.drain();
    }

    /// Sets the alarm, unless it rings by then anyway. It cannot be taken back and keeps the
    /// session in memory, so it is never set for longer than a lifetime.
    @GuardedBy("this")
    private void wakeBy(@Nullable Deadline due) {
        if (due != null && (alarm == null || due.isBefore(alarm))) {
            Deadline set = due.minimum(Deadline.after(lifetime.toNanos(), TimeUnit.NANOSECONDS));
            alarm = set;
            AlarmDriver.set(Math.max(0, set.timeRemaining(TimeUnit.MILLISECONDS)) + 1, () -> ring(set));
        }
    }

    private void ring(Deadline set) {
        List<MultiplexedCall<?, ?>> late = new ArrayList<>();
        boolean isOld = retirement.isExpired();
        synchronized (this) {
            if (!set.equals(alarm)) {
                return;
            }
            alarm = null;
            wakeBy(isOld ? null : retirement);
            for (MultiplexedCall<?, ?> call : calls.values()) {
                if (call.isLate()) {
                    late.add(call);
                } else {
                    wakeBy(call.deadline());
                }
            }
        }
        if (isOld || !late.isEmpty()) {
            retire();
        }
        late.forEach(MultiplexedCall::expire);
    }

    @Override
    public void onHeaders(Metadata headers) {
        boolean grants = MULTIPLEXED.equals(headers.get(HEADER));
        if (!grants) {
            whenRefused.run();
        }
        if (YES.equals(headers.get(BUNDLES))) {
            loop = Objects.<Executor>requireNonNullElse(ThreadExecutorMap.currentExecutor(), Runnable::run);
        }
        synchronized (this) {
            if (ended) {
                return;
            }
            if (grants) {
                granted = true;
                for (Map.Entry<Long, MultiplexedCall<?, ?>> waiting : calls.entrySet()) {
                    queue(waiting.getValue(), Objects.requireNonNull(unsent.remove(waiting.getKey())));
                }
            } else {
                retired = true;
                ended = true;
                writer.executeLater(stream::halfClose);
            }
        }
        writer.drain();
    }

    @Override
    public void onMessage(SessionResponse response) {
        deliver(response);
        response.getMoreList().forEach(this::deliver);
    }

    private void deliver(SessionResponse response) {
        MultiplexedCall<?, ?> call = remove(response.getId());
        if (call == null) {
            return;
        }
        if (response.getDeclined() || response.getTransact().getSerializedSize() > SessionWire.SHORT_BYTES) {
            synchronized (this) {
                unaryGets = UNARY_GETS;
            }
        }
        if (response.getDeclined()) {
            call.sendUnary();
        } else {
            call.respond(response);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        boolean wasReset = status.getCode() == Status.Code.INTERNAL;
        if (wasReset || (!granted && !retired && status.getCode() != Status.Code.UNAVAILABLE)) {
            whenRefused.run();
        }
        List<MultiplexedCall<?, ?>> unanswered;
        synchronized (this) {
            retired = true;
            ended = true;
            unanswered = List.copyOf(calls.values());
            calls.clear();
            unsent.clear();
        }
        if (!granted || Failures.saysNotApplied(status, trailers)) {
            unanswered.forEach(MultiplexedCall::sendUnary);
        } else {
            // The code of the stream says nothing about its calls. To them it is a lost connection.
            Status lost =
                    Status.UNAVAILABLE.withDescription(status.getDescription()).withCause(status.getCause());
            unanswered.forEach(call -> call.fail(lost, new Metadata()));
        }
    }
}
