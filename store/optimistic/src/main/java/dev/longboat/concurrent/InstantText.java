package dev.longboat.concurrent;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The stored form of [Codec#INSTANT]. Immutable.
final class InstantText {
    private static final DateTimeFormatter ISO =
            new DateTimeFormatterBuilder().appendInstant(9).toFormatter(Locale.ROOT);
    private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999999Z");
    private static final Pattern DISTANT = Pattern.compile("[-~](.+)\\.(\\d{9})");
    private static final String REFUSAL = "Codec.INSTANT has not written it";

    private InstantText() {}

    static String print(Instant time) {
        if (!time.isBefore(FIRST) && !time.isAfter(LAST)) {
            return ISO.format(time);
        }
        String second = new String(Encodings.encodeLong(time.getEpochSecond()), US_ASCII);
        return String.format(Locale.ROOT, "%s%s.%09d", time.isBefore(FIRST) ? "-" : "~", second, time.getNano());
    }

    static Instant parse(String text) {
        Matcher distant = DISTANT.matcher(text);
        try {
            Instant time = distant.matches()
                    ? Instant.ofEpochSecond(
                            Encodings.decodeLong(distant.group(1).getBytes(US_ASCII)), Long.parseLong(distant.group(2)))
                    : Instant.parse(text);
            if (!print(time).equals(text)) {
                throw new IllegalArgumentException(REFUSAL);
            }
            return time;
        } catch (DateTimeException e) { // Its message has the value, which may be a secret.
            throw new IllegalArgumentException(REFUSAL);
        }
    }
}
