package dev.longboat.api.internal;

import dev.longboat.api.WatchEvent;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// The events that a server polls at once: all events of one or more revisions, or none. Until
/// it is closed, it keeps files open and the values of its events readable. Only
/// `pollPart` makes batches that begin or end within a revision.
///
/// Safe for concurrent use.
public final class PinnedBatch implements AutoCloseable {
    /// About how much memory an event takes besides its key and its values.
    public static final long EVENT_BYTES = 500;

    private final List<WatchEvent> events;
    private final long revision;
    private final boolean more;
    private final Runnable release;
    private final AtomicBoolean closed = new AtomicBoolean();

    /// @param release called once, when the batch is closed
    public PinnedBatch(List<WatchEvent> events, long revision, boolean more, Runnable release) {
        this.events = List.copyOf(events);
        this.revision = revision;
        this.more = more;
        this.release = release;
    }

    /// The events in the order of their revisions. Events of one revision are in the order of the
    /// transaction's operations.
    public List<WatchEvent> events() {
        return events;
    }

    /// The revision up to which everything has been reported, by this batch or earlier ones. A
    /// watch that begins at the next revision continues without a gap or a repetition.
    public long revision() {
        return revision;
    }

    /// Whether more events may be available at once. If not, the watch's signal tells when there
    /// are.
    public boolean more() {
        return more;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release.run();
        }
    }
}
