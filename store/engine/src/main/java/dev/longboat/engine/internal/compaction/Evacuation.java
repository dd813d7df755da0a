package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.lsm.GoodCopies;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.Replacements;
import dev.longboat.engine.internal.lsm.TableSet;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Moves all values out of the damaged segments of a replica, so that these are deleted. Confined
/// to the store-compaction thread, except for [#isDue], [#isAtRest] and [#allow].
///
/// A *round* writes each table anew that refers to such a segment. The values that cannot be read
/// stay, and the merge orders [GoodCopies] of them. When those have come, the next round moves
/// them too. What is left then is either garbage, which a [ReclaimPass] takes out, or is lost.
public final class Evacuation {
    /// The pause between two seals, while a draft or an uncommitted entry holds the replay back.
    private static final long SEAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// After how long a round is repeated that has left values for no known reason.
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ReclaimParts parts;
    private final Replacements replacements;
    private final GoodCopies copies;

    /// The ids of the tables that this round has written.
    private final Set<Long> written = new HashSet<>();

    private volatile Round round = new Round(Set.of(), 0);
    private volatile long sweptGarbageCount;

    /// Whether nothing but lost values keeps the segments.
    private volatile boolean isAtRest = true;

    private volatile boolean isAllowed = true;
    private @Nullable ReclaimPass sweep;
    private long nextSealNanos;
    private long roundNanos;

    /// @param copyCount how many replacements there had been when it began
    private record Round(Set<Integer> segments, long copyCount) {}

    public Evacuation(ReclaimParts parts, Replacements replacements, GoodCopies copies) {
        this.parts = parts;
        this.replacements = replacements;
        this.copies = copies;
        this.nextSealNanos = parts.clock().monotonicNanos();
    }

    /// Sets whether segments are repaired. They are not on a disk that keeps failing.
    public void allow(boolean isSo) {
        isAllowed = isSo;
    }

    /// Whether a step may have work.
    boolean isDue() {
        return isAllowed && !isAtRest();
    }

    /// Whether it has looked at all known damage, and has done what it can.
    public boolean isAtRest() {
        return isAtRest && round.equals(nextRound()) && copies.garbageCount() == sweptGarbageCount;
    }

    private Round nextRound() {
        long copyCount = replacements.count(); // A segment is listed before it gets a replacement.
        return new Round(parts.damaged().segments(), copyCount);
    }

    /// Takes note of the tables of any merge.
    void merged(Set<Integer> victims, List<LiveTable> tables) {
        if (!round.segments().isEmpty() && victims.containsAll(round.segments())) {
            tables.forEach(table -> written.add(table.id()));
        }
    }

    /// Does the next piece of work, and returns whether there was any.
    boolean step(TableSet set, ReclaimPass.Merges merges) throws IOException {
        if (!isAllowed) {
            return false;
        }
        Round next = nextRound();
        if (next.segments().isEmpty()) {
            round = next;
            replacements.dropUpTo(next.copyCount());
            sweptGarbageCount = copies.garbageCount();
            sweep = null;
            isAtRest = true;
            return false;
        }
        isAtRest = false;
        int newest = Collections.max(next.segments());
        parts.pins().askEntriesToLeave(newest + 1);
        Predicate<Memtable> refers =
                rows -> !Collections.disjoint(rows.bytesPerSegment().keySet(), next.segments());
        if (newest >= parts.manifest().state().applied().position().segment()
                || set.memtables().stream().anyMatch(refers)) {
            return seal(set);
        }
        return !copies.arePending() && move(set, merges, next);
    }

    private boolean seal(TableSet set) throws IOException {
        long now = parts.clock().monotonicNanos();
        if (!set.sealed().isEmpty()
                || now - nextSealNanos < 0
                || set.active().tableBytes() > parts.space().roomBytes()) {
            return false;
        }
        nextSealNanos = now + SEAL_PAUSE_NANOS;
        var _ = parts.seal().sealSegment();
        return true;
    }

    private boolean move(TableSet set, ReclaimPass.Merges merges, Round next) throws IOException {
        Predicate<LiveTable> isLeft = table -> table.refersToAny(round.segments()) && !written.contains(table.id());
        if (merges.move(round.segments(), isLeft)) {
            return true;
        }

        if (!round.equals(next)) {
            round = next;
            roundNanos = parts.clock().monotonicNanos();
            written.clear();
            return true;
        }
        // A table may be damaged too, find no space, or still be read in its old form.
        boolean isComplete = set.tables().stream().noneMatch(isLeft)
                && Collections.disjoint(parts.collector().segmentsOfReaders(), round.segments());
        if (isComplete) {
            replacements.dropUpTo(round.copyCount());
        }
        if (sweep == null && copies.garbageCount() > sweptGarbageCount) {
            sweptGarbageCount = copies.garbageCount();
            sweep = new ReclaimPass(parts, ReclaimPass.Goal.ROWS, 0);
        }
        if (sweep != null) {
            boolean hasWorked = sweep.step(set, merges);
            sweep = sweep.hasEnded() ? null : sweep;
            return hasWorked;
        }
        if (copies.lostCount() == 0 && parts.clock().monotonicNanos() - roundNanos >= RETRY_NANOS) {
            roundNanos = parts.clock().monotonicNanos();
            written.clear(); // A read may have failed only once, and so has ordered no copy.
        }
        parts.collector().findDroppedResults(false);
        isAtRest = isComplete && copies.lostCount() > 0;
        return false;
    }
}
