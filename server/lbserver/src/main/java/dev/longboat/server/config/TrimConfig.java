package dev.longboat.server.config;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.TrimSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What a start asks of the store's [TrimSettings], and of its rules for prefixes. Immutable.
///
/// @param history how long the past outlives a compaction, all or an age; empty to leave that as it
///     is
/// @param dropsDeletedKeys empty to leave that as it is
/// @param rules in the order of their prefixes; absent to leave them as they are
public record TrimConfig(
        Optional<Retention> history, Optional<Boolean> dropsDeletedKeys, Optional<List<RetentionRule>> rules) {
    public static TrimConfig read(SettingValues values) {
        return new TrimConfig(
                asked(values, Setting.ETCD_HISTORY).flatMap(text -> history(text, values)),
                asked(values, Setting.DELETED_KEYS).map(text -> drops(text, values)),
                asked(values, Setting.RETENTION_FOR).map(text -> rules(text, values)));
    }

    private static List<RetentionRule> rules(String text, SettingValues values) {
        try {
            List<RetentionRule> rules = RetentionRule.checked(
                    RetentionText.parseRules(text),
                    asked(values, Setting.RETENTION)
                            .flatMap(RetentionText::parse)
                            .orElse(Retention.all()));
            if (!rules.isEmpty() && asked(values, Setting.SITE).isPresent()) {
                values.fault(Setting.RETENTION_FOR, "is refused: a site must keep one history for the other sites");
            }
            return rules;
        } catch (IllegalArgumentException e) {
            values.fault(Setting.RETENTION_FOR, "is refused: " + e.getMessage());
            return List.of();
        }
    }

    private static Optional<String> asked(SettingValues values, Setting setting) {
        return Optional.of(values.text(setting)).filter(text -> !text.equalsIgnoreCase(setting.fallback()));
    }

    private static Optional<Retention> history(String text, SettingValues values) {
        Optional<Retention> history = RetentionText.parse(text).filter(kept -> !(kept instanceof Retention.Versions));
        if (history.isEmpty()) {
            values.wrong(Setting.ETCD_HISTORY, "not all or a time of whole seconds such as 1s, 90m, 24h or 30d");
        }
        return history;
    }

    private static boolean drops(String text, SettingValues values) {
        String word = text.toLowerCase(Locale.ROOT);
        if (!word.equals("keep") && !word.equals("drop")) {
            values.wrong(Setting.DELETED_KEYS, "not keep, drop or as-is");
        } else if (values.isGiven(Setting.SITE) && word.equals("drop")) {
            values.fault(Setting.DELETED_KEYS, "is drop, but a site must keep deleted keys for the other sites");
        }
        return word.equals("drop");
    }

    /// Returns settings with what this asks for.
    public TrimSettings over(TrimSettings present) {
        return new TrimSettings(
                history.map(TrimConfig::age).orElse(present.compactedHistory()),
                dropsDeletedKeys.orElse(present.dropsDeletedKeys()));
    }

    private static Optional<Duration> age(Retention kept) {
        return kept instanceof Retention.Age(Duration age) ? Optional.of(age) : Optional.empty();
    }

    /// Describes the history that settings keep, as a part of a sentence.
    public static String toldHistory(TrimSettings settings) {
        return settings.compactedHistory()
                .map(age -> "compacted history is kept for " + RetentionText.told(age))
                .orElse("compacted history is kept for ever");
    }

    /// Describes what settings do with deleted keys, as a part of a sentence.
    public static String toldDeletedKeys(TrimSettings settings, Retention retention) {
        if (settings.dropsDeletedKeys() && retention instanceof Retention.Versions(int count)) {
            return "the names of deleted keys stay until lbclient horizon passes them, because newest-" + count
                    + " moves no horizon";
        }
        return "deleted keys are " + (settings.dropsDeletedKeys() ? "dropped with their history" : "remembered");
    }

    /// Describes settings, as a part of a sentence.
    public static String told(TrimSettings settings, Retention retention) {
        return toldHistory(settings) + ", and " + toldDeletedKeys(settings, retention);
    }
}
