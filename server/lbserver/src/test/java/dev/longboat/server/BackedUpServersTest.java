package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.client.LongboatClient;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What real servers do with their backups when they stop and start.
@Tag("ci")
final class BackedUpServersTest {
    private Path folder;
    private Path kept;
    private Map<Setting, String> settings;
    private EtcdServers servers;

    @BeforeEach
    void open(@TempDir Path directory) {
        folder = directory;
        kept = folder.resolve("kept");
        settings = new HashMap<>(Map.of(Setting.BACKUP_TO, kept.toString()));
        servers = new EtcdServers(folder);
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private IndexHeader awaitBackup() {
        return await().ignoreExceptions()
                .until(
                        () -> BackupListing.of(ObjectStore.on(LinuxDisk.at(kept)))
                                .headers()
                                .getLast(),
                        _ -> true);
    }

    private boolean isInBackup(String key) throws Exception {
        return servers.start(Map.of(Setting.FOUND_FROM, kept.toString(), Setting.DATA, folder + "/moved"))
                .store()
                .get(Key.of(key))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({"5m,true", "off,false"})
    void stop_takesALastBackup_unlessThatIsOff(String time, boolean isTaken) throws Exception {
        settings.put(Setting.BACKUP_ON_STOP, time);
        try (RunningServer server = servers.start(settings)) {
            awaitBackup();
            server.store().put("last", "value");
        }
        assertThat(isInBackup("last")).isEqualTo(isTaken);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sendingNode_takesALastBackup_evenIfTheOthersHaveStopped(boolean stopsLast) throws Exception {
        long process = ProcessHandle.current().pid();
        String host = "127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff);
        settings.put(Setting.CLUSTER, "n1=%1$s:22301,n2=%1$s:22302,n3=%1$s:22303".formatted(host));
        settings.put(Setting.BACKUP_ON_STOP, "5m");
        Map<String, CompletableFuture<RunningNode>> nodes = new TreeMap<>();
        for (String name : List.of("n1", "n2", "n3")) {
            settings.putAll(Map.of(Setting.NODE, name, Setting.DATA, folder + "/" + name));
            nodes.put(name, servers.startNode(Map.copyOf(settings)));
        }
        RunningNode sender =
                Objects.requireNonNull(nodes.remove(awaitBackup().writer())).join();
        sender.server().store().put("last", "value");
        if (stopsLast) {
            nodes.values().forEach(node -> node.join().close());
        }

        sender.close();

        assertThat(isInBackup("last")).isTrue();
    }

    /// Opening a named pipe blocks, as on a mount that hangs.
    @Test
    void stop_withAPlaceThatHangs_namesTheRevisions_andExitsWithZero() throws Exception {
        try (ServerChild server =
                        ServerChild.start(folder.resolve("data"), "--backup-to=" + kept, "--backup-on-stop=1s");
                LongboatClient client = TestClients.connect(server.endpoint())) {
            long saved = awaitBackup().revision();
            await().until(() -> server.log().contains("is backed up to"));
            assertThat(new ProcessBuilder("mkfifo", kept + "/backups/0000000002")
                            .start()
                            .waitFor())
                    .isZero();
            client.put("a", "1");
            long last = client.put("b", "2").revision();

            server.terminate();

            assertThat(server.exitStatus()).isZero();
            assertThat(server.log())
                    .contains("no backup has revisions " + (saved + 1) + " to " + last + ": the last backup took");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "lease"})
    void start_repairsWhatItReadsOnlyOnce(String lost) throws Exception {
        settings.put(Setting.BACKUP_ON_STOP, "5m");
        try (RunningServer server = servers.start(settings)) {
            server.store().grant(Duration.ofHours(1));
        }
        try (Stream<Path> tables = Files.list(folder.resolve("data/tables"))) {
            for (Path table : tables.toList()) {
                byte[] bytes = Files.readAllBytes(table);
                Files.delete(table);
                if (!lost.equals("missing")) {
                    bytes[70] ^= 1;
                    Files.write(table, bytes);
                }
            }
        }

        RunningServer server = servers.start(settings);

        assertThat(server.store().statistics().leases()).isEqualTo(1);
        assertThat(server.store().core().scrub().status().findings()).isEmpty();
    }
}
