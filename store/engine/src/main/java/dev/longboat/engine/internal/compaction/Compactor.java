package dev.longboat.engine.internal.compaction;

import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.commit.DamagedFiles;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TablePreload;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.PrefixTrim;
import dev.longboat.rows.Reach;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compaction of the LSM tree. It keeps reads fast and the directory small, one piece of work at a
/// time: it merges tables, moves values out of segments that are mostly garbage, and deletes
/// segments that hold nothing but garbage.
///
/// Damage does not stop it: values that cannot be read stay where they are, damaged tables are left
/// alone, and the rest goes on.
///
/// The order of the steps follows E4: first the new tables and the moved values are durable, then
/// the manifest is edited, then readers see the new tables, and what they replace is deleted when
/// its last reader is done. Confined to the store-compaction thread.
public final class Compactor implements WorkerDriver.Work {
    private final AppliedState state;
    private final Manifest manifest;
    private final TableFiles files;
    private final TablePreload preload;
    private final ValueReader values;
    private final Writer writer;
    private final SpaceGuard space;
    private final StoreOptions options;
    private final CompactionPicker picker;
    private final LongHistories longHistories;
    private final SegmentCollector collector;
    private final DamagedFiles damaged;
    private final PassedTables passed;
    private final CompactionTally tally;
    private final Ageing ageing;
    private final EarlySeal earlySeal;
    private final EagerMerges eager;
    private final WriteBursts bursts;
    private final Reclaimer reclaimer;
    private long nextMove;

    /// The ids of the tables that a merge at the bottom has written.
    private final Set<Long> settled = new HashSet<>();

    /// @param firstMove the first number by which the extents of moved values are named, drawn at
    ///     random
    public Compactor(
            AppliedState state,
            Manifest manifest,
            TableFiles files,
            TablePreload preload,
            ValueReader values,
            SegmentCollector collector,
            DamagedFiles damaged,
            PassedTables passed,
            Writer writer,
            SpaceGuard space,
            StoreOptions options,
            CompactionTally tally,
            Ageing ageing,
            EarlySeal earlySeal,
            EagerMerges eager,
            WriteBursts bursts,
            LongHistories longHistories,
            Reclaimer reclaimer,
            long firstMove) {
        this.state = state;
        this.manifest = manifest;
        this.files = files;
        this.preload = preload;
        this.values = values;
        this.collector = collector;
        this.damaged = damaged;
        this.passed = passed;
        this.writer = writer;
        this.space = space;
        this.options = options;
        this.picker = new CompactionPicker(options.mergeFanIn(), options.tableBytesMax());
        this.longHistories = longHistories;
        this.tally = tally;
        this.ageing = ageing;
        this.earlySeal = earlySeal;
        this.eager = eager;
        this.bursts = bursts;
        this.reclaimer = reclaimer;
        this.nextMove = firstMove;
    }

    /// Does the most urgent piece of work.
    ///
    /// @return whether there was any
    @Override
    public boolean step(Pace pace) throws IOException {
        Pace deleting = bytes -> {
            files.deleteReleased(); // A merge may take long, and others want the space.
            pace.spend(bytes);
        };
        boolean hasWorked = space.tried(() -> attempt(deleting));
        if (hasWorked) {
            preload.loadNew(List.of()); // Only now have the replaced tables given their room back.
        }
        return hasWorked;
    }

    private boolean attempt(Pace pace) throws IOException {
        try (TableSet set = state.hold()) {
            ageing.step(set);
            bursts.observe(state.totals());
            passed.noteReplacements(values.replacements().count() + damaged.replacementCount());
            collector.noteReplacements(damaged.replacementCount());
            eager.observe(set, manifest.state().nextTable());
            if (collector.retire(set)) {
                return true;
            }
            space.noteKept(collector.bytesKeptByReaders(set), collector.bytesKeptByCopies());
            Reach reach = reachOfMerges();
            boolean hasManyRuns = set.runs().size() > CompactionPicker.RUNS_MAX && reclaimer.hasWork();
            if ((hasManyRuns && compact(set, reach, Set.of(), false, pace))
                    || reclaimer.step(set, merges(set, reach, pace))) {
                return true;
            }
            boolean pressed = space.isPressed();
            if (pressed) {
                collector.findDroppedResults(false);
            }
            boolean isTight = pressed || space.isTight();
            Set<Integer> kept = !pressed && isTight ? collector.segmentsOfReaders() : Set.of();
            Set<Integer> victims =
                    collector.victims(set, pressed, kept, space.bytesForMoves(), isTight && !space.isLimitedByQuota());
            boolean hasWorked = compact(set, reach, victims, pressed, pace)
                    || (!victims.isEmpty() && compact(set, reach, Set.of(), pressed, pace))
                    || (pressed && (earlySeal.step(set, space.roomBytes()) || shortenHistory(set, reach, pace)))
                    || (space.allowsEarlyRemovals() && carryOutRemovals(set, reach, pace))
                    || (!pressed && (mergeEagerly(set, reach, pace) || recordPrefixes(set, reach)));
            if (!hasWorked && set.sealed().isEmpty()) {
                space.noteRest();
            }
            return hasWorked;
        } finally {
            files.deleteReleased();
        }
    }

