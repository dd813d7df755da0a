package dev.longboat.engine.internal.compaction;

import dev.longboat.api.VacuumStatus;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Reach;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One pass that takes out of the files what no read can see at its beginning, without waiting
/// until that is worth a merge. Confined to the store-compaction thread.
///
/// It flushes the memtable, brings the old rows to the bottom, where garbage is left out, moves the
/// live values out of old segments, and waits until the old files are deleted. Each step does one
/// piece of this and never waits, so other merges go on in between. Nothing of a pass is stored.
final class ReclaimPass {
    /// The pause between two seals, while a draft or an uncommitted entry holds the replay back.
    private static final long SEAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// How long a pass for space waits for those who still read old files.
    private static final long READERS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// A vacuum fails after so many steps in a row in which it can neither work nor name what it
    /// waits for. One is too few, because a reader may let go in the middle of a step.
    private static final int STUCK_STEPS_MAX = 3;

    /// How much a pass takes out.
    enum Goal {
        /// What the horizon hides, and segments of which a fifth is garbage.
        SPACE(80),
        /// The same for a store that is about to refuse writes, where a small gain counts too.
        LAST_SPACE(95),
        /// Every row, but no values.
        ROWS(0),

        /// Every byte. Nothing records where dead values lie, so all files are written anew.
        EVERYTHING(100);

        private final int livePercentMax;

        Goal(int livePercentMax) {
            this.livePercentMax = livePercentMax;
        }

        boolean takesEveryRow() {
            return this == ROWS || this == EVERYTHING;
        }
    }

    private enum Stage {
        FLUSH,
        TABLES,
        /// Other merges may have moved dead values to new segments while their rows were left.
        SECOND_FLUSH,
        VALUES,
        ENDED
    }

    /// The merges that a pass asks for. Each returns whether it has done one.
    interface Merges {
        /// Brings one of these tables nearer to the bottom, or writes it anew there.
        boolean settle(List<LiveTable> tables) throws IOException;

        /// Moves the values of one table out of these segments.
        ///
        /// @param wanted selects the tables that may be chosen
        boolean move(Set<Integer> victims, Predicate<LiveTable> wanted) throws IOException;

        /// Whether a merge at the bottom has written this table.
        boolean isSettled(LiveTable table);
    }

    private final ReclaimParts parts;
    private final Goal goal;
    private final long backlogBytes;
    private final Reach reach;

    /// Rows above this revision make nothing garbage that the pass must take out.
    private final long revision;

    private Stage stage = Stage.FLUSH;

    /// The first segment that was begun after the seal; 0 before the seal.
    private int firstNewSegment;

    private long firstNewTable;
    private long flushedRevision;
    private long sealedNanos;
    private long workedNanos;
    private int stuckSteps;
    private boolean hasLeftFiles;
    private boolean hasUnlistedOldFiles;
    private VacuumStatus status = new VacuumStatus(VacuumStatus.State.RUNNING, 0, "begins");

    /// @param backlogBytes how many bytes of the newest segments a replica may keep for other nodes
    ReclaimPass(ReclaimParts parts, Goal goal, long backlogBytes) {
        this.parts = parts;
        this.goal = goal;
        this.backlogBytes = backlogBytes;
        this.reach = parts.state().reach();
        this.revision = goal.takesEveryRow() ? parts.state().revision() : reach.horizonMax();
        this.workedNanos = parts.clock().monotonicNanos();
    }

    VacuumStatus status() {
        return status;
    }

    long revision() {
        return revision;
    }

    /// Whether the manifest lists no old file any more, although some may still be on the disk.
    boolean hasUnlistedOldFiles() {
        return hasUnlistedOldFiles;
    }

    /// Returns for how long it has done nothing but wait, from a time of the monotonic clock on.
    long idleNanos(long sinceNanos) {
        long now = parts.clock().monotonicNanos();
        return Math.min(now - workedNanos, now - sinceNanos);
    }

    boolean hasEnded() {
        return stage == Stage.ENDED;
    }

    /// Whether it has ended although others still keep old files.
    boolean hasLeftFiles() {
        return hasLeftFiles;
    }

    /// Whether it has done nothing but wait for a while.
    boolean isHeldUp() {
        return stage == Stage.VALUES && parts.clock().monotonicNanos() - workedNanos >= READERS_NANOS;
    }

