package dev.longboat.server.config;

import java.util.List;
import java.util.Map;

/// The settings as they were given, before they are checked: a setting may be given on the command
/// line, in the environment and in the configuration file, and one of these counts. A
/// [ServerConfig] is what they mean. Immutable.
///
/// @param given the value that counts, for each setting that has one
/// @param faults why no server can start with these settings
/// @param warnings what was ignored
public record Settings(Map<Setting, Given> given, List<String> faults, List<String> warnings) {
    public Settings {
        given = Map.copyOf(given);
        faults = List.copyOf(faults);
        warnings = List.copyOf(warnings);
    }
}
