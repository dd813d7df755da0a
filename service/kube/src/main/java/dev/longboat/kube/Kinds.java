package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The kinds of a cluster: those that are built in, and those of its CustomResourceDefinitions,
/// also of deleted ones. Confined to one thread.
public final class Kinds {
    private final Storage storage;
    private final Map<String, List<Kind>> customByGroup = new HashMap<>();

    public Kinds(Storage storage) {
        this.storage = storage;
    }

    /// Returns the kind that kubectl takes a word for.
    ///
    /// @throws KubeException if there is none, or more than one
    public Kind called(String word) {
        return Kind.BUILT_IN.stream()
                .filter(kind -> kind.isCalled(word))
                .findFirst()
                .orElseGet(() -> customCalled(word));
    }

    private Kind customCalled(String word) {
        List<Kind> exact = custom(word::equals);
        List<Kind> found = exact.isEmpty()
                ? custom(_ -> true).stream().filter(kind -> kind.isCalled(word)).toList()
                : exact;
        if (found.isEmpty()) {
            throw new KubeException(Reason.UNKNOWN_KIND.of(word));
        }
        if (found.size() > 1) {
            String names = found.stream().map(kind -> kind.key("", "").kind()).collect(Collectors.joining(", "));
            throw new KubeException(Reason.AMBIGUOUS_KIND.of(word, names));
        }
        return found.getFirst();
    }

    /// Returns the kind that an owner reference names.
    Optional<Kind> of(String apiVersion, String name) {
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        Predicate<Kind> isIt = kind -> kind.group().equals(group) && kind.name().equals(name);
        return Kind.BUILT_IN.stream()
                .filter(isIt)
                .findFirst()
                .or(() -> customOf(group).stream().filter(isIt).findFirst());
    }

    private List<Kind> customOf(String group) {
        return customByGroup.computeIfAbsent(group, _ -> custom(name -> name.endsWith("." + group)));
    }

    /// Reads the last version of each definition whose name is wanted.
    private List<Kind> custom(Predicate<String> isWanted) {
        String folder = ObjectKey.DEFINITIONS + "/";
        List<Kind> kinds = new ArrayList<>();
        storage.forEachLastChange(folder, key -> isWanted.test(key.substring(folder.length())), last -> {
            for (Version version : storage.historyPage(last.key(), last.revision() + (last.isDelete() ? 0 : 1), 1)) {
                KubeObject definition = KubeObject.of(version);
                kinds.add(
                        definition.isReadable()
                                ? Kind.definedBy(definition.tree().path("spec"))
                                : byKeys(last.key().substring(folder.length())));
            }
        });
        return kinds;
    }

    /// Returns what the keys alone tell of a kind whose definition is encrypted.
    private Kind byKeys(String definition) {
        int dot = definition.indexOf('.');
        String plural = definition.substring(0, Math.max(0, dot));
        String group = definition.substring(dot + 1);
        Set<String> namespaces = new HashSet<>();
        storage.forEachLastChange(
                group + "/" + plural + "/",
                _ -> namespaces.isEmpty(),
                last -> ObjectKey.parse(last.key()).map(ObjectKey::namespace).ifPresent(namespaces::add));
        return new Kind(plural, group, !namespaces.contains(""), group + "/" + plural, List.of());
    }
}