    /// Tables do not record the horizons of prefixes, so merges use only those in the manifest.
    /// Otherwise a store that loses the end of its journal would show a past that lacks rows.
    private Reach reachOfMerges() {
        List<PrefixTrim> recorded = manifest.state().applied().trimState().prefixes();
        return state.reach().withPrefixes(recorded);
    }

    /// Has a flush bring the horizons of prefixes into the manifest, if a merge waits for them.
    ///
    /// @return whether there was something to do
    private boolean recordPrefixes(TableSet set, Reach recorded) throws IOException {
        Reach reach = state.reach();
        if (reach.prefixes().equals(recorded.prefixes()) || set.active().tableBytes() > space.roomBytes()) {
            return false;
        }
        boolean isAwaited = picker.pick(set.runs(), passed.among(set.runs()), reach, Set.of(), fitting(Set.of()))
                        .isPresent()
                || set.tables().stream()
                        .anyMatch(table ->
                                eager.predatesDropping(table, reach) && !eager.predatesDropping(table, recorded));
        return isAwaited && earlySeal.stepNowAndThen(set);
    }

    @Override
    public boolean isUrgent() {
        return reclaimer.hasWork();
    }

    @Override
    public long pauseMillis(long usual) {
        return bursts.isOn() ? WriteBursts.SAMPLE_MILLIS : usual;
    }

    private ReclaimPass.Merges merges(TableSet set, Reach reach, Pace pace) {
        return new ReclaimPass.Merges() {
            @Override
            public boolean settle(List<LiveTable> tables) throws IOException {
                UnreadableTables unreadable = passed.among(set.runs());
                Optional<Compaction> picked = picker.pickToSettle(set.runs(), unreadable, tables, fitting(Set.of()));
                return attempt(picked, unreadable, reach, Set.of(), pace);
            }

            @Override
            public boolean move(Set<Integer> victims, Predicate<LiveTable> wanted) throws IOException {
                UnreadableTables unreadable = passed.among(set.runs());
                Predicate<Compaction> fits =
                        fitting(victims).and(merge -> merge.inputs().stream().allMatch(wanted));
                Optional<Compaction> picked = CompactionPicker.pickToMove(set.runs(), unreadable, victims, fits);
                return attempt(picked, unreadable, reach, victims, pace);
            }

            @Override
            public boolean isSettled(LiveTable table) {
                return settled.contains(table.id());
            }
        };
    }

    /// Merges tables that have removals, or has the memtable flushed if it has some.
    ///
    /// @return whether there was something to do
    private boolean carryOutRemovals(TableSet set, Reach reach, Pace pace) throws IOException {
        boolean tablesHaveRemovals =
                set.tables().stream().anyMatch(table -> table.hasRemovals() && !settled.contains(table.id()));
        return (tablesHaveRemovals && compact(set, reach, Set.of(), true, pace))
                || (state.active().hasRemovals() && earlySeal.stepNowAndThen(set));
    }

    /// Does the next step of what [EagerMerges] asks for. The memtable is flushed first, because
    /// its rows may turn older ones into garbage.
    ///
    /// @return whether there was something to do
    private boolean mergeEagerly(TableSet set, Reach reach, Pace pace) throws IOException {
        if (!set.sealed().isEmpty()) {
            return false; // The end of the flush wakes the compaction.
        }
        if (eager.takeSeal() && set.active().tableBytes() <= space.roomBytes()) {
            earlySeal.sealMemtable();
            return true;
        }
        UnreadableTables unreadable = passed.among(set.runs());
        Predicate<LiveTable> outdated = table -> eager.predatesDropping(table, reach);
        Optional<Compaction> picked =
                picker.pickEagerly(set.runs(), unreadable, eager.goal(reach), outdated, fitting(Set.of()));
        if (picked.isEmpty()) {
            eager.end();
        }
        return attempt(picked, unreadable, reach, Set.of(), pace);
    }

    /// Returns the test of whether there is room for a merge.
    private Predicate<Compaction> fitting(Set<Integer> victims) {
        return merge -> collector.bytesToWrite(merge, victims) <= space.roomBytes();
    }

    /// Does the most urgent merge for which there is room, and moves values out of the victims.
    ///
    /// @param forRoom whether any merge is worthwhile that gives room back
    /// @return whether there was such a merge
    private boolean compact(TableSet set, Reach reach, Set<Integer> victims, boolean forRoom, Pace pace)
            throws IOException {
        UnreadableTables unreadable = passed.among(set.runs());
        Predicate<Compaction> fits = fitting(victims);
        Optional<Compaction> picked = forRoom
                ? picker.pickForRoom(set.runs(), unreadable, reach, victims, it -> settled.contains(it.id()), fits)
                : picker.inBurst(bursts.isOn()).pick(set.runs(), unreadable, reach, victims, fits);
        return attempt(picked, unreadable, reach, victims, pace);
    }

