package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Merges the documents of a file as Spring Boot does: those without a profile and those of the
/// active profiles count, later ones override earlier ones, and a list is replaced as a whole.
/// Confined to one thread.
final class SpringProfiles {
    private static final String DEFAULT = "default";
    private static final String PLATFORM = "spring.config.activate.oncloudplatform";
    private static final Pattern ACTIVATION =
            Pattern.compile("spring\\.(config\\.activate\\.onprofile|profiles)(\\.\\d+)?");
    private static final Pattern ITEM = Pattern.compile("[/\\[]\\d++(?:[/\\]]|\\z)");
    private static final Pattern FIRST_ITEM = Pattern.compile("\\.0(\\.|\\z)");

    private final byte[] prefix;
    private final List<String> active;
    private final Set<String> named = new TreeSet<>(Set.of(DEFAULT));
    private final List<Warning> skipped = new ArrayList<>();

    /// By [#property], which several names of one document may share.
    private final NavigableMap<String, List<Pair>> merged = new TreeMap<>();

    /// How each value or list was first named. An override keeps that name, and so its key.
    private final Map<String, String> spellings = new HashMap<>();

    SpringProfiles(byte[] prefix, List<String> active) {
        this.prefix = prefix;
        this.active = active;
    }

    /// Whether this name says when its document counts.
    static boolean isActivation(String name) {
        String property = property(name);
        return ACTIVATION.matcher(property).matches() || property.equals(PLATFORM);
    }

    /// Returns what the spellings of a name have in common, such as `a/max-age` and `a.maxAge`.
    private static String property(String name) {
        return name.replace('/', '.')
                .replace('[', '.')
                .replace("]", "")
                .replace("-", "")
                .toLowerCase(Locale.ROOT);
    }

    void merge(Map<String, Pair> document) throws FormatException {
        if (!isActive(document)) {
            return;
        }
        document.keySet().forEach(name -> removeOverridden(property(name)));
        Map<String, String> own = new HashMap<>();
        for (Map.Entry<String, Pair> entry : document.entrySet()) {
            String name = entry.getKey();
            if (!isActivation(name)) {
                Matcher item = ITEM.matcher(name);
                String root = item.find() ? name.substring(0, item.start()) : name;
                own.put(property(root), root);
                String kept = spellings.getOrDefault(property(root), root) + name.substring(root.length());
                Pair pair = entry.getValue().renamed(prefix, kept.getBytes(ISO_8859_1));
                merged.computeIfAbsent(property(name), _ -> new ArrayList<>()).add(pair);
            }
        }
        own.forEach(spellings::putIfAbsent);
    }

    private boolean isActive(Map<String, Pair> document) throws FormatException {
        boolean isConditional = false;
        boolean matches = false;
        for (Map.Entry<String, Pair> entry : document.entrySet()) {
            if (property(entry.getKey()).equals(PLATFORM)) {
                skipped.add(Warning.Kind.PLATFORM.with(entry.getValue().line()));
                return false;
            } else if (isActivation(entry.getKey()) && entry.getValue().value().length > 0) {
                isConditional = true;
                Predicate<String> isActive = profile -> {
                    named.add(profile);
                    return active.contains(profile);
                };
                matches |= new ProfileExpression(entry.getValue(), isActive).matches();
            }
        }
        return matches || !isConditional;
    }

    private void removeOverridden(String property) {
        Matcher item = FIRST_ITEM.matcher(property);
        String list = item.find() ? property.substring(0, item.start()) : property;
        merged.remove(list);
        if (!merged.subMap(list + ".0", list + ".0/").isEmpty()) {
            merged.subMap(list + ".0", list + ".:").clear(); // A colon follows the digits.
        }
    }

    /// Returns the pairs in the order of their lines.
    List<Pair> finish(List<Warning> warnings) throws FormatException {
        if (named.size() > 1 && Collections.disjoint(named, active)) {
            String known = FormatException.shown(String.join(", ", named));
            throw new FormatException(0, Problem.PROFILE_MISSING, String.join(",", active), known);
        }
        active.stream()
                .filter(profile -> !named.contains(profile))
                .forEach(profile -> warnings.add(Warning.Kind.PROFILE_UNUSED.with(profile)));
        skipped.stream().limit(10).forEach(warnings::add);
        return merged.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Pair::line))
                .toList();
    }
}
