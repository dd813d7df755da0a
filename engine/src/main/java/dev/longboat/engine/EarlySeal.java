package dev.longboat.engine;

import dev.longboat.disk.Clock;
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
final class EarlySeal {
    /// The pause after a seal that an open draft or an uncommitted entry has held back.
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AppliedState state;
    private final EntryLog log;
    private final Manifest manifest;
    private final Writer writer;
    private final Clock clock;
    private long liveBytesAtSeal = Long.MAX_VALUE;
    private long retryNanos;

    EarlySeal(AppliedState state, EntryLog log, Manifest manifest, Writer writer, Clock clock) {
        this.state = state;
        this.log = log;
        this.manifest = manifest;
        this.writer = writer;
        this.clock = clock;
        this.retryNanos = clock.monotonicNanos();
    }

    /// Seals if that may help, and if there is room for the flush.
    ///
    /// @return whether it has sealed
    boolean step(TableSet set, long roomBytes) throws IOException {
        Memtable active = state.active();
        if (!set.sealed().isEmpty() || active.tableBytes() > roomBytes) {
            return false;
        }
        int lastSegment = log.lastSegment();
        long liveBytes = SegmentCollector.liveBytes(set);
        if (active.isEmpty() && !isDue(lastSegment) && liveBytes >= liveBytesAtSeal) {
            return false;
        }
        CompletableFuture<Position> applied = new CompletableFuture<>();
        writer.proposeOwn(new Proposal.Seal(applied));
        if (Relocation.join(applied).segment() <= lastSegment) {
            retryNanos = clock.monotonicNanos() + PAUSE_NANOS;
        }
        liveBytesAtSeal = liveBytes;
        return true;
    }

    /// Notes that a merge has failed, so that the values it has moved are garbage.
    void mergeFailed() {
        liveBytesAtSeal = Long.MAX_VALUE;
    }

    /// Whether a start would still replay this segment, and no pause is under way.
    private boolean isDue(int segment) {
        return segment >= manifest.state().applied().position().segment() && clock.monotonicNanos() - retryNanos >= 0;
    }
}
