package dev.longboat.engine.internal.lsm;

import dev.longboat.api.internal.Update;
import dev.longboat.rows.UpdateTags;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where the updates of a transaction come from. It is kept in the name of their author, so it
/// takes no room in their rows, and readers are told only the last part:
///
/// ```
/// NUL site · space · epoch · space · lender · space · author
/// ```
///
/// Immutable.
///
/// @param site that of their rank
/// @param epoch that of their rank
/// @param lender the site that has sent them here
public record Provenance(String site, long epoch, String lender, String author) {
    /// With this many characters, the whole is short enough for the name of an author.
    private static final int AUTHOR_CHARS_MAX = 128;

    private static final Pattern NAME = Pattern.compile("\0(\\S+) (\\d{1,16}) (\\S+) (.*)", Pattern.DOTALL);
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    public static Provenance of(Update update, String lender) {
        return new Provenance(update.rank().site(), update.rank().epoch(), lender, UpdateTags.author(update));
    }

    /// Returns what the name of an author says; empty for an author of this site.
    public static Optional<Provenance> parse(String name) {
        if (!name.startsWith("\0")) {
            return Optional.empty();
        }
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(
                        new Provenance(parts.group(1), Long.parseLong(parts.group(2)), parts.group(3), parts.group(4)))
                : Optional.empty();
    }

    /// Returns as much of the name of an author as readers are told.
    public static String shown(String name) {
        return parse(name).map(Provenance::author).orElse(name);
    }

    /// Returns the name under which the updates are committed.
    public String name() {
        String start = author.substring(0, Math.min(author.length(), AUTHOR_CHARS_MAX));
        return "\0" + site + " " + epoch + " " + lender + " "
                + UNPRINTABLE.matcher(start).replaceAll("?");
    }
}
