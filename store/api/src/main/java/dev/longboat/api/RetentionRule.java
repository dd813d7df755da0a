package dev.longboat.api;

import dev.longboat.api.internal.Keyspace;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// Gives the keys under a prefix a shorter history than the store's [Retention]. Keys that exist
/// stay. The age is measured as for [Retention.Age]. Immutable.
///
/// @param prefix at most 255 bytes. It must not cover any of the store's keys under `.longboat/`
/// @param age whole seconds, and at least a minute
public record RetentionRule(Key prefix, Duration age) {
    private static final int RULES_MAX = 16;
    private static final int PREFIX_BYTES_MAX = 255;
    private static final Duration AGE_MIN = Duration.ofMinutes(1);
    private static final KeyRange OWN_KEYS = KeyRange.prefix(".longboat/");

    /// @throws IllegalArgumentException when the prefix or the age is not allowed
    public RetentionRule {
        if (prefix.size() > PREFIX_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the prefix of a rule has " + prefix.size() + " bytes, not 1 to " + PREFIX_BYTES_MAX);
        }
        if (!prefix.isIn(Keyspace.DATA) || KeyRange.prefix(prefix.bytes()).overlaps(OWN_KEYS)) {
            throw new IllegalArgumentException(
                    "the prefix " + prefix + " covers keys of the store itself, which need its whole history");
        }
        if (age.compareTo(AGE_MIN) < 0 || age.toNanosPart() != 0) {
            throw new IllegalArgumentException(
                    "the age for " + prefix + " must be at least a minute, in whole seconds");
        }
    }

    /// Returns the rule for the keys that begin with this text in UTF-8.
    ///
    /// @throws IllegalArgumentException when the prefix or the age is not allowed
    public static RetentionRule of(String prefix, Duration age) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("a rule needs a prefix; the store's retention is for all keys");
        }
        return new RetentionRule(Key.of(prefix), age);
    }

    /// Checks that one store can have these rules, and returns them in the order of their prefixes.
    ///
    /// @throws IllegalArgumentException when they are more than 16, two prefixes overlap, the
    ///     retention counts versions, or it is shorter than a rule
    public static List<RetentionRule> checked(List<RetentionRule> rules, Retention retention) {
        if (rules.size() > RULES_MAX) {
            throw new IllegalArgumentException(
                    "at most " + RULES_MAX + " prefixes can have a rule, not " + rules.size());
        }
        List<RetentionRule> sorted = rules.stream()
                .sorted(Comparator.comparing(RetentionRule::prefix))
                .toList();
        for (int i = 0; i < sorted.size(); i++) {
            RetentionRule rule = sorted.get(i);
            if (i > 0 && sorted.get(i - 1).keys().overlaps(rule.keys())) {
                throw new IllegalArgumentException("the prefixes " + sorted.get(i - 1).prefix + " and " + rule.prefix
                        + " overlap, but a key can have only one rule");
            }
            if (retention instanceof Retention.Versions(int count)) {
                throw new IllegalArgumentException("the rule for " + rule.prefix
                        + " needs a retention of all or an age, but that of the store is newest-" + count);
            }
            if (retention instanceof Retention.Age(Duration whole) && rule.age.compareTo(whole) > 0) {
                throw new IllegalArgumentException("the age for " + rule.prefix
                        + " is longer than the store's retention, but a rule can only shorten the history");
            }
        }
        return sorted;
    }

    /// Returns the keys under the prefix.
    public KeyRange keys() {
        return KeyRange.prefix(prefix.bytes());
    }

    @Override
    public String toString() {
        return prefix + "=" + age.toSeconds() + "s";
    }
}
