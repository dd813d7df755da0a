package dev.longboat.survey;

import dev.longboat.api.Tally;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What a survey must tell, worked out from plain maps that have the whole store at each revision.
/// Confined to one thread.
final class SurveyModel {
    /// By revision: the value of each key that there was up to then, or nothing if it was deleted.
    private final Map<Long, NavigableMap<String, Optional<String>>> revisions = new HashMap<>();

    /// The newest of these.
    private NavigableMap<String, Optional<String>> now = new TreeMap<>();

    SurveyModel() {
        revisions.put(1L, now);
    }

    /// Adds a revision.
    ///
    /// @param changes the new values, and nothing for keys that are deleted
    void commit(long revision, Map<String, Optional<String>> changes) {
        now = new TreeMap<>(now);
        now.putAll(changes);
        revisions.put(revision, now);
    }

    /// Returns the keys that exist now.
    List<String> living() {
        return now.entrySet().stream()
                .filter(each -> each.getValue().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Shows the store of a revision to somebody who may read some keys.
    Seen at(long revision, Predicate<String> mayRead) {
        NavigableMap<String, Optional<String>> then = revisions.get(revision);
        if (then == null) {
            throw new IllegalArgumentException("there is no revision " + revision);
        }
        List<String> keys = now.keySet().stream().filter(mayRead).toList();
        return new Seen(then, now, keys);
    }

    /// What somebody sees of the store.
    ///
    /// @param keys those that he may read, of all that there have ever been
    record Seen(
            NavigableMap<String, Optional<String>> then,
            NavigableMap<String, Optional<String>> now,
            List<String> keys) {
        private List<String> under(String prefix) {
            return keys.stream().filter(key -> key.startsWith(prefix)).toList();
        }

        private static Optional<String> value(NavigableMap<String, Optional<String>> state, String key) {
            return state.getOrDefault(key, Optional.empty());
        }

        private Optional<Since> since(String key) {
            Optional<String> before = value(then, key);
            Optional<String> after = value(now, key);
            if (before.equals(after)) {
                return Optional.empty();
            }
            return Optional.of(before.isEmpty() ? Since.CREATED : after.isEmpty() ? Since.DELETED : Since.CHANGED);
        }

        /// Whether a key is listed.
        private boolean isListed(String key, boolean withDeleted) {
            return value(then, key).isPresent() || (withDeleted && then.containsKey(key));
        }

        private String leaf(String key) {
            return Shown.leaf(key, value(then, key), since(key));
        }

        /// Returns what is directly in a folder.
        List<String> children(String prefix, boolean withDeleted) {
            NavigableMap<String, List<String>> folders = new TreeMap<>();
            NavigableMap<String, String> shown = new TreeMap<>();
            for (String key : under(prefix)) {
                int slash = key.indexOf('/', prefix.length());
                if (slash >= 0) {
                    folders.computeIfAbsent(key.substring(0, slash + 1), _ -> new ArrayList<>())
                            .add(key);
                } else if (isListed(key, withDeleted)) {
                    shown.put(key, leaf(key));
                }
            }
            folders.forEach((name, inside) -> {
                if (inside.stream().anyMatch(key -> isListed(key, withDeleted))) {
                    shown.put(name, folder(name, inside));
                }
            });
            return List.copyOf(shown.values());
        }

        private String folder(String name, List<String> inside) {
            return Shown.folder(
                    name,
                    inside.stream().filter(key -> value(then, key).isPresent()).count(),
                    inside.stream()
                            .filter(key -> since(key).isPresent())
                            .limit(Child.Folder.DIFFERS_MAX)
                            .count());
        }

        /// Returns the keys that a filter lets through.
        List<String> keys(String prefix, KeyFilter filter) {
            return under(prefix).stream()
                    .filter(key -> isListed(key, filter.withDeleted()))
                    .filter(key -> key.contains(filter.contains()))
                    .filter(key -> !filter.onlyDiffering() || since(key).isPresent())
                    .map(this::leaf)
                    .toList();
        }

        Tally tally(String prefix) {
            List<String> values = under(prefix).stream()
                    .flatMap(key -> value(then, key).stream())
                    .toList();
            return new Tally(
                    values.size(), values.stream().mapToLong(String::length).sum(), true);
        }
    }
}
