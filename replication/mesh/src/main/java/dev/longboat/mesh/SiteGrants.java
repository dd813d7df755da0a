package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Update;
import dev.longboat.rows.RangeSet;
import dev.longboat.rows.UpdateTags;
import java.util.List;
import java.util.stream.Stream;

/// What a hub allows a site that it confines. Each right includes those before it. Immutable.
///
/// @param read the keys that the site is sent
/// @param write those whose puts and deletes are accepted from it
/// @param admin those whose erases, trims and purges are accepted too
public record SiteGrants(RangeSet read, RangeSet write, RangeSet admin) {
    /// Every message to the site has its grants.
    private static final int BYTES_MAX = 4096;

    public SiteGrants {
        write = write.union(admin);
        read = read.union(write);
    }

    /// Returns the grants that an operator has named.
    ///
    /// @throws IllegalArgumentException when they allow nothing, or are too long
    public static SiteGrants of(List<KeyRange> read, List<KeyRange> write, List<KeyRange> admin) {
        List<KeyRange> all = Stream.of(read, write, admin).flatMap(List::stream).toList();
        if (all.isEmpty() || all.stream().anyMatch(KeyRange::isEmpty)) {
            throw new IllegalArgumentException("a confined site needs a grant, and each grant needs some keys");
        }
        if (all.stream()
                        .mapToLong(it -> it.storedFrom().length + it.storedTo().length)
                        .sum()
                > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the bounds of a site's grants have at most " + BYTES_MAX + " bytes; use fewer and wider prefixes");
        }
        return new SiteGrants(new RangeSet(read), new RangeSet(write), new RangeSet(admin));
    }

    /// Whether the author of an update is at a site.
    static boolean isMadeAt(String site, Update update) {
        String author = UpdateTags.author(update);
        return author.endsWith("(" + site + ")")
                || (author.length() == Update.AUTHOR_CHARS_MAX
                        && update.rank().site().equals(site));
    }

    /// Whether a site may send an update. A removal has the rank of what it removes, and so has the
    /// delete that takes the place of an erased version.
    boolean allow(String site, Update update) {
        boolean isOwnWrite = update.rank().site().equals(site) && write.contains(update.key());
        return isMadeAt(site, update)
                && switch (update.kind()) {
                    case PUT -> isOwnWrite;
                    case DELETE -> isOwnWrite || admin.contains(update.key());
                    case ERASE, TRIM -> admin.contains(update.key());
                };
    }
}
