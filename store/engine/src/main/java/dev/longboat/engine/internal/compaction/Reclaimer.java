package dev.longboat.engine.internal.compaction;

import dev.longboat.api.StoreException;
import dev.longboat.api.VacuumStatus;
import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.space.Shortage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Takes what no read can see out of the files on demand: for [Relief] when space is short, for an
/// [Evacuation] of damaged segments, and for a vacuum when somebody wants the bytes gone. Safe for
/// concurrent use; the steps belong to the store-compaction thread.
public final class Reclaimer {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");
    private static final VacuumStatus WAITING = new VacuumStatus(VacuumStatus.State.RUNNING, 0, "begins");

    private final ReclaimParts parts;
    private final Shortage shortage;
    private final Relief relief;
    private final Optional<Evacuation> evacuation;

    /// All futures that have been handed out and are not done.
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

    /// Those who wait for the next vacuum. One that has begun may have passed what they removed.
    private final Queue<CompletableFuture<VacuumStatus>> asking = new ConcurrentLinkedQueue<>();

    private final List<CompletableFuture<VacuumStatus>> served = new ArrayList<>();
    private @Nullable ReclaimPass vacuum;

    private volatile VacuumStatus progress = WAITING;
    private volatile boolean isUnderWay;
    private volatile @Nullable StoreException ended;

    /// @param evacuation present in a replica
    public Reclaimer(ReclaimParts parts, Shortage shortage, Optional<Evacuation> evacuation) {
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
            isUnderWay = relief.isUnderWay() || vacuum != null;
            shortage.noteReclaiming(relief.isUnderWay() || (vacuum != null && !isHeldUp));
            parts.space().noteReadersAwaited(isHeldUp);
        }
    }

    private boolean stepVacuum(TableSet set, ReclaimPass.Merges merges) throws IOException {
        if (vacuum == null) {
            for (var each = asking.poll(); each != null; each = asking.poll()) {
                served.add(each);
            }
            if (served.isEmpty()) {
                return false;
            }
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "a vacuum begins at revision " + parts.state().revision());
            vacuum = new ReclaimPass(parts, ReclaimPass.Goal.EVERYTHING, 0);
        }
        boolean hasWorked = vacuum.step(set, merges);
        VacuumStatus status = vacuum.status();
        if (!vacuum.hasEnded()) {
            progress = status;
            return hasWorked;
        }
        if (status.state() == VacuumStatus.State.DONE) {
            LOGGER.log(System.Logger.Level.INFO, "the vacuum is done");
        } else {
            LOGGER.log(System.Logger.Level.WARNING, "the vacuum has failed: " + status.detail());
        }
        vacuum = null;
        progress = WAITING;
        served.forEach(each -> each.complete(status));
        served.clear();
        return true;
    }
}
