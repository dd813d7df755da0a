package dev.longboat.backup.internal;

import dev.longboat.backup.HeldFile;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Where a backup lies in the history of its store. From that a store can tell whether it descends
/// from the backup. Immutable.
///
/// A manual backup has its mark as the name of a file. Receivers of every release store that file,
/// and name it when they ask for the next backup, so neither protocol nor catalogue knows of marks.
///
/// @param store the lower half of the store's id
/// @param identity the checksum of `IDENTITY` in the directory from which it was taken
/// @param run the random id of that opening of the directory; 0 if it is not recorded there
/// @param commitMillis its last commit was no later than this
public record BackupMark(long store, int identity, long run, long revision, long commitMillis) {
    private static final Pattern NAME = Pattern.compile("MARK[0-9a-f]{72}");

    /// Returns what a directory holds, with the mark of its backup.
    public static List<HeldFile> heldBy(BackupDirectory directory) {
        return addedTo(
                directory.held(),
                directory.catalogue().stream()
                        .map(catalogue -> IndexHeader.of(1, IndexHeader.MANUAL, catalogue, Optional.empty()))
                        .toList());
    }

    /// Returns the mark that a file stands for; empty for a file of the store.
    public static Optional<BackupMark> in(HeldFile file) {
        String name = file.name();
        if (!NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        return Optional.of(new BackupMark(
                HexFormat.fromHexDigitsToLong(name, 4, 20),
                HexFormat.fromHexDigits(name, 20, 28),
                HexFormat.fromHexDigitsToLong(name, 28, 44),
                HexFormat.fromHexDigitsToLong(name, 44, 60),
                HexFormat.fromHexDigitsToLong(name, 60, 76)));
    }

    /// Adds marks to what a receiver holds, for backups that have no such file or have lost it.
    public static List<HeldFile> addedTo(List<HeldFile> held, List<IndexHeader> backups) {
        return Stream.concat(backups.stream().map(it -> new HeldFile(it.mark().fileName(), 0, 0)), held.stream())
                .toList();
    }

    String fileName() {
        HexFormat hex = HexFormat.of();
        return "MARK" + hex.toHexDigits(store) + hex.toHexDigits(identity) + hex.toHexDigits(run)
                + hex.toHexDigits(revision) + hex.toHexDigits(commitMillis);
    }
}
