package dev.longboat.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys that a site sends and takes: those that begin with one of some prefixes. Immutable.
///
/// @param prefixes in order, and none begins with another; the empty one stands for all keys
public record Share(List<String> prefixes) {
    /// How long the prefixes of a site may be, with commas between them. Every message has them.
    public static final int CHARS_MAX = 4096;

    public static final Share ALL = new Share(List.of(""));
    static final Share NONE = new Share(List.of());

    public Share {
        List<String> given = prefixes;
        prefixes = given.stream()
                .filter(prefix -> given.stream().noneMatch(other -> !other.equals(prefix) && prefix.startsWith(other)))
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns prefixes if one site may share them.
    ///
    /// @throws IllegalArgumentException when they are too long, or have half a character
    static List<String> check(List<String> prefixes) {
        if (String.join(",", prefixes).length() > CHARS_MAX) {
            throw new IllegalArgumentException("the prefixes of a site have at most " + CHARS_MAX + " characters");
        }
        if (!prefixes.stream().allMatch(UTF_8.newEncoder()::canEncode)) {
            throw new IllegalArgumentException("a prefix of a site has half of a surrogate pair");
        }
        return prefixes;
    }

    /// Returns the keys that both share.
    Share and(Share other) {
        return new Share(Stream.concat(
                        prefixes.stream().filter(other::includes),
                        other.prefixes.stream().filter(this::includes))
                .toList());
    }

    private boolean includes(String prefix) {
        return prefixes.stream().anyMatch(prefix::startsWith);
    }

    List<KeyRange> ranges() {
        return prefixes.stream().map(KeyRange::prefix).toList();
    }

    /// Returns a test for the keys of this share.
    Predicate<Key> keys() {
        List<KeyRange> ranges = ranges();
        return equals(ALL) ? _ -> true : key -> ranges.stream().anyMatch(range -> range.contains(key));
    }
}
