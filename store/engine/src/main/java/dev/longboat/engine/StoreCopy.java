package dev.longboat.engine;

import dev.longboat.api.Finding;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.backup.internal.StagedDirectory;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Identity;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.base.ReadingDisk;
import dev.longboat.engine.internal.check.DamageFile;
import dev.longboat.engine.internal.check.DamageRecorder;
import dev.longboat.engine.internal.check.StoreExamination;
import dev.longboat.engine.internal.commit.RecoveryReplicator;
import dev.longboat.engine.internal.core.OpenStore;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.EntryCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Makes a store that takes the place of another one, in a [StagedDirectory]. These are the steps
/// that [StoreRecovery] and [StoreSeed] share. Confined to one thread.
///
/// ```
///     the files are copied → an IDENTITY of a new node → an older format is upgraded
///       → the store is opened, its whole log applied and brought into tables
///       → a manifest whose revision has moved on, as after a restore
/// ```
final class StoreCopy {
    private static final List<String> FOLDERS = List.of("journal", "tables", "manifest");
    private static final int BUFFER_BYTES = 1 << 20;
    private static final long PROGRESS_BYTES = 256 << 20;

    private final StorePorts ports;
    private final Disk disk;
    private final Consumer<String> progress;

    /// @param ports the clock and the randomness; its disk is not used
    StoreCopy(StagedDirectory staged, StorePorts ports, Consumer<String> progress) {
        this.disk = staged.disk();
        this.ports = new StorePorts(disk, ports.clock(), ports.randomness(), false);
        this.progress = progress;
    }

    /// Returns a view of a disk that reports now and then how much has been read from it.
    Disk reporting(Disk source, String verb) {
        long[] read = {0};
        return new ReadingDisk(source, bytes -> {
            read[0] += bytes;
            if (read[0] % PROGRESS_BYTES < bytes) {
                progress.accept(verb + " " + (read[0] >> 20) + " MiB");
            }
        });
    }

    /// Copies the files of a store that is not open.
    ///
    /// @throws DiskFullException before anything is copied, if they do not fit
    void copyFrom(Disk source) throws IOException {
        if (DataDirectory.identityOn(source).isEmpty()) {
            throw new ForeignFormatException(source + " holds no store");
        }
        List<String> folders = new ArrayList<>();
        List<String> files = new ArrayList<>(List.of(DataDirectory.IDENTITY));
        for (String folder : FOLDERS) {
            if (source.exists(folder)) {
                folders.add(folder);
                source.list(folder).forEach(name -> files.add(folder + "/" + name));
            }
        }
        checkRoom(source, files);
        for (String folder : folders) {
            disk.createDirectory(folder);
        }
        Disk reading = reporting(source, "copied");
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        for (String name : files) {
            copy(reading, disk, name, buffer);
        }
        for (String folder : folders) {
            disk.syncDirectory(folder);
        }
    }

    private void checkRoom(Disk source, List<String> files) throws IOException {
        long bytes = 0;
        for (String name : files) {
            try (DiskFile file = source.openToRead(name)) {
                bytes += file.size();
            }
        }
        if (disk.usableBytes() < bytes) {
            throw new DiskFullException(
                    disk + " has space for " + disk.usableBytes() + " bytes, the store has " + bytes);
        }
    }

    /// Copies one file, and syncs it.
    static void copy(Disk source, Disk disk, String name, ByteBuffer buffer) throws IOException {
        try (DiskFile from = source.openToRead(name);
                DiskFile to = disk.create(name, WriteMode.BUFFERED)) {
            long size = from.size();
            for (long at = 0; at < size; at += buffer.limit()) {
                from.readFully(buffer.clear().limit((int) Math.min(buffer.capacity(), size - at)), at);
                to.writeFully(buffer.flip(), at);
            }
            to.sync(SyncKind.FULL);
        }
    }

    /// Makes a store of its own from the copied files, and checks it against its checksums.
    ///
    /// @param note if present, the store becomes a replica whose last entry is this note of term 1
    /// @param revisionBump how far the revision moves on; empty for as far as after a restore
    Recovered detach(Optional<String> note, OptionalLong revisionBump) throws IOException {
        Identity old = DataDirectory.identityOn(disk)
                .orElseThrow(() -> new DamagedFileException(DataDirectory.IDENTITY, 0, "the file is missing"));
        DataDirectory.settle(disk, ports.renewed(old));
        UUID id = old.store();
        StoreOpening.upgrade(id, ports, StoreRestore.OPTIONS, progress);
        rewriteManifest(id, state -> state.without(ManifestState.REPLICATED));
        long committedRevision;
        AppliedState reached;
        try (Store store = Store.open(ports, StoreRestore.OPTIONS, new RecoveryReplicator())) {
            reached = store.parts.state();
            committedRevision = reached.revision();
            settle(store.parts, note);
        }
        long lastRevision = reached.revision();
        long bump = revisionBump.orElseGet(
                () -> StoreRestore.bumpBeyondAll(lastRevision, ports.clock(), ports.randomness()));
        long features = note.isPresent() ? ManifestState.REPLICATED | ManifestState.SEEDED : 0;
        rewriteManifest(id, state -> state.movedOn(bump, ports.clock().wallMillis()));
        try (Manifest manifest = Manifest.open(disk, id)) {
            if (manifest.state().applied().index() != reached.index()) {
                throw new IOException("the tables of the copy do not reach entry " + reached.index());
            }
            manifest.require(features);
        }
        List<Finding> damage = damageOn(reporting(disk, "verified"));
        List<String> files = damage.stream().map(Finding::file).distinct().toList();
        if (note.isPresent()) {
            DamageFile.write(disk, files);
        } else {
            DamageRecorder.inherit(disk, files);
        }
        return new Recovered(
                id,
                committedRevision,
                lastRevision,
                reached.commitTime(),
                lastRevision + bump,
                reached.index(),
                reached.note(),
                damage);
    }

    /// Applies the whole log, and leaves nothing to replay: an entry is void unless it builds on
    /// the store's revision.
    private static void settle(OpenStore store, Optional<String> note) throws IOException {
        EntryLog log = store.log();
        log.commit(log.lastIndex());
        store.lessor().close(); // Its last write must come before the flush.
        if (note.isPresent()) {
            byte[] text = note.get().getBytes(StandardCharsets.UTF_8);
            log.append(
                    1, List.of(), EntryCodec.HEAD_BYTES + text.length, target -> EntryCodec.encodeNote(target, text));
            store.replicator().commit(log);
        }
        store.settle();
    }

    /// Replaces the manifest by a new file, because no edit can take a feature away. A crash needs
    /// no care here: it leaves a staged directory, which is never used.
    private void rewriteManifest(UUID id, UnaryOperator<ManifestState> change) throws IOException {
        long number = Manifest.newest(disk);
        if (number == 0) {
            return;
        }
        String name = ManifestFile.nameOf(number);
        ManifestState state = ManifestFile.read(disk, name, id, number).state();
        disk.delete(name);
        try (DiskFile file = disk.create(name, WriteMode.BUFFERED)) {
            file.writeFully(ManifestFile.whole(id, number, change.apply(state)), 0);
            file.sync(SyncKind.FULL);
        }
        disk.syncDirectory("manifest");
    }

    /// Reads a whole store, and returns its damage.
    static List<Finding> damageOn(Disk disk) throws IOException {
        StoreReport report = new StoreExamination(disk, _ -> {}).run();
        return report.findings().stream()
                .filter(it -> it.kind() == Finding.Kind.DAMAGE)
                .toList();
    }
}
