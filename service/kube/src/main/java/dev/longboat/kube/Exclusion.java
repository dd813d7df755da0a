package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The objects that a plan is told to leave alone. Immutable.
public record Exclusion(List<Selection> parts) {
    public static final Exclusion NONE = new Exclusion(List.of());

    /// Reads terms of the form `KIND[/[NAMESPACE/]NAME]`, with commas between them.
    ///
    /// @throws KubeException if one names nothing, because a typing error must not widen a plan
    public static Exclusion parse(Storage storage, List<String> lists) {
        Kinds kinds = new Kinds(storage);
        return new Exclusion(lists.stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(term -> part(storage, kinds, term))
                .toList());
    }

    private static Selection part(Storage storage, Kinds kinds, String term) {
        List<String> words = List.of(term.split("/", -1));
        if (words.size() > 3 || words.contains("")) {
            throw new KubeException(Reason.BAD_EXCLUSION.of(term));
        }
        Kind kind = kinds.called(words.getFirst());
        Selection part = new Selection(
                words.size() == 3 ? words.get(1) : "",
                List.of(kind),
                words.size() > 1 ? words.getLast() : "",
                Selection.ALL.labels());
        if (words.size() > 1 && !isKnown(storage, kind, part)) {
            throw new KubeException(Reason.NOT_FOUND.of(term));
        }
        return part;
    }

    private static boolean isKnown(Storage storage, Kind kind, Selection part) {
        List<Version> found = new ArrayList<>();
        storage.forEachLastChange(
                kind.key(part.namespace(), "").parent(),
                key -> found.isEmpty()
                        && (key.endsWith("/")
                                || ObjectKey.parse(key).filter(part::has).isPresent()),
                found::add);
        return !found.isEmpty();
    }

    /// Returns the term that names just one object.
    public static String term(ObjectKey key) {
        return key.kind() + "/" + (key.namespace().isEmpty() ? "" : key.namespace() + "/") + key.name();
    }

    /// Whether it has an object, or names the namespace that has it.
    boolean has(ObjectKey key) {
        ObjectKey namespace = new ObjectKey(ObjectKey.NAMESPACES, "", key.namespace());
        return parts.stream().anyMatch(part -> part.has(key) || (!part.name().isEmpty() && part.has(namespace)));
    }
}
