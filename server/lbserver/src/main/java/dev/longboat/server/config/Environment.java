package dev.longboat.server.config;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads settings from the variables of the environment. Immutable.
final class Environment {
    /// The variable that names the configuration file.
    static final String CONFIG_VARIABLE = "LB_CONFIG";

    /// Variables of `lbclient` and of the launcher, which are often set in the same shell.
    private static final Set<String> OF_OTHERS = Set.of(
            "LB_ENDPOINT",
            "LB_HOST",
            "LB_LANG",
            "LB_OUTPUT",
            "LB_TIMEOUT",
            "LB_HISTORY",
            "LB_JAVA_OPTS",
            "LB_HEAP",
            "LB_DIRECT");

    /// Matches the values that Kubernetes sets in every container for each service. For a service
    /// named `lb`, one of these variables is `LB_PORT`.
    private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");

    /// How two more variables of such a service begin. They are no misspelled settings.
    private static final String SERVICE_PREFIX = "LB_SERVICE_";

    /// Matches the variables of etcd, but not those that Kubernetes sets for a service of that
    /// name.
    private static final Pattern OF_ETCD = Pattern.compile("ETCD_(?!(.*_)?(PORT|SERVICE)(_|$)).+");

    private Environment() {}

    /// Returns the settings that the environment gives. An unknown name that begins with `LB_` is a
    /// fault when it resembles a known one; otherwise it is ignored with a warning.
    static Map<Setting, Given> read(Map<String, String> variables, List<String> faults, List<String> warnings) {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        List<String> known = Stream.concat(
                        Stream.of(CONFIG_VARIABLE),
                        Arrays.stream(Setting.values()).map(Setting::variable))
                .toList();
        new TreeMap<>(variables).forEach((name, value) -> {
            if (OF_ETCD.matcher(name).matches()) {
                warnings.add("the variable " + name + " is ignored"
                        + EtcdFlags.hint(name.substring("ETCD_".length()))
                                .orElse(": Longboat's variables begin with LB_"));
            }
            if (!name.startsWith("LB_") || name.equals(CONFIG_VARIABLE) || OF_OTHERS.contains(name)) {
                return;
            }
            Optional<Setting> setting = Arrays.stream(Setting.values())
                    .filter(each -> each.variable().equals(name))
                    .findFirst();
            if (SERVICE_LINK.matcher(value).matches()) {
                warnings.add("the variable " + name + " is passed over: " + value + " is the address of a service");
            } else if (setting.isPresent()) {
                given.put(setting.get(), new Given(value, name));
            } else if (!name.startsWith(SERVICE_PREFIX)
                    && Nearest.to(name, known).isPresent()) {
                faults.add("there is no setting for the variable " + name + Nearest.hint(name, known));
            } else {
                warnings.add("the variable " + name + " is passed over: there is no such setting");
            }
        });
        return given;
    }
}
