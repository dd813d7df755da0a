package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Journal;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestState;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// Gives the space of journal segments back. Segments to which nothing refers any more leave the
/// chain. Segments that are mostly garbage become victims, and merges move their remaining values
/// elsewhere. The collector also sets the size of new segments, so that a small store does not
/// consist of a few large ones, and it knows how much space only readers still keep.
///
/// The live bytes of a segment are added up from the live tables each time, so that no counter can
/// drift. Confined to the store-compaction thread.
public final class SegmentCollector {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    /// While space is scarce, every segment of which less than this share is live may be a victim.
    private static final int PRESSED_BELOW_PERCENT = 95;

    /// While space is tight, the moves out of segments that readers keep through retired tables
    /// take at most one part in this many of the room, all together.
    private static final int KEPT_SHARE = 8;

    /// Segments are made so small that the live values fill at least this many. Garbage is only
    /// given back in whole segments, and those that are being filled or cleared take space as well.
    private static final int SEGMENTS_LEAST = 8;

    /// The smallest size that is asked for, because each new segment costs four syncs. A small
    /// store takes more space instead.
    private static final long SEGMENT_BYTES_LEAST = 16 << 20;

    /// The blocks that each merge writes besides the values it moves: the mark that covers them,
    /// and a piece that is not full.
    private static final int MERGE_OVERHEAD_BLOCKS = 2;

    /// The blocks that a new segment takes for its head and its last mark.
    private static final int SEGMENT_OVERHEAD_BLOCKS = 2;

    /// The first and the longest pause between two calls of the garbage collector.
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

    private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private static final long URGENT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final Manifest manifest;
    private final Journal journal;
    private final SegmentPins pins;
    private final Clock clock;
    private final int belowPercent;
    private final int extentBytes;

    /// Victims that a merge could not clear, for example because some of their values are damaged,
    /// each with the tables that still refer to it. Once these tables are gone, the victim is tried
    /// again.
    private final Map<Integer, Set<Long>> stubborn = new HashMap<>();

    private long replacementCount;

    /// Tables that merges have retired, and that readers or copies may still keep.
    private final List<LiveTable> retired = new ArrayList<>();

    /// Segments that have left the chain, and whose files a copy of the store still needs.
    private final Set<ChainedSegment> undeleted = new LinkedHashSet<>();

    /// The bytes that have been chosen to move out of each segment that readers still keep.
    private final Map<Integer, Long> movedFromKept = new HashMap<>();

    /// When the garbage collector was last called, and how long after that it is not called again.
    private long collectedNanos;

    private long pauseNanos;

    /// @param belowPercent a segment becomes a victim when less than this share of it is live
    /// @param extentBytes the largest size of the pieces in which values are moved
    public SegmentCollector(
            Manifest manifest, Journal journal, SegmentPins pins, Clock clock, int belowPercent, int extentBytes) {
        this.manifest = manifest;
        this.journal = journal;
        this.pins = pins;
        this.clock = clock;
        this.belowPercent = belowPercent;
        this.extentBytes = extentBytes;
    }

    /// Takes the segments that can no longer be read out of the chain and deletes their files. Also
    /// adapts the size of new segments to the amount of live values. If a file cannot be deleted,
    /// the next start deletes it.
    ///
    /// @param set tells how much is live; it need not be the newest set
    /// @return whether any segment was taken out
    boolean retire(TableSet set) throws IOException {
        journal.segmentBytes(Math.max(SEGMENT_BYTES_LEAST, liveBytes(set) / SEGMENTS_LEAST));
        List<ChainedSegment> applied = applied();
        List<Integer> taken =
                pins.retire(applied.stream().map(ChainedSegment::id).toList());
        if (taken.isEmpty()) {
            return deleteFiles();
        }
        try {
            manifest.append(new ManifestEdit.Retired(taken));
        } catch (ExhaustedException e) {
            pins.keep(taken);
            throw e;
        }
        hurry();
        applied.stream().filter(segment -> taken.contains(segment.id())).forEach(undeleted::add);
        deleteFiles();
        return true;
    }

