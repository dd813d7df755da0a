package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.shared.Held;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A *reprise*: it writes a put or a delete once more, with a higher ordinal, because ordinals
/// never go back along the rows of a key. A reprise has the stamp, site and epoch of its original,
/// and its author names that one's ordinal. So sites that write the same reprise write one update,
/// and all can tell when something better is known. Immutable.
///
/// @param original the rank that it stands for
/// @param value empty for a delete
public record RewrittenVersion(Rank original, Optional<Value> value) {
    /// The epoch in the floor of a purge. Any other floor is the rank of what a trim has kept, and
    /// a site that lacks that version must not conclude that the key has ended.
    public static final long PURGE_EPOCH = Rank.NUMBER_MAX;

    private static final Pattern AUTHOR = Pattern.compile("version (\\d{1,16}) again \\(\\S+\\)");

    /// Returns the rank that an update stands for; empty if it is no reprise.
    public static Optional<Rank> originalOf(Update update) {
        Matcher author = AUTHOR.matcher(update.author());
        Rank rank = update.rank();
        return author.matches()
                ? Optional.of(withOrdinal(rank, Math.clamp(Long.parseLong(author.group(1)), 1, rank.ordinal())))
                : Optional.empty();
    }

    /// Returns the name of a site's own author, in quotes if it begins like that of a reprise.
    static String setApart(String name) {
        return name.startsWith("version ") ? '"' + name + '"' : name;
    }

    static boolean isAuthor(String name) {
        return AUTHOR.matcher(name).matches();
    }

    public static boolean is(Held held) {
        return originalOf(held.update()).isPresent();
    }

    private static RewrittenVersion of(Held held) {
        return new RewrittenVersion(originalOf(held.update()).orElse(held.rank()), held.value());
    }

    /// Returns the reprise that a key needs so that its newest row is the winner.
    public static Optional<RewrittenVersion> neededBy(Key key, SiteKeyHistory history) throws IOException {
        Optional<Held> beside = history.winnerBeside(key, Long.MAX_VALUE);
        Optional<Held> best = beside.isPresent() ? beside : history.topRow(key, View.NEWEST);
        Optional<Rank> original = best.flatMap(held -> originalOf(held.update()));
        Optional<RewrittenVersion> better =
                original.isPresent() ? betterThan(original.get(), key, history) : Optional.empty();
        return better.or(() -> beside.map(RewrittenVersion::of));
    }

    /// Returns what takes the place of an original that has been beaten, erased or purged. One that
    /// this site has only forgotten still counts.
    private static Optional<RewrittenVersion> betterThan(Rank original, Key key, SiteKeyHistory history)
            throws IOException {
        boolean isErased = isErased(original, key, history);
        Optional<RewrittenVersion> best = candidates(key, history).stream()
                .max(Comparator.comparing(RewrittenVersion::original))
                .filter(it -> isErased || it.original().beats(original));
        if (best.isPresent()) {
            return best;
        }
        Optional<Rank> floor = history.floor(key).filter(it -> it.beats(original));
        if (floor.isPresent() && (floor.get().epoch() == PURGE_EPOCH || isErased(floor.get(), key, history))) {
            return Optional.of(new RewrittenVersion(floor.get(), Optional.empty()));
        }
        Rank lowest = new Rank(1, 0, original.site(), 0);
        return isErased ? Optional.of(new RewrittenVersion(lowest, Optional.empty())) : Optional.empty();
    }

    /// Returns what may be the winner of a key: the best originals among its rows and beside them,
    /// and the reprises above these, whose originals this site may not have.
    private static List<RewrittenVersion> candidates(Key key, SiteKeyHistory history) throws IOException {
        List<RewrittenVersion> found = new ArrayList<>();
        SiteKeyHistory.Search gathering = held -> {
            if (standsFor(held, history).isPresent()) {
                found.add(of(held));
            }
            return !is(held);
        };
        history.findRow(key, View.NEWEST, gathering);
        history.findBeside(key, Long.MAX_VALUE, gathering);
        return found;
    }

    /// Returns the rank with which a put or a delete competes: its own, or that of its original.
    /// Empty if that original has been removed.
    public static Optional<Rank> standsFor(Held held, SiteKeyHistory history) throws IOException {
        Optional<Rank> original = originalOf(held.update());
        if (original.isEmpty()) {
            return Optional.of(held.rank());
        }
        Key key = held.update().key();
        boolean isTrimmed =
                history.floor(key).filter(floor -> floor.beats(original.get())).isPresent();
        return isTrimmed || isErased(original.get(), key, history) ? Optional.empty() : original;
    }

    private static boolean isErased(Rank rank, Key key, SiteKeyHistory history) throws IOException {
        return history.beside(new SiteKeys(key).beside(Update.Kind.ERASE, rank)).isPresent();
    }

    /// Returns the update that writes this reprise.
    public Update update(Key key, long ordinal) {
        Update.Kind kind = value.isPresent() ? Update.Kind.PUT : Update.Kind.DELETE;
        return new Update(key, kind, withOrdinal(original, ordinal), authorFor(original));
    }

    static String authorFor(Rank original) {
        return "version " + original.ordinal() + " again (" + original.site() + ")";
    }

    public static Rank withOrdinal(Rank rank, long ordinal) {
        return new Rank(ordinal, rank.stampMs(), rank.site(), rank.epoch());
    }
}
