package dev.longboat.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A kind of object, with the names that kubectl takes for it. Immutable.
///
/// @param name such as `Deployment`
/// @param group empty for the core group
/// @param folder where its keys are, without a slash at the end
/// @param aliases the plural and the short names
public record Kind(String name, String group, boolean isNamespaced, String folder, List<String> aliases) {
    static final List<Kind> BUILT_IN =
            Resources.table("kinds.txt").map(Kind::ofLine).toList();

    private static final Pattern VERSION = Pattern.compile("^v\\d+((alpha|beta)\\d+)?(\\.|$)");

    private static Kind ofLine(List<String> words) {
        String plural = words.get(2);
        return new Kind(
                words.get(0),
                words.get(1).equals("-") ? "" : words.get(1),
                words.get(3).equals("namespaced"),
                words.get(4).equals("-") ? plural : words.get(4),
                Stream.concat(Stream.of(plural), words.stream().skip(5)).toList());
    }

    /// Returns the kind that the `spec` of a CustomResourceDefinition defines.
    static Kind definedBy(JsonNode spec) {
        JsonNode names = spec.path("names");
        String group = spec.path("group").asString("");
        String plural = names.path("plural").asString("");
        List<String> aliases =
                new ArrayList<>(List.of(plural, names.path("singular").asString(plural)));
        names.path("shortNames").forEach(name -> aliases.add(name.asString("")));
        return new Kind(
                names.path("kind").asString(""),
                group,
                !spec.path("scope").asString("").equals("Cluster"),
                group + "/" + plural,
                List.copyOf(aliases));
    }

    /// Whether a word such as `deploy`, `Deployment` or `deployments.v1.apps` means this kind.
    boolean isCalled(String word) {
        String[] parts = word.toLowerCase(Locale.ROOT).split("\\.", 2);
        return (name.equalsIgnoreCase(parts[0]) || aliases.contains(parts[0]))
                && (parts.length == 1
                        || group.startsWith(VERSION.matcher(parts[1]).replaceFirst("")));
    }

    /// Returns the key of an object. The namespace is ignored if the kind has none.
    public ObjectKey key(String namespace, String objectName) {
        return new ObjectKey(folder, isNamespaced ? namespace : "", objectName);
    }
}
