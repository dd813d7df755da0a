package dev.longboat.backup.internal;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.IOException;
import java.util.List;

/// The backup that a [BackupDirectory] sets aside before a damaged one replaces it. It is a backup
/// directory of its own, whose files are hard links where the file system has them. Immutable.
record LastSoundBackup(Disk disk) {
    static final String DIRECTORY = "last-sound";
    private static final String FILES = DIRECTORY + "/" + BackupDirectory.FILES;

    /// Sets the present backup aside. This is durable on return.
    void keep(BackupCatalogue catalogue) throws IOException {
        delete();
        disk.createDirectory(DIRECTORY);
        disk.createDirectory(FILES);
        for (HeldFile file : catalogue.files()) {
            share(new StoredFile(RepositoryDisk.storedName(file), file));
        }
        disk.syncDirectory(FILES);
        SealedText.write(disk, DIRECTORY + "/" + BackupCatalogue.NAME, catalogue.encode());
        disk.syncDirectory(DIRECTORY);
        disk.syncDirectory("");
    }

    private void share(StoredFile file) throws IOException {
        String name = DIRECTORY + "/" + file.place();
        try {
            disk.link(file.place(), name);
        } catch (IOException _) {
            IncomingFile.copy(disk, file, name);
            try (DiskFile copy = disk.openToWrite(name, WriteMode.BUFFERED)) {
                copy.sync(SyncKind.FULL);
            }
        }
    }

    /// Deletes it, if there is one.
    void delete() throws IOException {
        for (String directory : List.of(FILES, DIRECTORY)) {
            if (disk.exists(directory)) {
                for (String name : disk.list(directory)) {
                    disk.delete(directory + "/" + name);
                }
                disk.delete(directory);
            }
        }
    }
}
