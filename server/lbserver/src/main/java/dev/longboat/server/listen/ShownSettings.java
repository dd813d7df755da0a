package dev.longboat.server.listen;

import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.console.ServerSettings;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.TrimConfig;
import dev.longboat.text.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes the settings of a server for its console. Immutable; holds no state.
final class ShownSettings {
    private static final Given FALLBACK = new Given("", "");

    /// The store may keep more than these ask for.
    private static final List<Setting> OF_HISTORY =
            List.of(Setting.RETENTION, Setting.RETENTION_FOR, Setting.DELETED_KEYS, Setting.ETCD_HISTORY);

    private ShownSettings() {}

    /// Returns every setting with the place where it was given.
    ///
    /// @param store what the store itself keeps, with the limit of leases that holds now
    static ServerSettings of(ServerConfig config, StoreSettings store, TrimSettings trim, List<RetentionRule> rules) {
        return new ServerSettings(Stream.of(Setting.values())
                .map(setting -> {
                    Given given = config.given().getOrDefault(setting, FALLBACK);
                    String text = given.source().isEmpty() ? setting.fallback() : given.text();
                    return new ServerSettings.Setting(
                            setting.key(),
                            (setting == Setting.TICKET && config.given().containsKey(setting) ? "not shown" : text)
                                    + meaning(setting, text, config, store, trim, rules),
                            origin(given.source()),
                            Optional.of(given.source()).filter(source -> !source.isEmpty()));
                })
                .toList());
    }

    private static String origin(String source) {
        if (source.isEmpty()) {
            return "default";
        }
        return source.startsWith("--") ? "option" : source.startsWith("LB_") ? "variable" : "file";
    }

    /// Returns what a value stands for that leaves it to the machine or to the store; empty for all
    /// others.
    private static String meaning(
            Setting setting,
            String text,
            ServerConfig config,
            StoreSettings store,
            TrimSettings trim,
            List<RetentionRule> rules) {
        if (!text.equals("auto") && !text.equals("as-is") && !OF_HISTORY.contains(setting)) {
            return "";
        }
        return switch (setting) {
            case MEMORY -> " (" + Sizes.format(config.memoryBytes()) + ")";
            case READERS -> " (" + config.readers() + ")";
            case CALL_BUDGET -> " (" + Sizes.format(config.callBudgetBytes()) + ")";
            case CONNECTIONS_MAX -> " (" + config.connectionsMax() + ")";
            case RETENTION -> " (" + RetentionText.told(store.retention()) + ")";
            case RETENTION_FOR -> " (" + RetentionText.told(rules) + ")";
            case DELETED_KEYS -> " (" + TrimConfig.toldDeletedKeys(trim, store.retention()) + ")";
            case ETCD_HISTORY -> " (" + TrimConfig.toldHistory(trim) + ")";
            case COMPRESSION -> " (" + store.compression().orElse(ServerConfig.NO_COMPRESSION) + ")";
            case LEASES -> " (" + store.leasesMax() + ")";
            default -> "";
        };
    }
}
