package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.client.LongboatClient;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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
        settings = new HashMap<>(Map.of(Setting.BACKUP_TO, EtcdServers.destination(kept)));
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

    /// Starts three nodes, and returns them with the one that sends the backups first.
    private List<RunningNode> startCluster() {
        long process = ProcessHandle.current().pid();
        String host = "127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff);
        settings.put(Setting.CLUSTER, "n1=%1$s:22301,n2=%1$s:22302,n3=%1$s:22303".formatted(host));
        settings.put(Setting.BACKUP_ON_STOP, "5m");
        Map<String, CompletableFuture<RunningNode>> nodes = new TreeMap<>();
        for (String name : List.of("n1", "n2", "n3")) {
            settings.putAll(Map.of(Setting.NODE, name, Setting.DATA, folder + "/" + name));
            nodes.put(name, servers.startNode(Map.copyOf(settings)));
        }
        CompletableFuture<RunningNode> sender =
                Objects.requireNonNull(nodes.remove(awaitBackup().writer()));
        return Stream.concat(Stream.of(sender), nodes.values().stream())
                .map(CompletableFuture::join)
                .toList();
    }

    private static void putLast(RunningNode node) {
        await().atMost(HangTimeout.DURATION)
                .ignoreExceptions()
                .untilAsserted(() -> node.server().store().put("last", "value"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sender first", "sender last", "all at once"})
    void clusterThatStops_hasItsLastWriteInABackup(String order) throws Exception {
        List<RunningNode> nodes = startCluster();
        if (order.equals("sender first")) {
            nodes.getFirst().close();
        }
        putLast(nodes.getLast());

        if (order.equals("all at once")) {
            try (ExecutorService threads = Executors.newCachedThreadPool()) {
                nodes.forEach(node -> threads.execute(node::close));
            }
        }
        nodes.reversed().forEach(RunningNode::close);

        assertThat(nodes).allSatisfy(node -> assertThat(node.backupDebt()).isEmpty());
        assertThat(isInBackup("last")).isTrue();
    }

    @Test
    void node_owesABackupOnlyIfItLeavesNoMajority() throws Exception {
        List<RunningNode> nodes = startCluster();
        Files.move(kept, folder.resolve("unmounted"));
        putLast(nodes.getFirst());
        nodes.forEach(node -> node.server().store().barrier().join());

        nodes.forEach(RunningNode::close);

        assertThat(nodes).extracting(node -> node.backupDebt().isPresent()).containsExactly(false, true, true);
    }

    @Test
    void startWithoutTheOption_isUnhealthy_andOwesABackup_untilItIsTurnedOff() throws Exception {
        servers.start(settings).close();
        assertThat(StoreVerifier.verify(folder.resolve("data"), _ -> {}).findings())
                .isEmpty();
        List<Boolean> debts = new ArrayList<>();

        for (String place : List.of("", "", "off", "")) {
            RunningServer server = servers.start(place.isEmpty() ? Map.of() : Map.of(Setting.BACKUP_TO, place));
            boolean isRemembered = Files.exists(folder.resolve("data/BACKUP_TO"));
            if (isRemembered) {
                await().until(() -> server.health().report().join().toString().contains("--backup-to off"));
            }
            server.close();
            debts.add(server.backupDebt().isPresent());
        }

        assertThat(debts).containsExactly(true, true, false, false);
    }

    @Test
    void serverThatIsRestoredFromScheduledBackups_owesABackup() throws Exception {
        try (RunningServer first = servers.start(settings)) {
            first.store().put("order", "oar");
        }

        RunningServer moved =
                servers.start(Map.of(Setting.FOUND_FROM, kept.toString(), Setting.DATA, folder + "/moved"));
        moved.store().put("order", "sail");
        moved.close();

        assertThat(moved.backupDebt().orElseThrow()).contains(kept.toString(), "--backup-to off");
    }

    /// Opening a named pipe blocks, as on a mount that hangs.
    @Test
    void stop_withAPlaceThatHangs_namesTheRevisions_andExitsWithAnError() throws Exception {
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

            assertThat(server.exitStatus()).isEqualTo(ExitCode.BACKUP_FAILED.status());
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