    /// Does the next piece of work.
    ///
    /// @param set the table set from which the merges take their tables
    /// @return false if it waits
    boolean step(TableSet set, Merges merges) throws IOException {
        boolean hasWorked = switch (stage) {
            case FLUSH -> flush(set, Stage.TABLES);
            case TABLES -> settleTables(set, merges);
            case SECOND_FLUSH -> flush(set, Stage.VALUES);
            case VALUES -> moveValues(set, merges);
            case ENDED -> false;
        };
        if (hasWorked) {
            stuckSteps = 0;
            workedNanos = parts.clock().monotonicNanos();
        }
        return hasWorked;
    }

    private boolean flush(TableSet set, Stage next) throws IOException {
        report(parts.space().usedBytes(), "flushes the newest changes");
        if (firstNewSegment == 0) {
            if (set.active().tableBytes() > parts.space().roomBytes()) {
                return failForSpace();
            }
            firstNewSegment = parts.seal().sealSegment();
            sealedNanos = parts.clock().monotonicNanos();
            return true;
        }
        ManifestState files = parts.manifest().state();
        if (files.applied().position().segment() < firstNewSegment) {
            return sealAgain();
        }
        firstNewTable = files.nextTable();
        flushedRevision = files.applied().revision();
        stage = next;
        return true;
    }

    private boolean sealAgain() throws IOException {
        long now = parts.clock().monotonicNanos();
        if (parts.state().sealedCount() > 0 || now - sealedNanos < SEAL_PAUSE_NANOS) {
            return false;
        }
        sealedNanos = now;
        parts.seal().sealMemtable();
        return true;
    }

    private boolean settleTables(TableSet set, Merges merges) throws IOException {
        if (set.sealed().stream().anyMatch(each -> each.applied().revision() <= flushedRevision)) {
            return false; // The manifest names a flushed table a moment before reads see it.
        }
        List<LiveTable> left = set.tables().stream()
                .filter(table -> mayHaveGarbage(table, set, merges))
                .toList();
        if (!left.isEmpty()) {
            report(LiveTable.bytesOf(left) + bytesOfSegmentsBelow(firstNewSegment), "merges tables");
            if (merges.settle(left)) {
                return true;
            }
            if (goal == Goal.EVERYTHING) {
                return failForSpaceOrDamage();
            }
        }
        if (goal == Goal.EVERYTHING) {
            firstNewSegment = 0;
            stage = Stage.SECOND_FLUSH;
        } else {
            stage = goal == Goal.ROWS ? Stage.ENDED : Stage.VALUES;
        }
        return true;
    }

    /// Whether a table may hold garbage, or rows that turn those of older tables into garbage.
    private boolean mayHaveGarbage(LiveTable table, TableSet set, Merges merges) {
        ManifestState.TableEntry entry = table.entry();
        if (entry.revisionMin() > revision) {
            return false;
        }
        boolean isAbove = entry.run() != set.runs().getLast().id();
        if (goal.takesEveryRow()) {
            return isAbove || entry.id() < firstNewTable || !merges.isSettled(table);
        }
        return entry.history().shadowing() > 0
                && (isAbove
                        || (entry.horizon() < reach.horizon() && entry.revisionMin() <= reach.horizon())
                        || GarbageRows.within(table, reach) > 0);
    }

    private boolean moveValues(TableSet set, Merges merges) throws IOException {
        SegmentCollector collector = parts.collector();
        parts.pins().askEntriesToLeave(collector.firstOfNewest(firstNewSegment, backlogBytes));
        List<ChainedSegment> old = collector.sparse(set, firstNewSegment, goal.livePercentMax).stream()
                .filter(segment -> !parts.pins().isKeptAsBacklog(segment.id()))
                .toList();
        hasUnlistedOldFiles = bytesOfSegmentsBelow(firstNewSegment) == 0;
        long bytesLeft = old.stream().mapToLong(ChainedSegment::end).sum();
        Set<Integer> victims = collector.victimsAmong(set, old, parts.space().headroomBytes() / 2, awaitsCopies());
        if (victims.isEmpty() && !collector.hasEmptied(set, old)) {
            // One segment at a time may take the store beyond its quota, while writes stall.
            victims = collector.victimsAmong(set, old, parts.space().roomBytes(), awaitsCopies()).stream()
                    .limit(1)
                    .collect(Collectors.toSet());
        }
        report(bytesLeft, "moves values");
        if (!victims.isEmpty() && merges.move(victims, _ -> true)) {
            return true;
        }
        if (old.stream().anyMatch(segment -> set.active().bytesPerSegment().containsKey(segment.id()))) {
            return sealAgain(); // A revert or an upload has put values that lie in old segments.
        }
        collector.findDroppedResults((goal == Goal.SPACE && parts.space().isPressed()) || goal == Goal.LAST_SPACE);
        return awaitDeletion(set, old, bytesLeft);
    }

