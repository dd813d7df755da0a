package dev.longboat.engine.internal.space;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.StoreException;
import dev.longboat.disk.Ballast;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.lsm.TableSet;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Decides whether there is room for new values. When there is not, they are refused, so that the
/// remaining space can be used by work that frees space: deletes and removals, flushes, merges and
/// edits of the manifest.
///
/// **The disk.** The ballast is in one of three states. It is *held*; or it is *owed*, which means
/// that it is still to be made and there is room for it; or it is *spent*, which means that the
/// disk was full and the ballast was given up so that work can continue.
///
/// ```
///     owed --made--> held --disk full--> spent --room again, made--> held
///       \---------disk full---------------^
/// ```
///
/// While the ballast is spent, new values are refused. It is made again when the free space is one
/// and a half times its size, so that small changes of the free space have no effect. The free
/// space is only looked at when something is proposed, when the statistics are asked for, and after
/// each piece of housekeeping. If making the ballast or a piece of housekeeping failed for lack of
/// space, the ballast is tried again only when more space is free than at that time, or after ten
/// seconds. If making it failed for another reason, the ballast stays owed: new values are accepted
/// without it, and it is tried again after ten seconds, then twenty, up to ten minutes.
///
/// A store without a ballast never refuses values for this reason: each write finds out for itself
/// whether the disk is full.
///
/// **Pressed.** While new values are refused, because of the disk or the quota, space is *pressed*:
/// housekeeping gives back whatever it can, however little. Purges, trims and erases need space
/// before they free any. They are refused when less is free than a flush followed by a merge of all
/// tables would write; this limit is at least a quarter and at most seven eighths of the ballast.
/// Deletes are refused a little earlier, because they may not free any space. What a running merge
/// may still write is kept free as well, because a merge that runs out of space has only written
/// garbage. If housekeeping comes to rest below the limit, waiting would not help. A few more
/// removals are then taken after each rest, down to five eighths of the ballast.
///
/// **Tight.** While there would be no room to make the ballast a second time, or the last twentieth
/// of the quota is in use, space is *tight*. Nothing is refused then. If the tables are small, as
/// in a store of large values, housekeeping carries out removals without waiting for a flush.
///
/// **Crowded.** While readers keep more bytes of old files than are left on the disk or of the
/// quota, space is *crowded*. Nothing is refused then, but these readers are in the way, so that
/// they can go before any writer notices. The old files that a copy of the store keeps count
/// only against the disk.
///
/// Safe for concurrent use. Its monitor is held while the ballast is given up or made, so that
/// other threads that find the disk full wait until the space is free.
public final class SpaceGuard {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRY_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /// Early removals may take one part in this many of the room that is left.
    private static final int EARLY_SHARE = 16;

    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private final Disk disk;
    private final Clock clock;
    private final Ballast ballast;
    private final Shares shares;
    private final Quota quota;
    private final LongSupplier mergeBytes;
    private final boolean isReplica;
    private final ScratchFiles scratch;

    /// The number of bytes that the running merge may still write; 0 between merges. Written by the
    /// store-compaction thread.
    private volatile long promisedBytes;

    /// The size of the ballast while it is being made, and otherwise 0.
    private volatile long comingBallastBytes;

    /// Written by the store-compaction thread.
    private volatile boolean isCrowded;

    /// Written by the store-compaction thread.
    private volatile boolean isDiskCrowded;

    /// Only store-compaction uses these two.
    private long keptByReadersBytes;

    private long keptByCopiesBytes;

    /// The free space when housekeeping last found nothing to do while it was pressed. Written by
    /// the store-compaction thread.
    private volatile long freeBytesAtRest = Long.MAX_VALUE;

    private volatile Reserve reserve;
    private volatile BooleanSupplier isWanted = () -> false;
    private volatile Runnable wake = () -> {};
    private volatile UnaryOperator<ResourceExhaustedException> explanation = UnaryOperator.identity();

    /// Written by the store-compaction thread.
    private volatile boolean areReadersAwaited;

    /// How much the journal had written at the last look for room. Only store-journal uses it.
    private long lookedAtBytes;

    /// The amounts of free space that follow from the size of the ballast, in bytes.
    private record Shares(long ballastBytes) {
        /// What must be free to make the ballast.
        long toMakeIt() {
            return ballastBytes + ballastBytes / 2;
        }

        /// What is kept for edits of the manifest.
        long edits() {
            return ballastBytes / 16;
        }

