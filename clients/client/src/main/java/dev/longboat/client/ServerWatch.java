package dev.longboat.client;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reports every visible change of some keys once, in the order of revisions. All changes of one
/// revision come in the same batch. The server sends ahead of the reader only as much as the
/// flow-control window allows. If the connection breaks, the watch connects again, in a cluster to
/// another node, and continues after the last revision that it received. It gives up after the time
/// that [ClientOptions#idleDeadline] allows, unless it is from [LongboatClient#watchForever].
///
/// Confined to the caller's thread, except [#close()].
final class ServerWatch implements Watch {
    private static final long PROGRESS_MS_MAX = 10_000;
    private static final long PROGRESS_MS_MIN = 100;

    private final CallDriver calls;
    private final WatchQuery query;
    private final long progressMs;

    /// Is told of each outage if the watch waits without end; null if it gives up.
    private final @Nullable Consumer<LongboatException> outages;

    private volatile StreamDriver<WatchResponse> answers;
    private volatile boolean closed;

    /// The events of a revision whose remaining events have not arrived yet.
    private final List<WatchEvent> partial = new ArrayList<>();

    private @Nullable WatchBatch next;
    private long revision;

    /// The highest revision that a server has reported.
    private long heard;

    /// The position of `heard`, and that of `returned`; empty if no server has given one.
    private String position;

    private String returnedPosition = "";
    private boolean begun;
    private int attempt = 1;
    private Deadline patience;

    /// The revision up to which everything had been returned before `next` came.
    private long returned;

    /// How long the reader has waited since the last answer.
    private long silenceMs;

    /// When a broken stream is replaced; null while there is one that works.
    private @Nullable Deadline reopening;

    /// Why the watch has given up; null if it has not.
    private @Nullable LongboatException broken;

    ServerWatch(CallDriver calls, WatchQuery query, @Nullable Consumer<LongboatException> outages) {
        this.outages = outages;
        this.calls = calls;
        this.query = query;
        this.progressMs = Math.clamp(calls.idleMs() / 3, PROGRESS_MS_MIN, PROGRESS_MS_MAX);
        this.revision = query.fromRevision() - 1;
        this.position = query.position();
        this.answers = open();
        this.patience = calls.deadline();
    }

    /// Opens a watch, and waits for the first answer, by which the server accepts it and says which
    /// revision is "now" (K7). Only one that outlasts outages and names its revision does not wait.
    static Watch begin(CallDriver calls, WatchQuery query, @Nullable Consumer<LongboatException> outages) {
        calls.refuseInTransaction("a watch");
        if (calls.isClosed()) {
            throw Failures.local(Code.CANCELLED, "the client is closed");
        }
        ServerWatch watch = new ServerWatch(calls, query, outages);
        try {
            while ((outages == null || query.fromRevision() == 0) && !watch.begun) {
                watch.advance(Long.MAX_VALUE);
            }
        } catch (LongboatException failure) {
            watch.close();
            throw failure;
        }
        return watch;
    }

    private StreamDriver<WatchResponse> open() {
        WatchQuery rest = query.from(Math.max(0, revision + 1));
        return calls.stream(
                LongboatGrpc.getWatchMethod(),
                WireEncoder.watch(position.isEmpty() ? rest : rest.after(position), progressMs));
    }

    /// Waits for the next batch. A batch without events comes whenever nothing has happened for a
    /// while. Its revision says how far the watch has come. A watch from now on begins with such a
    /// batch; the first batch of a watch from a revision may have events.
    ///
    /// If the exception has one of these reasons, the watch cannot continue where it was. Read the
    /// keys again, and start a new watch from the revision of that read.
    ///
    /// - `REVISION_TRIMMED`: the next changes are older than the oldest readable revision.
    /// - `VERSION_FORGOTTEN`: a trim of a key or the retention has removed one of them.
    /// - `REVISION_LOST`: the store lacks changes that were already reported, because it was
    ///   restored from a backup or is another one. A server before 2.0 may say `REVISION_FUTURE`.
    ///
    /// @return false if the watch is closed
    /// @throws LongboatException if the watch failed and could not be resumed; so does every later
    ///     call, until the watch is closed
    /// @throws IllegalStateException on the thread that completes futures, which must not wait
    @Override
    public boolean hasNext() {
        checkUsable();
        while (next == null && !closed) {
            advance(Long.MAX_VALUE);
        }
        return next != null && !closed;
    }

    private void checkUsable() {
        Delivery.refuseToWait();
        if (broken != null && !closed) {
            throw broken;
        }
    }

    @Override
    public WatchBatch next() {
        if (!hasNext() || next == null) {
            throw new NoSuchElementException("the watch is closed");
        }
        WatchBatch given = next;
        next = null;
        return given;
    }

