package dev.longboat.server.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    /// Keeps only what says where backups go. In a pod, the variables alone describe half a node.
    public Settings ofDestination() {
        Map<Setting, Given> kept = new HashMap<>(given);
        kept.keySet().retainAll(Set.of(Setting.BACKUP_TO, Setting.DATA, Setting.S3_ENDPOINT, Setting.S3_INSTANCE_ROLE));
        return new Settings(kept, faults, warnings);
    }
}
