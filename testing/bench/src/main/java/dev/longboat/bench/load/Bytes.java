package dev.longboat.bench.load;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and writes numbers of bytes as people write them. Immutable.
public final class Bytes {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final int STEP = 1024;
    private static final Pattern FORM = Pattern.compile("(\\p{Nd}{1,12})\\p{javaWhitespace}*(?:([kmg])(?:i?b)?|b?)");

    private Bytes() {}

    /// Returns a text such as `512 B`, `4 KiB` or `1.5 GiB`.
    public static String text(long bytes) {
        double amount = bytes;
        int unit = 0;
        while (amount >= STEP && unit < UNITS.length - 1) {
            amount /= STEP;
            unit++;
        }
        boolean whole = amount == Math.rint(amount) || amount >= 100;
        return String.format(Locale.ROOT, whole ? "%.0f %s" : "%.1f %s", amount, UNITS[unit]);
    }

    /// Reads a text such as `512`, `4k`, `4KiB`, `1m` or `2GiB`.
    ///
    /// @throws IllegalArgumentException when the text has another form, or the number is too large
    public static long parse(String text) {
        Matcher form = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        long count = form.matches() ? Long.parseLong(form.group(1)) : -1;
        int power = count < 0 || form.group(2) == null ? 0 : 1 + "kmg".indexOf(form.group(2));
        if (count < 0 || count > Long.MAX_VALUE >> (10 * power)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a number of bytes such as 512, 4k or 1MiB (units of 1,024)");
        }
        return count << (10 * power);
    }
}
