package dev.longboat.backup.internal;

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

    /// Returns the newest backup of each history that nothing has replaced. A manual backup counts
    /// as part of the line that it continues, and otherwise only if no line could have its changes.
    public List<IndexHeader> current() {
        long replaced = replacedUpTo();
        List<IndexHeader> ends = ends();
        Optional<IndexHeader> manual = newestOf(IndexHeader.MANUAL)
                .filter(it -> it.number() > replaced)
                .filter(it -> it.equals(headers.getLast()) || ends.stream().allMatch(end -> first(end) > it.number()));
        return Stream.concat(
                        ends.stream().filter(end -> end.number() > replaced).map(this::tip), manual.stream())
                .distinct()
                .toList();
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
