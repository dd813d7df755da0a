package dev.longboat.engine;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.engine.internal.commit.TrimChange;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The calls of a [Store] that concern its rules for prefixes. Holds no state.
final class StoreRules {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private StoreRules() {}

    /// Does what [Store#configureRetentionRules] says.
    static void configure(Store store, List<RetentionRule> rules) {
        List<RetentionRule> before = store.prefixHorizons().rules();
        store.core().intake().change(new TrimChange.Rules(rules));
        warnings(before, rules).forEach(warning -> LOGGER.log(Level.WARNING, warning));
        if (!rules.isEmpty() && !store.trimSettings().dropsDeletedKeys()) {
            LOGGER.log(
                    Level.WARNING,
                    "the names of deleted keys stay for ever, also under "
                            + rules.stream().map(RetentionRule::prefix).toList()
                            + ": to free their space, set --deleted-keys drop, or dropsDeletedKeys in Java");
        }
    }

    /// Returns what may be a mistake in a change of the rules, such as an old file at one node.
    static List<String> warnings(List<RetentionRule> before, List<RetentionRule> rules) {
        List<String> warnings = new ArrayList<>();
        for (RetentionRule old : before) {
            if (rules.stream()
                    .noneMatch(
                            it -> it.prefix().equals(old.prefix()) && it.age().compareTo(old.age()) >= 0)) {
                warnings.add("the rule " + old + " is shortened or removed: the store's rules are now " + rules);
            }
        }
        rules.stream()
                .filter(it -> it.prefix().toString().endsWith("*"))
                .forEach(it ->
                        warnings.add("the rule " + it + " is only for keys that have this *: a prefix is no pattern"));
        return warnings;
    }

    /// Does what [Store#trimTo(Key, long)] says.
    static void trimTo(Store store, Key prefix, long revision) {
        store.snapshot().close(); // The rules are now those of the leader.
        RetentionRule rule = store.prefixHorizons().rules().stream()
                .filter(each -> each.prefix().equals(prefix))
                .findAny()
                .orElseThrow(() -> new InvalidRequestException(
                        InvalidRequestException.Reason.CONFLICT, "there is no rule for the prefix " + prefix));
        store.parts.state().past().checkKnown(revision);
        store.core().intake().change(new TrimChange.Horizons(Map.of(rule, revision)));
    }
}
