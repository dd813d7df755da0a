package dev.longboat.backup.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Says which backups of a line stay. Those that only their age keeps are thinned out: after two
/// minutes the last of each minute stays, after an hour that of each hour, and after two days that
/// of each day. Immutable.
///
/// @param count so many of the newest stay, at least 1. So do as many with different changes,
///     because a stop takes several with the same
/// @param age the state of this long ago stays restorable; zero if only the count applies
public record KeepPolicy(int count, Duration age) {
    public static final KeepPolicy DEFAULT = new KeepPolicy(24, Duration.ofDays(1));

    /// Returns the backups that can go. The newest one without damage never does, nor one that is
    /// ahead of the newest.
    ///
    /// @param line the oldest first
    public List<IndexHeader> expired(List<IndexHeader> line, long nowMillis) {
        List<IndexHeader> expired = new ArrayList<>();
        boolean hasSoundOne = false;
        int counted = 0;
        for (int at = line.size() - 1; at >= 0; at--) {
            IndexHeader backup = line.get(at);
            boolean counts = at == line.size() - 1 || !hasSameChanges(backup, line.get(at + 1));
            counted += counts ? 1 : 0;
            if (line.size() - at <= count
                    || (counts && counted <= count)
                    || (backup.isSound() && !hasSoundOne)
                    || backup.revision() > line.getLast().revision()
                    || staysByAge(backup, line.get(at + 1), nowMillis)) {
                hasSoundOne |= backup.isSound();
            } else {
                expired.add(backup);
            }
        }
        return expired;
    }

    private static boolean hasSameChanges(IndexHeader backup, IndexHeader next) {
        Optional<Long> entry = backup.provenance().map(IndexHeader.Provenance::entry);
        return backup.revision() == next.revision()
                && entry.isPresent()
                && entry.equals(next.provenance().map(IndexHeader.Provenance::entry));
    }

    /// A backup stands for the store until the next one, so its age counts from there.
    private boolean staysByAge(IndexHeader backup, IndexHeader next, long nowMillis) {
        Duration since = Duration.ofMillis(nowMillis - next.takenMillis());
        if (age.isZero() || since.compareTo(age) >= 0) {
            return false;
        }
        ChronoUnit unit =
                since.toDays() >= 2 ? ChronoUnit.DAYS : since.toHours() >= 1 ? ChronoUnit.HOURS : ChronoUnit.MINUTES;
        return since.toMinutes() < 2
                || !backup.taken().truncatedTo(unit).equals(next.taken().truncatedTo(unit));
    }
}
