package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import java.util.concurrent.atomic.AtomicBoolean;

/// The files that a group of writes keeps until it has answered with the values that it replaced.
/// Safe for concurrent use.
final class KeptFiles implements AutoCloseable {
    private final GuardedSnapshot before;
    private final AtomicBoolean wasAsked = new AtomicBoolean();

    /// @param before was taken before the writes, and is closed with this
    KeptFiles(GuardedSnapshot before) {
        this.before = before;
    }

    /// Returns whether the store needs the room of these files. The first answer is always no, so
    /// that the time of a call begins anew with each group. Otherwise a long delete would be cut
    /// off while it frees a full store.
    boolean isInTheWay() {
        return wasAsked.getAndSet(true) && before.isInTheWay();
    }

    @Override
    public void close() {
        before.close();
    }
}
