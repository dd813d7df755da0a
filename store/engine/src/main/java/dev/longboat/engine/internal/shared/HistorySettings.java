package dev.longboat.engine.internal.shared;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.TrimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// All settings by which a store forgets. Immutable.
///
/// @param rules in the order of their prefixes
public record HistorySettings(Retention retention, List<RetentionRule> rules, TrimSettings trim) {
    /// Returns what a start makes of these wishes: as much of them as lets the store forget nothing
    /// that its stored settings would keep.
    public HistorySettings keepingAllOf(HistorySettings stored) {
        Retention longer = keepsAllOf(stored.retention) ? retention : stored.retention;
        Optional<Duration> compacted = trim.compactedHistory()
                .flatMap(wished -> stored.trim.compactedHistory().map(kept -> longer(wished, kept)));
        return new HistorySettings(
                longer,
                longer instanceof Retention.Versions ? List.of() : rulesKeepingAllOf(stored),
                new TrimSettings(compacted, trim.dropsDeletedKeys() && stored.trim.dropsDeletedKeys()));
    }

    /// Even a change to more versions costs the old ones, because the past before it becomes
    /// unreadable.
    private boolean keepsAllOf(Retention stored) {
        return switch (stored) {
            case Retention.All _ -> false;
            case Retention.Versions(int count) -> count == 1;
            case Retention.Age(Duration kept) ->
                retention instanceof Retention.All
                        || (retention instanceof Retention.Age(Duration wished) && wished.compareTo(kept) >= 0);
        };
    }

    /// A key keeps a rule only if it had one, or the store kept no more of it anyway.
    private List<RetentionRule> rulesKeepingAllOf(HistorySettings stored) {
        List<RetentionRule> kept = new ArrayList<>();
        for (RetentionRule rule : rules) {
            if (stored.retention.equals(Retention.newest())
                    || (stored.retention instanceof Retention.Age(Duration age) && age.compareTo(rule.age()) <= 0)) {
                kept.add(rule);
                continue;
            }
            for (RetentionRule old : stored.rules) {
                if (old.keys().overlaps(rule.keys())) {
                    RetentionRule narrower = old.prefix().size() > rule.prefix().size() ? old : rule;
                    kept.add(new RetentionRule(narrower.prefix(), longer(old.age(), rule.age())));
                }
            }
        }
        return List.copyOf(kept);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
