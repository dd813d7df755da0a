package dev.longboat.console;

import java.util.List;
import java.util.Optional;

/// The settings that are in force, and where each was set. The program that assembles the server
/// knows them. Immutable.
///
/// @param settings every setting, in the order in which they are shown
public record ServerSettings(List<Setting> settings) {
    public ServerSettings {
        settings = List.copyOf(settings);
    }

    /// A setting. Immutable.
    ///
    /// @param name as on the command line, such as `http-port`
    /// @param value the value as text; secrets are not shown
    /// @param origin `default`, `file`, `variable`, `option`, or `store` for what the store keeps
    /// @param where the place, such as `lb.yaml:3` or `LB_PORT`; empty for a default
    public record Setting(String name, String value, String origin, Optional<String> where) {}
}
