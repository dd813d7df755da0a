package dev.longboat.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which files are read to warm the page cache.
final class PageCacheTest {
    @Test
    void fill_readsTheFilesOfAllStores_butNoLockAndNoneThatIsGone(@TempDir Path directory) throws IOException {
        Path tables = Files.createDirectories(directory.resolve("one/tables"));
        Path other = Files.createDirectory(directory.resolve("other"));
        Files.write(tables.resolve("1.table"), new byte[100_000]);
        Files.write(other.resolve("2.sst"), new byte[30]);
        Files.write(other.resolve("LOCK"), new byte[7]);
        Files.createSymbolicLink(other.resolve("3.sst"), other.resolve("gone"));

        assertThat(PageCache.fill(directory)).isEqualTo(100_030);
    }

    /// The file lies in the build's directory, because the temporary one may be in memory.
    @Test
    void evict_removesEvenAFileThatWasJustWritten() throws IOException {
        Path directory = Files.createTempDirectory(Path.of("target"), "evicted");
        Path file =
                Files.write(Files.createDirectory(directory.resolve("journal")).resolve("1"), new byte[1 << 20]);
        assertThat(isCached(file)).isTrue();

        PageCache.evict(directory);

        assertThat(isCached(file)).isFalse();
        Scratch.remove(directory);
    }

    private static boolean isCached(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena)
                    .isLoaded();
        }
    }
}
