package dev.longboat.concurrent;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.longboat.api.internal.Utf8;
import java.util.UUID;
import java.util.regex.Pattern;

/// The bytes of the constants of [Codec]. They are stored, so they never change. A key has only one
/// form, or a map would list keys that it cannot get. Immutable.
final class Encodings {
    private static final int DIGITS = 19;

    /// Sorts before all digits. With the tilde, no other program takes the rest for the number.
    private static final String NEGATIVE = "-~";

    private static final Pattern ORDERED_LONG = Pattern.compile("(?:-~)?\\d{19}");
    private static final Pattern USUAL_UUID = Pattern.compile("[\\da-f]{8}(?:-[\\da-f]{4}){3}-[\\da-f]{12}");

    private Encodings() {}

    static String decodeText(byte[] bytes) {
        return Utf8.decode(bytes).orElseThrow(() -> new IllegalArgumentException("it is not text in UTF-8"));
    }

    static byte[] encodeLong(long number) {
        String digits = Long.toString(number & Long.MAX_VALUE);
        return ((number < 0 ? NEGATIVE : "") + "0".repeat(DIGITS - digits.length()) + digits).getBytes(US_ASCII);
    }

    static long decodeLong(byte[] bytes) {
        String text = new String(bytes, US_ASCII);
        if (!ORDERED_LONG.matcher(text).matches()) {
            throw new IllegalArgumentException("Codec.LONG has not written it; Codec.DECIMAL reads plain numbers");
        }
        long digits = parseDecimal(text.substring(text.length() - DIGITS));
        return text.startsWith(NEGATIVE) ? Long.MIN_VALUE + digits : digits;
    }

    static long parseDecimal(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) { // Its message has the value, which may be a secret.
            throw new NumberFormatException("it is not a decimal integer of 64 bits");
        }
    }

    static UUID parseUuid(String text) {
        if (!USUAL_UUID.matcher(text).matches()) {
            throw new IllegalArgumentException("it is not a UUID of 36 characters in lower case");
        }
        return UUID.fromString(text);
    }
}
