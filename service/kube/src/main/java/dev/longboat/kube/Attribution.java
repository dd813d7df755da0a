package dev.longboat.kube;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Who has written a version, as far as its `managedFields` tell. They do not record who has only
/// removed a field. Immutable.
///
/// @param name that of the field manager; empty if it is unknown
/// @param isController whether it is Kubernetes itself, the object's owner, or a writer of status
record Attribution(String name, boolean isController) {
    private static final Set<String> KUBERNETES =
            Set.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet");

    /// Finds the entry that a write has renewed. Times are whole seconds, so the second write of a
    /// second renews none; then it is the newest entry, if that owns a changed path.
    static Attribution of(KubeObject before, KubeObject after, List<List<String>> paths) {
        String latest = entries(before)
                .map(entry -> text(entry, "time"))
                .max(Comparator.naturalOrder())
                .orElse("");
        Set<List<String>> known = entries(before).map(Attribution::identity).collect(Collectors.toSet());
        List<JsonNode> recent = entries(after)
                .filter(entry ->
                        text(entry, "time").isEmpty() || text(entry, "time").compareTo(latest) >= 0)
                .sorted(Comparator.comparing(Attribution::isOfStatus))
                .toList();
        return Stream.concat(
                        recent.stream().filter(entry -> !known.contains(identity(entry))),
                        recent.stream().filter(entry -> paths.stream().anyMatch(path -> owns(entry, path))))
                .findFirst()
                .map(entry -> new Attribution(text(entry, "manager"), isOfController(entry, after)))
                .orElseGet(() -> new Attribution("", false));
    }

    private static boolean isOfController(JsonNode entry, KubeObject object) {
        String name = text(entry, "manager");
        return KUBERNETES.contains(name)
                || isOfStatus(entry)
                || (object.hasController()
                        && !name.startsWith("kubectl")
                        && owns(entry, List.of("metadata", "ownerReferences")));
    }

    private static boolean isOfStatus(JsonNode entry) {
        return text(entry, "subresource").equals("status");
    }

    private static Stream<JsonNode> entries(KubeObject object) {
        return object.tree().at("/metadata/managedFields").valueStream();
    }

    private static List<String> identity(JsonNode entry) {
        return Stream.of("manager", "operation", "subresource", "time")
                .map(name -> text(entry, name))
                .toList();
    }

    private static boolean owns(JsonNode entry, List<String> path) {
        JsonNode owned = entry.path("fieldsV1");
        for (String name : path) {
            owned = owned.path("f:" + name);
        }
        return !owned.isMissingNode();
    }

    private static String text(JsonNode entry, String name) {
        return entry.path(name).asString("");
    }
}
