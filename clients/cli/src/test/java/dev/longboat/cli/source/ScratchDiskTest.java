package dev.longboat.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.WriteMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The copy of a backup is checked for space, and no crash can leave it behind.
final class ScratchDiskTest {
    /// Tests invariant L9.
    @Test
    void file_hasNoNameOutsideTheDisk_andEndsWithIt(@TempDir Path directory) throws IOException {
        DiskFile moved;
        try (ScratchDisk disk = new ScratchDisk(directory, _ -> {})) {
            disk.createDirectory("old");
            disk.create("old/a", WriteMode.BUFFERED).writeFully(ByteBuffer.allocate(7), 0);
            disk.rename("old", "new");
            moved = disk.openToRead("new/a");
            assertThat(moved.size()).isEqualTo(7);
            assertThat(disk.list("")).containsExactly("new");
            assertThat(directory).isEmptyDirectory();
        }
        assertThatThrownBy(moved::size).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void copyThatWouldNotFit_isRefused(@TempDir Path directory) {
        try (ScratchDisk disk = new ScratchDisk(directory, _ -> {})) {
            assertThatThrownBy(() -> StoreBackup.requireSpace(disk, 1L << 60))
                    .isInstanceOf(ResourceExhaustedException.class)
                    .hasMessageContainingAll(directory.toString(), "TMPDIR");
        }
    }
}
