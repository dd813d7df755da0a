package dev.longboat.engine.internal.compaction;

import dev.longboat.api.BackupException;
import dev.longboat.api.StoreException;
import dev.longboat.api.VacuumStatus;
import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.space.Shortage;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Takes what no read can see out of the files on demand: for [Relief] when space is short, for an
/// [Evacuation] of damaged segments, and for a vacuum on request or by the [VacuumSchedule]. Safe
/// for concurrent use; the steps belong to the store-compaction thread.
public final class Reclaimer {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");
    private static final VacuumStatus WAITING = new VacuumStatus(VacuumStatus.State.RUNNING, 0, "begins");

    /// A copy gives up after so long without progress, because its caller may be the one who holds
    /// the vacuum up.
    private static final long COPY_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ReclaimParts parts;
    private final VacuumSchedule schedule;
    private final Shortage shortage;
    private final Relief relief;
    private final Optional<Evacuation> evacuation;

    /// All futures that have been handed out and are not done.
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

    /// Those who wait for the next vacuum. One that has begun may have passed what they removed.
    private final Queue<CompletableFuture<VacuumStatus>> asking = new ConcurrentLinkedQueue<>();

    private final List<CompletableFuture<VacuumStatus>> served = new ArrayList<>();

    /// A copy of the store that waits until it would lack what was purged up to a revision.
    ///
    /// @param looksAgain whether later purges count once more. A site purges the versions that it
    ///     keeps beside a key a moment after the key
    private record Copy(long revision, boolean looksAgain, CompletableFuture<Void> mayBegin) {}

    private final Queue<Copy> copies = new ConcurrentLinkedQueue<>();

    /// What was purged up to this revision is in no file that the manifest lists.
    private volatile long unlisted;

    /// When a vacuum last ran without a copy that waited for it.
    private long awaitedNanos;

    private @Nullable ReclaimPass vacuum;

    private volatile VacuumStatus progress = WAITING;
    private volatile boolean isUnderWay;
    private volatile @Nullable StoreException ended;

    /// @param evacuation present in a replica
    /// @param vacuumsItself false for a store that is only open to be copied
    public Reclaimer(ReclaimParts parts, Shortage shortage, Optional<Evacuation> evacuation, boolean vacuumsItself) {
        this.schedule = new VacuumSchedule(parts, vacuumsItself);
        this.unlisted = schedule.vacuumed();
        this.evacuation = evacuation;
        this.parts = parts;
        this.shortage = shortage;
        this.relief = new Relief(parts, shortage);
    }

