package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Some keys, described so simply that it is plainly right: each key of a small world either
/// belongs to it or not. Tests compare what [Rights] says of ranges with this. Immutable.
///
/// A character is a byte. Ends of ranges have at most two characters, so [#WORLD] has a key in
/// every gap that there can be between two of them.
record Span(Kind kind, String from, String to) {
    private static final String CHARACTERS = "\u0000abcdz{\u00ff";

    /// All keys of one to three of these characters.
    static final List<String> WORLD = world();

    /// How the keys are described.
    enum Kind {
        KEY,
        PREFIX,
        RANGE,
        FROM,

        /// What is known about users. No grant of a role reaches it.
        USERS
    }

    private static List<String> world() {
        List<String> all = new ArrayList<>(List.of(""));
        for (int at = 0; all.get(at).length() < 3; at++) {
            for (int i = 0; i < CHARACTERS.length(); i++) {
                all.add(all.get(at) + CHARACTERS.charAt(i));
            }
        }
        return List.copyOf(all.subList(1, all.size()));
    }

    static Span key(String key) {
        return new Span(Kind.KEY, key, "");
    }

    static Span prefix(String prefix) {
        return new Span(Kind.PREFIX, prefix, "");
    }

    static Span range(String from, String to) {
        return new Span(Kind.RANGE, from, to);
    }

    static Span from(String from) {
        return new Span(Kind.FROM, from, "");
    }

    static Span users() {
        return new Span(Kind.USERS, "", "");
    }

    boolean has(String key) {
        return switch (kind) {
            case KEY -> key.equals(from);
            case PREFIX -> key.startsWith(from);
            case RANGE -> key.compareTo(from) >= 0 && key.compareTo(to) < 0;
            case FROM -> key.compareTo(from) >= 0;
            case USERS -> false;
        };
    }

    /// Whether each of the keys belongs to one of the others.
    boolean isCoveredBy(List<Span> others) {
        return kind != Kind.USERS
                && WORLD.stream()
                        .filter(this::has)
                        .allMatch(key -> others.stream().anyMatch(other -> other.has(key)));
    }

    KeyRange keys() {
        return switch (kind) {
            case KEY -> KeyRange.only(Key.of(bytes(from)));
            case PREFIX -> from.isEmpty() ? KeyRange.all() : KeyRange.prefix(bytes(from));
            case RANGE -> KeyRange.between(bytes(from), bytes(to));
            case FROM -> KeyRange.from(bytes(from));
            case USERS -> KeyRange.prefix(Keyspace.ACCESS, "");
        };
    }

    /// Returns the key if this is one alone.
    Key only() {
        if (kind != Kind.KEY) {
            throw new IllegalStateException(this + " is no key");
        }
        return Key.of(bytes(from));
    }

    private static byte[] bytes(String text) {
        return Objects.requireNonNull(text).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public String toString() {
        return kind + "(" + from + (to.isEmpty() ? "" : ", " + to) + ")";
    }
}
