package dev.longboat.engine;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.DestinationFile;
import dev.longboat.backup.internal.StagedDirectory;
import dev.longboat.backup.internal.UrlPaths;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Makes a single store from the directory of one stopped node of a cluster, or from a damaged
/// store. It only reads that directory. Confined to the thread that calls it.
///
/// The new store has the node's whole log, also the end of which the node did not know whether it
/// was committed: the cluster may have acknowledged it. The revision then moves on as after a
/// [restore][StoreRestore]. After a crash there is the whole store or none.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class StoreRecovery {
    private StoreRecovery() {}

    /// Recovers the store of a node.
    ///
    /// @param target the directory for the store, new or empty
    /// @param progress receives a line now and then if the store is large
    /// @throws BackupException when `target` is not empty, or lies within the node's directory
    /// @throws dev.longboat.api.StoreLockedException when the node runs
    /// @throws dev.longboat.api.StoreFormatException when there is no node with data
    /// @throws dev.longboat.api.CorruptionException when its store is too damaged to be opened;
    ///     [#salvage] then gets what is left
    /// @throws dev.longboat.api.ResourceExhaustedException when the disk is full
    public static Recovered recover(Path node, Path target, Consumer<String> progress) {
        return recover(node, target, RecoveryOptions.defaults(), progress);
    }

    /// Like [#recover(Path, Path, Consumer)], with the revision bump of the options.
    public static Recovered recover(Path node, Path target, RecoveryOptions options, Consumer<String> progress) {
        try {
            Disk source = LinuxDisk.at(node);
            checkIsNode(source);
            UrlPaths.refuse(target);
            Path place = resolved(target.toAbsolutePath().normalize());
            return recover(source, portsAround(place, node), place.getFileName().toString(), options, progress);
        } catch (IOException e) {
            throw Failures.ofOpen(e);
        }
    }

    /// Copies all that can be checked of a damaged store into a sound one, with history and leases.
    /// Every key of the new store is as it was, or `losses` is told of it.
    ///
    /// ```java
    /// SalvageReport report = StoreRecovery.salvage(data, fresh, _ -> {}, System.err::println);
    /// ```
    ///
    /// @param data the directory of a store that is not open, or of a stopped node
    /// @param target the directory for the new store, new or empty
    /// @param progress receives a line for each step, and one every few seconds
    /// @throws BackupException when `target` is not empty, or lies within `data`
    /// @throws dev.longboat.api.StoreLockedException when the store is open
    /// @throws dev.longboat.api.StoreFormatException when no file of a store is there, or the store
    ///     has a later format or that of the first release
    /// @throws dev.longboat.api.ResourceExhaustedException when the disk is full; nothing was made
    public static SalvageReport salvage(
            Path data, Path target, Consumer<String> progress, Consumer<SalvageLoss> losses) {
        return salvage(data, target, RecoveryOptions.defaults(), progress, losses);
    }

    /// Like [#salvage(Path, Path, Consumer, Consumer)], with backups or another revision bump.
    public static SalvageReport salvage(
            Path data, Path target, RecoveryOptions options, Consumer<String> progress, Consumer<SalvageLoss> losses) {
        try {
            LinuxDisk source = LinuxDisk.at(data);
            if (!source.exists()) {
                throw new ForeignFormatException(data + ": there is no such directory");
            }
            UrlPaths.refuse(target);
            Path place = resolved(target.toAbsolutePath().normalize());
            return new StoreSalvage(source, portsAround(place, data), StoreRestore.OPTIONS, options, progress)
                    .into(place.getFileName().toString(), losses);
        } catch (IOException e) {
            throw Failures.ofOpen(e);
        }
    }

    /// Returns ports whose disk is the parent of the new store's directory.
    private static StorePorts portsAround(Path place, Path source) throws IOException {
        Path parent = place.getParent();
        if (parent == null || place.startsWith(source.toRealPath())) {
            throw new BackupException(place + " cannot take the store: name a place outside " + source);
        }
        LinuxDisk.at(place).warnIfOfAnotherUser();
        LinuxDisk disk = LinuxDisk.at(parent);
        disk.createRoot();
        return new StorePorts(disk, Clock.system(), Randomness.system(), false);
    }

    /// Resolves the symbolic links of an absolute path whose end need not exist.
    private static Path resolved(Path path) throws IOException {
        Path parent = path.getParent();
        return parent == null || LinuxDisk.at(path).exists()
                ? path.toRealPath()
                : resolved(parent).resolve(path.getFileName());
    }

    /// Recovers the store of the node in the root of any disk, for tests and simulations.
    ///
    /// @param ports its disk gets the directory `name`
    /// @hidden
    public static Recovered recover(Disk node, StorePorts ports, String name, Consumer<String> progress)
            throws IOException {
        return recover(node, ports, name, RecoveryOptions.defaults(), progress);
    }

    private static Recovered recover(
            Disk node, StorePorts ports, String name, RecoveryOptions options, Consumer<String> progress)
            throws IOException {
        checkIsNode(node);
        try (Closeable _ = StoreVerifier.lock(node)) {
            Disk store = new Subtree(node, NodeLayout.storeOn(node));
            try (StagedDirectory staged = StagedDirectory.begin(ports.disk(), name)) {
                StoreCopy copy = new StoreCopy(staged, ports, progress);
                copy.copyFrom(store);
                Recovered recovered = copy.detach(Optional.empty(), options.revisionBump);
                if (recovered.index() == 0) {
                    throw new ForeignFormatException(node + " belongs to a node that has not received any data");
                }
                DestinationFile.write(staged.disk(), DestinationFile.read(node));
                staged.finish();
                return recovered;
            }
        }
    }

    private static void checkIsNode(Disk disk) throws IOException {
        if (!NodeLayout.isOn(disk)) {
            throw new ForeignFormatException(
                    disk + " is not the directory of a cluster's node: it has no file " + NodeLayout.NODE);
        }
    }
}
