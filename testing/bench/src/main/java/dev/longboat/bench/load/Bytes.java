package dev.longboat.bench.load;

import java.util.Locale;

/// Reads and writes numbers of bytes as people write them. Immutable.
public final class Bytes {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final int STEP = 1024;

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
        String lower = text.strip().toLowerCase(Locale.ROOT);
        int digits = 0;
        while (digits < lower.length() && Character.isDigit(lower.charAt(digits))) {
            digits++;
        }
        String unit = lower.substring(digits).strip();
        int power = switch (unit) {
            case "", "b" -> 0;
            case "k", "kb", "kib" -> 1;
            case "m", "mb", "mib" -> 2;
            case "g", "gb", "gib" -> 3;
            default -> -1;
        };
        long count = digits == 0 || digits > 12 || power < 0 ? -1 : Long.parseLong(lower.substring(0, digits));
        if (count < 0 || count > Long.MAX_VALUE >> (10 * power)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a number of bytes such as 512, 4k or 1MiB (units of 1,024)");
        }
        return count << (10 * power);
    }
}
