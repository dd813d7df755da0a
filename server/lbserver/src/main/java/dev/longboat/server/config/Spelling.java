package dev.longboat.server.config;

import dev.longboat.text.TypedPath;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Brings the value of a setting into the one spelling that the rest of the server knows: keywords
/// in lower case, switches as `true` or `false`, and paths without `~`. Confined to one thread.
///
/// @param faults   gets what only a shell could expand
/// @param warnings gets what looks like a keyword or a home directory, but is taken literally
record Spelling(Map<String, String> environment, List<String> faults, List<String> warnings) {
    private static final Set<String> KEYWORDS = Set.of("auto", "off", "as-is", "all");

    /// Returns a value in its one spelling.
    Given of(Setting setting, Given given) {
        String text = given.text();
        String name = given.name(setting);
        String spelled = switch (setting.parameter()) {
            case "" -> flag(text.strip());
            case "FILE", "DIR" ->
                isDefaultKeyword(setting, text) && !Files.exists(Path.of(text)) ? setting.fallback() : path(name, text);
            default ->
                setting == Setting.NODE || setting == Setting.SHARE || setting == Setting.FOLLOW_PREFIX
                        ? literal(setting, given)
                        : word(text.strip());
        };
        return new Given(spelled, given.source());
    }

    /// Returns a path with a leading `~` expanded.
    ///
    /// @param name what messages call the setting
    String path(String name, String text) {
        TypedPath typed = new TypedPath(text, environment);
        try {
            typed.unexpanded()
                    .ifPresent(part -> faults.add(name + " is \"" + text + "\", but only a shell expands " + part
                            + "; write the path in full"));
            if (text.matches("[“„‘].*") && !Files.exists(typed.path())) {
                faults.add(name + " is " + text + ", with typographic quotes; write plain ones (\") or none");
            }
            if (typed.isShadowed()) {
                warnings.add(name + " stays " + typed.path().toAbsolutePath() + ", which holds files; move them to the"
                        + " home directory, or write ./" + text);
            }
            return text.startsWith("~") ? typed.path().toString() : text;
        } catch (InvalidPathException _) {
            return text; // Whoever uses the path reports this.
        }
    }

    /// The name of a node and the prefix of keys may have capitals, so `share: ALL` is a prefix.
    private String literal(Setting setting, Given given) {
        if (isDefaultKeyword(setting, given.text()) && !given.text().equals(setting.fallback())) {
            warnings.add(given.name(setting) + " is taken literally as \"" + given.text() + "\"; the keyword is "
                    + setting.fallback());
        }
        return given.text();
    }

    private static boolean isDefaultKeyword(Setting setting, String text) {
        return KEYWORDS.contains(setting.fallback()) && text.equalsIgnoreCase(setting.fallback());
    }

    private static String word(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return KEYWORDS.contains(lower) ? lower : text;
    }

    private static String flag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> "true";
            case "false", "no", "off", "0" -> "false";
            default -> text;
        };
    }
}
