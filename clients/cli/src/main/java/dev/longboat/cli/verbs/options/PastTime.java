package dev.longboat.cli.verbs.options;

import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Understands a time of the past as people type it:
///
///     90s  5m  2h  3d  4w                so long ago
///     yesterday                          a day ago
///     14:03  yesterday 14:03             a time of the day, in the user's time zone
///     2026-01-31  2026-01-31 12:00:00.250
///     2026-01-31T12:00:00Z               an instant, as programs write it
///     1769860800250                      a stamp, in milliseconds since 1970
///
/// Immutable; holds nothing.
public final class PastTime {
    private static final Pattern NO_TIME_AGO = Pattern.compile("0+[smhd]");
    private static final Pattern STAMP = Pattern.compile("\\d{13}");
    private static final String YESTERDAY = "yesterday";
    private static final Pattern LOCAL = Pattern.compile(
            "(" + YESTERDAY + "|\\d{4}-\\d{2}-\\d{2})?(?:(?:^|[ T])(\\d{1,2}:\\d{2}(?::\\d{2}(?:\\.\\d{1,9})?)?))?",
            Pattern.CASE_INSENSITIVE);

    private PastTime() {}

    /// Returns the instant that a text means.
    ///
    /// @param place the option with the text
    /// @param now   in the user's time zone
    public static Instant parse(String place, String text, ZonedDateTime now) {
        if (STAMP.matcher(text).matches()) {
            return Instant.ofEpochMilli(Long.parseLong(text));
        }
        Optional<Duration> ago = TimeoutConverter.withUnit(place, text);
        Matcher local = LOCAL.matcher(text);
        try {
            if (ago.isPresent() || NO_TIME_AGO.matcher(text).matches()) {
                return now.toInstant().minus(ago.orElse(Duration.ZERO));
            }
            Instant time = local.matches() && !text.isEmpty()
                    ? local(local.group(1), local.group(2), now)
                    : Instant.parse(text);
            // The server is asked in milliseconds, which cannot express years that are far away.
            return Instant.ofEpochMilli(time.toEpochMilli());
        } catch (DateTimeException | ArithmeticException _) {
            throw new UsageException(
                    "%s: '%s' is not a time such as 5m, yesterday or 2026-01-31T12:00:00Z", place, text);
        }
    }

    /// @param day  null for today
    /// @param time null for the time of now, or for the beginning of a day that has a date
    private static Instant local(@Nullable String day, @Nullable String time, ZonedDateTime now) {
        ZonedDateTime moment = now;
        if (day != null) {
            moment = day.equalsIgnoreCase(YESTERDAY)
                    ? now.minusDays(1)
                    : LocalDate.parse(day).atStartOfDay(now.getZone());
        }
        if (time != null) {
            moment = moment.with(LocalTime.parse(time.indexOf(':') == 1 ? "0" + time : time));
        }
        return moment.toInstant();
    }
}
