package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Takes back one deletion, or the changes of a span. It reads the past from a source, and writes
/// to a target. It keeps no state: after an interruption, a new plan has what is still missing.
/// Confined to one thread.
public record Restore(Storage source, Target target, Options options, Observer observer) {
    /// How long a namespace or a definition must have been terminating to count as stuck. Before
    /// that its controller is at work, and would delete what is written.
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    /// How long that controller may go on with a pass after the deletion has been cancelled.
    static final Duration LAST_PASS = Duration.ofSeconds(15);

    /// The guards that the caller has lifted, and what it wants left alone.
    ///
    /// @param replaces whether what was made anew or edited later is overwritten
    /// @param writesUnreadable whether to write what the API server can probably not read
    /// @param rerunsFinished whether work comes back with the status that it had, and may run again
    public record Options(boolean replaces, boolean writesUnreadable, boolean rerunsFinished, Exclusion excluded) {
        public static final Options CAREFUL = new Options(false, false, false);

        /// Excludes nothing.
        public Options(boolean replaces, boolean writesUnreadable, boolean rerunsFinished) {
            this(replaces, writesUnreadable, rerunsFinished, Exclusion.NONE);
        }
    }

    /// What a restore has done.
    ///
    /// @param skipped the objects of the plan that could not be written
    /// @param plan what was carried out; it is made again after a deletion has been cancelled
    public record Result(int restored, List<Item> skipped, RestorePlan plan) {
        /// The objects that are not as they were.
        public List<Item> incomplete() {
            return Stream.concat(skipped.stream(), plan.incomplete().stream()).toList();
        }
    }

    /// Works out how to take back the deletion of an object, and changes nothing.
    ///
    /// @param revision the moment to go back to; 0 for that before the last deletion began
    /// @throws KubeException if there is no such deletion, or it cannot be taken back now
    public RestorePlan plan(ObjectKey root, long revision, Instant now) {
        if (revision != 0 && isForgotten(root, revision)) {
            throw new KubeException(Reason.FORGOTTEN.of(root));
        }
        Deletion deletion = revision == 0 ? Deletion.last(source, root) : Deletion.since(source, root, revision);
        if (isForgotten(root, deletion.moment())) {
            throw new KubeException(Reason.FORGOTTEN.of(root));
        }
        return unlessBeingDeleted(
                plan(() -> source.isBackup()
                        ? DeletionLosses.ofBackup(source, deletion, target)
                        : DeletionLosses.of(source, deletion, now, observer)),
                now);
    }

    /// Works out how to take back the changes of a span, and changes nothing.
    ///
    /// @throws KubeException if they cannot be taken back now
    public RestorePlan plan(Span span, Instant now) {
        return unlessBeingDeleted(plan(() -> SpanLosses.of(source, span, observer)), now);
    }

    private RestorePlan plan(Supplier<Losses> search) {
        Losses losses = search.get();
        ForgottenFolders.at(source, losses.moment).notice().ifPresent(losses.elsewhere::add);
        return new RestorePlan(search, losses, RestorePlanner.plan(source, target, losses, options, observer));
    }

    private boolean isForgotten(ObjectKey key, long revision) {
        return revision < source.oldestRevision()
                || ForgottenFolders.at(source, revision).has(key.key());
    }

    private RestorePlan unlessBeingDeleted(RestorePlan plan, Instant now) {
        for (Step step : terminatingContainers(plan)) {
            if (isDeletedAfter(step.key(), now.minus(STUCK_AFTER))) {
                throw new KubeException(Reason.BEING_DELETED.of(step.key()));
            }
        }
        return plan;
    }

    /// A backup has not seen the deletion begin, so then the object's own time must do.
    private boolean isDeletedAfter(ObjectKey key, Instant time) {
        if (source.isBackup()) {
            return target.currentOf(key).map(KubeObject::of).stream()
                    .allMatch(
                            object -> object.text("/metadata/deletionTimestamp").compareTo(time.toString()) > 0);
        }
        return source.history(key.key(), Long.MAX_VALUE)
                .takeWhile(version -> KubeObject.of(version).isTerminating())
                .allMatch(version -> version.stampMs() > time.toEpochMilli());
    }

    private static List<Step> terminatingContainers(RestorePlan plan) {
        return plan.steps().stream()
                .filter(step -> step.cancelsDeletion() && step.key().isContainer())
                .toList();
    }

    /// Carries a plan out.
    public Result run(RestorePlan plan) {
        PlanWriter writer = new PlanWriter(this, plan.moment());
        List<Step> stuck = terminatingContainers(plan);
        RestorePlan rest = plan;
        if (!stuck.isEmpty()) {
            writer.write(stuck, plan.count());
            if (!writer.skipped().isEmpty()) {
                throw new KubeException(
                        Reason.BEING_DELETED.of(writer.skipped().getFirst().key()));
            }
            observer.pause(LAST_PASS);
            rest = plan(plan.search());
        }
        writer.write(rest.steps(), writer.written() + rest.count());
        return new Result(writer.written(), writer.skipped(), rest);
    }
}
