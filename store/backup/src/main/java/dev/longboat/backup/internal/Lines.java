package dev.longboat.backup.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The histories in a place. A *line* is the backups of one server or cluster, of which each has
/// all changes of those before. A restored store begins a line that *replaces* those which had
/// ended by then. If several are not replaced, they overlap, and a person must choose. Immutable.
///
/// @param headers all backups, the oldest first
public record Lines(List<IndexHeader> headers) {
    /// A restore moves the revision on by this much at least.
    private static final long RESTORE_DISTANCE_MIN = 1_000_000;

    /// How long the original of a cloned disk has to show itself.
    private static final Duration HANDOVER_HOLD = Duration.ofDays(1);

    /// Returns the backups of a line, the oldest first.
    public List<IndexHeader> of(String series) {
        return headers.stream().filter(header -> header.series().equals(series)).toList();
    }

    public Optional<IndexHeader> newestOf(String series) {
        return of(series).reversed().stream().findFirst();
    }

    /// Returns the newest backup of each line of scheduled backups, the oldest first.
    public List<IndexHeader> ends() {
        Map<String, IndexHeader> ends = new HashMap<>();
        headers.forEach(header -> ends.put(header.series(), header));
        ends.remove(IndexHeader.MANUAL);
        return ends.values().stream()
                .sorted(Comparator.comparingLong(IndexHeader::number))
                .toList();
    }

    /// Returns the number with which the line of a backup began.
    public long first(IndexHeader backup) {
        return backup.provenance()
                .map(IndexHeader.Provenance::first)
                .orElseGet(() -> of(backup.series()).getFirst().number());
    }

    /// Returns the number up to which the line of a backup has replaced others.
    public long follows(IndexHeader backup) {
        return backup.provenance().map(IndexHeader.Provenance::follows).orElseGet(() -> first(backup) - 1);
    }

    /// Returns the number up to which lines have been replaced.
    public long replacedUpTo() {
        return ends().stream().mapToLong(this::follows).max().orElse(0);
    }

    /// Whether restores no longer use the line with this newest backup.
    public boolean isReplaced(IndexHeader end) {
        return hasEndedBy(end, replacedUpTo());
    }

    /// Whether a line had all its changes by the backup of a number. A line that follows that
    /// number itself has gone on in spite of its successor.
    ///
    /// @param end the newest backup of the line
    private boolean hasEndedBy(IndexHeader end, long number) {
        return follows(end) < number
                && of(end.series()).stream().anyMatch(it -> it.number() <= number && it.revision() == end.revision());
    }

    /// Returns the newest backup of each history that nothing has replaced. A manual backup counts
    /// as part of the line that it continues, and otherwise only if no line could have its changes.
    public List<IndexHeader> current() {
        long replaced = replacedUpTo();
        List<IndexHeader> ends = ends();
        Optional<IndexHeader> manual = newestOf(IndexHeader.MANUAL)
                .filter(it -> it.number() > replaced)
                .filter(it -> it.equals(headers.getLast()) || ends.stream().allMatch(end -> first(end) > it.number()));
        return Stream.concat(
                        ends.stream().filter(end -> !hasEndedBy(end, replaced)).map(this::tip), manual.stream())
                .distinct()
                .toList();
    }

    /// Returns the backups that the next manual one would prune or hide from a restore.
    public List<IndexHeader> supersededByManual() {
        if (headers.isEmpty()) {
            return List.of();
        }
        IndexHeader newest = headers.getLast();
        Optional<IndexHeader> manual = newestOf(IndexHeader.MANUAL)
                .filter(it -> it.number() > replacedUpTo() || it.identity() == newest.identity());
        return Stream.concat(Stream.of(newest), manual.stream()).distinct().toList();
    }

    /// Returns the backups of a line that its writer may prune, the oldest first.
    ///
    /// At a *handover* a data directory goes on from another host. That may be a reboot, or a clone
    /// of the disk, which only its original can reveal. So the backups of the host before stay for
    /// a while, and all earlier ones for as long as histories overlap. So does the first one after
    /// the handover, which tells its time.
    public List<IndexHeader> prunable(String series, long nowMillis) {
        List<IndexHeader> line = of(series);
        List<IndexHeader> prunable = new ArrayList<>();
        boolean isContested = current().size() > 1;
        boolean isHeld = false;
        for (int at = line.size() - 1; at >= 0; at--) {
            IndexHeader backup = line.get(at);
            boolean wasHeld = isHeld;
            if (at > 0 && isHandover(line.get(at - 1), backup)) {
                isHeld = isContested || nowMillis - backup.takenMillis() < HANDOVER_HOLD.toMillis();
            }
            if (!wasHeld && !isHeld) {
                prunable.add(backup);
            }
        }
        return prunable.reversed();
    }

    /// Returns the last backup before the latest handover that leads to a backup.
    public Optional<IndexHeader> beforeHandover(IndexHeader backup) {
        List<IndexHeader> line = of(backup.series());
        for (int at = line.indexOf(backup); at > 0; at--) {
            if (isHandover(line.get(at - 1), line.get(at))) {
                return Optional.of(line.get(at - 1));
            }
        }
        return Optional.empty();
    }

    private static boolean isHandover(IndexHeader before, IndexHeader after) {
        return before.identity() == after.identity()
                && before.provenance().isPresent()
                && after.provenance().isPresent()
                && before.provenance().get().host() != after.provenance().get().host();
    }

    /// Returns the manual backup that continues the end of a line, or else that end.
    public IndexHeader tip(IndexHeader end) {
        return of(IndexHeader.MANUAL).reversed().stream()
                .filter(manual -> manual.number() > end.number() && continues(manual, end))
                .filter(manual -> ends().stream()
                        .noneMatch(other -> first(other) > end.number() && first(other) < manual.number()))
                .findFirst()
                .orElse(end);
    }

    /// The nodes of a cluster have different identities, so only the revision tells there.
    private static boolean continues(IndexHeader manual, IndexHeader end) {
        long distance = manual.revision() - end.revision();
        return distance >= 0
                && (manual.identity() == end.identity()
                        || (end.series().startsWith("cluster-") && distance < RESTORE_DISTANCE_MIN));
    }
}