        /// The least that is kept for merges.
        long keptLeast() {
            return ballastBytes / 4;
        }

        /// The most that is kept for merges.
        long keptMost() {
            return ballastBytes / 8 * 7;
        }

        /// What removals leave for merges when housekeeping has come to rest.
        long keptAtRest() {
            return ballastBytes / 8 * 5;
        }

        /// What a replica leaves free before it gives up the ballast.
        long keptByReplicas() {
            return ballastBytes / 2;
        }
    }

    /// The state of the ballast.
    private sealed interface Reserve {
        /// The ballast is there, or the store is configured without one.
        record Held() implements Reserve {}

        /// The ballast is still to be made.
        ///
        /// @param retryNanos when to try, on the monotonic clock
        /// @param waitNanos how long to wait after that if it fails too
        record Owed(long retryNanos, long waitNanos) implements Reserve {}

        /// The ballast was given up, or could not be made.
        ///
        /// @param reason the message of the disk's error
        /// @param freeBytesThen the free space when the disk was last found full; the next try
        ///     needs more than this. -1 when any amount will do
        /// @param retryNanos when to try again even if no more space is free, on the monotonic
        ///     clock
        record Spent(String reason, long freeBytesThen, long retryNanos) implements Reserve {}
    }

    private SpaceGuard(Disk disk, Clock clock, Ballast ballast, Quota quota, LongSupplier mergeBytes, boolean isReplica)
            throws IOException {
        this.disk = disk;
        this.clock = clock;
        this.ballast = ballast;
        this.shares = new Shares(ballast.bytes());
        this.quota = quota;
        this.mergeBytes = mergeBytes;
        this.isReplica = isReplica;
        this.scratch = new ScratchFiles(disk, this::roomBytes);
        if (ballast.isHeld() || ballast.bytes() == 0) {
            reserve = new Reserve.Held();
        } else if (disk.usableBytes() >= shares.toMakeIt()) {
            reserve = new Reserve.Owed(clock.monotonicNanos(), RETRY_NANOS);
        } else {
            reserve = new Reserve.Spent(
                    "there is no space for the ballast; a smaller one may fit", -1, clock.monotonicNanos());
        }
    }

    /// Finds out whether an earlier run has left a ballast.
    ///
    /// @param mergeBytes tells how many bytes a flush followed by a merge of all tables would write
    public static SpaceGuard open(
            Disk disk, Clock clock, Ballast ballast, Quota quota, LongSupplier mergeBytes, boolean isReplica)
            throws IOException {
        return new SpaceGuard(disk, clock, ballast, quota, mergeBytes, isReplica);
    }

    /// Sets what is run when the ballast could be made, and while space is pressed. It must lead to
    /// a call of [#restore()].
    ///
    /// @param hasWork whether it is to be run for another reason
    public void onRoom(Runnable housekeeping, BooleanSupplier hasWork) {
        isWanted = hasWork;
        wake = housekeeping;
    }

    /// Sets what adds advice to the refusals of new values.
    public void explainBy(UnaryOperator<ResourceExhaustedException> advice) {
        explanation = advice;
    }

    /// The reason why new values are refused now; empty when they are accepted.
    public Optional<StoreException> refusal() {
        if (reserve instanceof Reserve.Spent spent) {
            return Optional.of(explanation.apply(
                    ResourceExhaustedException.diskFull(spent.reason(), freeBytes(), shares.toMakeIt())));
        }
        return quota.isExceeded() ? Optional.of(explanation.apply(quota.refusal())) : Optional.empty();
    }

    /// Like [#refusal()], but a worker's write is taken from the reserve of the [Quota].
    ///
    /// @param step is only asked while the quota is exceeded
    public Optional<StoreException> admit(Supplier<JobStep> step, long bytes) {
        if (reserve instanceof Reserve.Spent) {
            return refusal();
        } else if (!quota.isExceeded()) {
            return Optional.empty();
        }
        JobStep asked = step.get();
        if (asked == JobStep.NONE) {
            return refusal();
        }
        return quota.tryDraw(asked, bytes)
                ? Optional.empty()
                : Optional.of(explanation.apply(quota.refusalOfWorkers()));
    }

    /// The reason why deletes are refused now; empty when they are accepted.
    ///
    /// @param bytes how many are written for them
    public Optional<StoreException> refusalOfDeletes(long bytes) {
        return refusalBelow(bytesNeededFor(bytes, bytesKeptForMerges()) + shares.edits());
    }

