package dev.longboat.server.node;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.HistorySettings;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.TrimConfig;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// All settings that a store keeps itself, and that a cluster therefore has once for all of its
/// nodes. Each has an option of the server. Immutable.
record KeptSettings(StoreSettings settings, TrimSettings trim, List<RetentionRule> rules) {
    /// The options that ask for these settings.
    static final List<Setting> OPTIONS = List.of(
            Setting.RETENTION,
            Setting.RETENTION_FOR,
            Setting.DELETED_KEYS,
            Setting.ETCD_HISTORY,
            Setting.COMPRESSION,
            Setting.LEASES);

    /// Those of them by which a store forgets.
    static final List<Setting> OF_HISTORY = OPTIONS.subList(0, 4);

    /// The settings of a store that has never been given any.
    static final KeptSettings DEFAULTS = new KeptSettings(StoreSettings.defaults(), TrimSettings.defaults(), List.of());

    /// Returns what a store has now. A node may not have the newest.
    static KeptSettings of(Store store) {
        return new KeptSettings(
                store.settings(), store.trimSettings(), store.prefixHorizons().rules());
    }

    /// Returns those of the [#OPTIONS] to which a configuration gives a value.
    static List<Setting> given(ServerConfig config) {
        return OPTIONS.stream()
                .filter(option -> DEFAULTS.tryWith(config, option).isPresent())
                .toList();
    }

    /// Returns these settings with what a configuration says for some options.
    KeptSettings with(ServerConfig config, Collection<Setting> options) {
        KeptSettings next = this;
        for (Setting option : options) {
            next = next.with(config, option);
        }
        return next;
    }

    /// Returns these settings with what a configuration says for one option.
    KeptSettings with(ServerConfig config, Setting option) {
        return tryWith(config, option).orElse(this);
    }

    private Optional<KeptSettings> tryWith(ServerConfig config, Setting option) {
        TrimConfig asked = config.trim();
        return switch (option) {
            case RETENTION -> config.retention().map(it -> with(settings.withRetention(it)));
            case RETENTION_FOR -> asked.rules().map(it -> new KeptSettings(settings, trim, it));
            case DELETED_KEYS -> asked.dropsDeletedKeys().map(it -> with(trim.withDropsDeletedKeys(it)));
            case ETCD_HISTORY ->
                asked.history()
                        .map(_ ->
                                with(trim.withCompactedHistory(asked.over(trim).compactedHistory())));
            case COMPRESSION ->
                config.compression()
                        .map(it -> with(settings.withCompression(
                                Optional.of(it).filter(name -> !name.equals(ServerConfig.NO_COMPRESSION)))));
            case LEASES -> config.leasesMax().stream().boxed().findAny().map(it -> with(settings.withLeasesMax(it)));
            default -> throw notKept(option);
        };
    }

    private KeptSettings with(StoreSettings others) {
        return new KeptSettings(others, trim, rules);
    }

    HistorySettings history() {
        return new HistorySettings(settings.retention(), rules, trim);
    }

    /// Returns as much of these settings as forgets nothing that the stored ones would keep.
    KeptSettings keepingAllOf(KeptSettings stored) {
        HistorySettings longer = history().keepingAllOf(stored.history());
        return new KeptSettings(settings.withRetention(longer.retention()), longer.trim(), longer.rules());
    }

    /// Returns the options that ask for some of these settings, as a shell takes them.
    String text(List<Setting> options) {
        return options.stream()
                .map(option -> option.option() + " " + quoted(text(option)))
                .collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        return word.matches("[\\w/=,.:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /// Returns these settings with other trim settings.
    KeptSettings with(TrimSettings others) {
        return new KeptSettings(settings, others, rules);
    }

    /// Returns the value of an option that asks for what these settings have, in one spelling.
    String text(Setting option) {
        return switch (option) {
            case RETENTION -> text(settings.retention());
            case RETENTION_FOR ->
                rules.isEmpty()
                        ? "none"
                        : rules.stream()
                                .map(rule -> rule.prefix() + "=" + text(rule.age()))
                                .collect(Collectors.joining(","));
            case DELETED_KEYS -> trim.dropsDeletedKeys() ? "drop" : "keep";
            case ETCD_HISTORY -> trim.compactedHistory().map(KeptSettings::text).orElse("all");
            case COMPRESSION -> settings.compression().orElse(ServerConfig.NO_COMPRESSION);
            case LEASES -> String.valueOf(settings.leasesMax());
            default -> throw notKept(option);
        };
    }

    private static IllegalArgumentException notKept(Setting option) {
        return new IllegalArgumentException("no store keeps " + option.option());
    }

    private static String text(Retention retention) {
        return switch (retention) {
            case Retention.All _ -> "all";
            case Retention.Versions(int count) -> "newest-" + count;
            case Retention.Age(Duration age) -> text(age);
        };
    }

    private static String text(Duration age) {
        return RetentionText.told(age).replace(" min", "m").replace(" ", "");
    }
}
