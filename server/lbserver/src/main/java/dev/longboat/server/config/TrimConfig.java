package dev.longboat.server.config;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.TrimSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// What a start asks of the store's [TrimSettings], and of its rules for prefixes. Immutable.
///
/// @param history how long the past outlives a compaction, all or an age; empty to leave that as it
///     is
/// @param dropsDeletedKeys empty to leave that as it is
/// @param rules in the order of their prefixes; absent to leave them as they are
public record TrimConfig(
        Optional<Retention> history, Optional<Boolean> dropsDeletedKeys, Optional<List<RetentionRule>> rules) {
    /// Reads the settings.
    ///
    /// @param fault is told what is wrong with a setting
    public static TrimConfig read(Map<Setting, Given> given, BiConsumer<Setting, String> fault) {
        return new TrimConfig(
                text(given, Setting.ETCD_HISTORY).flatMap(text -> history(text, fault)),
                text(given, Setting.DELETED_KEYS).flatMap(text -> drops(text, given.containsKey(Setting.SITE), fault)),
                text(given, Setting.RETENTION_FOR).map(text -> rules(text, given, fault)));
    }

    private static List<RetentionRule> rules(
            String text, Map<Setting, Given> given, BiConsumer<Setting, String> fault) {
        try {
            List<RetentionRule> rules = RetentionRule.checked(
                    RetentionText.parseRules(text),
                    text(given, Setting.RETENTION).flatMap(RetentionText::parse).orElse(Retention.all()));
            if (!rules.isEmpty() && text(given, Setting.SITE).isPresent()) {
                fault.accept(Setting.RETENTION_FOR, "is refused: a site must keep one history for the other sites");
            }
            return rules;
        } catch (IllegalArgumentException e) {
            fault.accept(Setting.RETENTION_FOR, "is refused: " + e.getMessage());
            return List.of();
        }
    }

    private static Optional<String> text(Map<Setting, Given> given, Setting setting) {
        return Optional.ofNullable(given.get(setting))
                .map(Given::text)
                .filter(text -> !text.equalsIgnoreCase(setting.fallback()));
    }

    private static Optional<Retention> history(String text, BiConsumer<Setting, String> fault) {
        Optional<Retention> history = RetentionText.parse(text).filter(kept -> !(kept instanceof Retention.Versions));
        if (history.isEmpty()) {
            fault.accept(
                    Setting.ETCD_HISTORY,
                    "is \"" + text + "\", not all or a time of whole seconds such as 1s, 90m, 24h or 30d");
        }
        return history;
    }

    private static Optional<Boolean> drops(String text, boolean isSite, BiConsumer<Setting, String> fault) {
        String word = text.toLowerCase(Locale.ROOT);
        if (!word.equals("keep") && !word.equals("drop")) {
            fault.accept(Setting.DELETED_KEYS, "is \"" + text + "\", not keep, drop or as-is");
        } else if (isSite && word.equals("drop")) {
            fault.accept(Setting.DELETED_KEYS, "is drop, but a site must keep deleted keys for the other sites");
        }
        return Optional.of(word.equals("drop"));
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
