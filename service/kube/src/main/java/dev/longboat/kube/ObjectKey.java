package dev.longboat.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Names an object by the parts of its key, which is `FOLDER/[NAMESPACE/]NAME`. Immutable.
///
/// @param folder that of its [Kind]; `GROUP/PLURAL` for a custom resource
/// @param namespace empty if it has none
public record ObjectKey(String folder, String namespace, String name) {
    static final String NAMESPACES = "namespaces";
    static final String DEFINITIONS = "apiextensions.k8s.io/customresourcedefinitions";
    static final String SERVICES = "services/specs";
    static final String EVENTS = "events";
    static final String SECRETS = "secrets";
    static final String NODES = "minions";
    static final String CLAIMS = "persistentvolumeclaims";
    static final String VOLUMES = "persistentvolumes";

    private static final int NAMED_MAX = 20;

    /// The folders in which the API server keeps notes of its own.
    private static final Set<String> INTERNAL = Set.of("masterleases", "peerserverleases", "ranges");

    private static final Map<String, String> BUILT_IN = Kind.BUILT_IN.stream()
            .collect(Collectors.toUnmodifiableMap(
                    Kind::folder, kind -> kind.name().toLowerCase(Locale.ROOT)));

    /// Returns the object that a key stands for; empty if it has not the form of one.
    public static Optional<ObjectKey> parse(String key) {
        List<String> parts = List.of(key.split("/", -1));
        int depth = parts.getFirst().contains(".") || parts.getFirst().equals("services") ? 2 : 1;
        int names = parts.size() - depth;
        if (names < 1 || names > 2 || parts.contains("") || INTERNAL.contains(parts.getFirst())) {
            return Optional.empty();
        }
        return Optional.of(new ObjectKey(
                String.join("/", parts.subList(0, depth)), names == 2 ? parts.get(depth) : "", parts.getLast()));
    }

    /// The key, without the prefix of Kubernetes' keys.
    public String key() {
        return parent() + name;
    }

    /// What the key has before the name.
    String parent() {
        return folder + "/" + (namespace.isEmpty() ? "" : namespace + "/");
    }

    /// A name of its kind that kubectl takes.
    public String kind() {
        int slash = folder.indexOf('/');
        return BUILT_IN.getOrDefault(
                folder, slash < 0 ? folder : folder.substring(slash + 1) + "." + folder.substring(0, slash));
    }

    /// Returns its namespace, or its name if it is one.
    String scope() {
        return isIn(NAMESPACES) ? name : namespace;
    }

    boolean isIn(String... folders) {
        return List.of(folders).contains(folder);
    }

    /// Whether it takes other objects with it that it does not own.
    boolean isContainer() {
        return isIn(NAMESPACES, DEFINITIONS);
    }

    /// Returns its namespace and the definition of its kind, as far as it has them.
    List<ObjectKey> containers() {
        List<ObjectKey> containers = new ArrayList<>();
        if (!namespace.isEmpty()) {
            containers.add(new ObjectKey(NAMESPACES, "", namespace));
        }
        definition().ifPresent(containers::add);
        return containers;
    }

    /// Returns the definition of its kind, if it is a custom resource.
    Optional<ObjectKey> definition() {
        return folder.contains(".") && !BUILT_IN.containsKey(folder)
                ? Optional.of(new ObjectKey(DEFINITIONS, "", kind()))
                : Optional.empty();
    }

    /// Whether its kind has neither a status nor a generation, and no controller of its own.
    boolean isPlainData() {
        return isIn(SECRETS, "configmaps");
    }

    /// Returns the words that name it on a command line.
    String arguments() {
        return Notice.quoted(kind() + "/" + name) + (namespace.isEmpty() ? "" : " -n " + Notice.quoted(namespace));
    }

    String command(String action) {
        return Notice.COMMAND + action + " " + arguments();
    }

    /// Names the first of some objects, and counts the others.
    public static String names(List<ObjectKey> keys) {
        String first = keys.stream().limit(NAMED_MAX).map(ObjectKey::toString).collect(Collectors.joining(", "));
        return keys.size() > NAMED_MAX ? first + ", +" + (keys.size() - NAMED_MAX) : first;
    }

    @Override
    public String toString() {
        return kind() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
