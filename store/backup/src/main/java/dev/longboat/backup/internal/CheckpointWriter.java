package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.backup.Checkpoint;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.Identity;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.SyncKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Writes an image of a store into a directory. Files that never change again get a second name
/// there. The durable part of the segment that the store is writing is copied, and the remaining
/// files are made for the checkpoint. Blocks that the disk can no longer read are copied as zeros,
/// and the file is named as damaged.
///
/// The two names share the bytes of a file, but each is deleted by itself: the store deletes its
/// own name when it no longer needs the file, and the checkpoint keeps the other. The store never
/// writes to a file that has two names.
///
/// Confined to the thread that calls it.
public final class CheckpointWriter {
    private static final int COPY_BYTES = 1 << 20;

    private CheckpointWriter() {}

    /// Writes a checkpoint into a directory on the file system of the store.
    ///
    /// @param identity the identity that the checkpoint gets
    /// @param source the disk of the store
    public static Checkpoint write(Image image, Identity identity, Disk source, Path directory) {
        Path place = LinuxDisk.at(directory).root();
        Path parent = place.getParent();
        if (parent == null || !(source instanceof LinuxDisk own)) {
            throw new BackupException("no checkpoint can be made at " + place);
        }
        LinuxDisk target = LinuxDisk.at(parent);
        try {
            target.createRoot();
        } catch (IOException e) {
            throw new BackupException(parent + " cannot be made: " + FileErrors.describe(e), e);
        }
        String name = place.getFileName().toString();
        return write(image, identity, target, name, (existing, link) -> own.link(existing, target, link));
    }

    /// Writes a checkpoint on any disk.
    ///
    /// @param parent the disk on which the directory of the checkpoint is made
    /// @param name the name of that directory
    public static Checkpoint write(
            Image image, Identity identity, Disk parent, String name, Checkpoint.Linking linking) {
        try (StagedDirectory staged = StagedDirectory.begin(parent, name)) {
            return write(image, identity, staged, linking);
        } catch (DiskFullException e) {
            throw new ResourceExhaustedException(
                    ResourceExhaustedException.Reason.DISK_FULL,
                    "not enough disk space for the checkpoint: " + e.getMessage(),
                    e);
        } catch (IOException e) {
            String hint = String.valueOf(e.getMessage()).contains("cross-device")
                    ? "; a checkpoint must lie on the file system of the store; use a backup for other places"
                    : "";
            throw new BackupException("the checkpoint could not be made: " + FileErrors.describe(e) + hint, e);
        }
    }

    private static Checkpoint write(Image image, Identity identity, StagedDirectory staged, Checkpoint.Linking linking)
            throws IOException {
        List<String> damaged = new ArrayList<>();
        long sharedBytes = 0;
        long copiedBytes = 0;
        for (ImageFile file : image.files()) {
            if (file.isShared()) {
                linking.link(file.name(), staged.nameInParent(file.name()));
                sharedBytes += file.bytes();
            } else if (file.name().equals(DataDirectory.IDENTITY)) {
                ByteBuffer bytes = identity.encode();
                staged.put(file.name(), bytes);
                copiedBytes += bytes.remaining();
            } else {
                copy(image, file, staged);
                copiedBytes += file.bytes();
            }
            if (image.isKnownAsDamaged(file)) {
                damaged.add(file.name());
            }
        }
        staged.finish();
        return new Checkpoint(image.id(), image.revision(), image.files().size(), sharedBytes, copiedBytes, damaged);
    }

    private static void copy(Image image, ImageFile file, StagedDirectory staged) throws IOException {
        try (DiskFile target = staged.create(file.name())) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(COPY_BYTES, file.bytes()));
            for (long at = 0; at < file.bytes(); at += buffer.limit()) {
                buffer.clear().limit((int) Math.min(buffer.capacity(), file.bytes() - at));
                image.read(file, at, buffer);
                target.writeFully(buffer.flip(), at);
            }
            target.sync(SyncKind.FULL);
        }
    }
}
