package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.disk.LinuxDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/// Every store warns of a file system on which no sync makes anything durable.
final class DataInMemoryTest {
    private final Logger logger = Logger.getLogger("dev.longboat.disk");
    private final List<String> logged = new CopyOnWriteArrayList<>();

    @BeforeEach
    void listen() {
        logger.setFilter(line -> logged.add(line.getMessage()));
    }

    @AfterEach
    void stopListening() {
        logger.setFilter(null);
    }

    @Test
    void directoryOnTmpfs_getsAWarning_alsoBeforeItExists() {
        LinuxDisk.at(Path.of("/dev/shm/not/made/yet")).warnIfInMemory();
        assertThat(logged).singleElement().asString().contains("tmpfs", "reboot");
    }

    @Test
    void embeddedStore_getsItToo(@TempDir(factory = InMemory.class) Path directory) {
        Store.open(directory, StoreOptions.tiny()).close();
        assertThat(logged).anyMatch(line -> line.contains(directory + " is in memory"));
    }

    @Test
    void directoryOnAnotherFileSystem_getsNone() {
        LinuxDisk.at(Path.of("/proc/data")).warnIfInMemory();
        assertThat(logged).isEmpty();
    }

    /// Makes temporary directories on tmpfs.
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "longboat");
        }
    }
}
