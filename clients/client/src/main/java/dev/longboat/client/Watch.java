package dev.longboat.client;

import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reports every visible change of some keys once, in the order of revisions. All changes of one
/// revision come in the same batch. The server sends ahead of the reader only as much as the
/// flow-control window allows. If the connection breaks, the watch connects again, in a cluster to
/// another node, and continues after the last revision that it received. It gives up after the time
/// that [ClientOptions#idleDeadline] allows, unless it is from [LongboatClient#watchForever].
///
/// ```java
/// try (Watch watch = client.watch(WatchQuery.prefix("user/").from(lastSeen + 1))) {
///     while (watch.hasNext()) {
///         WatchBatch batch = watch.next();
///         batch.events().forEach(this::follow);
///         lastSeen = batch.revision();
///     }
/// }
/// ```
///
/// Confined to the caller's thread, except [#close()].
public final class Watch implements Iterator<WatchBatch>, AutoCloseable {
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

    private boolean begun;
    private int attempt = 1;
    private Deadline patience;

    /// Why the watch could not begin, until [#hasNext] has thrown it.
    private volatile @Nullable LongboatException refusal;

    Watch(CallDriver calls, WatchQuery query, @Nullable Consumer<LongboatException> outages) {
        this.outages = outages;
        this.calls = calls;
        this.query = query;
        this.progressMs = Math.clamp(calls.idleMs() / 3, PROGRESS_MS_MIN, PROGRESS_MS_MAX);
        this.revision = query.fromRevision() - 1;
        this.answers = open();
        this.patience = calls.deadline();
    }

    /// Opens a watch. One from now on waits for its first batch, by which the server says which
    /// revision is "now" (K7).
    static Watch begin(CallDriver calls, WatchQuery query, @Nullable Consumer<LongboatException> outages) {
        Watch watch = new Watch(calls, query, outages);
        try {
            while (query.fromRevision() == 0 && !watch.begun) {
                watch.advance();
            }
        } catch (LongboatException failure) {
            watch.refusal = failure;
        }
        return watch;
    }

    private StreamDriver<WatchResponse> open() {
        return calls.stream(
                LongboatGrpc.getWatchMethod(), WireEncoder.watch(query.from(Math.max(0, revision + 1)), progressMs));
    }

    /// Waits for the next batch. A batch without events comes whenever nothing has happened for a
    /// while. Its revision says how far the watch has come. A watch from now on begins with such a
    /// batch; the first batch of a watch from a revision may have events.
    ///
    /// If the exception has one of these reasons, the watch cannot continue where it was. Read the
    /// keys again, and start a new watch from the revision of that read.
    ///
    /// - `REVISION_TRIMMED`: the next changes are older than the oldest readable revision.
    /// - `REVISION_LOST`: the store was restored from a backup, and changes that were already
    ///   reported may be undone.
    /// - `REVISION_FUTURE`: the store is behind what it had reported, so it has been replaced.
    ///   Only a watch that resumes notices this. A new one may begin in the future, and just waits.
    ///
    /// @return false if the watch is closed
    /// @throws LongboatException if the watch failed and could not be resumed
    /// @throws IllegalStateException on the thread that completes futures, which must not wait
    @Override
    public boolean hasNext() {
        Delivery.refuseToWait();
        LongboatException refused = refusal;
        if (refused != null) {
            refusal = null;
            throw refused;
        }
        while (next == null && !closed) {
            advance();
        }
        return next != null && !closed;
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

    /// Returns the revision up to which this watch has received everything, including that
    /// revision. This may include a batch that [#next] has not returned yet. Before the first
    /// answer, it is lower than the first revision that was asked for.
    public long revision() {
        return revision;
    }

    private void advance() {
        try {
            accept(read());
            attempt = 1;
            begun = true;
        } catch (LongboatException failure) {
            if (!closed) {
                resume(failure);
            }
        }
    }

    private void accept(WatchResponse response) {
        if (response.getRevision() < heard) {
            answers.abandon("the store was replaced", null);
            throw Failures.replaced(heard, response.getRevision());
        }
        heard = response.getRevision();
        response.getEventsList().stream().map(Watch::event).forEach(partial::add);
        List<WatchEvent> whole = new ArrayList<>(partial);
        if (response.getPartial()) {
            whole.removeIf(event -> event.revision() > response.getRevision());
        }
        partial.subList(0, whole.size()).clear();
        long told = Math.max(revision, response.getRevision());
        if (!whole.isEmpty() || told > revision || response.getEventsCount() == 0) {
            next = new WatchBatch(whole, told);
        }
        revision = told;
    }

    private static WatchEvent event(dev.longboat.proto.v1.WatchEvent wire) {
        KeyVersion version = WireDecoder.version(wire.getVersion());
        Optional<KeyValue> previous =
                wire.hasPrevious() ? Optional.of(WireDecoder.pair(wire.getPrevious())) : Optional.empty();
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
                        new KeyValue(version, Value.of(wire.getValue()), wire.getValueOmitted()),
                        previous);
    }

    private WatchResponse read() {
        try {
            WatchResponse response = answers.read(calls.idleMs());
            if (response == null) {
                throw Failures.local(Code.UNAVAILABLE, "the watch was ended by the server", Effect.READ, true);
            }
            return response;
        } catch (StatusException e) {
            throw calls.failure(e, Effect.READ, true);
        } catch (TimeoutException e) {
            answers.abandon("silent for too long", e);
            throw Failures.local(
                    Code.UNAVAILABLE, "the watch said nothing for " + calls.idleMs() + " ms", Effect.READ, true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answers.abandon("interrupted", null);
            throw interrupted();
        }
    }

    /// Asks again for everything after the last whole revision.
    private void resume(LongboatException failure) {
        if (!(outages == null ? pauseWithinDeadline(failure) : pauseInOutage(failure, outages))) {
            closed = true;
            throw outages != null && Thread.currentThread().isInterrupted() ? interrupted() : failure;
        }
        attempt++;
        partial.clear();
        StreamDriver<WatchResponse> again = open();
        answers = again;
        if (closed) {
            again.abandon("closed by its reader", null);
        }
    }

    private boolean pauseWithinDeadline(LongboatException failure) {
        if (attempt == 1) {
            patience = begun ? calls.idleDeadline() : calls.deadline();
        }
        return begun
                ? calls.pauseBeforeResuming(failure, attempt, patience)
                : calls.pauseBeforeRetry(failure, attempt, patience);
    }

    /// Waits for any failure that a restart of the server may cure.
    private boolean pauseInOutage(LongboatException failure, Consumer<LongboatException> listener) {
        if (!Failures.mayRepeat(failure)) {
            return false;
        }
        if (attempt == 1) {
            listener.accept(failure);
        }
        return calls.pause(calls.delayMs(attempt));
    }

    private static LongboatException interrupted() {
        return Failures.local(Code.CANCELLED, "interrupted while watching", Effect.READ, true);
    }

    /// Ends the watch. May be called from any thread; a thread that waits in [#hasNext] then
    /// returns false.
    @Override
    public void close() {
        closed = true;
        refusal = null;
        answers.abandon("closed by its reader", null);
    }
}
