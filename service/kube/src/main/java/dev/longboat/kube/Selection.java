package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.List;
import java.util.stream.Stream;

/// Narrows a list or a plan to some objects. An empty part narrows nothing. Immutable.
///
/// @param namespace the namespace itself counts as one of its objects
public record Selection(String namespace, List<Kind> kinds, String name, LabelSelector labels) {
    public static final Selection ALL = new Selection("", List.of(), "", LabelSelector.parse(""));

    /// Reads the words of a command. To name a namespace as an object selects its contents too.
    ///
    /// @param kinds as for kubectl, with commas between them
    public static Selection parse(Storage storage, String namespace, String kinds, String name, String labels) {
        List<Kind> named = kinds.isEmpty()
                ? List.of()
                : Stream.of(kinds.split(",", -1))
                        .map(new Kinds(storage)::called)
                        .toList();
        LabelSelector selector = LabelSelector.parse(labels);
        if (!name.isEmpty() && named.size() == 1 && named.getFirst().folder().equals(ObjectKey.NAMESPACES)) {
            return new Selection(name, List.of(), "", selector);
        }
        boolean ignoresNamespace = !named.isEmpty()
                && named.stream()
                        .noneMatch(kind -> kind.isNamespaced() || kind.folder().equals(ObjectKey.NAMESPACES));
        String meant = namespace.isEmpty() && !name.isEmpty() ? "default" : namespace;
        return new Selection(ignoresNamespace ? "" : meant, named, name, selector);
    }

    /// Fails if it names a namespace of which history knows nothing.
    public void requireNamespace(Storage storage) {
        ObjectKey key = new ObjectKey(ObjectKey.NAMESPACES, "", namespace);
        if (!namespace.isEmpty()
                && storage.historyPage(key.key(), Long.MAX_VALUE, 1).isEmpty()) {
            throw new KubeException(Reason.NOT_FOUND.of(key));
        }
    }

    boolean has(ObjectKey key) {
        return (namespace.isEmpty() || namespace.equals(key.scope()))
                && (kinds.isEmpty() || kinds.stream().anyMatch(kind -> key.isIn(kind.folder())))
                && (name.isEmpty() || name.equals(key.name()));
    }
}
