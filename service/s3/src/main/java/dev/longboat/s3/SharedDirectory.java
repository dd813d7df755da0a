package dev.longboat.s3;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.LockedException;
import java.io.IOException;
import java.util.SortedMap;
import java.util.concurrent.locks.LockSupport;

/// The objects of a directory in which others write too: a write waits for their lock. Confined to
/// one thread at a time.
///
/// @param isScheduled whether a write needs the directory to be initialised
record SharedDirectory(ObjectStore objects, BackupVolume volume, boolean isScheduled) implements ObjectStore {
    private static final int ATTEMPTS_MAX = 2000;
    private static final long PAUSE_NANOS = 5_000_000;

    @Override
    public SortedMap<String, Long> list(String folder) throws IOException {
        return objects.list(folder);
    }

    /// An empty mount point must not look as if all backups were gone.
    @Override
    public SortedMap<String, Long> listAfter(String folder, String name) throws IOException {
        SortedMap<String, Long> found = objects.listAfter(folder, name);
        if (found.isEmpty() && folder.equals(BackupIndex.FOLDER) && name.equals(BackupIndex.digits(0))) {
            volume.requireMounted();
        }
        return found;
    }

    @Override
    public byte[] read(String name) throws IOException {
        return objects.read(name);
    }

    @Override
    public boolean create(String name, byte[] bytes) throws IOException {
        volume.requireMounted();
        if (isScheduled) {
            new BackupRepository(objects).requireInitialised();
        }
        for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
            try {
                return objects.create(name, bytes);
            } catch (LockedException _) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return objects.create(name, bytes);
    }

    @Override
    public void delete(String name) throws IOException {
        objects.delete(name);
    }

    @Override
    public String toString() {
        return objects.toString();
    }
}
