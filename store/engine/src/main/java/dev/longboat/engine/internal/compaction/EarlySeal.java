package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Manifest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Seals the memtable and the journal's segment before they are full, when nothing else gives room
/// back. Confined to the store-compaction thread.
///
/// A seal can help in three cases:
///
/// - The memtable has rows, which may turn older ones into garbage.
/// - The segments that a start would replay hold flushed entries or an abandoned upload.
/// - Those segments may hold moved values that have died since, or whose merge has failed.
///
/// A move alone is no reason, or each seal would let a merge move the same values again.
public final class EarlySeal {
    /// How long the second case waits if an open draft or an uncommitted entry has kept its
    /// segments in the replay despite a seal.
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// The least time between two seals while there is still room.
    private static final long UNPRESSED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AppliedState state;
    private final EntryLog log;
    private final Manifest manifest;
    private final Writer writer;
    private final Clock clock;

    /// The live bytes of values at the last seal. After a start or a failed merge any value may
    /// have died, so this is the highest number then.
    private long liveBytesAtSeal = Long.MAX_VALUE;

    private long retryAtNanos;
    private long unpressedAtNanos;

    public EarlySeal(AppliedState state, EntryLog log, Manifest manifest, Writer writer, Clock clock) {
        this.state = state;
        this.log = log;
        this.manifest = manifest;
        this.writer = writer;
        this.clock = clock;
        this.retryAtNanos = clock.monotonicNanos();
        this.unpressedAtNanos = retryAtNanos;
    }

    /// Seals if that may help, and if there is room for the flush.
    ///
    /// @return whether it has sealed
    boolean step(TableSet set, long roomBytes) throws IOException {
        Memtable active = state.active();
        if (!set.sealed().isEmpty() || active.tableBytes() > roomBytes) {
            return false;
        }
        int lastSegment = log.lastSegmentWithNewData();
        long liveBytes = SegmentCollector.liveBytes(set);
        boolean replayHasNewData = isReplayed(lastSegment) && clock.monotonicNanos() - retryAtNanos >= 0;
        boolean valuesHaveDied = liveBytes < liveBytesAtSeal;
        if (active.isEmpty() && !replayHasNewData && !valuesHaveDied) {
            return false;
        }
        if (seal(Proposal.Seal.Scope.SEGMENT).segment() <= lastSegment) {
            retryAtNanos = clock.monotonicNanos() + PAUSE_NANOS;
        }
        liveBytesAtSeal = liveBytes;
        return true;
    }

    /// Seals the memtable, so that removals or rules free their room before it is needed.
    /// Writes go on meanwhile, so this is done only now and then. The segment stays open, because a
    /// new one may take more room than they free.
    ///
    /// @return whether it has sealed
    boolean stepNowAndThen(TableSet set) throws IOException {
        long now = clock.monotonicNanos();
        if (now - unpressedAtNanos < 0 || !set.sealed().isEmpty()) {
            return false;
        }
        unpressedAtNanos = now + UNPRESSED_PAUSE_NANOS;
        sealMemtable();
        return true;
    }

    /// Seals the memtable, so that merges can reach its rows.
    void sealMemtable() throws IOException {
        var _ = seal(Proposal.Seal.Scope.MEMTABLE);
    }

    /// Seals the memtable and the segment, and returns a segment in which nothing older lies.
    int sealSegment() throws IOException {
        var _ = seal(Proposal.Seal.Scope.SEGMENT);
        return log.journal().durable().segment();
    }

    private Position seal(Proposal.Seal.Scope scope) throws IOException {
        CompletableFuture<Position> applied = new CompletableFuture<>();
        writer.proposeOwn(new Proposal.Seal(scope, applied));
        return writer.awaitOwn(applied);
    }

    /// Notes that a merge has failed, which makes the values that it has moved garbage.
    void mergeFailed() {
        liveBytesAtSeal = Long.MAX_VALUE;
    }

    /// Whether a start would still replay this segment.
    private boolean isReplayed(int segment) {
        return segment >= manifest.state().applied().position().segment();
    }
}
