package dev.longboat.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/// Disk space held in reserve at the root of a data directory. When the disk is full, it is given
/// up for the work that frees space. It is the file `BALLAST`, which is complete whenever it has
/// this name.
///
/// The file is filled and synced under another name first, so that no crash leaves a short or
/// sparse `BALLAST`. Its bytes are such that a file system can neither skip nor compress them. To
/// give the space up, the file is deleted and the directory is synced, because file systems keep
/// freed blocks until the change is committed. If the name comes back after a power cut, the
/// ballast is complete again.
///
/// Confined to one thread at a time.
public final class Ballast {
    public static final String NAME = "BALLAST";

    static final String BEING_MADE = "BALLAST.new";

    private static final int STEP_BYTES_MAX = 1 << 20;

    private final Disk disk;
    private final long bytes;

    /// @param bytes how much space to hold, a multiple of [Disk#BLOCK_BYTES]; 0 for none
    public Ballast(Disk disk, long bytes) {
        if (bytes < 0 || bytes % Disk.BLOCK_BYTES != 0) {
            throw new IllegalArgumentException(
                    "a ballast of " + bytes + " bytes is not a multiple of " + Disk.BLOCK_BYTES);
        }
        this.disk = disk;
        this.bytes = bytes;
    }

    /// The size of the ballast in bytes when it is held.
    public long bytes() {
        return bytes;
    }

    /// Whether a ballast of this size exists. A ballast of another size or an unfinished one is
    /// deleted.
    public boolean isHeld() throws IOException {
        deleteUnfinished();
        if (!disk.exists(NAME)) {
            return false;
        }
        long found;
        try (DiskFile file = disk.openToRead(NAME)) {
            found = file.size();
        }
        if (bytes == 0 || found != bytes) {
            disk.delete(NAME);
            return false;
        }
        return true;
    }

    /// Takes the space from the disk. The ballast is durable when this returns.
    ///
    /// @throws ExhaustedException when there is no room, or no file can be opened
    /// @throws IOException when the ballast cannot be created, for these or other reasons; nothing
    ///     is left behind, unless deleting fails too
    public void hold() throws IOException {
        if (bytes == 0 || isHeld()) {
            return;
        }
        try (DiskFile file = disk.create(BEING_MADE, WriteMode.DURABLE)) {
            fill(file);
            file.sync(SyncKind.FULL);
            disk.rename(BEING_MADE, NAME);
        } catch (IOException e) {
            try {
                deleteUnfinished();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
        disk.syncDirectory("");
    }

    /// Deletes an unfinished ballast, so that it takes no space.
    private void deleteUnfinished() throws IOException {
        if (disk.exists(BEING_MADE)) {
            disk.delete(BEING_MADE);
        }
    }

    private void fill(DiskFile file) throws IOException {
        int stepBytes = (int) Math.min(bytes, STEP_BYTES_MAX);
        try (Arena fillArena = Arena.ofConfined()) {
            ByteBuffer step = AlignedBuffers.allocate(fillArena, stepBytes);
            long noise = 1;
            for (long at = 0; at < bytes; at += step.limit()) {
                step.clear().limit((int) Math.min(stepBytes, bytes - at));
                for (int i = 0; i < step.limit(); i += Long.BYTES) {
                    noise ^= noise << 13;
                    noise ^= noise >>> 7;
                    noise ^= noise << 17;
                    step.putLong(i, noise);
                }
                file.writeFully(step.duplicate(), at);
            }
        }
    }

    /// Gives the space back to the disk.
    ///
    /// @return whether there was a ballast
    public boolean release() throws IOException {
        if (!disk.exists(NAME)) {
            return false;
        }
        disk.delete(NAME);
        disk.syncDirectory("");
        return true;
    }
}
