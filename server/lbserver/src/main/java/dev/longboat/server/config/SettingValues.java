package dev.longboat.server.config;

import dev.longboat.text.Durations;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Reads the values of settings, and reports those that are wrong. Confined to one thread.
///
/// @param faults is told what is wrong with a setting
public record SettingValues(Map<Setting, Given> given, BiConsumer<Setting, String> faults) {
    static final String OFF = "off";

    /// Returns the value that was given, or else the default.
    String text(Setting setting) {
        Given value = given.get(setting);
        return value == null ? setting.fallback() : value.text();
    }

    /// Whether a setting was given, even if with its default.
    boolean isGiven(Setting setting) {
        return given.containsKey(setting);
    }

    /// Whether a setting has another value than its default.
    boolean has(Setting setting) {
        return !text(setting).equals(setting.fallback());
    }

    /// Whether both settings have a value. One without the other is a fault.
    boolean hasBoth(Setting one, Setting other) {
        if (has(one) != has(other)) {
            fault(has(one) ? one : other, "needs " + (has(one) ? other : one).option() + " too");
        }
        return has(one) && has(other);
    }

    /// Returns what a value means; empty if `parse` refuses it by an [IllegalArgumentException].
    <T> Optional<T> read(Setting setting, Function<String, T> parse) {
        try {
            return Optional.of(parse.apply(text(setting)));
        } catch (IllegalArgumentException e) {
            fault(setting, "cannot be used: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// Like [#read], but also empty for the default.
    <T> Optional<T> readIfSet(Setting setting, Function<String, T> parse) {
        return has(setting) ? read(setting, parse) : Optional.empty();
    }

    /// @param wanted the end of the fault, which says what the setting takes
    Duration time(Setting setting, Duration least, Duration most, String wanted) {
        Duration time = Durations.parse(text(setting)).orElse(Duration.ZERO);
        if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
            wrong(setting, wanted);
        }
        return time;
    }

    Path path(Setting setting, String kind) {
        try {
            if (!text(setting).isBlank()) {
                return Path.of(text(setting));
            }
            fault(setting, "needs a " + kind);
        } catch (InvalidPathException e) {
            fault(setting, "is not a path: " + e.getReason());
        }
        return Path.of("");
    }

    Optional<Path> file(Setting setting) {
        return text(setting).equals(OFF) ? Optional.empty() : Optional.of(path(setting, "file"));
    }

    boolean flag(Setting setting) {
        return word(setting, List.of("true", "false")).equals("true");
    }

    String word(Setting setting, List<String> words) {
        String text = text(setting).toLowerCase(Locale.ROOT);
        if (words.contains(text)) {
            return text;
        }
        fault(setting, "is \"" + text + "\", not one of " + String.join(", ", words) + Nearest.hint(text, words));
        return words.getFirst();
    }

    /// Reports a fault that quotes the value.
    void wrong(Setting setting, String why) {
        fault(setting, "is \"" + text(setting) + "\", " + why);
    }

    void fault(Setting setting, String what) {
        faults.accept(setting, what);
    }
}
