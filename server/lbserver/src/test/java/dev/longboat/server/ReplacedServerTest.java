package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server is replaced by one that starts from its backups, and stops only afterwards.
@Tag("ci")
final class ReplacedServerTest {
    @TempDir
    private Path folder;

    private RunningServer start(EtcdServers servers, String name) throws Exception {
        return servers.start(Map.of(
                Setting.DATA,
                folder.resolve(name).toString(),
                Setting.BACKUP_TO,
                folder + "/kept",
                Setting.FOUND_FROM,
                folder + "/kept",
                Setting.BACKUP_ON_STOP,
                "5m"));
    }

    private void awaitBackupAfter(int number) throws InterruptedException {
        while (Files.notExists(folder.resolve("kept/backups/%010d".formatted(number + 1)))) {
            Thread.sleep(20); // The schedule runs on the real clock.
        }
    }

    @Test
    void idleServer_publishesNothingOverItsSuccessor() throws Exception {
        try (EtcdServers last = new EtcdServers(folder)) {
            try (EtcdServers second = new EtcdServers(folder)) {
                RunningServer successor;
                try (EtcdServers first = new EtcdServers(folder)) {
                    start(first, "old");
                    awaitBackupAfter(0);
                    successor = start(second, "new");
                    awaitBackupAfter(1);
                }
                successor.store().put("order", "7");
            }

            long revision = ScheduledBackups.restore(BackupPlan.to(folder.resolve("kept")), folder.resolve("probe"))
                    .backupRevision();
            assertThat(start(last, "next")
                            .store()
                            .get("order")
                            .orElseThrow()
                            .version()
                            .revision())
                    .isEqualTo(revision);
        }
    }
}
