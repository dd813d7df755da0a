package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Keeps a restore from running work again. Controllers know from the status what is done, so an
/// object comes back with its last status, or is left out if that cannot be had. Confined to one
/// thread.
record FinishedWork(Draft draft) {
    private static final Set<String> ENDS = Set.of("Complete", "Completed", "Succeeded", "Failed");

    /// Whether an object may be work. Any custom resource may.
    static boolean concerns(ObjectKey key) {
        return isWork(key) || key.definition().isPresent();
    }

    private static boolean isWork(ObjectKey key) {
        return key.isIn("jobs", "cronjobs", "pods");
    }

    void check(Step step, Outcome outcome) {
        Candidate last = outcome.last();
        ObjectKey key = step.key();
        boolean isWork = isWork(key);
        if (isWork && outcome.outlivesBackup() && mayRunOnce(key, draft.read(last))) {
            draft.leave(key, Reason.OUTCOME_UNKNOWN.of());
        } else if (isWork && outcome.endedInGap() && mayRunOnce(key, draft.read(last))) {
            draft.leave(key, Reason.GAP_OUTCOME.of());
        } else if (outcome.hasUncountedPods()) {
            draft.leave(key, Reason.MAY_RERUN.of());
        } else if (last.revision() != step.object().revision()) {
            KubeObject old = draft.read(step.object());
            KubeObject latest = draft.read(last);
            boolean hasEnded = isFinished(latest) && !isFinished(old) && !wasStopped(key, latest);
            boolean fits = old.isReadable()
                    && latest.isReadable()
                    && StoredObject.of(draft.version(step.object())).fits(StoredObject.of(draft.version(last)));
            if (!fits && (isWork || hasEnded)) {
                draft.leave(key, Reason.MAY_RERUN.of());
            } else if (hasEnded || key.isIn("jobs", "cronjobs")) {
                Step done = step.keeping(last, "status");
                draft.add(hasEnded ? done.with(Reason.FINISHED.of()) : done);
            }
        }
    }

    /// Whether an object would start work that is not meant to be repeated. A CronJob makes up for
    /// the last run that its status lacks.
    private static boolean mayRunOnce(ObjectKey key, KubeObject object) {
        return key.isIn("cronjobs")
                ? !object.tree().at("/spec/suspend").asBoolean(false)
                : !isFinished(object) && !object.text("/spec/restartPolicy").equals("Always");
    }

    static boolean isFinished(KubeObject object) {
        return ENDS.contains(object.text("/status/phase"))
                || !object.text("/status/completionTime").isEmpty()
                || end(object).isPresent();
    }

    private static Optional<JsonNode> end(KubeObject object) {
        return object.conditions(ENDS).findFirst();
    }

    /// Whether a Pod has ended only because it was deleted. The kubelet gives it a final phase too.
    private static boolean wasStopped(ObjectKey key, KubeObject last) {
        return key.isIn("pods")
                && last.isTerminating()
                && (last.text("/spec/restartPolicy").equals("Always")
                        || last.text("/status/phase").equals("Failed"));
    }

    /// Whether Pods of a Job had succeeded before its deletion, and its status does not say so yet.
    /// If its Pods are forgotten, they may have.
    static boolean hasUncountedPods(Storage storage, Candidate last, long moment) {
        KubeObject job = KubeObject.of(last.version(storage, moment));
        if (!job.isReadable() || isFinished(job)) {
            return false;
        }
        long alive = storage.history(last.key().key(), Long.MAX_VALUE)
                .takeWhile(version -> version.revision() > last.revision())
                .mapToLong(version -> version.revision() - 1)
                .min()
                .orElse(0);
        long counted = job.tree().at("/status/succeeded").asLong(0)
                + job.tree().at("/status/uncountedTerminatedPods/succeeded").size();
        String name = last.key().name();
        String start = name.substring(0, Math.min(name.length(), 50)); // The names of Pods are cut.
        String folder = "pods/" + last.key().namespace() + "/" + start;
        if (ForgottenFolders.at(storage, alive).touches(folder)) {
            return true;
        }
        try (Stream<Version> pods = storage.range(folder, alive, true)) {
            return counted
                    < pods.map(KubeObject::of)
                            .filter(pod -> pod.text("/status/phase").equals("Succeeded")
                                    && pod.text("/metadata/ownerReferences/0/uid")
                                            .equals(last.uid()))
                            .count();
        }
    }

    /// Whether a Job had outlived its `ttlSecondsAfterFinished` at a time.
    static boolean hasExpired(KubeObject job, Instant time) {
        JsonNode ttl = job.tree().at("/spec/ttlSecondsAfterFinished");
        if (!ttl.isNumber()) {
            return false;
        }
        String latest =
                Instant.ofEpochSecond(time.getEpochSecond() - ttl.asInt(0)).toString();
        return end(job).stream()
                .anyMatch(it -> it.path("lastTransitionTime").asString("").compareTo(latest) <= 0);
    }
}
