package dev.longboat.engine;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.shared.HistorySettings;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The calls of a [Store] that concern its retention and its rules for prefixes. Holds no state.
final class StoreRules {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private StoreRules() {}

    /// Does what [Store#configureHistory] says. Each step leaves settings that go together, and a
    /// refusal comes before the first change.
    static void configure(StoreAdministration store, HistorySettings wanted) {
        AppliedState state = store.parts.state();
        HistorySettings present = store.historySettings();
        boolean changesTrim = !wanted.trim().equals(present.trim());
        boolean changesRules = !wanted.rules().equals(present.rules());
        try {
            if (changesTrim) {
                var _ = new TrimChange.Configure(wanted.trim()).after(state);
            }
            if (changesRules) {
                var _ = new TrimChange.Rules(wanted.rules()).after(state, wanted.retention());
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
        boolean rulesGoFirst = TrimChange.refusalOf(wanted.retention(), state).isPresent();
        if (changesRules && rulesGoFirst) {
            configure(store, wanted.rules());
        }
        if (!wanted.retention().equals(present.retention())) {
            store.configure(store.settings().withRetention(wanted.retention()));
        }
        if (changesTrim) {
            store.configureTrimming(wanted.trim());
        }
        if (changesRules && !rulesGoFirst) {
            configure(store, wanted.rules());
        }
    }

    /// Does what [Store#configureRetentionRules] says.
    static void configure(StoreAdministration store, List<RetentionRule> rules) {
        List<RetentionRule> before = store.prefixHorizons().rules();
        store.core().intake().change(new TrimChange.Rules(rules));
        warnings(before, rules).forEach(warning -> LOGGER.log(Level.WARNING, warning));
        if (!rules.isEmpty() && !store.trimSettings().dropsDeletedKeys()) {
            LOGGER.log(
                    Level.WARNING,
                    "the names of deleted keys stay for ever, also under "
                            + rules.stream().map(RetentionRule::prefix).toList()
                            + ": to free their space, run lbclient retention --deleted-keys drop, or call configureTrimming in Java");
        }
    }

    /// Returns what may be a mistake in a change of the rules.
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
    static void trimTo(StoreAdministration store, Key prefix, long revision) {

        RetentionRule rule = store.prefixHorizons().rules().stream()
                .filter(each -> each.prefix().equals(prefix))
                .findAny()
                .orElseThrow(() -> new InvalidRequestException(
                        InvalidRequestException.Reason.CONFLICT, "there is no rule for the prefix " + prefix));
        store.parts.state().past().checkKnown(revision);
        store.core().intake().change(new TrimChange.Horizons(Map.of(rule, revision)));
    }
}
