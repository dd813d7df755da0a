package dev.longboat.kube;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Who has written a version, as far as its `managedFields` tell. They do not record who has only
/// removed a field. Immutable.
///
/// @param name that of the field manager; empty if it is unknown
/// @param isController whether it is Kubernetes itself, the object's owner, or a writer of status
record Attribution(String name, boolean isController) {
    static final Attribution UNKNOWN = new Attribution("", false);

    /// A manager is named after its program, and some distributions have all controllers in one.
    private static final Pattern CONTROLLERS =
            Pattern.compile("kube-apiserver|(kube|cloud)-controller-manager|kube-scheduler|kubelet"
                    + "|k3s(-.*)?|kubelite|hyperkube|microshift|keda|api-priority-and-fairness-.*");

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
                .orElse(UNKNOWN);
    }

    /// Whether a field has managers, and all of them are controllers.
    static boolean isControlled(KubeObject object, List<String> path) {
        List<JsonNode> owners =
                entries(object).filter(entry -> owns(entry, path)).toList();
        return !owners.isEmpty() && owners.stream().allMatch(entry -> isOfController(entry, object));
    }

    /// Returns the managers of an object that are no controllers, in lower case.
    static Set<String> authors(KubeObject object) {
        return entries(object)
                .filter(entry -> !isOfController(entry, object))
                .map(entry -> text(entry, "manager").toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isOfController(JsonNode entry, KubeObject object) {
        String name = text(entry, "manager");
        return CONTROLLERS.matcher(name).matches()
                || isOfAutoscaler(entry, object)
                || isOfStatus(entry)
                || (object.hasController()
                        && !name.startsWith("kubectl")
                        && owns(entry, List.of("metadata", "ownerReferences")));
    }

    /// Whatever its name, a program that scales an object and reports on it is its controller.
    private static boolean isOfAutoscaler(JsonNode entry, KubeObject object) {
        return text(entry, "subresource").equals("scale")
                && entries(object)
                        .anyMatch(other -> isOfStatus(other)
                                && text(other, "manager").equals(text(entry, "manager"))
                                && owns(other, List.of("status", "observedGeneration")));
    }

    private static boolean isOfStatus(JsonNode entry) {
        return text(entry, "subresource").equals("status");
    }

    private static Stream<JsonNode> entries(KubeObject object) {
        return object.elements("/metadata/managedFields");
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
