package dev.longboat.server.config;

import java.util.List;

/// Says that a configuration is wrong. It lists every fault as a sentence that names its place.
/// Immutable.
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<String> faults;

    public ConfigException(List<String> faults) {
        super(String.join("\n", faults));
        this.faults = List.copyOf(faults);
    }

    public ConfigException(String fault) {
        this(List.of(fault));
    }

    public List<String> faults() {
        return faults;
    }
}
