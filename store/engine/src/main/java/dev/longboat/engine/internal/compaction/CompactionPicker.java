package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.compaction.Compaction.Reason;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SortedRun;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Reach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses which tables to merge. Immutable.
///
/// Young runs of similar size are merged into one. So the number of runs grows with the logarithm
/// of the data, and so does the number of times that a row is rewritten. The *bottom* is the oldest
/// run, and it is treated differently once it is large: the run above it is merged into it table by
/// table, each with the tables of the bottom that overlap it. So no merge takes long or needs much
/// space. This happens when the runs above the bottom have grown to its size, or earlier, when
/// their rows let enough older rows be forgotten.
///
/// In one of the [WriteBursts], runs are merged only when there are too many, and a larger run
/// stays out. So each merge is wide, and a row of a bulk load is rewritten about once. The runs of
/// a sorted load are joined among themselves first, because that only takes [TrivialMoves].
///
/// If there is no room for a merge, it does not hold up others: every reason to merge names several
/// merges, the best one first. A damaged table stays where it is, and holds up only the rows whose
/// keys meet its own; see [UnreadableTables].
///
/// Even a small table may span the whole bottom. In a store that has no room left, such a table is
/// cut in halves until each of them can sink in a small merge.
///
/// @param fanIn how many runs make a merge worthwhile
/// @param tableBytesMax the size at which a run goes on in another table
/// @param isInBurst whether a burst of writes is under way
public record CompactionPicker(int fanIn, long tableBytesMax, boolean isInBurst) {
    /// A run joins the newer runs of a merge when it is at most this many times as large as all of
    /// them together.
    private static final double GROWTH_MAX = 2;

    /// The same in a burst. It is above 1, so that runs of about the same size count as equal.
    private static final double BURST_GROWTH_MAX = 1.0625;

    /// With more runs than this, the newest ones are merged whatever their sizes.
    static final int RUNS_MAX = 12;

    /// A bottom that is larger than this many full tables is merged in pieces.
    private static final int WHOLE_TABLES_MAX = 4;

    /// Garbage is merged away when it may be at least one row in this many.
    private static final int GARBAGE_SHARE = 4;

    public CompactionPicker(int fanIn, long tableBytesMax) {
        this(fanIn, tableBytesMax, false);
    }

    public CompactionPicker inBurst(boolean isSo) {
        return new CompactionPicker(fanIn, tableBytesMax, isSo);
    }

    /// Returns the merge to do now, if there is one.
    ///
    /// @param runs the runs, newest first
    /// @param unreadable those of their tables that cannot be read
    /// @param victims the segments that values should leave
    /// @param fits whether there is room for a merge; if not, the next best one is considered
    public Optional<Compaction> pick(
            List<SortedRun> runs,
            UnreadableTables unreadable,
            Reach reach,
            Set<Integer> victims,
            Predicate<Compaction> fits) {
        return first(
                unreadable,
                fits,
                () -> isInBurst && runs.size() <= RUNS_MAX ? Stream.empty() : fewerRuns(runs, unreadable),
                () -> garbageAbove(runs, unreadable, reach),
                () -> garbageWithin(runs, reach, GARBAGE_SHARE),
                () -> values(runs, victims));
    }

    /// Returns a merge that leaves out rows below a horizon, however few, if there is one.
    ///
    /// @param outdated accepts tables of the bottom that are to be written anew in any case
    Optional<Compaction> pickEagerly(
            List<SortedRun> runs,
            UnreadableTables unreadable,
            Reach reach,
            Predicate<LiveTable> outdated,
            Predicate<Compaction> fits) {
        Reason reason = Reason.LESS_GARBAGE;
        return first(
                unreadable,
                fits,
                () -> sinking(runs, unreadable).anyMatch(table -> GarbageRows.behind(table, reach) > 0)
                        ? sink(runs, unreadable, reason)
                        : Stream.empty(),
                () -> garbageWithin(runs, reach, Integer.MAX_VALUE),
                () -> rewrites(runs, reason, outdated).filter(Compaction::bottom));
    }

