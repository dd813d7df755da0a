package dev.longboat.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// D5: a locked disk follows its directory, and stops when that is removed or replaced.
final class OwnershipTest {
    private final CompletableFuture<IOException> loss = new CompletableFuture<>();

    private Path root;
    private Path moved;
    private LinuxDisk disk;
    private Closeable lock;
    private DiskFile segment;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        root = Files.createDirectory(temporary.toRealPath().resolve("data"));
        moved = root.resolveSibling("moved");
        disk = LinuxDisk.at(root);
        lock = disk.lock("LOCK", loss::complete);
        segment = disk.create("segment", WriteMode.BUFFERED);
    }

    @Test
    void directory_thatIsMoved_getsEveryLaterChange() throws IOException {
        Files.move(root, moved);
        disk.createDirectory("tables");
        disk.create("tables/new", WriteMode.DURABLE).close();
        disk.rename("tables/new", "tables/1");
        disk.link("segment", "tables/2");
        disk.syncDirectory("tables");
        segment.writeFully(ByteBuffer.allocate(3), 0);
        assertThat(disk.usableBytes()).isPositive();
        assertThat(disk.location()).isEqualTo(moved);
        assertThatThrownBy(() -> disk.openToRead("none"))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessage(moved.resolve("none") + ": no such file or directory");
        segment.close();
        lock.close();

        assertThat(loss).isNotDone();
        assertThat(root).doesNotExist();
        assertThat(moved.resolve("tables/1")).exists();
        assertThat(moved.resolve("tables/2")).hasSize(3);
    }

    @Test
    void directory_movedAndLinkedFromItsOldName_isNotLost() throws IOException {
        Files.createSymbolicLink(root, Files.move(root, moved));
        segment.close();
        lock.close();
        assertThat(loss).isNotDone();
    }

    @Test
    void directory_thatTakesTheName_isNeverWrittenTo() throws Exception {
        Files.move(root, moved);
        Files.createDirectory(root);
        try {
            disk.create("next", WriteMode.BUFFERED).close();
        } catch (IOException _) {
            // The loss was noticed first.
        }
        assertLost(root + " was replaced by another (its own files are now in " + moved + ")");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void directory_thatIsRemoved_isLost() throws Exception {
        Files.delete(root.resolve("segment"));
        Files.delete(root.resolve("LOCK"));
        Files.delete(root);
        assertLost("was removed");
    }

    @Test
    void lockFile_thatIsRemoved_losesTheDisk() throws Exception {
        Files.delete(root.resolve("LOCK"));
        assertLost(root.resolve("LOCK") + " was removed");
    }

    @Test
    void lockFile_inWhichAnotherOwnerSigns_losesTheDisk() throws Exception {
        Files.writeString(root.resolve("LOCK"), "1\n");
        assertLost(root.resolve("LOCK") + " was overwritten");
    }

    @Test
    void writtenFile_replacedByItsCopy_losesTheDisk() throws Exception {
        Files.move(Files.copy(root.resolve("segment"), moved), root.resolve("segment"), StandardCopyOption.ATOMIC_MOVE);
        assertLost(root.resolve("segment") + " was replaced");
    }

    @Test
    void writtenFile_removedJustBeforeTheEnd_failsTheRelease() throws IOException {
        Files.delete(root.resolve("segment"));
        segment.close();
        assertThatThrownBy(lock::close).hasMessageContaining("segment was removed");
    }

    @Test
    void writtenFile_renamedAndDeletedThroughTheDisk_isNoLoss() throws IOException {
        disk.rename("segment", "other");
        disk.create("segment", WriteMode.BUFFERED).close();
        disk.delete("other");
        segment.close();
        lock.close();
        assertThat(loss).isNotDone();
    }

    @Test
    void writtenFile_overwrittenByAnOlderCopy_losesTheDisk() throws Exception {
        segment.writeFully(ByteBuffer.allocate(30), 0);
        Files.write(root.resolve("segment"), new byte[10]);
        assertLost(root.resolve("segment") + " was truncated or overwritten");
    }

    @Test
    void writtenFile_truncatedAndExtendedBetweenTwoChecks_losesTheDisk() throws Exception {
        segment.writeFully(ByteBuffer.allocate(30), 0);
        Files.write(root.resolve("segment"), new byte[10]);
        try {
            segment.writeFully(ByteBuffer.allocate(5), 30);
        } catch (IOException _) {
            // The loss was noticed first.
        }
        segment.close();
        assertThatThrownBy(lock::close).hasMessageContaining("segment was truncated or overwritten");
    }

    @Test
    void writtenFile_truncatedThroughTheDisk_byAnyHandleOrName_isNoLoss() throws IOException {
        segment.writeFully(ByteBuffer.allocate(30), 0);
        disk.link("segment", "link");
        try (DiskFile other = disk.openToWrite("link", WriteMode.BUFFERED)) {
            other.writeFully(ByteBuffer.allocate(10), 30);
            other.truncate(10);
        }
        segment.writeFully(ByteBuffer.allocate(30), 20);
        segment.truncate(0);
        segment.close();
        lock.close();
        assertThat(loss).isNotDone();
    }

    @Test
    void writtenFile_extendedByTwoThreads_isNoLoss() throws IOException {
        IntStream.range(0, 2).parallel().forEach(first -> {
            for (int position = first; position < 10_000; position += 2) {
                try {
                    segment.writeFully(ByteBuffer.allocate(1), position);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
        segment.close();
        lock.close();
        assertThat(loss).isNotDone();
    }

    private void assertLost(String reason) throws Exception {
        assertThat(loss.get(5, TimeUnit.MINUTES)).hasMessageContaining(reason);
        assertThatThrownBy(() -> segment.write(ByteBuffer.allocate(1), 0)).hasMessageContaining(reason);
        assertThatThrownBy(() -> segment.sync(SyncKind.DATA)).hasMessageContaining(reason);
        assertThatThrownBy(() -> disk.create("more", WriteMode.BUFFERED)).hasMessageContaining(reason);
        assertThatThrownBy(() -> disk.delete("segment")).hasMessageContaining(reason);
        segment.close();
        assertThatThrownBy(lock::close).hasMessageContaining(reason);
    }
}
