package dev.longboat.server.config;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Lists every setting as a line of a configuration file, with a comment that says where its value
/// comes from. Immutable.
public final class ConfigListing {
    private ConfigListing() {}

    public static List<String> lines(Map<Setting, Given> given) {
        return Stream.of(Setting.values())
                .map(setting -> {
                    Given value = given.getOrDefault(setting, new Given(setting.fallback(), "default"));
                    String line = setting.key() + ": " + quotedIfNeeded(value.text());
                    return "%-40s # %s".formatted(line, value.source());
                })
                .toList();
    }

    private static String quotedIfNeeded(String text) {
        return text.matches("[A-Za-z0-9./_-]+")
                ? text
                : "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