    /// Whether the file of a retired segment or table with a lower id than these is still kept.
    boolean isFileKeptBelow(int segment, long table) {
        return undeleted.stream().anyMatch(old -> old.id() < segment)
                || retired.stream().anyMatch(old -> old.id() < table && old.isFilePinned());
    }

    /// Deletes the files of retired segments that no copy needs, and says if there were any.
    private boolean deleteFiles() {
        List<ChainedSegment> free = undeleted.stream()
                .filter(segment -> !pins.isBeingCopied(segment.id()))
                .toList();
        for (ChainedSegment segment : free) {
            undeleted.remove(segment);
            try {
                journal.delete(segment.id());
            } catch (IOException e) {
                LOGGER.log(Level.WARNING, "a segment's file stays until the next start: " + e.getMessage());
            }
        }
        return !free.isEmpty();
    }

    /// Calls the garbage collector if results alone keep segments. A full store cannot wait for it,
    /// because a process whose puts are refused makes little garbage. The calls become ever
    /// rarer until a segment is retired.
    ///
    /// @param isUrgent whether writes stall for it, so that only a short pause is kept
    void findDroppedResults(boolean isUrgent) {
        if (applied().stream().anyMatch(segment -> pins.isKeptByResultsAlone(segment.id()))
                && (pauseNanos == 0
                        || clock.monotonicNanos() - collectedNanos >= (isUrgent ? URGENT_PAUSE_NANOS : pauseNanos))) {
            System.gc();
            collectedNanos = clock.monotonicNanos();
            pauseNanos = Math.clamp(2 * pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
        }
    }

    /// Shortens the pause of [#findDroppedResults] again, because somebody waits.
    void hurry() {
        pauseNanos = Math.min(pauseNanos, PAUSE_NANOS_MIN);
    }

    /// Returns how many bytes readers keep on the disk: the retired tables that they hold, and the
    /// segments to which only these refer.
    long bytesKeptByReaders(TableSet set) {
        retired.removeIf(table -> !table.isFilePinned());
        long bytes =
                LiveTable.bytesOf(retired.stream().filter(LiveTable::isHeld).toList());
        Set<Integer> segments = segmentsOfReaders();
        segments.removeAll(live(set).keySet());
        for (ChainedSegment segment : applied()) {
            bytes += segments.contains(segment.id()) ? segment.end() : 0;
        }
        return bytes;
    }

    /// Returns the size of the old files that only copies keep.
    long bytesKeptByCopies() {
        List<LiveTable> copied = retired.stream()
                .filter(table -> table.isFilePinned() && !table.isHeld())
                .toList();
        return undeleted.stream().mapToLong(ChainedSegment::end).sum() + LiveTable.bytesOf(copied);
    }

    /// Returns the segments to which the retired tables of readers refer.
    Set<Integer> segmentsOfReaders() {
        return retired.stream()
                .filter(LiveTable::isHeld)
                .flatMap(table -> table.bytesPerSegment().keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// Pins the segments that will receive the values moved from now on.
    SegmentPins.Range pinMoves() {
        return pins.pinFrom(journal.durable().segment());
    }

    /// The segments out of which values should be moved: those with the least live bytes, and only
    /// as many as there is room to move. A segment is freed only when all tables that refer to it
    /// have been written anew, so there must be room for the largest of them too.
    ///
    /// @param pressed whether space is so scarce that even a small gain is worth a move
    /// @param kept segments whose room may not come back soon, so that little is moved out of them
    /// @param roomBytes how many bytes may be written before any are freed. Moved values get three
    ///     quarters at most, because they take several merges, and others write meanwhile
    /// @param isDiskTight whether the disk is too full for moves out of files that a copy keeps
    Set<Integer> victims(TableSet set, boolean pressed, Set<Integer> kept, long roomBytes, boolean isDiskTight) {
        movedFromKept.keySet().retainAll(kept);
        BiPredicate<ChainedSegment, Move> isWanted = (segment, move) -> move.liveBytes() > 0
                && !(isDiskTight && pins.isBeingCopied(segment.id()))
                && (pressed ? isWorthMoving(segment, move) : isSparseAndFree(segment, move.liveBytes()));
        return victims(set, applied(), isWanted, kept, roomBytes);
    }

    /// Chooses victims among these segments, however much of them is live. The one with the least
    /// live bytes comes first.
    ///
    /// @param awaitsCopies whether a move pays only when copies have let go of the file
    Set<Integer> victimsAmong(TableSet set, List<ChainedSegment> segments, long roomBytes, boolean awaitsCopies) {
        // A copy may take long, so nothing more leaves its files before earlier moves have paid.
        boolean waits = awaitsCopies && (hasEmptied(set, segments) || !undeleted.isEmpty());
        BiPredicate<ChainedSegment, Move> isWanted =
                (segment, _) -> !pins.hasEntries(segment.id()) && !(waits && pins.isBeingCopied(segment.id()));
        return victims(set, segments, isWanted, Set.of(), roomBytes);
    }

    private Set<Integer> victims(
            TableSet set,
            List<ChainedSegment> segments,
            BiPredicate<ChainedSegment, Move> isWanted,
            Set<Integer> kept,
            long roomBytes) {
        Set<Long> tables = ids(set.tables());
        stubborn.values().removeIf(left -> Collections.disjoint(left, tables));
        Map<Integer, Long> live = live(set);
        Map<Integer, List<LiveTable>> referring = referring(set);
        List<Move> moves = new ArrayList<>();
        for (ChainedSegment segment : segments) {
            int id = segment.id();
            Move move = new Move(id, live.getOrDefault(id, 0L), referring.getOrDefault(id, List.of()));
            if (live.containsKey(id)
                    && isWanted.test(segment, move)
                    && !stubborn.containsKey(id)
                    && !pins.isPinned(id)) {
                moves.add(move);
            }
        }
        moves.sort(Comparator.comparingLong(Move::liveBytes));
        Set<Integer> victims = new LinkedHashSet<>();
        long moving = 0;
        int merges = 0;
        for (Move move : moves) {
            int allMerges = Math.min(tables.size(), merges + move.tables().size());
            long bytes = bytesToMove(moving + move.liveBytes(), allMerges);
            if (bytes <= roomBytes / 4 * 3
                    && bytes + move.largestTableBytes() <= roomBytes
                    && (!kept.contains(move.segment()) || tryMoveFromKept(move, roomBytes))) {
                victims.add(move.segment());
                moving += move.liveBytes();
                merges = allMerges;
            }
        }
        return victims;
    }

    /// Returns the segments before `firstNew` of which at most this share is live.
    List<ChainedSegment> sparse(TableSet set, int firstNew, int livePercentMax) {
        Map<Integer, Long> live = live(set);
        return applied().stream()
                .filter(segment -> segment.id() < firstNew)
                // After a revert, several rows count the same bytes.
                .filter(segment ->
                        Math.min(100, live.getOrDefault(segment.id(), 0L) * 100 / segment.end()) <= livePercentMax)
                .toList();
    }

    /// Returns the first of the newest segments before `firstNew` that together fit into `bytes`.
    int firstOfNewest(int firstNew, long bytes) {
        long left = bytes;
        for (ChainedSegment segment : applied().reversed()) {
            left -= segment.id() < firstNew ? segment.end() : 0;
            if (left < 0) {
                return segment.id() + 1;
            }
        }
        return 0;
    }

    /// Whether one of these segments has no live values, and so only waits to be deleted.
    boolean hasEmptied(TableSet set, List<ChainedSegment> segments) {
        Map<Integer, Long> live = live(set);
        return segments.stream().anyMatch(segment -> !live.containsKey(segment.id()));
    }

    /// Whether a reader holds a retired table with a lower id than this.
    boolean isTableHeldBelow(long id) {
        return retired.stream().anyMatch(table -> table.id() < id && table.isHeld());
    }

    /// Allows a move out of a segment that readers keep, if all such moves together stay small.
    private boolean tryMoveFromKept(Move move, long roomBytes) {
        if (sum(movedFromKept) + move.liveBytes() <= roomBytes / KEPT_SHARE) {
            movedFromKept.putIfAbsent(move.segment(), move.liveBytes());
        }
        return movedFromKept.containsKey(move.segment());
    }

    /// What must be moved out of a segment, and the tables that must be written anew for it.
    private record Move(int segment, long liveBytes, List<LiveTable> tables) {
        long largestTableBytes() {
            return tables.stream().mapToLong(LiveTable::fileBytes).max().orElse(0);
        }
    }

    /// For each segment, the tables that refer to it.
    private static Map<Integer, List<LiveTable>> referring(TableSet set) {
        Map<Integer, List<LiveTable>> referring = new HashMap<>();
        for (LiveTable table : set.tables()) {
            for (int segment : table.bytesPerSegment().keySet()) {
                referring.computeIfAbsent(segment, _ -> new ArrayList<>()).add(table);
            }
        }
        return referring;
    }

    /// While a replica's entries keep a segment, moving its values would only take room.
    private boolean isSparseAndFree(ChainedSegment segment, long liveBytes) {
        return liveBytes * 100 < (long) segment.end() * belowPercent && !pins.hasEntries(segment.id());
    }

    /// Whether moving the live values frees more space than it takes, by a margin worth the work.
    private boolean isWorthMoving(ChainedSegment segment, Move move) {
        return move.liveBytes() * 100 < (long) segment.end() * PRESSED_BELOW_PERCENT
                && bytesToMove(move.liveBytes(), move.tables().size()) < segment.end();
    }

    static long liveBytes(TableSet set) {
        return sum(live(set));
    }

    /// The number of bytes that a merge may write before its inputs are freed: its tables and the
    /// values it moves.
    long bytesToWrite(Compaction compaction, Set<Integer> victims) {
        long moving = 0;
        for (LiveTable table : compaction.inputs()) {
            for (Map.Entry<Integer, Long> live : table.bytesPerSegment().entrySet()) {
                moving += victims.contains(live.getKey()) ? live.getValue() : 0;
            }
        }
        return compaction.fileBytes() + bytesToMove(moving, 1);
    }

    /// The space that `bytes` of values take in the journal once they are moved. Pieces are at
    /// least half full, and each wastes part of a block.
    ///
    /// @param merges how many merges move them at most
    private long bytesToMove(long bytes, int merges) {
        long blocks = 2 * bytes / extentBytes + SEGMENT_OVERHEAD_BLOCKS + (long) merges * MERGE_OVERHEAD_BLOCKS;
        return bytes == 0 ? 0 : bytes + blocks * Disk.BLOCK_BYTES;
    }

    /// Takes note of the tables that a merge has retired, and of the victims that it could not
    /// clear. These are the victims to which its tables still refer. Segments that its inputs
    /// already marked as stubborn stay so if the new tables refer to them.
    void merged(Set<Integer> victims, Compaction merge, List<LiveTable> written) {
        retired.addAll(merge.inputs());
        Set<Long> inputs = ids(merge.inputs());
        for (LiveTable table : written) {
            for (int segment : table.bytesPerSegment().keySet()) {
                if (victims.contains(segment)
                        || !Collections.disjoint(stubborn.getOrDefault(segment, Set.of()), inputs)) {
                    stubborn.computeIfAbsent(segment, _ -> new HashSet<>()).add(table.id());
                }
            }
        }
    }

    /// Lets stubborn segments be tried again if a damaged file has been replaced.
    void noteReplacements(long count) {
        if (count != replacementCount) {
            replacementCount = count;
            stubborn.clear();
        }
    }

    private static Set<Long> ids(List<LiveTable> tables) {
        return tables.stream().map(LiveTable::id).collect(Collectors.toSet());
    }

    /// The segments that a replay no longer needs.
    private List<ChainedSegment> applied() {
        ManifestState state = manifest.state();
        int first = state.applied().position().segment();
        return state.segments().stream().filter(segment -> segment.id() < first).toList();
    }

    static long sum(Map<Integer, Long> live) {
        return live.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Map<Integer, Long> live(TableSet set) {
        Map<Integer, Long> live = new HashMap<>();
        for (LiveTable table : set.tables()) {
            table.bytesPerSegment().forEach((segment, bytes) -> live.merge(segment, bytes, Long::sum));
        }
        return live;
    }
}