    /// Returns a merge that brings one of these tables nearer to the bottom. If all of them are
    /// there, it writes one anew.
    Optional<Compaction> pickToSettle(
            List<SortedRun> runs, UnreadableTables unreadable, List<LiveTable> tables, Predicate<Compaction> fits) {
        Reason reason = Reason.LESS_GARBAGE;
        Set<LiveTable> wanted = Set.copyOf(tables);
        long newest = LiveTable.revisionMax(tables, _ -> true);
        Predicate<Compaction> isOld = merge -> merge.inputs().getFirst().entry().revisionMin() <= newest;
        Stream<Compaction> each = sinkEach(runs, unreadable, reason)
                .filter(isOld)
                .flatMap(merge -> fits.test(merge) ? Stream.of(merge) : orHalved(merge));
        return first(
                unreadable,
                fits,
                () -> sinking(runs, unreadable).anyMatch(wanted::contains)
                        ? Stream.concat(sinkAll(runs, reason), each)
                        : Stream.empty(),
                () -> rewrites(
                        runs,
                        reason,
                        table -> wanted.contains(table)
                                && table.run() == runs.getLast().id()));
    }

    /// Returns a merge that moves values out of the victims, if there is one.
    static Optional<Compaction> pickToMove(
            List<SortedRun> runs, UnreadableTables unreadable, Set<Integer> victims, Predicate<Compaction> fits) {
        return first(unreadable, fits, () -> values(runs, victims));
    }

    /// Estimates how many rows the tables could do without because of a horizon.
    static long garbage(List<SortedRun> runs, Reach reach) {
        long garbage = 0;
        for (int at = 0; at < runs.size(); at++) {
            for (LiveTable table : runs.get(at).tables()) {
                garbage += at < runs.size() - 1 ? GarbageRows.behind(table, reach) : GarbageRows.within(table, reach);
            }
        }
        return garbage;
    }

