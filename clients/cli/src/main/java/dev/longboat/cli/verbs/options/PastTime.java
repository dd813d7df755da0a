package dev.longboat.cli.verbs.options;

import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.text.PastTimes;
import java.time.Instant;
import java.time.ZonedDateTime;

/// Reads an option with [PastTimes]. Immutable; holds nothing.
public final class PastTime {
    private PastTime() {}

    /// Returns the instant that a text means now, in the user's time zone.
    public static Instant parse(Call call, String place, String text) {
        return parse(place, text, ZonedDateTime.now(call.here().zone()));
    }

    /// Returns the instant that a text means.
    ///
    /// @param place the option with the text
    /// @param now   in the user's time zone
    public static Instant parse(String place, String text, ZonedDateTime now) {
        var _ = TimeoutConverter.withUnit(place, text); // Explains why 6M is refused.
        return PastTimes.parse(text, now)
                .orElseThrow(() -> new UsageException(
                        "%s: '%s' is not a time such as 5m, yesterday or 2026-01-31T12:00:00Z", place, text));
    }
}
