package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// A server warns of a file system on which no sync makes anything durable.
final class DataInMemoryTest {
    @Test
    void directoryOnTmpfs_getsAWarning_alsoBeforeItExists() {
        assertThat(ConfigCheck.dataInMemory(Path.of("/dev/shm/not/made/yet")).orElseThrow())
                .contains("tmpfs", "reboot");
    }

    @Test
    void directoryOnAnotherFileSystem_getsNone() {
        assertThat(ConfigCheck.dataInMemory(Path.of("/proc/data"))).isEmpty();
    }
}
