package dev.longboat.client;

import java.util.List;

/// Versions of a key that sites wrote without knowing of each other. Immutable.
///
/// @param key        the key
/// @param ordinal    that of the winner, and of each loser whose rivals are still in the history
/// @param rivals     at least two; the winner comes first
/// @param isReplaced whether the key has been written or deleted since, so that it does not hold
///                   the winner
public record Conflict(Key key, long ordinal, List<Rival> rivals, boolean isReplaced) {
    /// Copies the rivals.
    public Conflict {
        rivals = List.copyOf(rivals);
    }

    /// Returns the version that has won, which is the same at every site.
    public Rival winner() {
        return rivals.getFirst();
    }

    /// Returns the other versions.
    public List<Rival> losers() {
        return rivals.subList(1, rivals.size());
    }

    /// One of the versions. Immutable.
    ///
    /// @param site       the site that wrote it
    /// @param stampMs    the time of the write there, in milliseconds since 1970
    /// @param author     who wrote it and where, such as `ada (bergen)`
    /// @param beginning  the first 1,024 bytes of the value
    /// @param valueBytes the length of the whole value
    public record Rival(String site, long stampMs, String author, Value beginning, long valueBytes) {
        /// Whether this is no version, but the delete or purge that has won.
        public boolean isDelete() {
            return author.equals("deleted");
        }
    }
}
