package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What sites tell each other so that no unseen write is lost. Nodes of earlier releases read an
/// [Update] too, so this is said by tags within its fields:
///
/// - A *settlement* says that the writes of a site up to a stamp have been replaced or removed by
///   somebody who saw them. It is an erase whose rank names no version.
/// - A *kept write* is the last put of a site, which has lost and is not settled.
/// - A trim *spares* the unsettled writes from some ordinal on. One without this tag is from a
///   release that makes no settlements, and removes all that is below it.
/// - A trim or an erase says up to which ordinal values were *purged*, so that they must leave the
///   files. One without this tag counts as a purge of all that it removes.
///
/// The first two are called *notes*. They never decide which version wins. Immutable; holds no
/// state.
public final class UpdateTags {
    /// Epochs from this number on make settlements. The number travels in every rank, even through
    /// sites of earlier releases.
    public static final long TRACKING_EPOCH_MIN = Rank.NUMBER_MAX + 1 - (1L << 40);

    private static final String KEPT = "\0kept ";
    private static final Pattern TAG = Pattern.compile("\0kept |(?:\0spares (\\d{1,16}) )?(?:\0purged (\\d{1,16}) )?");

    private UpdateTags() {}

    /// Whether a change has settled what it replaced. One from before its store was a site has
    /// replaced nothing of others.
    public static boolean isTracked(Rank rank) {
        return rank.epoch() == 0 || rank.epoch() >= TRACKING_EPOCH_MIN;
    }

    public static Update settlement(Key key, String site, long stampMs) {
        return new Update(key, Update.Kind.ERASE, new Rank(1, stampMs, site, Rank.NUMBER_MAX), "");
    }

    public static boolean isSettlement(Update update) {
        return update.kind() == Update.Kind.ERASE && update.rank().epoch() == Rank.NUMBER_MAX;
    }

    public static Update kept(Update put) {
        return new Update(put.key(), Update.Kind.PUT, put.rank(), KEPT + author(put));
    }

    public static boolean isKept(Update update) {
        return update.kind() == Update.Kind.PUT && update.author().startsWith(KEPT);
    }

    public static boolean isNote(Update update) {
        return isSettlement(update) || isKept(update);
    }

    public static Update sparing(Update trim, long ordinal) {
        return new Update(trim.key(), trim.kind(), trim.rank(), "\0spares " + ordinal + " " + author(trim));
    }

    /// Tags a trim or an erase, after any call of [#sparing].
    ///
    /// @param ordinal 0 if nothing was purged
    public static Update purging(Update removal, long ordinal) {
        String author = author(removal);
        String tags = removal.author().substring(0, removal.author().length() - author.length());
        return new Update(removal.key(), removal.kind(), removal.rank(), tags + "\0purged " + ordinal + " " + author);
    }

    /// Returns the ordinal up to which a trim or an erase stands for a purge; 0 if it does not.
    public static long purgedUpTo(Update removal) {
        return purgedTag(removal).orElse(removal.rank().ordinal());
    }

    /// Returns what [#purging] has said; empty if the removal has no such tag.
    public static OptionalLong purgedTag(Update removal) {
        Matcher tag = TAG.matcher(removal.author());
        return tag.lookingAt() && tag.group(2) != null
                ? OptionalLong.of(Long.parseLong(tag.group(2)))
                : OptionalLong.empty();
    }

    /// Returns the ordinal from which on a trim spares unsettled writes.
    public static long sparedFrom(Update trim) {
        Matcher tag = TAG.matcher(trim.author());
        return tag.lookingAt() && tag.group(1) != null
                ? Long.parseLong(tag.group(1))
                : Math.min(trim.rank().ordinal() + 1, Rank.NUMBER_MAX);
    }

    /// Whether a trim removes a write even if nobody has seen it.
    public static boolean removesUnseen(Update trim, Rank write) {
        return trim.rank().beats(write) && write.ordinal() < sparedFrom(trim);
    }

    /// Returns the author of an update without its tag.
    public static String author(Update update) {
        return update.author().startsWith("\0") ? TAG.matcher(update.author()).replaceFirst("") : update.author();
    }
}
