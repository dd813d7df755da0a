package dev.longboat.backup.internal;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.DataDirectory;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// What is known of a backup without the list of its pieces. Immutable.
///
/// @param number its place among the backups of the repository, from 1
/// @param series the name of its line
/// @param bytes the size of its files
/// @param isSound false if the store had damage, which is in the backup too
/// @param identity the checksum of its `IDENTITY`, which tells data directories apart
/// @param provenance empty in format 1
/// @param fileMark the mark among its files; empty if it is scheduled, or of an earlier release
public record IndexHeader(
        long number,
        String series,
        UUID store,
        long revision,
        long takenMillis,
        long bytes,
        boolean isSound,
        int identity,
        Optional<Provenance> provenance,
        Optional<BackupMark> fileMark) {
    /// The series of `lbclient backup`.
    public static final String MANUAL = "manual";

    /// Without a mark, the last commit counts as this long after the time of the backup, which is
    /// by the store's own clock or by that of another machine.
    private static final long OWN_CLOCK_MILLIS = 2000;

    private static final long OTHER_CLOCK_MILLIS = 60_000;

    /// Where a scheduled backup comes from. Immutable.
    ///
    /// @param first the number with which its line began
    /// @param follows its line has replaced all lines that end at this number or below
    /// @param writer the name of the node that sent it
    /// @param host differs after a reboot, on another machine, and for another directory
    /// @param run as in [BackupMark]
    /// @param entry the index of its last entry
    /// @param commitMillis the time of its last commit, by the store's clock
    public record Provenance(
            long first, long follows, String writer, int host, long run, long entry, long commitMillis) {}

    /// Returns the header of a backup with this catalogue.
    public static IndexHeader of(
            long number, String series, BackupCatalogue catalogue, Optional<Provenance> provenance) {
        int identity = catalogue.files().stream()
                .filter(file -> file.name().equals(DataDirectory.IDENTITY))
                .mapToInt(HeldFile::crc32c)
                .findAny()
                .orElse(0);
        return new IndexHeader(
                number,
                series,
                catalogue.store(),
                catalogue.revision(),
                catalogue.takenMillis(),
                catalogue.bytes(),
                catalogue.damaged().isEmpty(),
                identity,
                provenance,
                catalogue.files().stream()
                        .flatMap(file -> BackupMark.in(file).stream())
                        .findAny());
    }

    /// Returns where it lies in its store's history, as far as that is known.
    public BackupMark mark() {
        long latestMillis = takenMillis + (series.startsWith("server-") ? OWN_CLOCK_MILLIS : OTHER_CLOCK_MILLIS);
        return fileMark.orElseGet(() -> new BackupMark(
                store.getLeastSignificantBits(),
                identity,
                provenance.map(Provenance::run).orElse(0L),
                revision,
                provenance.map(Provenance::commitMillis).orElse(latestMillis)));
    }

    public boolean isManual() {
        return series.equals(MANUAL);
    }

    /// Returns who sent it; empty if that is unknown.
    public String writer() {
        return provenance.map(Provenance::writer).orElse(isManual() ? "lbclient" : "");
    }

    public Instant taken() {
        return Instant.ofEpochMilli(takenMillis);
    }

    /// Describes it for a message.
    public String describe() {
        return "backup " + number + " (line " + series + ", revision " + revision + ", taken " + taken() + ")";
    }
}
