package dev.longboat.journal;

import java.io.IOException;
import java.util.Optional;

/// The end of a journal that has been read, and not changed yet. Confined to the thread that opens
/// the journal. Lifetime: the call of [FrameVisitor#beforeAnyChange].
public final class FoundEnd {
    private final Recovery recovery;
    private final Optional<Tail> tail;

    FoundEnd(Recovery recovery, Optional<Tail> tail) {
        this.recovery = recovery;
        this.tail = tail;
    }

    /// Where the valid frames end; [Position#START] if there is no segment.
    public Position position() {
        return tail.map(it -> new Position(it.segment().id(), it.end())).orElse(Position.START);
    }

    /// Shows the frames that have not been visited, because no mark covers them. They will not stay
    /// at the places that the visitor is told.
    public void preview(FrameVisitor visitor) throws IOException {
        if (tail.isPresent() && !tail.get().isEmpty()) {
            recovery.forked(visitor).show(tail.get());
        }
    }
}
