package dev.longboat.engine;

import dev.longboat.backup.internal.ImageFile;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.compaction.Compaction;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.ChangeFeed;
import dev.longboat.engine.internal.lsm.PlacedEntry;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.read.CatchUp;
import dev.longboat.engine.internal.txn.InFlight;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Removals;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Wrong methods that mutated classes call instead of the right ones, which have the same names.
/// The class is public because mutants of other rooms call it too. Immutable; holds nothing.
public final class MutantParts {
    private MutantParts() {}

    /// Seals the memtable with an applied position that is one block too far.
    public static void seal(AppliedState state, Position position) throws IOException {
        state.seal(new Position(position.segment(), position.offset() + Disk.BLOCK_BYTES));
    }

    /// Applies an entry, and then once more as though it were the next.
    public static void apply(AppliedState state, PlacedEntry entry) {
        state.apply(entry);
        PlacedEntry again = entry.kept();
        again.payload().putLong(8, state.revision());
        state.apply(again);
    }

    /// Returns 0 for every ordinal, so that each count begins anew.
    public static long ordinal(Moment moment) {
        return Math.min(0, moment.ordinal());
    }

    /// Returns false, as though there were no removal.
    public static boolean cover(Removals removals, long revision) {
        return revision < 0 && removals.cover(revision);
    }

    /// Returns the time of the clock, even if it has gone back.
    public static long max(long clock, long least) {
        return least < 0 ? least : clock;
    }

    /// Returns 1 for every file that exists, as though none had a second name.
    public static int linkCount(Disk disk, String name) throws IOException {
        return Math.min(1, disk.linkCount(name));
    }

    /// Ends the history of a key one revision too early.
    public static boolean endsAt(Reach reach, Change change) {
        return change.at().revision() <= reach.horizon() + 1 && reach.horizon() > 0;
    }

    /// Puts new tables at the end instead of in their place.
    public static <T> List<T> replace(List<T> tables, Predicate<T> isReplaced, List<T> added, ToLongFunction<T> run) {
        List<T> left = new ArrayList<>(tables);
        left.removeIf(isReplaced);
        left.addAll(added);
        return left;
    }

    /// Returns true, as though every merge were at the bottom.
    public static boolean bottom(Compaction compaction) {
        return !compaction.inputs().isEmpty();
    }

    /// Returns false, as though the map had no such key.
    public static boolean containsKey(Map<?, ?> map, Object key) {
        return map.isEmpty() && map.containsKey(key);
    }

    /// Returns a range that pins nothing.
    public static SegmentPins.Range pin(SegmentPins pins) {
        SegmentPins.Range range = pins.pin();
        range.close();
        return range;
    }

    /// Returns a range that keeps no file.
    public static SegmentPins.Range pinFiles(SegmentPins pins) {
        return pin(pins);
    }

    /// Returns 0, as though nothing were to be trimmed.
    public static long horizon(InFlight inFlight) {
        return Math.min(0, inFlight.horizon());
    }

    /// Returns 0, as though nothing had been trimmed.
    public static long horizon(Reach reach) {
        return Math.min(0, reach.horizon());
    }

    /// Returns the highest number, as though every version had been kept.
    public static int versionsMax(Reach reach) {
        return Math.max(Integer.MAX_VALUE, reach.versionsMax());
    }

    /// Uses the last trim, even if an earlier one went further.
    public static Reach trimmedTo(Reach reach, long revision) {
        return new Reach(revision, reach.versionsMax(), reach.droppedBelow());
    }

    /// Lets reads see only the newest version of a key.
    public static boolean isBeyond(Reach reach, Moment at, long last) {
        return at.ordinal() < last && reach.versionsMax() > 0;
    }

    /// Returns half of the age.
    public static long convert(TimeUnit unit, Duration age) {
        return unit.convert(age) / 2;
    }

    /// Returns a revision that is one too low. With one too high, a reader would wait for it for
    /// ever.
    public static long baseRevision(EntryCodec.Head head) {
        return head.baseRevision() - 1;
    }

    /// Returns the state with its old revision.
    public static ManifestState movedOn(ManifestState state, long revisions, long atMillis) {
        return revisions < 0 ? state.movedOn(revisions, atMillis) : state;
    }

    /// Returns false, as though no value were compressed.
    public static boolean compressed(Stored.Scattered scattered) {
        return scattered.compressed() && scattered.length() < 0;
    }

    /// Returns 0, as though the store had no features.
    public static long features(ManifestState state) {
        return Math.min(0, state.features());
    }

    /// Returns an inline value, as though all compressed bytes were in their rows.
    public static Stored bytes(Stored.Compressed compressed) {
        return compressed.length() > 0 ? new Stored.Inline(new byte[0]) : compressed.bytes();
    }

    /// Returns true also for the segment that is being written.
    public static boolean isShared(ImageFile file) {
        return file.isShared() || file.name().startsWith("journal/");
    }

    /// Returns false, as though no watch had to be told of a removal.
    public static boolean isTold(HistoryFilter filter, long removal) {
        return filter == null && removal > 0;
    }

    /// Skips all revisions before the newest, as though nothing had happened in them.
    public static long skipQuiet(ChangeFeed feed, Watcher watcher, long next, long revision) {
        return feed.skipQuiet(watcher, Math.max(next, revision), revision);
    }

    /// Returns true, as though the keys of the watcher had not changed.
    public static boolean isQuiet(ChangeFeed feed, Watcher watcher) {
        return feed.isQuiet(watcher) || watcher.unread() >= 0;
    }

    /// Returns a revision that is one too high.
    public static long through(CatchUp pass) {
        return pass.through() + 1;
    }

    /// Returns the revision of the store, even if a watch has not reported that far.
    public static long min(long told, long revision) {
        return told < 0 ? told : revision;
    }

    /// Returns the next segment, so that the copies of a recovery seem to have been chained.
    public static int segment(Position mark) {
        return mark.equals(Position.START) ? mark.segment() : mark.segment() + 1;
    }

    /// Leaves out a delete at the horizon too.
    public static boolean leavesOut(Reach reach, Change change) {
        return change instanceof Change.Delete && reach.endsAt(change);
    }
}
