package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds what a person must still do after a plan, and the commands for it. Immutable; holds
/// nothing.
final class ManualSteps {
    private ManualSteps() {}

    /// Returns the command that gives a Node its old labels, because no plan edits a Node.
    ///
    /// @param paths where it differs from its old version
    /// @param removes whether labels go that the old version lacks
    static Optional<Notice> relabel(ObjectKey key, KubeObject old, List<List<String>> paths, boolean removes) {
        JsonNode labels = old.tree().at("/metadata/labels");
        return paths.stream()
                .filter(path -> key.isIn(ObjectKey.NODES)
                        && path.size() == 3
                        && path.get(1).equals("labels"))
                .map(List::getLast)
                .filter(name -> removes || labels.has(name))
                .map(name -> Notice.quoted(
                        labels.has(name) ? name + "=" + labels.path(name).asString("") : name + "-"))
                .reduce((one, other) -> one + " " + other)
                .map(words -> Reason.RELABEL.of(
                        key, "kubectl label node " + Notice.quoted(key.name()) + " --overwrite " + words));
    }

    /// Names the Pods that keep a template which the plan reverts. A StatefulSet waits for a Pod
    /// that is not ready, and with the strategy `OnDelete` no Pod is replaced at all.
    static void nameStuckPods(Draft draft) {
        for (Step step : draft.stepsIn("statefulsets", "daemonsets")) {
            if (step.paths().stream().anyMatch(path -> path.indexOf("template") == 1)) {
                List<String> pods = stuckPods(draft, step);
                if (!pods.isEmpty()) {
                    draft.manualSteps.add(Reason.STUCK_PODS.of(
                            step.key(),
                            "kubectl delete pod -n " + Notice.quoted(step.key().namespace()) + " "
                                    + String.join(" ", pods)));
                }
            }
        }
    }

    private static List<String> stuckPods(Draft draft, Step step) {
        KubeObject set = draft.afterwards(step.key());
        KubeObject old = draft.read(step.object());
        boolean isStateful = step.key().isIn("statefulsets");
        boolean isManual = set.text("/spec/updateStrategy/type").equals("OnDelete");
        String label = "/metadata/labels/" + (isStateful ? "controller-revision-hash" : "pod-template-generation");
        String wanted = old.text(
                isStateful ? "/status/updateRevision" : "/metadata/annotations/" + StoredObject.TEMPLATE_GENERATION);
        try (Stream<Version> pods = draft.target.currentIn("pods/" + step.key().namespace() + "/")) {
            return pods.map(KubeObject::of)
                    .filter(pod -> pod.ofOwners("uid").contains(set.uid()))
                    .filter(pod -> !pod.isTerminating() && !pod.text(label).equals(wanted))
                    .filter(pod -> isManual || (isStateful && !isReady(pod)))
                    .map(pod -> Notice.quoted(pod.text("/metadata/name")))
                    .toList();
        }
    }

    private static boolean isReady(KubeObject pod) {
        return pod.conditions(Set.of("Ready")).findAny().isPresent();
    }
}
