package dev.longboat.engine.internal.read;

import dev.longboat.api.RevisionException;
import dev.longboat.api.internal.WatchPosition;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.SecondSteps;
import dev.longboat.engine.internal.lsm.TimeIndex;
import java.io.IOException;
import java.util.UUID;

/// Gives out the [WatchPosition]s of a store, and tells whether the store has come through one.
/// Safe for concurrent use.
public record WatchPositions(ReadPath reads, UUID store) {
    /// Returns the position behind a revision. Never blocks.
    public WatchPosition of(long revision) {
        AppliedState state = reads.state();
        boolean isReached = revision <= state.revision();
        SecondSteps.Step last = state.steps().last();
        return new WatchPosition(revision, store, isReached ? last.millis() : 0, last.revision() <= revision);
    }

    /// Makes sure that this store has had the changes up to a position, and no others.
    ///
    /// @throws RevisionException when it has not
    public void check(WatchPosition position) {
        if (!position.store().equals(store)) {
            throw refusal(position, "the store " + position.store() + ", but this is the store " + store);
        }
        reads.barrier().awaitRevision(position.revision());
        reads.state().past().checkFollowed(position.revision() + 1);
        if (position.millis() > 0 && !reads.readTimes((read, steps) -> agrees(position, read, steps))) {
            throw refusal(position, "changes that this store does not have, as after a start from a copy");
        }
    }

    private boolean agrees(WatchPosition position, ReadState read, SecondSteps steps) throws IOException {
        long revision = position.revision();
        if (revision < read.reach().horizon() || reads.state().corrections().hasAnyAfter(revision)) {
            return true; // Its time is no longer known.
        }
        UnreadableException.Reading<Boolean> byTime = () -> {
            long latest = TimeIndex.at(read, steps, position.millis()).revisionMax();
            return latest >= reads.state().past().committed(revision)
                    && (!position.isExact()
                            || TimeIndex.at(read, steps, position.millis() - 1).revision() < revision);
        };
        return UnreadableException.orIfDamaged(byTime, revision <= read.revision());
    }

    private RevisionException refusal(WatchPosition position, String followed) {
        return new RevisionException(
                RevisionException.Reason.LOST,
                position.revision(),
                reads.state().revision(),
                "the watch has followed " + followed + ": read the keys again, and watch from there");
    }
}
