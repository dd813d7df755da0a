package dev.longboat.server;

import dev.longboat.server.config.ConfigFile;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Setting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Parses any text as a configuration file. The result must be settings or faults, never an
/// exception. A coverage-guided fuzzer starts here, with `make fuzz TARGET=server`. The class is
/// public and its method has this name because Jazzer requires it. Immutable; holds nothing.
public final class ConfigFuzz {
    private ConfigFuzz() {}

    /// Parses one input as a configuration file.
    public static void fuzzerTestOneInput(byte[] input) {
        List<String> faults = new ArrayList<>();
        Map<Setting, Given> _ = ConfigFile.parse(new String(input, StandardCharsets.UTF_8), "lb.yaml", faults);
    }
}