    /// The reason why purges, trims and erases are refused now; empty when they are accepted. They
    /// free space only if enough is left for the merges that follow.
    ///
    /// @param bytes how many are written for them
    public Optional<StoreException> refusalOfRemovals(long bytes) {
        long reachable = Math.max(freeBytesAtRest - shares.edits(), shares.keptAtRest());
        return refusalBelow(bytesNeededFor(bytes, Math.min(bytesKeptForMerges(), reachable)));
    }

    /// Returns how much must be free for a write. The write may use up a quarter of what is kept
    /// for merges. A follower [#admits] one that uses up half, so on an equal disk it has room for
    /// whatever its leader accepts.
    private static long bytesNeededFor(long written, long kept) {
        return kept + Math.max(0, written - kept / 4);
    }

    private Optional<StoreException> refusalBelow(long kept) {
        if (reserve instanceof Reserve.Spent spent) {
            long free = freeBytes();
            long wanted = kept + promisedBytes;
            if (free >= 0 && free < wanted) {
                return Optional.of(ResourceExhaustedException.diskFullForRemovals(spent.reason(), free, wanted));
            }
        }
        return Optional.empty();
    }

    /// Whether a replica can write this many bytes of its leader, and still do the work that frees
    /// space. It keeps less for that than the leader does, so that it takes the leader's removals.
    /// If there is no room, housekeeping is started. To be called after [#makeRoomFor].
    public boolean admits(long bytes) {
        return admits(bytes, () -> bytesKeptForMerges() / 2);
    }

    /// Like [#admits(long)], for a piece of a large value. Its entry may never come, and deletes
    /// must be possible then.
    public boolean admitsPiece(long bytes) {
        return admits(bytes, ballast::bytes);
    }

    private boolean admits(long bytes, LongSupplier kept) {
        boolean hasRoom = !(reserve instanceof Reserve.Spent)
                || refusalBelow(bytes + kept.getAsLong() + comingBallastBytes).isEmpty();
        if (!hasRoom) {
            nudge();
        }
        return hasRoom;
    }

    private long bytesKeptForMerges() {
        long wanted = mergeBytes.getAsLong() + shares.edits();
        return Math.clamp(wanted, shares.keptLeast(), shares.keptMost());
    }

    /// Whether new values are refused, so that housekeeping should free all the space it can.
    public boolean isPressed() {
        return reserve instanceof Reserve.Spent || quota.isExceeded();
    }

    /// Whether space is tight, and removals can be carried out at a cost that writers will not
    /// notice. Nobody knows beforehand how much they free, and readers would keep the old tables.
    public boolean allowsEarlyRemovals() {
        return isTight()
                && !isPressed()
                && keptByReadersBytes == 0
                && headroomTakenByCopies() == 0
                && mergeBytes.getAsLong() <= bytesBeforeRefusals() / EARLY_SHARE;
    }

    /// How many bytes moves of values may take before any are freed.
    public long bytesForMoves() {
        return isPressed() ? roomBytes() : bytesBeforeRefusals();
    }

    /// Whether so little is left that new values may soon be refused.
    public boolean isTight() {
        return roomBytes() < shares.toMakeIt() || quota.isNear();
    }

    /// How many bytes may be written before new values are refused, for the disk or the quota.
    private long bytesBeforeRefusals() {
        return Math.clamp(roomBytes() - (isReplica ? shares.keptByReplicas() : 0), 0, quota.bytesLeft());
    }

    /// How many more bytes the store may take within its quota, and so that the ballast could be
    /// made if it were missing. It is negative if the store takes too much.
    public long headroomBytes() {
        return Math.min(diskHeadroomBytes(), quotaHeadroomBytes());
    }

    /// By how many bytes the headroom will grow when all copies have ended.
    public long headroomTakenByCopies() {
        long onDisk = diskHeadroomBytes();
        return Math.clamp(quotaHeadroomBytes(), onDisk, onDisk + keptByCopiesBytes) - onDisk;
    }

    private long quotaHeadroomBytes() {
        return quota.bytes() == 0 ? Long.MAX_VALUE : quota.bytes() - usedBytes();
    }

    private long diskHeadroomBytes() {
        long free = freeBytes();
        long held = reserve instanceof Reserve.Held ? ballast.bytes() : 0;
        return Math.min(free < 0 ? Long.MAX_VALUE : free, Long.MAX_VALUE / 4) + held - shares.toMakeIt();
    }

