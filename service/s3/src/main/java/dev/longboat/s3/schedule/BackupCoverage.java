package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.IndexHeader;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// How far the backups of a line reach, as far as this server has last seen. Immutable.
///
/// @param isKnown false until the place has been listed
/// @param newest the last backup of the line
/// @param sound the last one without damage
/// @param isSender false if another node sends the backups
public record BackupCoverage(
        boolean isKnown, Optional<IndexHeader> newest, Optional<IndexHeader> sound, boolean isSender) {
    static final BackupCoverage UNKNOWN = new BackupCoverage(false, Optional.empty(), Optional.empty(), true);

    /// @param line the oldest first
    static BackupCoverage of(List<IndexHeader> line, Predicate<IndexHeader> isOwn) {
        Optional<IndexHeader> newest = line.reversed().stream().findFirst();
        Optional<IndexHeader> sound =
                line.reversed().stream().filter(IndexHeader::isSound).findFirst();
        return new BackupCoverage(true, newest, sound, newest.stream().allMatch(isOwn));
    }

    /// Returns the coverage if no backup up to this number can be trusted.
    BackupCoverage spoiltUpTo(long number) {
        return new BackupCoverage(isKnown, newest, sound.filter(it -> it.number() > number), isSender);
    }

    /// Says which revisions up to this one the backups lack; empty if a sound one has all.
    public Optional<String> gap(long revision) {
        if (newest.isEmpty()) {
            return Optional.of(
                    "no backup " + (isKnown ? "of this line has " : "is known to have ") + after(0, revision));
        }
        if (newest.get().revision() < revision) {
            return Optional.of("no backup has " + after(newest.get().revision(), revision));
        }
        long covered = sound.map(IndexHeader::revision).orElse(0L);
        return covered < revision
                ? Optional.of("no backup without damage has " + after(covered, revision))
                : Optional.empty();
    }

    private static String after(long covered, long revision) {
        return covered + 1 >= revision ? "revision " + revision : "revisions " + (covered + 1) + " to " + revision;
    }
}
