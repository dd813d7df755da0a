package dev.longboat.engine;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.DestinationFile;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.StagedDirectory;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Identity;
import dev.longboat.disk.NodeLayout;
import dev.longboat.engine.internal.check.MissingCommits;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;

/// Makes the first `Replica` of a new cluster, its *seed*, from a stopped store or a backup of any
/// release. The source is only read. Programs have no use for it. Confined to the thread that calls
/// it.
///
/// The seed keeps the id of its source, which is in all its checksums, and its revision moves on as
/// after a [restore][StoreRestore]. Its log has no entry to send, so every other replica begins
/// with an image of it.
///
/// @hidden
@SuppressWarnings("exports") // Only nodes use it.
public final class StoreSeed {
    private StoreSeed() {}

    /// Makes a seed. After a crash there is the whole seed or none.
    ///
    /// @param source has the store or the backup in its root
    /// @param ports its disk gets the directory `name`
    /// @param note the last entry of the seed, which has the term 1 and is applied
    /// @param progress receives a line now and then if the store is large; it may throw to give up
    /// @throws IOException when the source is neither, is in use or damaged, or does not fit
    /// @throws dev.longboat.api.StoreException when the copy cannot be opened
    public static Recovered make(Disk source, StorePorts ports, String name, String note, Consumer<String> progress)
            throws IOException {
        try (StagedDirectory staged = StagedDirectory.begin(ports.disk(), name)) {
            StoreCopy copy = new StoreCopy(staged, ports, progress);
            if (source.exists(BackupCatalogue.NAME)) {
                StoreRestore.checkRoom(staged.disk(), FinishedBackup.on(source));
                FinishedBackup.on(copy.reporting(source, "copied")).copyTo(staged);
            } else {
                checkIsStore(source);
                try (Closeable _ = StoreVerifier.lock(source)) {
                    MissingCommits.checkStopped(
                            source,
                            DataDirectory.identityOn(source).orElseThrow().store());
                    copy.copyFrom(source);
                }
            }
            Recovered made = copy.detach(Optional.of(note), OptionalLong.empty());
            DestinationFile.write(
                    staged.disk(),
                    source.exists(BackupCatalogue.NAME)
                            ? FinishedBackup.on(source).scheduledTo()
                            : DestinationFile.read(source));
            staged.finish();
            return made;
        }
    }

    private static void checkIsStore(Disk source) throws IOException {
        if (NodeLayout.isOn(source)) {
            throw new ForeignFormatException(
                    "it is the directory of a node; make a store of it with lbserver recover, and name that");
        }
        if (!source.exists(DataDirectory.IDENTITY)) {
            throw new ForeignFormatException("there is neither a store nor a finished backup");
        }
    }

    /// Gives the files of another replica's image, which lie in the root of a disk, the id of their
    /// store. A new replica cannot know that id if the cluster has a seed. It is durable on return.
    public static void adoptStoreId(Disk image) throws IOException {
        Identity own = DataDirectory.identityOn(image).orElseThrow();
        Optional<UUID> store = ManifestFile.storeOf(image, ManifestFile.nameOf(Manifest.newest(image)));
        if (store.isPresent() && !store.get().equals(own.store())) {
            DataDirectory.settle(
                    image, new Identity(store.get(), own.node(), own.formatVersion(), own.createdMillis()));
            image.syncDirectory("");
        }
    }
}
