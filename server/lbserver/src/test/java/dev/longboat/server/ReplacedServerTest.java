package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.peers.FoundingRule;
import dev.longboat.server.backup.Founding;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.TestPorts;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An empty server or cluster begins only as the owner of an initialised destination.
@Tag("ci")
final class ReplacedServerTest {
    @TempDir
    private Path folder;

    private Map<Setting, String> settings(String name) {
        return new HashMap<>(Map.of(
                Setting.DATA,
                folder.resolve(name).toString(),
                Setting.BACKUP_TO,
                folder + "/kept",
                Setting.FOUND_FROM,
                folder + "/kept",
                Setting.BACKUP_ON_STOP,
                "5m"));
    }

    private FoundingRule.Decision decision(EtcdServers servers) throws Exception {
        return new Founding(servers.config(settings("empty")).backups(), folder.resolve("empty"), Optional.empty())
                .decide(OptionalLong.empty());
    }

    private static ExitCode lbserver(String... arguments) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        return new LbServer(Map.of(), nowhere, nowhere).execute(arguments);
    }

    @Test
    void emptyServer_waitsUntilItsDestinationIsInitialised() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder)) {
            assertThat(decision(servers).toString()).contains("Wait", "not initialised", "init-backups");
            assertThat(folder.resolve("kept")).doesNotExist();

            assertThat(lbserver("init-backups")).isEqualTo(ExitCode.USAGE);
            assertThat(lbserver("init-backups", "--node=half", "--backup-to=" + folder + "/kept"))
                    .isEqualTo(ExitCode.STOPPED);
            assertThat(lbserver("init-backups", "--backup-to=" + folder)).isEqualTo(ExitCode.BACKUP_FAILED);

            assertThat(decision(servers)).isEqualTo(new FoundingRule.Empty());
        }
    }

    @Test
    void successors_waitForTheLastBackupOfAServer_andOfACluster() throws Exception {
        var _ = EtcdServers.destination(folder.resolve("kept"));
        try (EtcdServers servers = new EtcdServers(folder)) {
            RunningServer old = servers.start(settings("old"));
            await().atMost(HangTimeout.DURATION).until(() -> Files.exists(folder.resolve("kept/backups/0000000001")));
            Map<Setting, String> ofNode = settings("n1");
            ofNode.putAll(Map.of(Setting.NODE, "n1", Setting.CLUSTER, "n1=127.0.0.1:" + TestPorts.free()));
            CompletableFuture<RunningNode> cluster = servers.startNode(ofNode);
            assertThat(decision(servers).toString()).contains("Wait", "belongs to server-", folder + "/old");

            old.store().put("first", "7");
            old.close();
            cluster.join().server().store().put("second", "7");
            await().atMost(HangTimeout.DURATION)
                    .until(() -> decision(servers).toString().contains("belongs to cluster-"));
            cluster.join().close();

            RunningServer next = servers.start(settings("next"));
            assertThat(next.store().get("first")).isPresent();
            assertThat(next.store().get("second")).isPresent();
        }
    }
}
