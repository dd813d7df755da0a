package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.ProgressReports;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.KeyVersion;
import dev.longboat.proto.v1.WatchEvent;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Sends what a watch reports: each batch from the store, in messages of about 64 KiB. Between
/// revisions it waits for the store's signal and holds nothing. Confined to one thread at a time,
/// except that signals may come from any thread.
public final class WatchSource implements ReplySource {
    private static final long PROGRESS_MS = 10_000;
    private static final long PROGRESS_MS_MIN = 100;
    private static final long PROGRESS_MS_MAX = 3_600_000;
    private static final long BATCH_BYTES = 512 << 10;

    /// So few bytes are not worth keeping room reserved, which others would have to wait for.
    private static final long UNCOUNTED_BYTES_MAX = 2 << 10;

    private final Draining draining;
    private final CallStatistics statistics;
    private final WatchRequest request;
    private final Runnable signal;
    private final StoreWatch watch;
    private final ProgressReports.Series progress;
    private final boolean beginsNow;

    private @Nullable PinnedBatch batch;
    private long batchBytesMax = BATCH_BYTES;
    private long batchBytes;
    private int next;
    private boolean begun;
    private volatile boolean progressDue;
    private boolean closed;

    /// Whether the last message ended within a revision. One without events would seem to end it.
    private boolean partial;

    /// Whether the caller has yet to hear that a watch of the past has reached the present.
    private boolean isCatchingUp;

    public WatchSource(
            CallResources resources,
            GuardedStore store,
            ConnectionBudget budget,
            WatchRequest request,
            Runnable signal) {
        this.draining = resources.draining();
        this.statistics = resources.statistics();
        this.request = request;
        this.signal = signal;
        long progressMs = Numbers.notNegative("progress_ms", request.getProgressMs());
        if (progressMs != 0 && (progressMs < PROGRESS_MS_MIN || progressMs > PROGRESS_MS_MAX)) {
            String range = "from " + PROGRESS_MS_MIN + " to " + PROGRESS_MS_MAX;
            throw Numbers.outOfRange(
                    "progress_ms", progressMs, "progress_ms is " + progressMs + ", it must be " + range);
        }
        WatchQuery asked = new WatchQuery(
                keys(request),
                Numbers.notNegative("from_revision", request.getFromRevision()),
                request.getPrevious(),
                !request.getNoPuts(),
                !request.getNoDeletes());
        WatchQuery query = request.getPosition().isEmpty() ? asked : asked.after(request.getPosition());
        this.watch = store.watch(request.getSkipForgotten() ? query.skippingForgotten() : query, signal);
        this.beginsNow = query.fromRevision() == 0;
        this.isCatchingUp = !beginsNow;
        watch.belongsTo(budget.caller());
        draining.add(signal);
        statistics.watches().increment();
        long everyMs = progressMs == 0 ? PROGRESS_MS : progressMs;
        this.progress = statistics.progressReports().begin(resources.timer(), everyMs, this::progress);
    }

    private static KeyRange keys(WatchRequest request) {
        return switch (request.getSelectorCase()) {
            case KEY -> Keys.only(request.getKey());
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET ->
                throw new RefusedException(
                        ErrorReason.SELECTOR_MISSING, "the request names no keys: key, prefix or range");
        };
    }

    private void progress() {
        progressDue = true;
        signal.run();
    }

    @Override
    public Optional<Reply> next() {
        if (draining.begun()) {
            throw new RefusedException(ErrorReason.SERVER_STOPPING, "the server is stopping");
        }
        PinnedBatch left = batch;
        if (left == null) {
            left = watch.pollPart(batchBytesMax);
            batchBytes = batchBytesMax;
            batch = left;
            next = 0;
        }
        if (isCatchingUp && !left.more()) {
            isCatchingUp = false;
            progressDue = true;
        }
        if (!left.events().isEmpty()) {
            return Optional.of(begun || !beginsNow ? message(left) : beginning(left));
        }
        letGo();
        if (!begun || (progressDue && !partial)) {
            return Optional.of(said(WatchResponse.newBuilder().setRevision(left.revision())));
        }
        if (left.more()) {
            signal.run(); // Others have a turn before the next step.
        }
        return Optional.empty();
    }

