package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import java.util.List;

/// Versions of a key that have the same ordinal, because sites wrote them without knowing of each
/// other. If the history no longer has the rivals of a site's last write, that write is a rival of
/// the key's newest change, whatever its ordinal. Immutable.
///
/// @param rivals at least two; the winner comes first
/// @param isReplaced whether the key has been written or deleted since, so that it does not hold
///     the winner
public record Conflict(Key key, List<Rival> rivals, boolean isReplaced) {
    public Conflict {
        rivals = List.copyOf(rivals);
    }

    /// One of the versions. Immutable; the value may still lie on disk.
    public record Rival(Rank rank, String author, Value value) {
        /// The author of a rival that stands for the delete or purge which has won.
        public static final String DELETED = "deleted";

        /// Whether this is no version but the end of the key. Its value is then empty.
        public boolean isDelete() {
            return author.equals(DELETED);
        }
    }

    /// The ordinal of the winner.
    public long ordinal() {
        return rivals.getFirst().rank().ordinal();
    }
}
