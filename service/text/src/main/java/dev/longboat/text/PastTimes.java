package dev.longboat.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a time of the past as people type it. Immutable; holds nothing.
///
///     90s  5m  1.5h  3d  4w              so long ago
///     yesterday                          a day ago
///     14:03  yesterday 14:03             a time of the day, in the user's time zone
///     2026-01-31  2026-01-31 12:00:00.250
///     2026-01-31T12:00:00Z               an instant, as programs write it
///     1769860800250                      a stamp, in milliseconds since 1970
public final class PastTimes {
    private static final Pattern NO_TIME_AGO = Pattern.compile("0+[smhd]");
    private static final Pattern STAMP = Pattern.compile("\\d{13}");
    private static final String YESTERDAY = "yesterday";
    private static final Pattern LOCAL = Pattern.compile(
            "(" + YESTERDAY + "|\\d{4}-\\d{2}-\\d{2})?(?:(?:^|[ T])(\\d{1,2}:\\d{2}(?::\\d{2}(?:\\.\\d{1,9})?)?))?",
            Pattern.CASE_INSENSITIVE);

    private PastTimes() {}

    /// Returns the instant that a text means. Returns nothing if the text has another form, or
    /// names a time of the day that the change to or from summer time skips or repeats.
    ///
    /// @param now in the user's time zone
    public static Optional<Instant> parse(String text, ZonedDateTime now) {
        if (STAMP.matcher(text).matches()) {
            return Optional.of(Instant.ofEpochMilli(Long.parseLong(text)));
        }
        Optional<Duration> ago = Durations.parse(text);
        Matcher local = LOCAL.matcher(text);
        try {
            if (ago.isPresent() || NO_TIME_AGO.matcher(text).matches()) {
                return Optional.of(now.toInstant().minus(ago.orElse(Duration.ZERO)));
            }
            Optional<Instant> time = local.matches() && !text.isEmpty()
                    ? local(local.group(1), local.group(2), now)
                    : Optional.of(Instant.parse(text));
            // The server is asked in milliseconds, which cannot express years that are far away.
            return time.map(Instant::toEpochMilli).map(Instant::ofEpochMilli);
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /// @param day  null for today
    /// @param time null for the time of now, or for the beginning of a day that has a date
    private static Optional<Instant> local(@Nullable String day, @Nullable String time, ZonedDateTime now) {
        ZonedDateTime moment = now;
        if (day != null) {
            moment = day.equalsIgnoreCase(YESTERDAY)
                    ? now.minusDays(1)
                    : LocalDate.parse(day).atStartOfDay(now.getZone());
        }
        if (time == null) {
            return Optional.of(moment.toInstant());
        }
        LocalDateTime named = moment.toLocalDate().atTime(LocalTime.parse(time.indexOf(':') == 1 ? "0" + time : time));
        return now.getZone().getRules().getValidOffsets(named).size() == 1
                ? Optional.of(named.atZone(now.getZone()).toInstant())
                : Optional.empty();
    }
}
