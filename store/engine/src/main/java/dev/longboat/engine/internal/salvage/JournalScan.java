package dev.longboat.engine.internal.salvage;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.lsm.DraftChunks;
import dev.longboat.engine.internal.lsm.PlacedEntry;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.journal.SegmentRemains;
import dev.longboat.rows.UploadMaps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Passes the entries of a damaged journal that count to an [EntryReplay], in their order, and
/// finds out whether entries may be missing at its end. Confined to one thread.
final class JournalScan implements SegmentRemains.Visitor {
    private final Disk disk;
    private final Inventory files;
    private final EntryReplay replay;
    private final Losses losses;
    private final Truncations truncations = new Truncations();
    private final DraftChunks chunks = new DraftChunks();
    private final Position applied;
    private UploadMaps maps = new UploadMaps();
    private int countsBefore;
    private boolean mayLackEnd;

    JournalScan(Disk disk, Inventory files, EntryReplay replay, Losses losses) {
        this.disk = disk;
        this.files = files;
        this.replay = replay;
        this.losses = losses;
        this.applied = files.manifest.applied().position();
    }

    /// Reads all segments twice.
    ///
    /// @return whether something is damaged or missing behind the last entry
    boolean run() throws IOException {
        NavigableMap<Integer, Integer> ends = new TreeMap<>();
        files.segments.forEach(id -> ends.put(id, ChainedSegment.OPEN));
        if (files.manifest.lastSegment() > 0) {
            ends.put(files.manifest.lastSegment(), ChainedSegment.OPEN);
        }
        files.manifest.state().segments().forEach(segment -> ends.put(segment.id(), segment.end()));
        Map<Integer, Integer> counting = new HashMap<>();
        for (int id : files.segments) {
            counting.put(id, SegmentRemains.read(disk, id, ends.getOrDefault(id, ChainedSegment.OPEN), truncations));
        }
        mayLackEnd = files.segments.isEmpty();
        for (Map.Entry<Integer, Integer> segment : ends.entrySet()) {
            int id = segment.getKey();
            if (files.segments.contains(id)) {
                // Beyond the known chain, only the numbers show that a segment is missing.
                mayLackEnd |= id > files.manifest.state().nextSegment()
                        && id > applied.segment()
                        && id > ends.firstKey()
                        && !ends.containsKey(id - 1);
                countsBefore = counting.getOrDefault(id, 0);
                SegmentRemains.read(disk, id, segment.getValue(), this);
                mayLackEnd |= id == applied.segment() && countsBefore < applied.offset();
            } else {
                losses.damage(JournalFiles.nameOf(id), 0, "the segment's file is missing");
                mayLackEnd |= id >= applied.segment();
            }
        }
        return mayLackEnd;
    }

    @Override
    public void gap(Position from) {
        losses.damage(JournalFiles.nameOf(from.segment()), from.offset(), "no whole frame begins here");
        mayLackEnd |= from.segment() >= applied.segment();
    }

    @Override
    public void frame(FrameHead head, Pointer written, ByteBuffer payload) throws IOException {
        Position at = written.position();
        if (at.offset() > countsBefore) {
            return;
        }
        mayLackEnd &= at.compareTo(applied) > 0;
        boolean isWhole = written.matches(payload);
        if (!isWhole) {
            losses.damage(JournalFiles.nameOf(at.segment()), at.offset(), "the checksum of a frame is wrong");
        }
        if (head.type() == FrameType.ENTRY) {
            if (head.index() > replay.lastIndex() && !truncations.voids(at, head.index())) {
                entry(
                        new PlacedEntry(
                                head.term(), head.index(), at, at, written.generation(), payload, maps, chunks.draft()),
                        isWhole);
            }
            maps = new UploadMaps();
        } else if (isWhole && head.type() == FrameType.MAP) {
            maps.add(at, written.generation(), payload);
        } else if (isWhole && head.type() == FrameType.CHUNK) {
            chunks.add(payload);
        }
    }

    private void entry(PlacedEntry entry, boolean isWhole) throws IOException {
        if (!isWhole) {
            replay.nameKeysOfDamaged(entry);
        }
        boolean isApplied = isWhole && replay.apply(entry);
        mayLackEnd = !isApplied && entry.index() > files.manifest.applied().index();
    }

    /// The first pass over a damaged journal, which finds the entries that were taken back. A
    /// truncation takes entries back, and so does another entry with the same index, even if the
    /// truncation before it is lost. Confined to one thread.
    private static final class Truncations implements SegmentRemains.Visitor {
        /// A start copies the last batch, which has fewer entries than this.
        private static final int RECENT_ENTRIES = 1 << 14;

        /// The highest index that stays of the entries before each position.
        private final NavigableMap<Position, Long> kept = new TreeMap<>();

        private final int[] recentChecksums = new int[RECENT_ENTRIES];
        private long lastIndex;

        @Override
        public void frame(FrameHead head, Pointer written, ByteBuffer payload) {
            if (head.type() == FrameType.TRUNCATION) {
                cut(written.position(), head.index());
            } else if (head.type() == FrameType.ENTRY) {
                int slot = (int) (head.index() % RECENT_ENTRIES);
                if (head.index() <= lastIndex && recentChecksums[slot] != written.crc32c()) {
                    cut(written.position(), head.index() - 1);
                }
                recentChecksums[slot] = written.crc32c();
                lastIndex = Math.max(lastIndex, head.index());
            }
        }

        @Override
        public void gap(Position from) {}

        private void cut(Position at, long index) {
            while (!kept.isEmpty() && kept.lastEntry().getValue() >= index) {
                kept.pollLastEntry();
            }
            kept.put(at, index);
            lastIndex = Math.min(lastIndex, index);
        }

        /// Whether the entry at a position was taken back later.
        boolean voids(Position at, long index) {
            Map.Entry<Position, Long> next = kept.higherEntry(at);
            return next != null && next.getValue() < index;
        }
    }
}