    @Override
    public boolean isWaiting() {
        return true;
    }

    @Override
    public int reservedBytes() {
        return 2 * Limits.WATCH_BYTES;
    }

    @Override
    public long keptBytes() {
        long bytes = watch.bytesKept() + (batch == null ? 0 : batchBytes);
        return bytes <= UNCOUNTED_BYTES_MAX ? 0 : bytes;
    }

    @Override
    public void noteRoom(long bytes) {
        batchBytesMax = Math.clamp(bytes / 2, Limits.WATCH_BYTES, BATCH_BYTES);
    }

    private Reply said(WatchResponse.Builder response) {
        begun = true;
        progressDue = false;
        return Reply.of(response.setPosition(watch.positionOf(response.getRevision())));
    }

    /// Makes the first message of a watch from now on. It has no events, because callers wait for
    /// it only to know that the watch has begun.
    private Reply beginning(PinnedBatch first) {
        long before = first.events().getFirst().revision() - 1;
        return said(WatchResponse.newBuilder().setRevision(before));
    }

    /// Makes a message of the next events, as many as fit, with the revision up to which everything
    /// has been told.
    private Reply message(PinnedBatch from) {
        List<dev.longboat.api.WatchEvent> events = from.events();
        WatchResponse.Builder message = WatchResponse.newBuilder();
        long bytes = 0;
        while (next < events.size() && bytes < Limits.WATCH_BYTES) {
            WatchEvent event = event(events.get(next++));
            bytes += event.getSerializedSize();
            message.addEvents(event);
        }
        statistics.watchEvents().add(message.getEventsCount());
        long last = events.get(next - 1).revision();
        if (next == events.size()) {
            partial = last > from.revision();
            message.setRevision(from.revision());
            letGo();
        } else {
            partial = events.get(next).revision() == last;
            message.setRevision(partial ? last - 1 : last);
        }
        return said(message.setPartial(partial));
    }

    private WatchEvent event(dev.longboat.api.WatchEvent event) {
        WatchEvent.Builder told = WatchEvent.newBuilder().setRevision(event.revision());
        switch (event) {
            case dev.longboat.api.WatchEvent.Put put -> {
                told.setVersion(Replies.version(put.now().version()));
                value(put.now()).ifPresentOrElse(told::setValue, () -> told.setValueOmitted(true));
            }
            case dev.longboat.api.WatchEvent.Deleted end ->
                told.setDeleted(true)
                        .setVersion(KeyVersion.newBuilder()
                                .setKey(Keys.bytes(end.key()))
                                .setRevision(end.revision())
                                .setOrdinal(end.ordinal())
                                .setStampMs(end.stampMs())
                                .setAuthor(end.author()));
        }
        event.previous().ifPresent(before -> {
            dev.longboat.proto.v1.KeyValue.Builder pair =
                    dev.longboat.proto.v1.KeyValue.newBuilder().setVersion(Replies.version(before.version()));
            value(before).ifPresentOrElse(pair::setValue, () -> pair.setValueOmitted(true));
            told.setPrevious(pair);
        });
        return told.build();
    }

    /// Returns the value if the message is to contain it.
    private Optional<ByteString> value(KeyValue pair) {
        return request.getKeysOnly() || pair.value().size() > Limits.WATCH_VALUE_BYTES_MAX
                ? Optional.empty()
                : Optional.of(UnsafeByteOperations.unsafeWrap(pair.value().bytes()));
    }

    private void letGo() {
        PinnedBatch left = batch;
        batch = null;
        if (left != null) {
            left.close();
        }
    }

    @Override
    public boolean beginsWithLengthyWork() {
        return watch.isInThePast();
    }

    @Override
    public boolean isInTheWay() {
        return watch.isInTheWay();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        progress.end();
        statistics.watches().decrement();
        draining.remove(signal);
        watch.close();
        letGo();
    }
}
