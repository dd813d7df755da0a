package dev.longboat.engine.internal.salvage;

import dev.longboat.api.StoreException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryDisk;
import dev.longboat.backup.internal.StoreBackups;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.internal.repair.MendedFiles;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestRemains;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Decides what a salvage takes from backups: which files are mended, and whether the manifest of a
/// backup stands in for a damaged one. Confined to one thread.
///
/// @param out is told why the backups are of no use
public record Mending(MendedFiles files, Optional<ObjectStore> place, Consumer<String> out) {
    /// Mends what it can. Backups that cannot be read do not stop the salvage.
    ///
    /// @return the state that stands in for the manifest, if one does
    Optional<ManifestState> run(SalvageProgress progress) throws IOException {
        if (place.isEmpty()) {
            return Optional.empty();
        }
        Disk source = files.view(progress::read);
        Inventory found = new Inventory(source, Optional.empty(), new Losses(_ -> {}, (_, _) -> {}));
        progress.begin("comparing the files with the backups in " + place.get());
        try {
            StoreBackups backups = new StoreBackups(place.get(), source, found.store);
            if (backups.headers().isEmpty()) {
                out.accept("warning: " + place.get() + " has no readable scheduled backup of this store");
            }
            return mend(found, backups, progress);
        } catch (DiskFullException e) {
            throw e;
        } catch (IOException | StoreException e) {
            out.accept("warning: the backups cannot be read: " + FileErrors.describe(e));
            return Optional.empty();
        }
    }

    private Optional<ManifestState> mend(Inventory found, StoreBackups backups, SalvageProgress progress)
            throws IOException {
        ManifestRemains manifest = found.manifest;
        long known = manifest.state().applied().revision();
        Optional<ManifestState> later = lastState(backups)
                .filter(it -> manifest.isWhole()
                        ? it.applied().revision() > known
                        : it.applied().revision() >= known);
        ManifestState state = later.orElse(manifest.state());
        Set<Long> listed =
                state.tables().stream().map(ManifestState.TableEntry::id).collect(Collectors.toSet());
        // Even a damaged manifest may vouch for tables that are newer than any known state.
        boolean hasNewerTables = !manifest.isWhole() && manifest.lists(found.tables) && !listed.equals(found.tables);
        Set<String> names = new TreeSet<>();
        found.segments.forEach(id -> names.add(JournalFiles.nameOf(id)));
        state.segments().forEach(segment -> names.add(JournalFiles.nameOf(segment.id())));
        found.tables.forEach(id -> names.add(Table.nameOf(id)));
        if (!hasNewerTables) {
            listed.forEach(id -> names.add(Table.nameOf(id)));
        }
        files.mend(names, backups, progress::read);
        return later.filter(_ -> !hasNewerTables);
    }

    /// Returns what the store's manifest said at its last backup.
    private static Optional<ManifestState> lastState(StoreBackups backups) throws IOException {
        for (IndexHeader header : backups.headers()) {
            Optional<BackupIndex> index = backups.isOwn(header) ? backups.index(header) : Optional.empty();
            Optional<ManifestState> state =
                    index.isPresent() ? stateIn(index.get(), backups.objects()) : Optional.empty();
            if (state.isPresent()) {
                return state.map(Mending::reopened);
            }
        }
        return Optional.empty();
    }

    private static Optional<ManifestState> stateIn(BackupIndex index, ObjectStore objects) throws IOException {
        Disk backup = new RepositoryDisk(objects, index, () -> {});
        Optional<String> name = index.catalogue().files().stream()
                .filter(file -> file.name().equals(ManifestFile.nameOf(1)))
                .map(RepositoryDisk::storedName)
                .findAny();
        try {
            return name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            ManifestFile.read(backup, name.get(), index.header().store(), 1)
                                    .state());
        } catch (DamagedFileException _) {
            return Optional.empty();
        }
    }

    /// An image ends the open segment and adds an empty one, but the store has gone on writing.
    private static ManifestState reopened(ManifestState image) {
        List<ChainedSegment> segments = new ArrayList<>(image.segments());
        ChainedSegment made = segments.removeLast();
        ChainedSegment tail = segments.removeLast();
        segments.add(new ChainedSegment(tail.id(), tail.generation(), ChainedSegment.OPEN));
        return new ManifestState(
                segments, image.tables(), image.applied(), image.past(), made.id(), image.nextTable(), 0);
    }
}
