package dev.longboat.server.config;

/// A value that was given for a setting, and where it was given. Immutable.
///
/// @param source such as `--port`, `LB_PORT` or `lb.yaml:3`
public record Given(String text, String source) {
    /// Returns what messages call the setting, such as `--port` or `lb.yaml:3: port`.
    public String name(Setting setting) {
        return source.equals(setting.option()) ? source : source + ": " + setting.key();
    }
}