    /// The files that copies keep take none of the quota.
    private boolean awaitsCopies() {
        return goal == Goal.EVERYTHING || !parts.space().isLimitedByQuota();
    }

    private boolean awaitDeletion(TableSet set, List<ChainedSegment> old, long bytesLeft) throws IOException {
        if (old.stream().anyMatch(segment -> parts.pins().hasEntries(segment.id()))) {
            return await(bytesLeft, "waits until another node has fetched old entries");
        }
        if (old.stream().anyMatch(segment -> parts.pins().isPinned(segment.id()))
                || parts.collector().hasEmptied(set, old)
                || (awaitsCopies() && parts.collector().isFileKeptBelow(firstNewSegment, firstNewTable))
                || parts.collector().isTableHeldBelow(firstNewTable)) {
            return await(bytesLeft, "waits for reads, uploads or backups that have begun earlier");
        }
        Optional<String> file = goal == Goal.EVERYTHING ? oldFile(set) : Optional.empty();
        if (file.isEmpty()) {
            return end(VacuumStatus.State.DONE, "");
        }
        if (++stuckSteps < STUCK_STEPS_MAX) {
            return false;
        }
        return old.isEmpty()
                ? end(VacuumStatus.State.FAILED, file.get() + " could not be deleted: restart, and try again")
                : failForSpaceOrDamage();
    }

    /// Makes all deletions durable, and returns an old file that is still there. The disk is asked,
    /// because a deletion that fails is only logged.
    private Optional<String> oldFile(TableSet set) throws IOException {
        Set<String> live =
                set.tables().stream().map(it -> Table.nameOf(it.id())).collect(Collectors.toSet());
        String firstNew = Table.nameOf(firstNewTable);
        Stream<String> tables = listSynced(TableFiles.DIRECTORY)
                .map(name -> TableFiles.DIRECTORY + "/" + name)
                .filter(name -> name.compareTo(firstNew) < 0 && !live.contains(name));
        Stream<String> segments = listSynced(JournalFiles.DIRECTORY)
                .filter(name -> JournalFiles.idOf(name).orElse(firstNewSegment) < firstNewSegment)
                .map(name -> JournalFiles.DIRECTORY + "/" + name);
        return Stream.concat(tables, segments).findFirst();
    }

    private Stream<String> listSynced(String directory) throws IOException {
        if (!parts.disk().exists(directory)) {
            return Stream.empty();
        }
        parts.disk().syncDirectory(directory);
        return parts.disk().list(directory).stream();
    }

    private long bytesOfSegmentsBelow(int first) {
        return parts.manifest().state().segments().stream()
                .filter(segment -> segment.id() < first)
                .mapToLong(ChainedSegment::end)
                .sum();
    }

    private boolean await(long bytesLeft, String what) {
        stuckSteps = 0;
        report(bytesLeft, what);
        hasLeftFiles = goal != Goal.EVERYTHING && isHeldUp();
        return hasLeftFiles && end(VacuumStatus.State.FAILED, what);
    }

    private boolean failForSpaceOrDamage() {
        return parts.damaged().list().isEmpty()
                ? failForSpace()
                : end(VacuumStatus.State.FAILED, "a damaged file cannot be written anew: see what the scrub has found");
    }

    /// Ends the pass, because the disk has too little space for its next piece.
    boolean failForSpace() {
        return end(VacuumStatus.State.FAILED, "the disk has too little free space to write a file anew");
    }

    private void report(long bytesLeft, String what) {
        status = new VacuumStatus(VacuumStatus.State.RUNNING, bytesLeft, what);
    }

    private boolean end(VacuumStatus.State how, String why) {
        status = new VacuumStatus(how, how == VacuumStatus.State.DONE ? 0 : status.bytesLeft(), why);
        stage = Stage.ENDED;
        return true;
    }
}
