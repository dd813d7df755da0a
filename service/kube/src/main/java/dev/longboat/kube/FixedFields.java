package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// The fields of an object that are never reverted. A restore goes past Kubernetes' validation, so
/// this stands in for it: by `fixed.txt`, and by the rules that depend on values. Immutable.
///
/// @param definition that of a custom resource
record FixedFields(ObjectKey key, KubeObject old, KubeObject present, KubeObject definition) {
    private static final Map<String, List<String>> RULES = Resources.table("fixed.txt")
            .collect(Collectors.toUnmodifiableMap(List::getFirst, words -> words.subList(1, words.size())));
    private static final String VALIDATIONS = "x-kubernetes-validations";

    boolean has(List<String> path) {
        if (path.getFirst().equals(StoredObject.METADATA)) {
            // The labels of a Job name its UID.
            return key.isIn(ObjectKey.NODES) || (key.isIn("jobs") && differs("/metadata/uid"));
        }
        String field = String.join(".", path) + ".";
        List<String> rules = RULES.getOrDefault(key.folder(), List.of());
        return isFrozen()
                || hasTransitionRule(path)
                || (rules.stream().anyMatch(rule -> field.startsWith(rule + "."))
                        && rules.stream().noneMatch(rule -> ("!" + field).startsWith(rule + ".")))
                || (field.equals("spec.persistentVolumeReclaimPolicy.") && !Volumes.isRetained(old));
    }

    /// Whether all but the metadata must stay, because it hangs together with a fixed field.
    private boolean isFrozen() {
        return switch (key.folder()) {
            case "configmaps", ObjectKey.SECRETS -> present.text("/immutable").equals("true") || differs("/type");
            case "deployments", "daemonsets", "replicasets", "statefulsets" ->
                differs("/spec/selector") || differs("/spec/volumeClaimTemplates");
            case "rolebindings", "clusterrolebindings" -> differs("/roleRef");
            case "pods", "jobs" -> differs("/metadata/uid");
            case ObjectKey.SERVICES -> differs("/spec/clusterIP") && !(hasAddress(old) && hasAddress(present));
            default -> present.hasNotice(Reason.UNKNOWN_SCHEMA);
        };
    }

    private boolean differs(String pointer) {
        return !old.tree().at(pointer).equals(present.tree().at(pointer));
    }

    private static boolean hasAddress(KubeObject service) {
        return !Set.of("", "None").contains(service.text("/spec/clusterIP"));
    }

    /// Whether the definition compares the field with its old value, by a rule that has `oldSelf`.
    private boolean hasTransitionRule(List<String> path) {
        JsonNode schema = definition
                .elements("/spec/versions")
                .filter(version -> present.text("/apiVersion")
                                .endsWith("/" + version.path("name").asString(""))
                        && version.has("schema"))
                .map(version -> version.path("schema"))
                .findFirst()
                .orElseGet(() -> definition.tree().at("/spec/validation"))
                .path("openAPIV3Schema");
        for (int depth = 0; depth < path.size() && !schema.isMissingNode(); depth++) {
            String name = path.get(depth);
            Pattern aboutIt =
                    Pattern.compile("oldSelf(?!\\.\\??\\w++(?!\\())|oldSelf\\.\\??" + Pattern.quote(name) + "\\b");
            if (schema.path(VALIDATIONS).findValuesAsString("rule").stream().anyMatch(aboutIt.asPredicate())) {
                return true;
            }
            schema = schema.has("properties")
                    ? schema.path("properties").path(name)
                    : schema.path("additionalProperties");
        }
        return schema.findValues(VALIDATIONS).toString().contains("oldSelf");
    }
}
