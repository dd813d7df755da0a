package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import dev.longboat.rows.PrefixTrim;
import dev.longboat.rows.Reach;
import dev.longboat.testkit.Samples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/// The prefixes of a [StoreModel] that have ever had a rule. Immutable.
record RuleModel(List<PrefixTrim> prefixes) {
    static final RuleModel NONE = new RuleModel(List.of());

    /// A call to a store, and the model after it.
    record Step(Consumer<Store> call, RuleModel after) {}

    List<Key> ruled() {
        return prefixes.stream()
                .filter(each -> each.seconds() > 0)
                .map(PrefixTrim::prefix)
                .toList();
    }

    /// Draws other rules, or a recent horizon for one of them.
    Step draw(RandomHistory history, StoreModel model) {
        Samples samples = history.samples();
        if (ruled().isEmpty() || model.revision() < 2 || samples.oneIn(6)) {
            List<RetentionRule> rules = model.reach().limitsVersions() ? List.of() : drawRules(history);
            return new Step(store -> store.configureRetentionRules(rules), with(rules));
        }
        Key prefix = ruled().get(samples.below(ruled().size()));
        long revision = Math.max(2, model.revision() - samples.below(6));
        return new Step(
                store -> store.trimTo(prefix, revision),
                raised(each -> each.prefix().equals(prefix) ? revision : 0, model.dropsDeletedKeys()));
    }

    /// The ages are so long that only calls move the horizons.
    private static List<RetentionRule> drawRules(RandomHistory history) {
        List<RetentionRule> rules = new ArrayList<>();
        for (int left = history.samples().below(5); left > 0; left--) {
            byte[] key = history.key().bytes();
            byte[] prefix = Arrays.copyOf(key, 1 + history.samples().below(Math.min(key.length, 8)));
            if (prefix[0] != '.' && rules.stream().noneMatch(rule -> rule.keys().overlaps(KeyRange.prefix(prefix)))) {
                rules.add(new RetentionRule(Key.of(prefix), Duration.ofDays(left)));
            }
        }
        return rules;
    }

    private RuleModel with(List<RetentionRule> rules) {
        Map<Key, PrefixTrim> all = new TreeMap<>();
        prefixes.forEach(
                old -> all.put(old.prefix(), new PrefixTrim(old.prefix(), 0, old.horizon(), old.droppedBelow())));
        rules.forEach(rule -> all.merge(
                rule.prefix(),
                new PrefixTrim(rule.prefix(), rule.age().toSeconds(), 0, 0),
                (old, fresh) -> new PrefixTrim(old.prefix(), fresh.seconds(), old.horizon(), old.droppedBelow())));
        return new RuleModel(List.copyOf(all.values()));
    }

    RuleModel raised(ToLongFunction<PrefixTrim> revisions, boolean drops) {
        return new RuleModel(prefixes.stream()
                .map(each -> {
                    long horizon = Math.max(each.horizon(), revisions.applyAsLong(each));
                    return new PrefixTrim(
                            each.prefix(), each.seconds(), horizon, drops ? horizon : each.droppedBelow());
                })
                .toList());
    }

    /// Returns the highest limits that hold for any key of a range.
    static Reach within(KeyRange keys, Reach reach) {
        long horizon = reach.horizon();
        long droppedBelow = reach.droppedBelow();
        for (PrefixTrim each : reach.prefixes()) {
            if (each.keys().overlaps(keys)) {
                horizon = Math.max(horizon, each.horizon());
                droppedBelow = Math.max(droppedBelow, each.droppedBelow());
            }
        }
        return new Reach(horizon, reach.versionsMax(), droppedBelow);
    }

    static Reach along(Key key, Reach reach) {
        return reach.prefixes().isEmpty() ? reach : within(KeyRange.only(key), reach);
    }

    /// Returns whether a prefix among some keys has forgotten a revision. If so, it checks that
    /// each call is refused, and names such a prefix.
    static boolean refuses(KeyRange keys, long revision, Reach reach, Runnable... calls) {
        long horizon = within(keys, reach).horizon();
        if (revision == 0 || revision >= horizon) {
            return false;
        }
        for (Runnable call : calls) {
            assertThatThrownBy(call::run).isInstanceOfSatisfying(RevisionException.class, e -> {
                assertThat(e.reason()).isEqualTo(RevisionException.Reason.TRIMMED);
                assertThat(e.limit()).isEqualTo(horizon);
                assertThat(reach.prefixes())
                        .anyMatch(each -> each.prefix().equals(e.prefix().orElseThrow())
                                && each.horizon() == horizon
                                && each.keys().overlaps(keys));
            });
        }
        return true;
    }
}
