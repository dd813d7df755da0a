package dev.longboat.server.listen;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.console.ServerSettings;
import dev.longboat.engine.Store;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.text.Sizes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the settings of a server for its console. Immutable; holds no state.
final class ShownSettings {

    private ShownSettings() {}

    /// Returns every setting with the place where it was given.
    static ServerSettings of(ServerConfig config, Store whole) {
        StoreSettings store =
                whole.settings().withLeasesMax(whole.statistics().leasesMax()); // The limit that holds now.
        Map<Setting, String> kept = history(
                store.retention(), whole.trimSettings(), whole.prefixHorizons().rules());
        return new ServerSettings(Stream.of(Setting.values())
                .map(setting -> kept.containsKey(setting)
                        ? new ServerSettings.Setting(setting.key(), kept.get(setting), "store", Optional.empty())
                        : given(setting, config, store))
                .toList());
    }

    /// Returns the settings of the history as the store has them now, whatever an option says.
    private static Map<Setting, String> history(Retention retention, TrimSettings trim, List<RetentionRule> rules) {
        return Map.of(
                Setting.RETENTION,
                switch (retention) {
                    case Retention.All _ -> "all";
                    case Retention.Versions(int count) -> "newest-" + count;
                    case Retention.Age(Duration age) -> age(age);
                },
                Setting.RETENTION_FOR,
                rules.isEmpty()
                        ? "none"
                        : rules.stream()
                                .map(rule -> rule.prefix() + "=" + age(rule.age()))
                                .collect(Collectors.joining(", ")),
                Setting.DELETED_KEYS,
                trim.dropsDeletedKeys() ? "drop" : "keep",
                Setting.ETCD_HISTORY,
                trim.compactedHistory().map(ShownSettings::age).orElse("all"));
    }

    private static String age(Duration age) {
        return RetentionText.told(age).replace(" ", "");
    }

    private static ServerSettings.Setting given(Setting setting, ServerConfig config, StoreSettings store) {
        Given given = config.given().getOrDefault(setting, new Given("", ""));
        String text = given.source().isEmpty() ? setting.fallback() : given.text();
        return new ServerSettings.Setting(
                setting.key(),
                (setting == Setting.TICKET && config.given().containsKey(setting) ? "not shown" : text)
                        + meaning(setting, text, config, store),
                origin(given.source()),
                Optional.of(given.source()).filter(source -> !source.isEmpty()));
    }

    private static String origin(String source) {
        if (source.isEmpty()) {
            return "default";
        }
        return source.startsWith("--") ? "option" : source.startsWith("LB_") ? "variable" : "file";
    }

    /// Returns what a value stands for that leaves it to the machine or to the store; empty for all
    /// others.
    private static String meaning(Setting setting, String text, ServerConfig config, StoreSettings store) {
        if (!text.equals("auto") && !text.equals("as-is")) {
            return "";
        }
        return switch (setting) {
            case MEMORY -> " (" + Sizes.format(config.memoryBytes()) + ")";
            case READERS -> " (" + config.readers() + ")";
            case CALL_BUDGET -> " (" + Sizes.format(config.callBudgetBytes()) + ")";
            case CONNECTIONS_MAX -> " (" + config.connectionsMax() + ")";
            case COMPRESSION -> " (" + store.compression().orElse(ServerConfig.NO_COMPRESSION) + ")";
            case LEASES -> " (" + store.leasesMax() + ")";
            default -> "";
        };
    }
}
