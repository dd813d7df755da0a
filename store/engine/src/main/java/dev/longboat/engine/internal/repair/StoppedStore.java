package dev.longboat.engine.internal.repair;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.engine.internal.check.DamageFile;
import dev.longboat.engine.internal.check.FileCheck;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameSearch;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import java.io.EOFException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The files of a replica that is not open, and may be too damaged for that. Immutable.
public record StoppedStore(Disk disk) {
    /// Returns the id of the store, from the manifest or else from `IDENTITY`.
    UUID id() throws IOException {
        try {
            return idInManifest().orElseThrow(() -> new DamagedFileException("manifest", 0, "its head is damaged"));
        } catch (IOException e) {
            return DataDirectory.identityOn(disk).orElseThrow(() -> e).store();
        }
    }

    private Optional<UUID> idInManifest() throws IOException {
        return ManifestFile.storeOf(disk, ManifestFile.nameOf(Manifest.newest(disk)));
    }

    ManifestState manifest() throws IOException {
        long newest = Manifest.newest(disk);
        return ManifestFile.read(disk, ManifestFile.nameOf(newest), id(), newest)
                .state();
    }

    /// Returns the ids of all segments in the directory, the oldest first.
    List<Integer> segments() throws IOException {
        return disk.list(JournalFiles.DIRECTORY).stream()
                .flatMap(name -> JournalFiles.idOf(name).stream().boxed())
                .sorted()
                .toList();
    }

    /// Returns the ids of the segments that a start replays.
    List<Integer> replayedSegments() throws IOException {
        ManifestState live = manifest();
        return live.segments().stream()
                .map(ChainedSegment::id)
                .filter(id -> id >= live.applied().position().segment())
                .toList();
    }

    /// Where the log of a stopped replica ends at the latest.
    ///
    /// @param term that of the last entry; 0 if it is the term of `appliedNote`
    public record End(long term, long index, String appliedNote) {}

    /// Finds the end of the log by the heads of its frames, which needs no table and no payload.
    ///
    /// @return empty when the manifest, a segment or a head is damaged
    public Optional<End> end() {
        try {
            Applied applied = manifest().applied();
            FrameHead[] last = {new FrameHead(FrameType.ENTRY, 0, 0, applied.index())};
            Comparator<FrameHead> byAge =
                    Comparator.comparingLong(FrameHead::term).thenComparingLong(FrameHead::index);
            for (int segment : replayedSegments()) {
                boolean isComplete = FrameSearch.in(disk, segment, (head, _, _) -> {
                    if (head.type() == FrameType.ENTRY
                            && head.index() > applied.index()
                            && byAge.compare(head, last[0]) > 0) {
                        last[0] = head;
                    }
                });
                if (!isComplete) {
                    return Optional.empty();
                }
            }
            return Optional.of(new End(last[0].term(), last[0].index(), applied.note()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Whether a table or a segment is damaged. The manifest must be there.
    ///
    /// @throws ExhaustedException when that cannot be told now
    public boolean isDamaged(String file) throws ExhaustedException {
        try {
            new FileCheck(disk, id()).verify(file, manifest(), Position.START);
            return false;
        } catch (ExhaustedException e) {
            throw e;
        } catch (IOException _) {
            return true;
        }
    }

    /// Lets the store know of damaged files when it is opened.
    public void noteDamage(List<String> files) throws IOException {
        DamageFile.write(disk, files);
    }

    /// Whether an opening has failed because files are damaged, missing or unreadable. It has not
    /// if the store is that of a later release, or if something could not be written.
    public boolean hasFailedForDamage(StoreException failure) {
        return switch (failure) {
            case CorruptionException _ -> true;
            case StoreFormatException _ -> !isOfLaterRelease();
            case StoreFailedException _ -> !isReadable();
            default -> false;
        };
    }

    private boolean isOfLaterRelease() {
        try {
            if (idInManifest().isPresent()) {
                var _ = manifest();
            }
            return false;
        } catch (IOException e) {
            return e instanceof ForeignFormatException;
        }
    }

    /// Whether the disk returns all that an opening reads.
    private boolean isReadable() {
        try (BlockCache cache = new BlockCache(0)) {
            UUID id = DataDirectory.identityOn(disk)
                    .orElseThrow(EOFException::new)
                    .store();
            if (Manifest.newest(disk) == 0) {
                return true; // The store was being made.
            }
            for (ManifestState.TableEntry table : manifest().tables()) {
                Table.open(disk, Table.nameOf(table.id()), id, table.id(), cache)
                        .close();
            }
            for (int segment : replayedSegments()) {
                var _ = FrameSearch.in(disk, segment, (_, _, _) -> {});
            }
            return true;
        } catch (IOException e) {
            return e instanceof ExhaustedException;
        }
    }
}
