package dev.longboat.backup.internal;

import dev.longboat.disk.Disk;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The backups in a repository that have the id of a stopped store. Stores that were restored,
/// salvaged or cloned from it have that id too. Confined to one thread. Lifetime: borrows the
/// repository.
public final class StoreBackups {
    private final ObjectStore objects;
    private final IndexCodec codec;
    private final RunsFile runs;
    private final List<IndexHeader> headers;

    /// @param directory the root of the store; it is only read
    public StoreBackups(ObjectStore objects, Disk directory, UUID store) throws IOException {
        this.objects = objects;
        this.codec = new IndexCodec(objects);
        this.runs = new RunsFile(directory);
        this.headers = BackupListing.of(objects).headers().reversed().stream()
                .filter(header -> header.store().equals(store))
                .sorted(Comparator.comparing(header -> !isOwn(header)))
                .toList();
    }

    public ObjectStore objects() {
        return objects;
    }

    /// Returns the directory's own backups and then the others, each with the newest first.
    public List<IndexHeader> headers() {
        return headers;
    }

    /// Whether this very directory has given out a backup.
    public boolean isOwn(IndexHeader backup) {
        return backup.mark().run() != 0 && runs.hasGiven(backup.mark());
    }

    /// Reads the index of a backup; empty if it is damaged or gone.
    public Optional<BackupIndex> index(IndexHeader backup) throws IOException {
        return codec.readIfWhole(backup.number());
    }
}