    @SafeVarargs
    private static Optional<Compaction> first(
            UnreadableTables unreadable, Predicate<Compaction> fits, Supplier<Stream<Compaction>>... reasons) {
        for (Supplier<Stream<Compaction>> reason : reasons) {
            Optional<Compaction> found = reason.get()
                    .filter(merge -> !unreadable.areAmong(merge.inputs()))
                    .filter(fits)
                    .findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// Returns a merge that gives room back, however little, if there is one. This is for a store
    /// that has no room left.
    ///
    /// @param settled accepts tables in which a merge at the bottom has left no garbage
    public Optional<Compaction> pickForRoom(
            List<SortedRun> runs,
            UnreadableTables unreadable,
            Reach reach,
            Set<Integer> victims,
            Predicate<LiveTable> settled,
            Predicate<Compaction> fits) {
        return first(
                unreadable,
                fits,
                () -> anyGarbageAbove(runs, unreadable, reach),
                () -> garbageWithin(runs, reach, Integer.MAX_VALUE),
                () -> unsettled(runs, reach, settled),
                () -> values(runs, victims),
                () -> fewerRuns(runs, unreadable));
    }

    private Stream<Compaction> fewerRuns(List<SortedRun> runs, UnreadableTables unreadable) {
        Stream<Compaction> likes = IntStream.rangeClosed(0, runs.size() - fanIn)
                .boxed()
                .flatMap(from -> neighbours(runs, from, endOfLikes(runs, from)));
        Stream<Compaction> newest = runs.size() > RUNS_MAX
                ? IntStream.rangeClosed(0, runs.size() - fanIn)
                        .mapToObj(from -> merge(runs, from, from + fanIn, Reason.FEWER_RUNS))
                : Stream.empty();
        long bytesAbove = LiveTable.bytesOf(sinking(runs, unreadable).toList());
        Stream<Compaction> down = runs.size() >= Math.max(2, fanIn)
                        && bytesAbove >= runs.getLast().fileBytes()
                ? sink(runs, unreadable, Reason.FEWER_RUNS)
                : Stream.empty();
        int movable = TrivialMoves.movableRuns(runs, tableBytesMax);
        Stream<Compaction> moves = movable >= (isInBurst ? 2 : Math.max(2, fanIn))
                ? Stream.of(merge(runs, 0, movable, Reason.FEWER_RUNS))
                : Stream.empty();
        return Stream.of(moves, likes, newest, down).flatMap(each -> each);
    }

    /// Returns merges of the runs between two places. All of them begin with the first run, and the
    /// merge with the most runs comes first.
    private Stream<Compaction> neighbours(List<SortedRun> runs, int from, int end) {
        return IntStream.iterate(end, to -> to - from >= fanIn, to -> to - 1)
                .mapToObj(to -> merge(runs, from, to, Reason.FEWER_RUNS));
    }

    private int endOfLikes(List<SortedRun> runs, int from) {
        double growthMax = isInBurst ? BURST_GROWTH_MAX : GROWTH_MAX;
        long bytes = runs.get(from).fileBytes();
        int to = from + 1;
        while (to < runs.size() && runs.get(to).fileBytes() <= growthMax * bytes && !isLargeBottom(runs, to)) {
            bytes += runs.get(to).fileBytes();
            to++;
        }
        return to;
    }

    /// Returns merges into the bottom if the rows above it may let enough older rows be forgotten.
    private Stream<Compaction> garbageAbove(List<SortedRun> runs, UnreadableTables unreadable, Reach reach) {
        if (runs.size() < 2) {
            return Stream.empty();
        }
        long garbage = sinking(runs, unreadable)
                .mapToLong(table ->
                        forgettable(table, reach) + table.entry().history().removals())
                .sum();
        return isWorthwhile(garbage, runs.getLast().rows(), GARBAGE_SHARE)
                ? sink(runs, unreadable, Reason.LESS_GARBAGE)
                : Stream.empty();
    }

    /// Returns small merges towards the bottom if any row above it may let an older one be
    /// forgotten. The smallest comes first, so that few halves wait and take room at a time.
    private Stream<Compaction> anyGarbageAbove(List<SortedRun> runs, UnreadableTables unreadable, Reach reach) {
        if (sinking(runs, unreadable).noneMatch(table -> mayHideGarbage(table.entry(), reach))) {
            return Stream.empty();
        }
        return Stream.concat(
                sinkAll(runs, Reason.LESS_GARBAGE),
                sinkEach(runs, unreadable, Reason.LESS_GARBAGE)
                        .sorted(Comparator.comparingLong(Compaction::fileBytes))
                        .flatMap(this::orHalved));
    }

    private static boolean mayHideGarbage(ManifestState.TableEntry entry, Reach reach) {
        boolean forgets = reach.limitsVersions() || entry.revisionMin() <= reach.horizonMax();
        return entry.history().removals() > 0 || (forgets && entry.history().shadowing() > 0);
    }

    /// Returns a merge that sinks a table, and the one that cuts this table in two instead, so that
    /// each half meets fewer tables of the bottom. The cut comes first if the merge is large.
    private Stream<Compaction> orHalved(Compaction sink) {
        LiveTable table = sink.inputs().getFirst();
        List<LiveTable> below = sink.inputs().subList(1, sink.inputs().size());
        if (below.size() < 2) {
            return Stream.of(sink);
        }
        Optional<LiveTable> middle = Optional.of(below.get(below.size() / 2));
        Compaction cut = new Compaction(List.of(table), OptionalLong.of(table.run()), false, sink.reason(), middle);
        return isLarge(sink.fileBytes()) ? Stream.of(cut, sink) : Stream.of(sink, cut);
    }

    /// Returns merges of single tables that may hold much garbage, because the horizon has passed
    /// many of their rows since they were written.
    private static Stream<Compaction> garbageWithin(List<SortedRun> runs, Reach reach, int share) {
        Predicate<LiveTable> wanted = table ->
                isWorthwhile(GarbageRows.within(table, reach), table.entry().rows(), share);
        return rewrites(runs, Reason.LESS_GARBAGE, wanted);
    }

    /// Returns merges of one table each, with those of the newest runs first.
    static Stream<Compaction> rewrites(List<SortedRun> runs, Reason reason, Predicate<LiveTable> wanted) {
        return IntStream.range(0, runs.size())
                .boxed()
                .flatMap(at ->
                        runs.get(at).tables().stream().filter(wanted).map(table -> rewrite(runs, at, table, reason)));
    }

    private static boolean isWorthwhile(long garbage, long rows, int share) {
        return garbage * share >= Math.max(1, rows);
    }

    /// Returns merges of single tables at the bottom that were written by a flush. They may hold
    /// garbage of their own, which no table above them reveals.
    private static Stream<Compaction> unsettled(List<SortedRun> runs, Reach reach, Predicate<LiveTable> settled) {
        int bottom = runs.size() - 1;
        return runs.isEmpty()
                ? Stream.empty()
                : runs.get(bottom).tables().stream()
                        .filter(table -> table.hasRemovals()
                                || (reach.limitsVersions()
                                        && table.entry().history().shadowing() > 0))
                        .filter(settled.negate())
                        .map(table -> rewrite(runs, bottom, table, Reason.LESS_GARBAGE));
    }

    private static Stream<Compaction> values(List<SortedRun> runs, Set<Integer> victims) {
        return victims.isEmpty()
                ? Stream.empty()
                : rewrites(runs, Reason.VALUES_MOVE, table -> table.refersToAny(victims));
    }

    /// Returns how many older rows may be forgotten because of the rows in a table above the
    /// bottom.
    private static long forgettable(LiveTable table, Reach reach) {
        return reach.limitsVersions() ? table.entry().history().shadowing() : GarbageRows.behind(table, reach);
    }

    /// Returns the tables above the bottom that can sink into it, at least with some of their keys.
    private static Stream<LiveTable> sinking(List<SortedRun> runs, UnreadableTables unreadable) {
        return IntStream.range(0, runs.size() - 1)
                .boxed()
                .flatMap(at -> runs.get(at).tables().stream().filter(table -> !unreadable.hold(at, table)));
    }

    /// Returns merges into the bottom. If the bottom is small, the best one is that of all runs.
    /// Otherwise, or if that cannot be done, one table sinks at a time.
    private Stream<Compaction> sink(List<SortedRun> runs, UnreadableTables unreadable, Reason reason) {
        return Stream.concat(sinkAll(runs, reason), sinkEach(runs, unreadable, reason));
    }

    /// Returns the merge of all runs, unless the bottom is large.
    private Stream<Compaction> sinkAll(List<SortedRun> runs, Reason reason) {
        return isLargeBottom(runs, runs.size() - 1) ? Stream.empty() : Stream.of(merge(runs, 0, runs.size(), reason));
    }

    /// Returns merges that bring one table each into the bottom. Those of older runs come first.
    private static Stream<Compaction> sinkEach(List<SortedRun> runs, UnreadableTables unreadable, Reason reason) {
        return IntStream.iterate(runs.size() - 2, at -> at >= 0, at -> at - 1)
                .boxed()
                .flatMap(at -> runs.get(at).tables().stream()
                        .sorted(Comparator.comparingLong(LiveTable::id))
                        .flatMap(table -> sink(runs, at, table, unreadable, reason).stream()));
    }

    /// Returns the merge that brings a table of the run at `at` into the bottom. If an obstacle is
    /// in the way of some of its keys, the table is first written anew in pieces. Empty when it
    /// must stay, or when others must sink before it.
    private static Optional<Compaction> sink(
            List<SortedRun> runs, int at, LiveTable table, UnreadableTables unreadable, Reason reason) {
        if (unreadable.areBelow(at, table)) {
            return unreadable.divide(table) ? Optional.of(rewrite(runs, at, table, reason)) : Optional.empty();
        }
        boolean hasOthersBelow = runs.subList(at + 1, runs.size() - 1).stream()
                .anyMatch(run -> !run.overlapping(table).isEmpty());
        if (hasOthersBelow) {
            return Optional.empty();
        }
        SortedRun bottom = runs.getLast();
        List<LiveTable> inputs = new ArrayList<>();
        inputs.add(table);
        inputs.addAll(bottom.overlapping(table));
        return Optional.of(new Compaction(inputs, OptionalLong.of(bottom.id()), true, reason));
    }

    private boolean isLargeBottom(List<SortedRun> runs, int at) {
        return at == runs.size() - 1 && isLarge(runs.get(at).fileBytes());
    }

    private boolean isLarge(long fileBytes) {
        return fileBytes > WHOLE_TABLES_MAX * tableBytesMax;
    }

    private static Compaction merge(List<SortedRun> runs, int from, int to, Reason reason) {
        List<LiveTable> inputs = runs.subList(from, to).stream()
                .flatMap(run -> run.tables().stream())
                .toList();
        return new Compaction(inputs, OptionalLong.empty(), to == runs.size(), reason);
    }

    private static Compaction rewrite(List<SortedRun> runs, int at, LiveTable table, Reason reason) {
        boolean bottom = runs.subList(at + 1, runs.size()).stream()
                .allMatch(run -> run.overlapping(table).isEmpty());
        return new Compaction(List.of(table), OptionalLong.of(runs.get(at).id()), bottom, reason);
    }
}