    /// Asks for relief. The future completes when it has done what it can.
    public CompletableFuture<Void> relieve() {
        if (!shortage.mayTrim() || !shortage.isShort()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> done = newFuture();
        relief.ask(done);
        return done;
    }

    /// Asks for a vacuum. The future completes with its last status.
    public CompletableFuture<VacuumStatus> vacuum() {
        CompletableFuture<VacuumStatus> done = newFuture();
        asking.add(done);
        return done;
    }

    /// Returns a future that completes when a copy of the store would lack all that has been purged
    /// or erased so far. It fails with a [BackupException] if the vacuum does. May block on disk.
    public CompletableFuture<Void> vacuumForCopy() throws IOException {
        long marked = schedule.marked();
        if (marked <= unlisted) {
            return CompletableFuture.completedFuture(null);
        }
        Copy copy = new Copy(marked, SiteKeys.mayBeSite(parts.state()), newFuture());
        copies.add(copy);
        return copy.mayBegin();
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    private <T> CompletableFuture<T> newFuture() {
        CompletableFuture<T> done = new CompletableFuture<>();
        open.add(done);
        var _ = done.whenComplete((_, _) -> open.remove(done));
        Optional.ofNullable(ended).ifPresent(done::completeExceptionally);
        return done;
    }

    /// How far the vacuum has come that is under way.
    public VacuumStatus progress() {
        return progress;
    }

    /// Lets a shortage of this node cost no history.
    public void neverTrim() {
        relief.neverTrim();
    }

    /// Whether something is under way or due.
    public boolean hasWork() {
        return isUnderWay
                || !asking.isEmpty()
                || !copies.isEmpty()
                || relief.isDue()
                || evacuation.filter(Evacuation::isDue).isPresent();
    }

    /// Takes note of the tables of a merge that has moved values out of these segments.
    void merged(Set<Integer> victims, List<LiveTable> written) {
        evacuation.ifPresent(it -> it.merged(victims, written));
    }

    /// Fails all requests, because no more steps will come.
    public void end(StoreException why) {
        ended = why;
        open.forEach(each -> each.completeExceptionally(why));
    }

    /// Does the next piece of work, and returns whether there was any.
    boolean step(TableSet set, ReclaimPass.Merges merges) throws IOException {
        try {
            return relief.step(set, merges)
                    || (evacuation.isPresent() && evacuation.get().step(set, merges))
                    || stepVacuum(set, merges);
        } catch (DiskFullException e) {
            if (parts.space().isBallastGone()) {
                relief.diskIsFull();
                Optional.ofNullable(vacuum).ifPresent(ReclaimPass::failForSpace);
            }
            throw e;
        } finally {
            boolean isHeldUp = vacuum != null && vacuum.isHeldUp();
            // A vacuum that nobody waits for lets readers and backups take their time.
            boolean isAwaited = !served.isEmpty() || !copies.isEmpty();
            isUnderWay = relief.isUnderWay() || (vacuum != null && (isAwaited || !isHeldUp));
            shortage.noteReclaiming(relief.isUnderWay() || (vacuum != null && !isHeldUp));
            parts.space().noteReadersAwaited(isHeldUp && isAwaited);
        }
    }

    private boolean stepVacuum(TableSet set, ReclaimPass.Merges merges) throws IOException {
        admitCopies();
        if (vacuum == null || (served.isEmpty() && !asking.isEmpty())) {
            for (var each = asking.poll(); each != null; each = asking.poll()) {
                served.add(each);
            }
            if (served.isEmpty() && copies.isEmpty() && !schedule.isDue()) {
                return false;
            }
            LOGGER.log(
                    Level.INFO, "a vacuum begins at revision " + parts.state().revision());
            vacuum = new ReclaimPass(parts, ReclaimPass.Goal.EVERYTHING, 0);
        }
        if (!copies.isEmpty()) {
            parts.collector().hurry();
        }
        boolean hasWorked = vacuum.step(set, merges);
        VacuumStatus status = vacuum.status();
        if (vacuum.hasUnlistedOldFiles()) {
            unlisted = vacuum.revision();
            admitCopies();
        }
        if (!vacuum.hasEnded()) {
            if (!copies.isEmpty() && vacuum.idleNanos(awaitedNanos) >= COPY_PATIENCE_NANOS) {
                refuseCopies(Long.MAX_VALUE, "the vacuum " + status.detail());
            }
            awaitedNanos = copies.isEmpty() ? parts.clock().monotonicNanos() : awaitedNanos;
            progress = status;
            return hasWorked;
        }
        if (status.state() == VacuumStatus.State.DONE) {
            LOGGER.log(Level.INFO, "the vacuum is done");
        } else {
            LOGGER.log(Level.WARNING, "the vacuum has failed: " + status.detail());
            refuseCopies(vacuum.revision(), status.detail());
        }
        schedule.ended(vacuum.revision(), status.state() == VacuumStatus.State.DONE);
        vacuum = null;
        progress = WAITING;
        served.forEach(each -> each.complete(status));
        served.clear();
        return true;
    }

    private void admitCopies() throws IOException {
        for (Copy copy : List.copyOf(copies)) {
            if (copy.revision() <= unlisted) {
                long marked = copy.looksAgain() ? schedule.marked() : 0;
                copies.remove(copy);
                if (marked > unlisted) {
                    copies.add(new Copy(marked, false, copy.mayBegin()));
                } else {
                    copy.mayBegin().complete(null);
                }
            }
        }
    }

    private void refuseCopies(long upTo, String why) {
        String message = "no backup is made, because it would have purged or erased values: " + why
                + ". Try again when that has changed, or let a scheduled backup take the files as they are."
                + " After damage, `lbserver recover` saves what is left";
        for (Copy copy : List.copyOf(copies)) {
            if (copy.revision() <= upTo && copies.remove(copy)) {
                copy.mayBegin().completeExceptionally(new BackupException(message));
            }
        }
    }
}
