package dev.longboat.engine.internal.compaction;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RevisionException;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.space.Shortage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Frees space in a [Shortage]: first garbage, then the oldest history that clients have compacted.
/// Confined to the store-compaction thread, except where a method says otherwise.
///
/// Only a merge finds out what a trim frees. So it trims by an estimate, runs a [ReclaimPass], and
/// goes on in growing steps while space is short. A follower asks its leader to trim, because all
/// nodes have one horizon.
final class Relief {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    /// The share of the capacity to which rows and values are brought down.
    private static final double TARGET_SHARE = 0.6;

    /// The least share of the history that the first trim gives up.
    private static final double FIRST_STEP = 1.0 / 16;

    /// A replica keeps one part in this many of its capacity for nodes that lag.
    private static final int BACKLOG_SHARE = 16;

    /// Until space is critical, compacted history stays if all of it is smaller than one part in
    /// this many of the space that is left.
    private static final int GAIN_SHARE = 4;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ReclaimParts parts;
    private final AppliedState state;
    private final Shortage shortage;
    private final Queue<CompletableFuture<Void>> asking = new ConcurrentLinkedQueue<>();
    private final List<CompletableFuture<Void>> served = new ArrayList<>();

    private volatile boolean trims = true;

    private @Nullable CompletableFuture<Void> trim;
    private @Nullable ReclaimPass pass;

    /// The horizon and the compacted revision at the beginning of the last pass, and whether space
    /// was critical then.
    private long passHorizon = -1;

    private long passCompacted;
    private boolean wasCritical;

    private double stepLeast;
    private long retryNanos;
    private long logNanos;
    private boolean hasNews;

    Relief(ReclaimParts parts, Shortage shortage) {
        this.parts = parts;
        this.state = parts.state();
        this.shortage = shortage;
        this.retryNanos = parts.clock().monotonicNanos();
        this.logNanos = retryNanos;
    }

    /// Completes a future when relief has come to rest after this call. Safe for concurrent use.
    void ask(CompletableFuture<Void> done) {
        asking.add(done);
    }

    /// Whether relief should begin. Safe for concurrent use.
    boolean isDue() {
        return !asking.isEmpty() || shortage.isReliefDue();
    }

    /// Lets it free nothing but garbage from now on. Safe for concurrent use.
    void neverTrim() {
        trims = false;
    }

    boolean isUnderWay() {
        return trim != null || pass != null;
    }

    /// Does the next piece of work, and returns whether there was any.
    boolean step(TableSet set, ReclaimPass.Merges merges) throws IOException {
        if (shortage.mayTrim()) {
            shortage.measure();
        }
        tell(set);
        if (trim != null) {
            return trim.isDone() && afterTrim(trim);
        }
        if (pass == null) {
            return isDue() && parts.clock().monotonicNanos() - retryNanos >= 0 && begin(set);
        }
        if (!pass.hasEnded()) {
            return pass.step(set, merges);
        }
        boolean hasLeftFiles = pass.hasLeftFiles();
        pass = null;
        afterPass(set, hasLeftFiles);
        return true;
    }

    /// Gives up the pass, so that ordinary merges can try smaller pieces.
    void diskIsFull() {
        if (pass != null) {
            pass.failForSpace();
        }
    }

    private boolean begin(TableSet set) throws IOException {
        for (var each = asking.poll(); each != null; each = asking.poll()) {
            served.add(each);
        }
        stepLeast = FIRST_STEP;
        if (!shortage.mayTrim() || !shortage.isShort()) {
            rest();
        } else if (state.reach().horizon() != passHorizon
                || state.reach().horizonMax() > passHorizon
                || !tryTrim(set, state.compactedRevision(), excess(set))) {
            beginPass(); // What rules or others have trimmed since the last pass may free enough.
        }
        return true;
    }

    private void beginPass() {
        passHorizon = state.reach().horizon();
        passCompacted = state.compactedRevision();
        wasCritical = shortage.isCritical();
        pass = wasCritical
                ? new ReclaimPass(parts, ReclaimPass.Goal.LAST_SPACE, 0)
                : new ReclaimPass(parts, ReclaimPass.Goal.SPACE, shortage.measure() / BACKLOG_SHARE);
    }

    private void afterPass(TableSet set, boolean hasLeftFiles) throws IOException {
        boolean isCritical = shortage.isCritical();
        boolean wasInVain = wasCritical && isCritical && !hasLeftFiles;
        if (shortage.isShort() && tryTrim(set, passCompacted, Math.max(excess(set), wasInVain ? stepLeast : 0))) {
            return;
        }
        if (isCritical && !wasCritical) {
            beginPass();
        } else {
            rest();
        }
    }

