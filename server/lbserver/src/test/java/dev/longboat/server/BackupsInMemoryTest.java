package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server warns of backups that a reboot would lose.
@Tag("ci")
final class BackupsInMemoryTest {
    @Test
    void destinationOnTmpfs_getsAWarning(@TempDir Path directory) throws Exception {
        Path data = directory.resolve("data");
        try (Store store = Store.open(data, StoreOptions.defaults())) {
            store.put("key", "value"); // An empty server would wait for its destination.
        }
        // No backup can be written below a file, so none is left behind.
        Path file = Files.createTempFile(Path.of("/dev/shm"), "longboat", "");
        try (ServerChild server = ServerChild.start(data, "--backup-to=" + file + "/backups")) {
            await().untilAsserted(() -> assertThat(server.log()).contains(file + "/backups is in memory"));
        } finally {
            Files.delete(file);
        }
    }
}
