package dev.longboat.kube;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Turns objects into text for people. Like kubectl, it leaves out the managed fields unless they
/// are asked for. The values of a Secret are masked, and so are its annotations, where tools keep
/// copies of them (KU2). Immutable.
public record Rendering(boolean showsSecrets, boolean showsManagedFields) {
    private static final List<String> SECRET_PARTS = List.of("/data", "/stringData", "/metadata/annotations");
    private static final Pattern EMBEDDED_SECRET = Pattern.compile("kind\"?\\s*:\\s*\"?Secret\\b");

    /// Returns an object as YAML; no text if it cannot be read.
    ///
    /// @param earlier the version with which it is compared, or [KubeObject#ABSENT]. The mask of a
    ///     value that differs from it says so
    public String yaml(KubeObject object, KubeObject earlier) {
        return object.isReadable() ? Yaml.of(shown(object, earlier)) : "";
    }

    /// Returns a readable object as JSON.
    public String json(KubeObject object, boolean isIndented) {
        JsonNode tree = shown(object, KubeObject.ABSENT);
        return isIndented ? tree.toPrettyString() : tree.toString();
    }

    /// Whether any value of an object is masked.
    public boolean masks(KubeObject object) {
        return SECRET_PARTS.stream().anyMatch(part -> !masked(object, part).isEmpty());
    }

    private List<String> masked(KubeObject object, String part) {
        return object.tree()
                .at(part)
                .propertyStream()
                .filter(field -> !showsSecrets && (object.isSecret() || isCopyOfSecret(part, field.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isCopyOfSecret(String part, JsonNode value) {
        return part.endsWith("annotations")
                && EMBEDDED_SECRET.matcher(value.asString("")).find();
    }

    private JsonNode shown(KubeObject object, KubeObject earlier) {
        JsonNode tree = object.tree().deepCopy();
        if (!showsManagedFields && tree.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        for (String part : SECRET_PARTS) {
            for (String name : masked(object, part)) {
                ObjectNode values = (ObjectNode) tree.at(part);
                JsonNode before = earlier.tree().at(part).path(name);
                values.put(name, before.isMissingNode() || before.equals(values.path(name)) ? "***" : "*** (changed)");
            }
        }
        return tree;
    }
}