    private boolean afterTrim(CompletableFuture<Void> ended) {
        trim = null;
        if (!shortage.mayTrim()) {
            rest();
        } else if (!ended.isCompletedExceptionally() || state.reach().horizon() > passHorizon) {
            hasNews = true;
            beginPass();
        } else {
            retryNanos = parts.clock().monotonicNanos() + RETRY_NANOS;
            served.forEach(each -> each.completeExceptionally(ended.exceptionNow()));
            served.clear();
        }
        return true;
    }

    private void rest() {
        shortage.noteRest(passCompacted);

        served.forEach(each -> each.complete(null));
        served.clear();
    }

    /// Returns which share of the store's rows and values lies above the target.
    private double excess(TableSet set) {
        long bytes = SegmentCollector.liveBytes(set) + parts.manifest().state().tableBytes();
        for (Memtable memtable : set.memtables()) {
            bytes += memtable.tableBytes() + SegmentCollector.sum(memtable.bytesPerSegment());
        }
        return 1 - TARGET_SHARE * (shortage.measure() + parts.space().headroomTakenByCopies()) / Math.max(1, bytes);
    }

    /// Begins to give up a share of the changes above the horizon of the last pass, as far as they
    /// are compacted. The revision before the compacted one goes last, because a watch from the
    /// compacted revision finds previous values there.
    ///
    /// @return whether there is something to give up
    private boolean tryTrim(TableSet set, long compacted, double share) throws IOException {
        if (share <= 0 || !trims || !shortage.mayTrim()) {
            return false;
        }
        long oldest = Math.max(1, passHorizon);
        long revision = Math.min(compacted - 1, revisionAfter(set, oldest, Math.max(share, stepLeast)));
        if ((revision <= oldest || isLost(revision)) && (shortage.isCritical() || !served.isEmpty())) {
            revision = compacted;
        }
        if (revision <= oldest || isLost(revision)) {
            return false;
        }
        long worthBytes = parts.space().headroomBytes() / GAIN_SHARE;
        if (!shortage.isCritical() && !TrimGain.reaches(set, compacted, worthBytes)) {
            return false;
        }
        stepLeast *= 2;
        trim = trimTo(revision);
        return true;
    }

    private boolean isLost(long revision) {
        try {
            state.past().checkKnown(revision);
            return false;
        } catch (RevisionException _) {
            return true;
        }
    }

    /// Revisions may have huge gaps, so the share is one of puts and deletes.
    private long revisionAfter(TableSet set, long oldest, double share) throws IOException {
        try {
            return UnreadableException.unlessDamaged(() -> {
                long all = state.totals().puts() + state.totals().deletes();
                long gone = TimeIndex.first(set, state, mark -> mark.next() >= oldest)
                        .map(second -> second.mark().changes())
                        .orElse(all);
                long goal = gone + (long) (Math.min(1, share) * (all - gone));
                return TimeIndex.first(set, state, mark -> mark.next() > oldest && mark.changes() >= goal)
                        .map(second -> second.mark().next())
                        .orElse(Long.MAX_VALUE);
            });
        } catch (UnreadableException _) {
            return oldest + (long) Math.ceil(Math.min(1, share) * (state.revision() - oldest));
        }
    }

    /// A leader's own trim passes stalled writes. A follower first makes sure that it knows the
    /// newest settings.
    private CompletableFuture<Void> trimTo(long revision) {
        return propose(revision, parts.writer()::proposeOwn)
                .exceptionallyCompose(refusal -> refusal instanceof NotLeadingException
                        ? parts.replicator().barrier().thenCompose(_ -> propose(revision, parts.writer()::propose))
                        : CompletableFuture.failedFuture(refusal));
    }

    private CompletableFuture<Void> propose(long revision, Consumer<Proposal> queue) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (shortage.mayTrim()) {
            queue.accept(new Proposal.Trim(revision, new Caller(), 0, done));
        } else {
            done.complete(null);
        }
        return done;
    }

    private void tell(TableSet set) throws IOException {
        if (!hasNews || parts.clock().monotonicNanos() - logNanos < 0) {
            return;
        }
        hasNews = false;
        logNanos = parts.clock().monotonicNanos() + LOG_PAUSE_NANOS;
        String oldest = state.reach().horizon()
                + TimeIndex.oldest(set, state).map(time -> " of " + time).orElse("");
        LOGGER.log(
                System.Logger.Level.WARNING,
                "space is short, so the oldest compacted history is given up early: undo reaches back to revision "
                        + oldest + "; a larger " + (parts.space().isLimitedByQuota() ? "quota" : "disk")
                        + " keeps more");
    }
}