    /// Whether the quota leaves less than the disk.
    public boolean isLimitedByQuota() {
        return quota.bytesLeft() <= diskHeadroomBytes();
    }

    /// The size of the store's live files.
    public long usedBytes() {
        return quota.usedBytes();
    }

    /// Whether no ballast is left to give up.
    public boolean isBallastGone() {
        return ballast.bytes() == 0 || reserve instanceof Reserve.Spent;
    }

    /// Notes whether a vacuum waits for the readers of old files.
    public void noteReadersAwaited(boolean isSo) {
        areReadersAwaited = isSo;
    }

    /// Notes that housekeeping can give nothing more back until something else is removed.
    public void noteRest() {
        freeBytesAtRest = isPressed() ? freeBytes() : Long.MAX_VALUE;
    }

    /// Notes how many bytes of old files readers keep, and how many more copies keep.
    public void noteKept(long byReaders, long byCopies) {
        keptByReadersBytes = byReaders;
        keptByCopiesBytes = byCopies;
        isDiskCrowded = byReaders + byCopies > 0 && byReaders + byCopies > roomBytes();
        isCrowded = isDiskCrowded || byReaders > quota.bytesLeft();
    }

    /// Whether copies should let go of the old files that they keep.
    public boolean isHinderedByCopies() {
        return isDiskCrowded || areReadersAwaited || reserve instanceof Reserve.Spent;
    }

    /// Whether the holder of this set keeps files from being deleted while their room is needed.
    public boolean isHinderedBy(TableSet set) {
        return (isCrowded || areReadersAwaited || isPressed()) && set.hasRetiredTables();
    }

    /// Returns the temporary files of readers.
    public ScratchFiles scratch() {
        return scratch;
    }

    /// Starts housekeeping if space is pressed, or if the ballast is missing and could be made.
    /// Cheap when neither is so.
    public void nudge() {
        if (isPressed() || isRestorable() || isWanted.getAsBoolean()) {
            wake.run();
        }
    }

    /// Gives up the ballast, because the disk was found full.
    ///
    /// @return whether to try the failed operation again, because space has been freed
    /// @throws IOException when the disk fails so that it is unknown whether the ballast is gone
    public synchronized boolean full(DiskFullException met) throws IOException {
        if (ballast.bytes() == 0) {
            return false;
        }
        boolean released = ballast.release();
        if (!(reserve instanceof Reserve.Spent)) {
            reserve = new Reserve.Spent(String.valueOf(met.getMessage()), -1, clock.monotonicNanos());
        }
        return released;
    }

    /// Gives up the ballast if less than half its size would be free after a write and the running
    /// merge. This is for a replica, which can neither refuse nor repeat an entry that has met a
    /// full disk. The free space is looked at before each write, because flushes and other programs
    /// take it too, and otherwise only when uploads have made the journal grow.
    ///
    /// @param journalBytes how much the journal has written so far
    /// @param bytes how much it is about to write
    public void makeRoomFor(long journalBytes, long bytes) throws IOException {
        boolean hasGrown = journalBytes - lookedAtBytes > shares.edits();
        if (reserve instanceof Reserve.Spent || (bytes == 0 && !hasGrown)) {
            return;
        }
        lookedAtBytes = journalBytes;
        long coming = bytes + promisedBytes;
        long free = ballast.bytes() > 0 ? freeBytes() : -1;
        if (free >= 0
                && free - coming < shares.keptByReplicas()
                && full(new DiskFullException("the next write would have left too little space"))) {
            waitForMoreThan(freeBytes()); // The ballast must not take the space again meanwhile.
        }
    }

    /// How much of the disk a copy may take if the ballast is given up, so that half its size stays
    /// free.
    public long bytesToSpare() {
        long free = freeBytes();
        long held = reserve instanceof Reserve.Held ? ballast.bytes() : 0;
        return free < 0 ? Long.MAX_VALUE : free + held - shares.keptByReplicas();
    }

    /// One piece of housekeeping.
    public interface Chore {
        /// Does the piece of work. Returns whether there was any.
        boolean step() throws IOException;
    }

