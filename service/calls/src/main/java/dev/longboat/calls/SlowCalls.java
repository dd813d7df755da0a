package dev.longboat.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import io.grpc.ServerCall;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Remembers the newest calls that took 10 ms or longer, and where their time went. Safe for
/// concurrent use.
///
/// The time of a request begins when the request has arrived completely. When it ends depends on
/// the kind of call:
///
/// - a call with one answer: when the answer has left the transport;
/// - a request of a session: when the transport has taken its answer;
/// - a stream of answers: when the first answer is there, because then the caller sets the pace;
/// - a [CountedCall]: when its answer has been made;
/// - a batch of requests that were gathered from a stream: when the transport has taken all their
///   answers. The batch is one call with the name `batch`.
///
/// Some requests are not measured: uploads, whose caller sets the pace; those about logins, users,
/// roles and tokens, some of which take long on purpose; and those of the text interface.
public final class SlowCalls {
    private static final int CALLS_MAX = 500;
    private static final int KEY_BYTES_MAX = 200;
    private static final long NANOS_MIN = 10_000_000;
    private static final byte[] NOWHERE = {};

    /// How a character is shown that was cut in two.
    private static final String HALF_A_CHARACTER = "\ufffd";

    private static final Pattern BETWEEN_WORDS = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    private final Clock clock;
    private final Pulse pulse;

    /// The newest calls, newest first.
    @GuardedBy("this")
    private final Deque<Call> calls = new ArrayDeque<>();

    /// @param pulse counts every request that is measured here
    public SlowCalls(Clock clock, Pulse pulse) {
        this.clock = clock;
        this.pulse = pulse;
    }

    /// A call that took long. Immutable.
    ///
    /// @param operation its name, such as `set` or `find revision`
    /// @param key the key, or the first one of several, as text of at most 200 bytes; empty if the
    ///     call has none
    /// @param user the name of the caller; empty if nobody is known
    /// @param startedMillis when the request had arrived, in milliseconds since the epoch
    /// @param stages how many milliseconds each stage took, in this order: `queue`, waiting for a
    ///     thread that may read from the disk; `commit`, from handing a transaction to the store
    ///     until it was durable and applied; `read`, reading; `send`, from the answer to the end
    public record Call(
            String operation,
            String key,
            String user,
            long startedMillis,
            double totalMillis,
            Map<String, Double> stages) {}

    /// Returns the calls that took at least this long, newest first.
    ///
    /// @param limit the most calls to return
    public synchronized List<Call> longerThan(double millis, int limit) {
        return calls.stream()
                .filter(call -> call.totalMillis() >= millis)
                .limit(limit)
                .toList();
    }

    private synchronized void add(Call call) {
        calls.addFirst(call);
        if (calls.size() > CALLS_MAX) {
            calls.removeLast();
        }
    }

    /// Returns the course of a request that is about to begin.
    public Course course() {
        return new Course();
    }

    /// A request whose course is measured.
    public interface Measured {
        /// The course of the request.
        Course course();
    }

    /// Notes that a thread which may wait for the disk has taken up a request.
    static void taken(Responder responder) {
        if (responder instanceof Measured request) {
            request.course().taken();
        }
    }

    /// Notes which transaction a request hands to the store.
    static void handed(Responder responder, Transaction transaction) {
        if (responder instanceof Measured request && !transaction.then().isEmpty()) {
            request.course().writes(firstPlace(transaction.then().getFirst()));
        }
    }

    /// Notes that the store has committed the transaction of a request, or refused it.
    static void committed(Responder responder) {
        if (responder instanceof Measured request) {
            request.course().committed();
        }
    }

    /// Returns the first place that an operation touches, in the form in which a store holds keys.
    private static byte[] firstPlace(Operation operation) {
        return switch (operation) {
            case Operation.Write write -> write.key().stored();
            case Operation.Delete delete -> delete.keys().storedFrom();
            case Operation.Purge purge -> purge.keys().storedFrom();
            case Operation.Erase erase -> erase.key().stored();
            case Operation.Trim trim -> trim.keys().storedFrom();
            case Operation.TrimBefore trim -> trim.keys().storedFrom();
            case Operation.Increment increment -> increment.key().stored();
            case Operation.Get get -> get.key().stored();
            case Operation.Range range -> range.keys().storedFrom();
            case Operation.Count count -> count.keys().storedFrom();
            case Operation.Grant _, Operation.Revoke _, Operation.Nested _ -> NOWHERE;
        };
    }

    /// How a request ended.
    public enum Outcome {
        /// It was answered and has changed nothing.
        READ,

        /// It was answered and its work is done.
        WRITTEN,

        /// It failed or was refused.
        FAILED
    }

