package dev.longboat.grpc.method;

import dev.longboat.access.Authorization;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.StreamControl;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Counts what a call holds besides the messages that its handler has: the call itself while it is
/// open, and the bytes of a message that is still arriving. These are counted in the budget of the
/// connection as they arrive, whatever length was announced.
///
/// Confined to the call's event loop, except that `StallTimeout` asks for the position on its own
/// thread, and may see a slightly older one.
public final class CallMeter extends ServerStreamTracer implements ActiveCall {
    /// The bytes of a message that may arrive before any are counted. Most messages are complete by
    /// then.
    private static final int BYTES_UNCOUNTED = 4 << 10;

    /// A request that fits into one frame never waits for memory.
    private static final int FRAME_BYTES = 16 << 10;

    /// The bytes that must leave before a caller counts as reading. Otherwise a caller that takes a
    /// byte now and then could keep the memory of an answer for ever.
    private static final int BYTES_A_STEP = 64 << 10;

    /// The same for an answer whose memory others wait for.
    private static final int BYTES_A_STRIDE = 64 << 20;

    /// The bytes that gRPC and a handler keep for an open call, besides those of its messages.
    private static final int CALL_BYTES = 2 << 10;

    /// The steps in which the open calls of a connection are counted. So most calls change only a
    /// field of their connection, and no atomic.
    private static final int CALLS_STEP_BYTES = 16 << 10;

    /// A connection is crowded when its open calls take this many bytes.
    private static final int CROWDED_BYTES = 64 * CALL_BYTES;

    /// The longest header in which a token is looked for. An open call keeps what it has shown, so
    /// this must be short.
    private static final int AUTHORIZATION_CHARS_MAX = 256;

    /// A header that gRPC would keep for as long as the call is open. Answers are never compressed.
    private static final Metadata.Key<String> COMPRESSIONS =
            Metadata.Key.of("grpc-accept-encoding", Metadata.ASCII_STRING_MARSHALLER);

    private static final Attributes.Key<Connection> CONNECTION = Attributes.Key.create("dev.longboat.connection");

    /// The call, from when one of our handlers has taken it until it ends. The connection's budget
    /// lists its meter for longer, and must not keep its messages in memory.
    private volatile @Nullable ActiveCall call;

    /// The bytes that have arrived of the current message.
    private long arriving;

    /// The part of `arriving` that is counted in the connection's budget.
    private long counted;

    /// The part of `arriving` that came when there was no room. The message is refused when it is
    /// complete.
    private long refused;

    private @Nullable Connection connection;
    private int stream;

    /// The longest request that the method of the call reads.
    private int requestBytesMax = Limits.INBOUND_BYTES_MAX;

    /// The bytes that the call takes while it is open, besides those of its messages.
    private int callBytes;

    /// The number of bytes that had left when the transport was last asked.
    private volatile long bytesLeft;

    private boolean over;

    /// Whether its request waits for memory.
    private volatile boolean isWaiting;

    /// The state that the calls of one connection share. Confined to its event loop.
    private static final class Connection {
        private final ConnectionBudget connectionBudget;
        private final StreamControl streams;
        private final WaitingRequests waiting;

        /// The meter of the call that is just beginning. gRPC creates the meter immediately before
        /// it calls the handler.
        private @Nullable CallMeter beginning;

        /// The newest one that a call of the connection has shown.
        private @Nullable Authorization authorization;

        /// The bytes of all open calls, besides those of their messages. The connection's budget
        /// has only the whole steps.
        private long callBytes;

        /// Read on any thread.
        private volatile boolean isCrowded;

        Connection(ConnectionBudget connectionBudget, StreamControl streams) {
            this.connectionBudget = connectionBudget;
            this.streams = streams;
            this.waiting = new WaitingRequests(connectionBudget, streams);
        }

        /// Counts a call that begins, or one that ends if the number is negative.
        ///
        /// @return false if there is no room for it; it is not counted then
        private boolean tryCount(int bytes) {
            long after = callBytes + bytes;
            long steps = after / CALLS_STEP_BYTES - callBytes / CALLS_STEP_BYTES;
            if (steps != 0 && !connectionBudget.tryTake(steps * CALLS_STEP_BYTES)) {
                return false;
            }
            callBytes = after;
            if (steps != 0) {
                isCrowded = after >= CROWDED_BYTES;
            }
            return true;
        }
    }