    /// Does a piece of housekeeping, and then makes the ballast if that is possible. If the disk is
    /// full, the ballast is given up, and the caller should try again.
    ///
    /// @return whether there may be more work
    /// @throws ExhaustedException when there is no space for it, or no file can be opened
    public boolean tried(Chore chore) throws IOException {
        boolean hadBallast = !isBallastGone(); // Another thread may give it up meanwhile.
        try {
            boolean worked = chore.step();
            restore();
            return worked;
        } catch (DiskFullException met) {
            if (!full(met) && !hadBallast) {
                throw met;
            }
            waitForMoreThan(freeBytes());
            return true;
        } catch (ResourceExhaustedException e) { // It comes from reading a value.
            if (e.getCause() instanceof ExhaustedException want) {
                throw want;
            }
            throw e;
        }
    }

    /// Delays the ballast until more space is free than now, or until some time has passed. What
    /// the failed piece of housekeeping wrote has been deleted again. If the ballast took that
    /// space, the next try would only fill the disk once more.
    private synchronized void waitForMoreThan(long freeBytes) {
        if (reserve instanceof Reserve.Spent spent) {
            reserve = new Reserve.Spent(spent.reason(), freeBytes, clock.monotonicNanos() + RETRY_NANOS);
        }
    }

    /// Makes the ballast if it is missing and there is room for it. If it cannot be made, it is
    /// tried again later.
    synchronized void restore() {
        if (!isRestorable()) {
            return;
        }
        comingBallastBytes = ballast.bytes();
        try {
            ballast.hold();
            reserve = new Reserve.Held();
        } catch (ExhaustedException full) {
            reserve = new Reserve.Spent(
                    String.valueOf(full.getMessage()), freeBytes(), clock.monotonicNanos() + RETRY_NANOS);
        } catch (IOException e) {
            owe(e);
        } finally {
            comingBallastBytes = 0;
        }
    }

    /// Puts off the ballast after an error other than a full disk. The store can go on, because
    /// nothing that it has promised depends on the ballast.
    private void owe(IOException e) {
        long wait = reserve instanceof Reserve.Owed owed ? owed.waitNanos() : RETRY_NANOS;
        LOGGER.log(
                System.Logger.Level.WARNING,
                "the ballast of " + ballast.bytes() + " bytes could not be made, next try in "
                        + TimeUnit.NANOSECONDS.toSeconds(wait) + " s: " + e.getMessage());
        reserve = new Reserve.Owed(clock.monotonicNanos() + wait, Math.min(2 * wait, RETRY_NANOS_MAX));
    }

    /// Keeps this many bytes free for a merge until the returned promise is closed, whatever others
    /// remove. There is only one promise at a time.
    public Promise promise(long bytes) {
        promisedBytes = bytes;
        return new Promise();
    }

    /// Space that is kept free for a merge until this is closed. Confined to the store-compaction
    /// thread.
    public final class Promise implements AutoCloseable {
        private Promise() {}

        /// Notes that the merge has written this many bytes. They have taken their part of the
        /// space.
        public void written(long bytes) {
            promisedBytes = Math.max(0, promisedBytes - bytes);
        }

        @Override
        public void close() {
            promisedBytes = 0;
        }
    }

    /// The number of bytes that a piece of housekeeping may write before it frees any. On a full
    /// disk this is nearly all that is left; the rest is kept for edits of the manifest.
    public long roomBytes() {
        long free = freeBytes();
        if (free < 0) {
            return Long.MAX_VALUE;
        }
        return reserve instanceof Reserve.Spent ? Math.max(0, free - shares.edits()) : free;
    }

    public SpaceStatistics statistics() {
        nudge();
        SpaceStatistics.Alarm alarm = reserve instanceof Reserve.Spent
                ? SpaceStatistics.Alarm.DISK_FULL
                : quota.isExceeded() ? SpaceStatistics.Alarm.OVER_QUOTA : SpaceStatistics.Alarm.NONE;
        long held = reserve instanceof Reserve.Held ? ballast.bytes() : 0;
        return new SpaceStatistics(alarm, quota.usedBytes(), quota.bytes(), held, freeBytes());
    }

    private boolean isRestorable() {
        return switch (reserve) {
            case Reserve.Held _ -> false;
            case Reserve.Owed owed -> clock.monotonicNanos() - owed.retryNanos() >= 0;
            case Reserve.Spent spent -> {
                long free = freeBytes();
                yield free - promisedBytes >= shares.toMakeIt()
                        && (free > spent.freeBytesThen() || clock.monotonicNanos() - spent.retryNanos() >= 0);
            }
        };
    }

    /// The free space in bytes; -1 when the disk cannot tell.
    private long freeBytes() {
        try {
            return disk.usableBytes();
        } catch (IOException _) {
            return -1;
        }
    }
}
