package dev.longboat.server.config;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.text.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads and writes a retention policy as text: `all`, `newest-3`, `30d`. Immutable.
public final class RetentionText {
    private static final Pattern NEWEST = Pattern.compile("newest-([1-9]\\d{0,8})", Pattern.CASE_INSENSITIVE);
    private static final Duration AGE_MAX = Duration.ofDays(999_999);

    private RetentionText() {}

    /// Returns the policy; empty when the text does not describe one. An age is whole seconds.
    public static Optional<Retention> parse(String text) {
        Matcher newest = NEWEST.matcher(text);
        if (text.equalsIgnoreCase("all")) {
            return Optional.of(Retention.all());
        }
        if (newest.matches()) {
            return Optional.of(new Retention.Versions(Integer.parseInt(newest.group(1))));
        }
        return Durations.parse(text)
                .filter(age -> age.toMillisPart() == 0 && age.compareTo(AGE_MAX) <= 0)
                .map(Retention.Age::new);
    }

    /// Reads `none`, or rules such as `session/=1h,mail/=1d`. A prefix may contain `=`.
    ///
    /// @throws IllegalArgumentException when the text is neither
    static List<RetentionRule> parseRules(String text) {
        return text.equalsIgnoreCase("none")
                ? List.of()
                : Arrays.stream(text.split(",", -1))
                        .map(each -> parseRule(each.strip()))
                        .toList();
    }

    private static RetentionRule parseRule(String text) {
        int sign = text.lastIndexOf('=');
        String age = text.substring(sign + 1).strip();
        if (sign >= 0 && parse(age).orElse(null) instanceof Retention.Age(Duration span)) {
            return RetentionRule.of(text.substring(0, sign).strip(), span);
        }
        throw new IllegalArgumentException(
                sign >= 0 && Durations.readings(age).isPresent()
                        ? "\"" + text + "\" has the age " + age + ", " + fault(age)
                        : "\"" + text + "\" is not PREFIX=AGE, such as session/=1h; the only other value is none");
    }

    /// Describes the rules for prefixes, as a part of a sentence.
    public static String told(List<RetentionRule> rules) {
        return rules.isEmpty()
                ? "no prefix has a shorter history"
                : rules.stream()
                        .map(rule -> rule.prefix() + " is kept for " + told(rule.age()))
                        .collect(Collectors.joining(", that of ", "the past of ", ""));
    }

    /// Says why a text is no policy, as the end of a sentence.
    public static String fault(String text) {
        return Durations.readings(text)
                .map(both -> "which is ambiguous; write " + both.asMinutes() + " for minutes or " + both.asMonths()
                        + " for months")
                .orElseGet(() -> "not all, newest-N (from newest-1) or an age such as 90m, 12h, 30d, 4w or 1y"
                        + Nearest.hint(text.toLowerCase(Locale.ROOT), List.of("all", "newest-1", "newest-3")));
    }

    /// Describes what a policy keeps, as a part of a sentence.
    public static String told(Retention retention) {
        return switch (retention) {
            case Retention.All _ -> "every version is kept";
            case Retention.Versions(int count) when count == 1 -> "only the newest version of a key is kept";
            case Retention.Versions(int count) -> "the newest " + count + " versions of a key are kept";
            case Retention.Age(Duration age) -> "what could be seen in the last " + told(age) + " is kept";
        };
    }

    /// Describes an age of whole seconds, as a part of a sentence.
    public static String told(Duration age) {
        if (age.toSeconds() % 86_400 == 0) {
            return age.toDays() + " d";
        }
        if (age.toSeconds() % 3600 == 0) {
            return age.toHours() + " h";
        }
        return age.toSeconds() % 60 == 0 ? age.toMinutes() + " min" : age.toSeconds() + " s";
    }
}