    /// Where the time of one request has gone so far. The clock is looked at only when another
    /// thread takes over, so for a read from memory only at its beginning and at its end. All its
    /// time then counts as `send`.
    ///
    /// A course is also the atomic number in which a request keeps its own state, so that measuring
    /// takes no object of its own. The number is safe for concurrent use. Everything else belongs
    /// to the thread that has the request.
    @SuppressWarnings("serial") // is never serialized
    public final class Course extends AtomicInteger {
        /// The number of requests that are measured together; 0 while nothing is measured.
        private int count;

        private long begunNanos;

        /// The end of the last stage.
        private long lastNanos;

        private long queueNanos;
        private long commitNanos;
        private long readNanos;
        private long sendNanos;

        /// The thread that ended the last stage.
        private @Nullable Thread thread;

        /// Whether this thread may have waited for the disk since then.
        private boolean mayHaveRead;

        private Outcome outcome = Outcome.FAILED;

        /// The key that the request names, or the prefix of its keys.
        private ByteString asked = ByteString.EMPTY;

        /// The first place that the request writes.
        private byte[] written = NOWHERE;

        private Course() {}

        /// Begins to measure.
        ///
        /// @param requests how many requests are measured together
        public void begin(int requests) {
            count = requests;
            thread = Thread.currentThread();
            begunNanos = clock.monotonicNanos();
            lastNanos = begunNanos;
        }

        /// Notes which key is asked for. Only its beginning is kept.
        public void about(ByteString key) {
            asked = key.size() <= KEY_BYTES_MAX
                    ? key
                    : ByteString.copyFrom(key.substring(0, KEY_BYTES_MAX).asReadOnlyByteBuffer());
        }

        private void writes(byte[] place) {
            written = place.length <= KEY_BYTES_MAX + 1 ? place : Arrays.copyOf(place, KEY_BYTES_MAX + 1);
        }

        /// Returns the time since the last stage, and begins the next one.
        private long pass() {
            long now = clock.monotonicNanos();
            long passed = now - lastNanos;
            lastNanos = now;
            return passed;
        }

        public void taken() {
            if (count > 0) {
                queueNanos += pass();
                thread = Thread.currentThread();
                mayHaveRead = true;
            }
        }

        private void committed() {
            if (count > 0) {
                commitNanos += pass();
                thread = Thread.currentThread();
                mayHaveRead = false;
            }
        }

        /// Notes that the request has its answer or has failed. Does nothing once it is answered.
        public void told(Outcome how) {
            if (count == 0 || outcome != Outcome.FAILED) {
                return;
            }
            outcome = how;
            if (!mayHaveRead && Thread.currentThread().equals(thread)) {
                return;
            }
            // A transaction can end without a note, or be committed by a thread that waits for it.
            if (commitNanos == 0 && (how == Outcome.WRITTEN || !mayHaveRead)) {
                commitNanos = pass();
            } else {
                readNanos += pass();
            }
        }

        /// Ends the course and counts the request.
        ///
        /// @return whether it took so long that it belongs on the list
        public boolean end() {
            if (count == 0) {
                return false;
            }
            sendNanos = pass();
            long tookNanos = lastNanos - begunNanos;
            switch (outcome) {
                case READ -> pulse.read(count, lastNanos, tookNanos);
                case WRITTEN -> pulse.written(count, lastNanos, tookNanos);
                case FAILED -> {}
            }
            count = 0;
            return tookNanos >= NANOS_MIN;
        }

        /// Puts the request on the list, after its end.
        public void list(ServerCall<?, ?> call, String user) {
            String name = call.getMethodDescriptor().getBareMethodName();
            list(BETWEEN_WORDS.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT), user);
        }

        /// Puts the request on the list, after its end.
        public void list(String operation, String user) {
            Map<String, Double> stages = new LinkedHashMap<>();
            stages.put("queue", millis(queueNanos));
            stages.put("commit", millis(commitNanos));
            stages.put("read", millis(readNanos));
            stages.put("send", millis(sendNanos));
            double totalMillis = millis(lastNanos - begunNanos);
            add(new Call(
                    operation,
                    key(),
                    user,
                    clock.wallMillis() - (long) totalMillis,
                    totalMillis,
                    Collections.unmodifiableMap(stages)));
        }

        private String key() {
            boolean isWrite = written.length > 0;
            String text = isWrite ? new String(written, 1, written.length - 1, UTF_8) : asked.toStringUtf8();
            boolean isCut = (isWrite ? written.length - 1 : asked.size()) == KEY_BYTES_MAX;
            return isCut && text.endsWith(HALF_A_CHARACTER) ? text.substring(0, text.length() - 1) : text;
        }
    }

    private static double millis(long nanos) {
        return nanos / 1e6;
    }
}
