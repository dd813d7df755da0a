package dev.longboat.api.internal;

import dev.longboat.api.InvalidRequestException;
import java.util.Comparator;
import java.util.regex.Pattern;

/// The place of a put or a delete among all that any site has done to a key. The higher ordinal
/// wins, then the later stamp, then the site whose name comes later, then the higher epoch. No two
/// changes of a key have the same rank. Immutable.
///
/// @param ordinal that of the put, or of the last put before the delete
/// @param stampMs the stamp that the writing site gave it
/// @param epoch a number that the site drew when it started. It keeps the changes of a restored
///     site apart from those that it made before
public record Rank(long ordinal, long stampMs, String site, long epoch) implements Comparable<Rank> {
    /// The highest number in a rank. Every reader of JSON can take it.
    public static final long NUMBER_MAX = (1L << 53) - 1;

    private static final Pattern SITE = Pattern.compile("[a-z0-9][a-z0-9._-]{0,31}");
    private static final Comparator<Rank> ORDER = Comparator.comparingLong(Rank::ordinal)
            .thenComparingLong(Rank::stampMs)
            .thenComparing(Rank::site)
            .thenComparingLong(Rank::epoch);

    public Rank {
        if (ordinal < 1 || stampMs < 0 || epoch < 0 || (ordinal | stampMs | epoch) > NUMBER_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "a rank has an ordinal from 1, and no number below 0 or above " + NUMBER_MAX);
        }
    }

    /// Returns a name if a site may have it.
    ///
    /// @throws IllegalArgumentException when it may not
    public static String checkSite(String name) {
        if (!SITE.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a site has 1 to 32 lowercase letters, digits, dots, hyphens"
                    + " and underscores, and begins with a letter or a digit");
        }
        return name;
    }

    /// Whether this rank wins against another one.
    public boolean beats(Rank other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Rank other) {
        return ORDER.compare(this, other);
    }
}
