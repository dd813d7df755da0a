package dev.longboat.engine.internal.commit;

import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Uptime;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.space.Shortage;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.function.Consumer;

/// The parts of a store that a step of the [Committer] works with. Confined to the store-journal
/// thread.
public record CommitParts(
        EntryLog log,
        Replicator replicator,
        AppliedState state,
        ValueReader values,
        SegmentPins pins,
        CommitClock clock,
        Uptime uptime,
        StoreHealth health,
        MemtableLimit limit,
        SpaceGuard space,
        Shortage shortage,
        StoreOptions options) {
    /// The time for the next entry, which never goes back.
    long commitTime() {
        return Math.max(clock.millis(), state.commitTime());
    }

    /// Appends an entry to the log, and has it committed and applied.
    void commit(long term, Collection<Stored.Uploaded> uploads, int payloadBytesMax, Consumer<ByteBuffer> encoding)
            throws IOException {
        if (log.lastIndex() != state.index()) {
            throw new IllegalStateException(
                    "entry " + log.lastIndex() + " is not committed: nothing can build on " + state.index());
        }
        log.append(term, uploads, payloadBytesMax, encoding);
        replicator.commit(log);
    }
}
