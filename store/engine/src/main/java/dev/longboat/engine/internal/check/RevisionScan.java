package dev.longboat.engine.internal.check;

import dev.longboat.disk.Disk;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.FrameVisitor;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalVerifier;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.EntryCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/// Finds the revision that a store's files have reached, by reading the heads of the entries that
/// are in no table yet. What it reads is verified on the way. Confined to one thread.
public final class RevisionScan implements FrameVisitor {
    private long index;
    private long revision;
    private long commitMillis;
    private Position end;

    private RevisionScan(long index, long revision, long commitMillis, Position end) {
        this.index = index;
        this.revision = revision;
        this.commitMillis = commitMillis;
        this.end = end;
    }

    /// Reads the entries of the sealed segments that an earlier scan has not read.
    ///
    /// @param earlier a scan of the same open store, all of whose entries are committed
    public static RevisionScan of(Disk disk, UUID store, ManifestState state, Optional<RevisionScan> earlier)
            throws IOException {
        Applied applied = state.applied();
        RevisionScan scan = earlier.filter(
                        it -> it.end.compareTo(applied.position()) > 0 && it.index >= applied.index())
                .map(it -> new RevisionScan(it.index, it.revision, it.commitMillis, it.end))
                .orElseGet(() -> new RevisionScan(
                        applied.index(), applied.revision(), applied.totals().commitTime(), applied.position()));
        JournalVerifier journal = new JournalVerifier(disk, store, scan);
        Position from = scan.end;
        for (ChainedSegment segment : state.segments()) {
            if (!segment.isOpen() && segment.id() >= from.segment()) {
                int start = segment.id() == from.segment() ? from.offset() : 0;
                journal.verify(segment, Math.max(start, JournalFiles.FIRST_FRAME_OFFSET));
                scan.end = new Position(segment.id(), segment.end());
            }
        }
        return scan;
    }

    /// The index of the last entry.
    public long index() {
        return index;
    }

    /// The time of the last entry with a transaction.
    public long commitMillis() {
        return commitMillis;
    }

    /// The revision after the last entry.
    public long revision() {
        return revision;
    }

    @Override
    public void frame(FrameHead head, Position payloadAt, int generation, ByteBuffer payload) throws IOException {
        if (head.type() != FrameType.ENTRY || head.index() <= index) {
            return;
        }
        try {
            EntryCodec.Head entry = EntryCodec.head(payload);
            index = head.index();
            if (entry.baseRevision() == revision) {
                revision = EntryCodec.revisionAfter(payload);
                commitMillis = entry.transactions() > 0 ? entry.commitTime() : commitMillis;
            }
        } catch (IllegalArgumentException e) {
            throw payloadAt.damaged(String.valueOf(e.getMessage()));
        }
    }
}