    @Override
    public WatchBatch next(Duration timeout) {
        checkUsable();
        Deadline end = Deadline.after(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        boolean hasTime = true;
        while (!closed && !hasEvents() && hasTime) {
            hasTime = advance(leftMs(end)) || !end.isExpired();
        }
        if (closed) {
            throw Failures.local(Code.CANCELLED, "the watch is closed");
        }
        WatchBatch given = next;
        next = null;
        return given == null ? new WatchBatch(List.of(), revision()) : given;
    }

    private static long leftMs(Deadline deadline) {
        return Math.max(0, Math.ceilDiv(deadline.timeRemaining(TimeUnit.NANOSECONDS), 1_000_000));
    }

    private boolean hasEvents() {
        return next != null && !next.events().isEmpty();
    }

    /// A watch that begins in the future has come only as far as the store.
    @Override
    public long revision() {
        return Math.max(0, Math.min(hasEvents() ? returned : revision, begun ? heard : revision));
    }

    @Override
    public String position() {
        return hasEvents() ? returnedPosition : position;
    }

    /// Waits for an answer, or for the time to connect again, but no longer than `waitMs`.
    ///
    /// @return whether an answer has come
    private boolean advance(long waitMs) {
        try {
            if (reopening != null) {
                reopen(reopening, waitMs);
                return false;
            }
            WatchResponse response = read(waitMs);
            if (response != null) {
                accept(response);
                attempt = 1;
                begun = true;
            }
            return response != null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failures.local(Code.CANCELLED, "interrupted while watching");
        } catch (LongboatException failure) {
            if (!closed) {
                resume(failure);
            }
            return false;
        }
    }

    private void accept(WatchResponse response) {
        if (response.getRevision() < heard) {
            answers.abandon("the store was replaced", null);
            throw Failures.replaced(heard, response.getRevision());
        }
        heard = response.getRevision();
        response.getEventsList().stream().map(this::event).forEach(partial::add);
        List<WatchEvent> whole = new ArrayList<>(partial);
        if (response.getPartial()) {
            whole.removeIf(event -> event.revision() > response.getRevision());
        }
        partial.subList(0, whole.size()).clear();
        long told = Math.max(revision, response.getRevision());
        if (!whole.isEmpty() || told > revision || response.getEventsCount() == 0) {
            returned = revision;
            returnedPosition = position;
            next = new WatchBatch(whole, heard);
        }
        revision = told;
        position = response.getPosition();
    }

    private WatchEvent event(dev.longboat.proto.v1.WatchEvent wire) {
        KeyVersion version = WireDecoder.version(wire.getVersion());
        Optional<KeyValue> previous = WireDecoder.pair(calls, wire.hasPrevious(), wire.getPrevious());
        return wire.getDeleted()
                ? new WatchEvent.Deleted(
                        wire.getRevision(),
                        version.key(),
                        version.ordinal(),
                        version.stampMs(),
                        version.author(),
                        previous)
                : new WatchEvent.Put(
                        wire.getRevision(),
                        WireDecoder.pair(calls, version, wire.getValue(), wire.getValueOmitted()),
                        previous);
    }

    /// Returns null if nothing has come within `waitMs`.
    private @Nullable WatchResponse read(long waitMs) throws InterruptedException {
        long millis = Math.min(waitMs, calls.idleMs() - silenceMs);
        try {
            WatchResponse response = answers.read(millis);
            if (response == null) {
                throw Failures.local(Code.UNAVAILABLE, "the watch was ended by the server");
            }
            silenceMs = 0;
            return response;
        } catch (StatusException e) {
            throw calls.failure(e, Effect.READ, true);
        } catch (TimeoutException e) {
            silenceMs += millis;
            if (silenceMs < calls.idleMs()) {
                return null;
            }
            answers.abandon("silent for too long", e);
            throw Failures.local(Code.UNAVAILABLE, "the watch said nothing for " + calls.idleMs() + " ms");
        }
    }

    /// Decides when to connect again, or gives up.
    private void resume(LongboatException failure) {
        long delayMs = calls.delayMs(attempt);
        if (!(outages == null ? mayResume(failure, delayMs) : Failures.mayRepeat(failure))) {
            answers.abandon("given up", null);
            broken = failure;
            throw failure;
        }
        reopening = Deadline.after(delayMs, TimeUnit.MILLISECONDS);
        if (attempt++ == 1 && outages != null) {
            outages.accept(failure);
        }
    }

    /// Once the watch has begun, only the time limits its attempts.
    private boolean mayResume(LongboatException failure, long delayMs) {
        if (attempt == 1) {
            patience = begun ? calls.idleDeadline() : calls.deadline();
        }
        return (begun ? calls.mayRepeat(failure, 1) : calls.mayRepeat(failure, attempt) && !Failures.hasWaited(failure))
                && leftMs(patience) > delayMs;
    }

    /// Asks again for everything after the last whole revision, if that is due within `waitMs`.
    private void reopen(Deadline due, long waitMs) throws InterruptedException {
        if (!calls.pause(Math.min(waitMs, leftMs(due)))) {
            throw new InterruptedException();
        }
        if (due.isExpired() || calls.isClosed()) {
            reopening = null;
            silenceMs = 0;
            partial.clear();
            StreamDriver<WatchResponse> again = open();
            answers = again;
            if (closed) {
                again.abandon("closed by its reader", null);
            }
        }
    }

    /// Ends the watch. May be called from any thread; a thread that waits in [#hasNext] then
    /// returns false.
    @Override
    public void close() {
        closed = true;
        answers.abandon("closed by its reader", null);
    }
}
