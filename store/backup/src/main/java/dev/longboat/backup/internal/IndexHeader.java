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
public record IndexHeader(
        long number,
        String series,
        UUID store,
        long revision,
        long takenMillis,
        long bytes,
        boolean isSound,
        int identity,
        Optional<Provenance> provenance) {
    /// The series of `lbclient backup`, which cannot tell whose history it continues.
    public static final String MANUAL = "manual";

    /// Where a scheduled backup comes from. Immutable.
    ///
    /// @param first the number with which its line began
    /// @param follows its line has replaced all lines that end at this number or below
    /// @param writer the name of the node that sent it
    /// @param run the id of that run of a single server; 0 for none
    /// @param entry the index of its last entry
    /// @param commitMillis the time of its last commit, by the store's clock
    public record Provenance(long first, long follows, String writer, long run, long entry, long commitMillis) {}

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
                provenance);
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
