package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Brings back what one deletion took, with the original bytes. Each write depends on the revision
/// of its key, so nothing is overwritten that was made meanwhile. It keeps no state: after an
/// interruption, a new plan has what is still missing. Confined to one thread.
public final class Restore {
    /// How long a namespace or a definition must have been terminating to count as stuck. Before
    /// that its controller is at work, and would delete what is written.
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    /// How long that controller may go on with a pass after the deletion has been cancelled.
    private static final Duration LAST_PASS = Duration.ofSeconds(15);

    /// How long the API server may take to serve a definition.
    private static final Duration DISCOVERY = Duration.ofSeconds(2);

    private final Storage storage;
    private final Consumer<Duration> pause;

    /// What a restore has done.
    ///
    /// @param skipped the objects of the plan whose keys somebody else has written meanwhile
    public record Result(int restored, List<ObjectKey> skipped) {}

    /// @param pause waits for so long
    public Restore(Storage storage, Consumer<Duration> pause) {
        this.storage = storage;
        this.pause = pause;
    }

    /// Works out what would be done, and changes nothing.
    ///
    /// @param revision the moment to go back to; 0 for that before the last deletion began
    /// @throws KubeException if there is no such deletion, or it cannot be taken back now
    public RestorePlan plan(ObjectKey root, long revision, Instant now) {
        RestorePlan plan = RestorePlanner.plan(
                storage, revision == 0 ? Deletion.last(storage, root) : Deletion.since(storage, root, revision));
        long recentMs = now.minus(STUCK_AFTER).toEpochMilli();
        for (Step step : plan.steps()) {
            ObjectKey key = step.object().key();
            if (isTerminatingContainer(step)
                    && storage.history(key.key(), Long.MAX_VALUE)
                            .takeWhile(version -> KubeObject.of(version).isTerminating())
                            .allMatch(version -> version.stampMs() > recentMs)) {
                throw new KubeException(Reason.BEING_DELETED.of(key));
            }
        }
        return plan;
    }

    private static boolean isTerminatingContainer(Step step) {
        return step.expectedRevision() != 0 && step.object().key().isContainer();
    }

    /// Carries a plan out.
    ///
    /// @param progress is told after each transaction how many objects are back
    public Result run(RestorePlan plan, IntConsumer progress) {
        List<Step> stuck =
                plan.steps().stream().filter(Restore::isTerminatingContainer).toList();
        if (stuck.isEmpty()) {
            return write(plan.steps(), plan.moment(), 0, progress);
        }
        Result cancelled = write(stuck, plan.moment(), 0, progress);
        if (!cancelled.skipped().isEmpty()) {
            throw new KubeException(Reason.BEING_DELETED.of(cancelled.skipped().getFirst()));
        }
        pause.accept(LAST_PASS);
        return write(
                RestorePlanner.plan(storage, plan.deletion()).steps(), plan.moment(), cancelled.restored(), progress);
    }

    private Result write(List<Step> steps, long moment, int restoredBefore, IntConsumer progress) {
        int restored = restoredBefore;
        Set<ObjectKey> skipped = new LinkedHashSet<>();
        boolean hasDependents =
                steps.stream().anyMatch(step -> !step.object().owners().isEmpty());
        for (List<Step> batch : WriteOrder.of(steps)) {
            restored += commit(batch, moment, skipped);
            progress.accept(restored);
            if (hasDependents
                    && batch.stream().anyMatch(step -> step.object().key().isIn(ObjectKey.DEFINITIONS))) {
                pause.accept(DISCOVERY);
            }
        }
        return new Result(restored, List.copyOf(skipped));
    }

    /// Commits a batch without the keys that others have written and their dependents, which are
    /// added to `skipped`. Returns how many objects it has written.
    private int commit(List<Step> batch, long moment, Set<ObjectKey> skipped) {
        for (boolean hasFailed = false; ; hasFailed = true) {
            List<Storage.Write> writes = new ArrayList<>();
            for (Step step : batch) {
                Candidate object = step.object();
                boolean isOrphan = !object.ownerKeys().isEmpty() && skipped.containsAll(object.ownerKeys());
                if (isOrphan || skipped.contains(object.key()) || (hasFailed && hasChanged(step))) {
                    skipped.add(object.key());
                } else {
                    writes.add(new Storage.Write(
                            object.key().key(), step.expectedRevision(), object.read(storage, moment)));
                }
            }
            if (writes.isEmpty() || storage.commit(writes)) {
                return writes.size();
            }
        }
    }

    private boolean hasChanged(Step step) {
        return storage.get(step.object().key().key(), 0).map(Version::revision).orElse(0L) != step.expectedRevision();
    }
}
