package dev.longboat.engine;

import dev.longboat.api.Finding;
import dev.longboat.backup.internal.DestinationFile;
import dev.longboat.backup.internal.StagedDirectory;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DurableDirectory;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.Identity;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.base.ReadingDisk;
import dev.longboat.engine.internal.check.EndMarker;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.repair.MendedFiles;
import dev.longboat.engine.internal.salvage.LossFile;
import dev.longboat.engine.internal.salvage.Losses;
import dev.longboat.engine.internal.salvage.Mending;
import dev.longboat.engine.internal.salvage.SalvageJob;
import dev.longboat.engine.internal.salvage.SalvageProgress;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Totals;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Makes a sound store from what is left of a damaged one, in a [StagedDirectory]. Confined to one
/// thread.
///
/// ```
///     a SalvageJob writes tables and journal → a manifest whose revision has moved on
///       → an IDENTITY of a new node → users and site are quarantined if need be
///       → everything is read back → the directory gets its name → the certificates are copied
/// ```
///
/// @param source the directory of a single store or of a node
/// @param ports its disk gets the new directory
record StoreSalvage(
        Disk source, StorePorts ports, StoreOptions options, RecoveryOptions recovery, Consumer<String> out) {
    SalvageReport into(String name, Consumer<SalvageLoss> listener) throws IOException {
        boolean isNode = NodeLayout.isOn(source);
        try (Closeable _ = StoreVerifier.lock(source);
                StagedDirectory staged = StagedDirectory.begin(ports.disk(), name)) {
            Disk store = isNode ? new Subtree(source, NodeLayout.storeOn(source)) : source;
            SalvageReport report;
            try (LossFile file = new LossFile(staged.disk());
                    MendedFiles mended = new MendedFiles(store, staged.disk(), out)) {
                report = fill(store, mended, staged.disk(), file.andThen(listener));
                file.finish();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            DestinationFile.write(staged.disk(), DestinationFile.read(source));
            staged.finish();
            if (!isNode) {
                copyCertificates(new Subtree(ports.disk(), name));
            }
            return report;
        }
    }

    private SalvageReport fill(Disk store, MendedFiles mended, Disk target, Consumer<SalvageLoss> listener)
            throws IOException {
        CopyLosses ofCopy = new CopyLosses();
        Losses losses = new Losses(listener.andThen(ofCopy), recovery.lostKeys);
        SalvageProgress progress = new SalvageProgress(ports.clock(), out);
        SalvageJob.Options writing =
                new SalvageJob.Options(options, options.journal(), options.tables(), ports.randomness());
        SalvageJob job = new SalvageJob(new Mending(mended, recovery.backups, out), writing, losses, progress);
        ManifestState state = job.writeTo(target);
        Applied found = state.applied();
        long used = Math.max(found.revision(), EndMarker.provenRevision(store));
        long revision = used
                + recovery.revisionBump.orElseGet(
                        () -> StoreRestore.bumpBeyondAll(used, ports.clock(), ports.randomness()));
        long now = ports.clock().wallMillis();
        try (Manifest manifest = Manifest.open(target, job.store())) {
            manifest.append(new ManifestEdit.Whole(state.movedOn(revision - found.revision(), now)));
        }
        DataDirectory.settle(target, ports.renewed(new Identity(job.store(), 1, Identity.FORMAT_VERSION, now)));
        try (Store opened = StoreRestore.openFrozen(target, ports, options)) {
            Quarantine.impose(opened, losses.touchUsers(), losses.touchSite());
            ofCopy.recordIn(opened); // At a site, this write belongs to the new epoch.
            revision = opened.revision();
        }
        target.syncDirectory(TableFiles.DIRECTORY); // No temporary table may come back.
        target.syncDirectory("manifest");
        progress.begin("reading the new store back");
        List<Finding> damage = StoreCopy.damageOn(ReadingDisk.pastBadBlocks(target, progress::read));
        if (!damage.isEmpty()) {
            throw new IOException(target + " does not give back what was written: "
                    + damage.getFirst().file() + ": " + damage.getFirst().problem());
        }
        List<String> advice = new ArrayList<>();
        long backedUp = EndMarker.backedUpRevision(store);
        if (losses.count() > 0 && backedUp > 0 && recovery.backups.isEmpty()) {
            advice.add("A backup of revision " + backedUp
                    + " was begun from this store, but no backup was read, so less may be lost."
                    + "\nRecover again into another directory, with the server's --backup-to and --backup-key-file, or its --config."
                    + "\nFor a manual backup, see \"One folder from a backup\" in docs/recovery.md.");
        }
        if (losses.touchUsers()) {
            advice.add(Quarantine.USERS_ADVICE);
        }
        if (losses.touchSite()) {
            advice.add(Quarantine.SITE_ADVICE);
        }
        Totals totals = found.totals();
        return new SalvageReport(
                found.revision(),
                totals.commitTime(),
                revision,
                totals.keys(),
                losses.damage(),
                losses.count(),
                advice);
    }

    /// Lets the clients of a secure server go on trusting it. The store is whole without that.
    private void copyCertificates(Disk target) {
        try {
            if (source.exists(DataDirectory.TLS) && !target.exists(DataDirectory.TLS)) {
                DurableDirectory.create(target, DataDirectory.TLS);
                for (String file : source.list(DataDirectory.TLS)) {
                    StoreCopy.copy(
                            source, target, DataDirectory.TLS + "/" + file, ByteBuffer.allocate(Disk.BLOCK_BYTES));
                }
                target.syncDirectory(DataDirectory.TLS);
            }
        } catch (IOException e) {
            out.accept(
                    "the certificates could not be copied: " + FileErrors.describe(e)
                            + ". Remove tls/ from the new directory; the server then makes new ones, and clients must log in again");
        }
    }
}
