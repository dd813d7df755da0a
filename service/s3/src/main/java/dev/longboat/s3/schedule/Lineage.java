package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.BackupMark;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Lines;
import dev.longboat.engine.internal.core.StoreImages;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides to which line of a place a store adds its backups, and what that line replaces. The
/// store must have passed a barrier since the place was listed. Confined to one thread.
///
/// A store that lacks changes of its line's last backup was rolled back, or a clone of its disk has
/// written there. Nothing tells which, so it begins a *fork*: a line that replaces no other.
final class Lineage {
    static final String FORK = "-fork";

    private final BackupOrigin origin;
    private final StoreImages images;

    /// The backups that the store lacks. That verdict outlasts the trimming of its evidence.
    private final Set<IndexHeader> lacked = new HashSet<>();

    private Optional<IndexHeader> lastContained = Optional.empty();
    private Optional<String> chosen = Optional.empty();

    Lineage(BackupOrigin origin, StoreImages images) {
        this.origin = origin;
        this.images = images;
    }

    /// Returns the name of the store's line.
    String series() throws IOException {
        return chosen.isPresent() ? chosen.get() : origin.series();
    }

    /// Returns the newest backups of the lines that this store or a clone of it has written.
    List<IndexHeader> ownEnds(Lines lines) throws IOException {
        String trunk = origin.series();
        return lines.ends().stream()
                .filter(end -> end.series().equals(trunk) || end.series().startsWith(trunk + FORK))
                .toList();
    }

    /// Keeps to the line of this run, or else takes the youngest one that the store continues. A
    /// node keeps only to one that it sends, so that it follows a sender that has begun a fork.
    void choose(Lines lines) throws IOException {
        List<IndexHeader> ends = ownEnds(lines).stream()
                .sorted(Comparator.comparing((IndexHeader end) -> chosen.equals(Optional.of(end.series()))
                                && end.writer().equals(origin.name()))
                        .thenComparingLong(lines::first))
                .toList();
        for (IndexHeader end : ends.reversed()) {
            if (has(end) && has(lines.tip(end))) {
                chosen = Optional.of(end.series());
                return;
            }
        }
        chosen = Optional.of(origin.series()
                + (ends.isEmpty() ? "" : FORK + lines.headers().getLast().number()));
    }

    /// Returns the newest backup of the directory of which this one is a plain copy.
    private Optional<IndexHeader> original(Lines lines) throws IOException {
        String stem = origin.series().replaceFirst("^(server-[0-9a-f]+)-.*", "$1");
        return lines.ends().reversed().stream()
                .filter(end -> end.series().startsWith(stem))
                .findFirst()
                .map(lines::tip);
    }

    private boolean has(IndexHeader backup) throws IOException {
        if (lastContained.equals(Optional.of(backup))) {
            return true;
        }
        BackupMark mark = backup.mark();
        if (lacked.contains(backup)
                || !images.descendsFrom(mark.identity(), mark.run(), mark.revision(), mark.commitMillis())) {
            lacked.removeIf(other -> other.series().equals(backup.series()));
            lacked.add(backup);
            return false;
        }
        lastContained = Optional.of(backup);
        return true;
    }

    /// Whether the store has reached the newest of its backups, so that [#choose] needs no barrier.
    boolean hasReached(Lines lines) throws IOException {
        List<IndexHeader> ends = ownEnds(lines);
        return ends.isEmpty()
                || origin.store().revision() >= lines.tip(ends.getLast()).revision();
    }

    /// Notes a backup that was taken from this store.
    void published(IndexHeader backup) {
        lastContained = Optional.of(backup);
    }

    /// Returns the number up to which the line replaces others with its next backup. A line that
    /// was replaced comes back beside its successor.
    ///
    /// @param last the newest backup of the line
    long follows(Lines lines, IndexHeader last) {
        return lines.isReplaced(last) ? lines.replacedUpTo() : lines.follows(last);
    }

    /// Returns the number up to which a new line replaces others. It replaces none that has gone on
    /// after this store was made, or after it became the owner.
    ///
    /// @param since what [OwnerLease#since] says
    long follows(Lines lines, long first, long since) throws IOException {
        for (IndexHeader end : lines.current()) {
            boolean isOwnManual = end.isManual() && has(end);
            if (series().contains(FORK) || !(isOwnManual || (end.number() <= since && succeeds(lines, end)))) {
                return lines.replacedUpTo();
            }
        }
        return first - 1;
    }

    private boolean succeeds(Lines lines, IndexHeader end) throws IOException {
        Optional<IndexHeader> original = original(lines);
        return original.isPresent()
                ? original.get().equals(end) && has(end)
                : images.replaces(end.revision(), end.takenMillis());
    }
}
