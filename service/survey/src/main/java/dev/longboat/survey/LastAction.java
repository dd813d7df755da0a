package dev.longboat.survey;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import java.time.Duration;
import java.util.Optional;

/// Finds what somebody has done last to some keys, so that a page can show the moment before all of
/// it. Immutable; holds no state.
///
/// That is usually one change. But a script, a client of etcd or an older client deletes a folder
/// in batches that are changes of their own. Deletes count as such batches if they have one author
/// and one message, follow each other closely, and have the sizes of batches: the last has the
/// rest, so none is smaller, and none is larger than the one before the last.
public final class LastAction {
    private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

    /// Each page takes a scan of the keys. Most questions need only the first two changes.
    private static final int PAGES_MAX = 20;

    private LastAction() {}

    /// Returns the newest change up to a revision, or the sum of its batches with the number of the
    /// first. May block on disk.
    public static Optional<LogEntry> of(GuardedStore store, KeyRange keys, long revision) {
        LogPage page = store.log(new LogQuery(keys, 0, revision, 2));
        if (page.entries().isEmpty()) {
            return Optional.empty();
        }
        LogEntry last = page.entries().getFirst();
        LogEntry sum = last;
        long batchKeys = 0;
        for (int pages = 1; ; pages++) {
            for (LogEntry earlier :
                    page.entries().subList(pages == 1 ? 1 : 0, page.entries().size())) {
                batchKeys = batchKeys == 0 ? earlier.deleted() : batchKeys;
                boolean fits = earlier.deleted() >= last.deleted() && earlier.deleted() <= batchKeys;
                if (!fits || !isPlainDelete(last) || !isPlainDelete(earlier) || !isAlike(earlier, sum)) {
                    return Optional.of(sum);
                }
                sum = joined(earlier, sum);
            }
            if (page.next().isEmpty() || pages == PAGES_MAX) {
                return Optional.of(sum);
            }
            page = store.log(page.next().get().limit(LogQuery.LIMIT_MAX));
        }
    }

    /// A change of several revisions, an undo and a revert are whole by themselves.
    private static boolean isPlainDelete(LogEntry entry) {
        return entry.added() + entry.changed() == 0
                && entry.change() == entry.revision()
                && entry.undoes().isEmpty()
                && entry.revertsTo() == 0;
    }

    private static boolean isAlike(LogEntry earlier, LogEntry later) {
        return earlier.author().equals(later.author())
                && earlier.onBehalfOf().equals(later.onBehalfOf())
                && earlier.message().equals(later.message())
                && !earlier.time().plus(PAUSE_MAX).isBefore(later.time());
    }

    private static LogEntry joined(LogEntry earlier, LogEntry later) {
        return new LogEntry(
                earlier.change(),
                later.revision(),
                earlier.time(),
                later.author(),
                later.onBehalfOf(),
                later.message(),
                Optional.empty(),
                0,
                0,
                0,
                earlier.deleted() + later.deleted());
    }
}