    /// Does a merge, or notes that its tables cannot be read.
    ///
    /// @return whether there was a merge to do
    private boolean attempt(
            Optional<Compaction> picked, UnreadableTables unreadable, Reach reach, Set<Integer> victims, Pace pace)
            throws IOException {
        if (picked.isEmpty()) {
            return false;
        }
        try {
            carryOut(picked.get(), unreadable, reach, victims, pace);
        } catch (UnreadableException e) {
            passed.add(picked.get().inputs(), e);
        }
        return true;
    }

    /// Measures one table that is too large for other merges, and writes it anew if little of it
    /// stays.
    ///
    /// @return whether there was such a table
    private boolean shortenHistory(TableSet set, Reach reach, Pace pace) throws IOException {
        UnreadableTables unreadable = passed.among(set.runs());
        long roomBytes = space.roomBytes();
        Optional<Compaction> next = longHistories.next(set, unreadable, reach, roomBytes);
        if (next.isEmpty()) {
            return false;
        }
        try {
            if (longHistories.measure(next.get(), set, reach, roomBytes, pace)) {
                carryOut(next.get(), unreadable, reach, Set.of(), pace);
            }
        } catch (UnreadableException e) {
            passed.add(next.get().inputs(), e);
        } catch (DiskFullException e) {
            longHistories.pause(next.get());
            throw e;
        }
        return true;
    }

    /// Does one merge. What it leaves out depends on removals in other tables and memtables. The
    /// table set held here has all removals up to the horizon, because it is held only after the
    /// reach was read.
    private void carryOut(
            Compaction compaction, UnreadableTables unreadable, Reach reach, Set<Integer> victims, Pace pace)
            throws IOException {
        try (TableSet whole = state.hold()) {
            merge(compaction, unreadable, reach, whole, victims, pace);
        } catch (IOException | RuntimeException e) {
            earlySeal.mergeFailed();
            throw e;
        }
    }

    private void merge(
            Compaction picked,
            UnreadableTables unreadable,
            Reach reach,
            TableSet whole,
            Set<Integer> victims,
            Pace pace)
            throws IOException {
        TrivialMoves moves = new TrivialMoves(
                picked, victims, options.tableBytesMax(), whole.tables().size());
        Compaction compaction = moves.rest();
        NavigableSet<byte[]> borders = new TreeSet<>(moves.borders());
        borders.addAll(unreadable.borders());
        // From here on, moved values lie in the journal, and nothing refers to them before the
        // edit.
        try (SegmentPins.Range _ = collector.pinMoves();
                SpaceGuard.Promise room = space.promise(collector.bytesToWrite(compaction, victims));
                Closeable _ = tally.begin(compaction, victims)) {
            Relocation relocation = new Relocation(victims, values, damaged, writer, room, pace, nextMove++, options);
            // A delete in the held tables must be judged by a retention that is no older than it.
            RemovalsAbove above = new RemovalsAbove(whole, state.reach(), compaction.reason());
            boolean isSite = SiteKeys.mayBeSite(whole);
            OwnRows own = new OwnRows(reach, compaction.bottom(), whole, state);
            long bytesMax = options.tableBytesMax();
            List<ManifestState.TableEntry> entries = new CompactionJob(
                            compaction, files, reach, isSite, above, own, relocation, borders, bytesMax, room, pace)
                    .run();
            List<LiveTable> written = files.openWritten(entries);
            written.forEach(table -> table.noteWrittenWith(reach));
            preload.loadNew(written);
            install(compaction, written, moves.moved());
            collector.merged(victims, compaction, written);
            reclaimer.merged(victims, written);
            settle(compaction, entries);
            tally.compacted(compaction, entries);
        }
    }

    private void settle(Compaction compaction, List<ManifestState.TableEntry> written) {
        compaction.inputs().forEach(table -> settled.remove(table.id()));
        if (compaction.bottom()) {
            written.forEach(entry -> settled.add(entry.id()));
        }
    }

    /// @param moved the tables that join the run of the written ones
    private void install(Compaction compaction, List<LiveTable> written, List<LiveTable> moved) throws IOException {
        List<Long> ids = Stream.concat(compaction.inputs().stream(), moved.stream())
                .map(LiveTable::id)
                .toList();
        List<LiveTable> joined = Stream.concat(written.stream(), moved.stream())
                .sorted(LiveTable.BY_KEY)
                .toList();
        OptionalLong run = compaction.run();
        List<ManifestState.TableEntry> entries = joined.stream()
                .map(each -> each.entry().in(run.orElse(each.run())))
                .toList();
        try {
            manifest.append(new ManifestEdit.Merged(ids, entries));
        } catch (IOException | RuntimeException e) {
            TableFiles.giveUp(written, e);
            throw e;
        }
        moved.forEach(table -> table.moveTo(run.orElseThrow()));
        state.merged(compaction.inputs(), joined);
    }
}