    /// Makes a server count every connection in a budget. All our APIs need this.
    static void meter(ServerBuilder<?> server, ByteBudget budget, Function<Attributes, StreamControl> streams) {
        server.addTransportFilter(new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes transport) {
                return connected(transport, budget.open(), streams.apply(transport));
            }

            @Override
            public void transportTerminated(Attributes transport) {
                Connection connection = transport == null ? null : transport.get(CONNECTION);
                if (connection != null) {
                    connection.connectionBudget.close();
                }
            }
        });
        server.addStreamTracerFactory(new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                headers.discardAll(COMPRESSIONS);
                return new CallMeter();
            }
        });
    }

    /// Returns the attributes of a connection with its budget added, so that its calls find it.
    public static Attributes connected(Attributes transport, ConnectionBudget connectionBudget, StreamControl streams) {
        connectionBudget.whenRefused(streams::slowDown);
        return transport.toBuilder()
                .set(CONNECTION, new Connection(connectionBudget, streams))
                .build();
    }

    /// Returns the budget in which a call is counted.
    public static ConnectionBudget connectionBudget(ServerCall<?, ?> call) {
        return connection(call).connectionBudget;
    }

    /// Returns the budget of the connection that has these attributes.
    public static ConnectionBudget connectionBudget(Attributes transport) {
        return connection(transport).connectionBudget;
    }

    /// Returns what controls the streams of the connection of a call.
    public static StreamControl streams(ServerCall<?, ?> call) {
        return connection(call).streams;
    }

    /// Whether the connection of a call has many open calls. Called on any thread.
    static boolean isCrowded(ServerCall<?, ?> call) {
        return connection(call).isCrowded;
    }

    /// Asks for a further request of a call, in the turn of its connection. Megabytes of requests
    /// may have arrived, and gRPC would deliver them all without a look at other connections.
    public static void askForMore(ServerCall<?, ?> call, int requests) {
        connection(call).streams.inTurn(() -> call.request(requests));
    }

    /// Returns what a header says that the beginning call has shown. Most calls of a connection
    /// show the same one, so the connection keeps the newest.
    static Authorization authorization(ServerCall<?, ?> call, String header) {
        Connection connection = connection(call);
        Authorization last = connection.authorization;
        if (last == null || !last.isOf(header)) {
            last = Authorization.of(header.length() <= AUTHORIZATION_CHARS_MAX ? header : "");
            connection.authorization = last;
        }
        return last;
    }

    private static Connection connection(ServerCall<?, ?> call) {
        return connection(call.getAttributes());
    }

    private static Connection connection(Attributes transport) {
        Connection connection = transport.get(CONNECTION);
        if (connection == null) {
            throw new IllegalStateException("the server was not prepared by GrpcSetup.prepare");
        }
        return connection;
    }

    /// Records what the handler has begun for a call. From now on, this is what is cut off, and the
    /// call is counted until it ends, whether or not it ever has a message.
    ///
    /// @throws RefusedException when the connection has no room for another call
    public static void begun(ServerCall<?, ?> call, ActiveCall begun) {
        Connection connection = connection(call);
        CallMeter meter = connection.beginning;
        if (meter != null) {
            connection.beginning = null;
            String host = call.getAuthority(); // gRPC keeps it, and a caller can make it long.
            int bytes = CALL_BYTES + (host == null ? 0 : host.length());
            if (!connection.tryCount(bytes)) {
                throw new RefusedException(connection.connectionBudget.refusal());
            }
            meter.callBytes = bytes;
            meter.call = begun;
            if (call.getMethodDescriptor().getRequestMarshaller() instanceof ReceivedMarshaller<?> requests) {
                meter.requestBytesMax = requests.bytesMax();
            }
            connection.streams.admit(meter.stream);
        }
    }

    /// Like [#begun], for a call whose request waits for memory instead of being refused.
    ///
    /// @param read asks for the request, and is told how many bytes of it have memory
    static void begunWaiting(
            ServerCall<?, ?> call, ActiveCall begun, ScheduledExecutorService timer, IntConsumer read) {
        Connection connection = connection(call);
        CallMeter meter = connection.beginning;
        begun(call, begun);
        if (meter == null) {
            read.accept(0);
        } else {
            connection.streams.onRequestLength(meter.stream, bytes -> meter.reserve(connection, bytes, timer, read));
        }
    }

    private void reserve(Connection from, int bytes, ScheduledExecutorService timer, IntConsumer read) {
        if (over || bytes <= FRAME_BYTES || bytes > from.connectionBudget.roomMax() / 2) {
            read.accept(0);
            return;
        }
        isWaiting = true;
        from.waiting.add(
                this,
                bytes,
                () -> {
                    isWaiting = false;
                    counted = bytes;
                    from.streams.widenWindow(stream, bytes);
                    read.accept(bytes);
                },
                timer);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> started) {
        begin(started.getAttributes());
    }

    /// Notes that the call begins on the connection with these attributes.
    public void begin(Attributes transport) {
        Connection from = transport.get(CONNECTION);
        if (from != null) {
            connection = from;
            stream = from.streams.beginning();
            from.beginning = this;
            from.connectionBudget.begin(this);
        }
    }

    @Override
    public void inboundWireSize(long bytes) {
        arriving += bytes;
        ConnectionBudget from = connection == null ? null : connection.connectionBudget;
        if (from == null || arriving <= Math.max(BYTES_UNCOUNTED, counted) || over) {
            return;
        }
        long more = arriving - counted - refused;
        ActiveCall handled = call;
        if (handled == null) {
            from.take(more);
            counted += more;
        } else if (refused == 0 && from.tryTake(more)) {
            counted += more;
        } else if (handled.refusesAlone() && from.tryTakeRefused(more)) {
            refused += more;
        } else {
            from.take(more);
            counted += more;
            cutOff(refusal(from)); // If an earlier refusal cannot leave, the message would grow on.
        }
    }

    /// Returns the refusal of the message that is arriving. A final one names the lower limit.
    private Failure refusal(ConnectionBudget from) {
        if (arriving > requestBytesMax && requestBytesMax <= from.fittingBytesMax()) {
            from.refused();
            return ReceivedMarshaller.tooLong(arriving, requestBytesMax);
        }
        return from.refusalOfRequest(arriving);
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long bytes) {
        settle();
    }

    private void settle() {
        arriving = 0;
        ConnectionBudget from = connection == null ? null : connection.connectionBudget;
        if (from != null && counted > 0) {
            from.give(counted);
            counted = 0;
        }
        if (from != null && refused > 0) {
            from.giveRefused(refused);
            refused = 0;
        }
    }

    @Override
    public void streamClosed(Status status) {
        over = true;
        call = null;
        settle();
        Connection from = connection;
        if (from != null) {
            var _ = from.tryCount(-callBytes);
            if (isWaiting) {
                from.waiting.remove(this);
            }
        }
    }

    @Override
    public long position() {
        ActiveCall handled = call;
        if (over) {
            return OVER;
        }
        long came = arriving;
        if (came > 0 || handled == null || isWaiting) {
            return came > 0 ? came : AT_REST;
        }
        long position = handled.position();
        return position == LEAVING || position == UNREAD ? positionOfReader(handled) : position;
    }

    /// Returns how many whole steps had left when the transport was last asked, and asks it again
    /// for the next time.
    private long positionOfReader(ActiveCall answer) {
        Connection from = connection;
        if (from != null) {
            from.streams.tellBytesLeft(stream, bytes -> bytesLeft = bytes);
        }
        return bytesLeft / (answer.holdsUpOthers() ? BYTES_A_STRIDE : BYTES_A_STEP);
    }

    private boolean isLeaving() {
        ActiveCall handled = call;
        return handled != null && handled.position() == LEAVING;
    }

    /// Returns the same number for every answer that is leaving, however long it is: bytes are on
    /// the line for a while before the caller can make room for more.
    @Override
    public long bytesLeaving() {
        return isLeaving() ? Limits.STREAM_QUEUED_BYTES : 0;
    }

    @Override
    public Optional<Failure> reasonToEnd() {
        ActiveCall handled = call;
        return handled == null || over || isLeaving() ? Optional.empty() : handled.reasonToEnd();
    }

    @Override
    public boolean isInTheWay() {
        ActiveCall handled = call;
        return handled != null && handled.isInTheWay();
    }

    @Override
    public void giveWay(Failure why) {
        ActiveCall handled = call;
        if (handled != null) {
            handled.giveWay(why);
        }
    }

    @Override
    public void cutOff(Failure why) {
        ActiveCall handled = call;
        Connection from = connection;
        if (from != null && isLeaving()) {
            from.streams.drop(stream);
        } else if (handled != null) {
            handled.cutOff(why);
        }
    }
}
