package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the start screen names a host that its reader can reach, and harmless commands.
final class StartScreenTest {
    private static final String CONTAINER = "3f0c9a7be214";

    @Test
    @Tag("ci")
    void followingServer_suggestsNoWrite(@TempDir Path folder) throws Exception {
        try (EtcdServers servers = new EtcdServers(folder)) {
            RunningServer etcd =
                    servers.start(Map.of(Setting.DATA, folder.resolve("etcd").toString()));
            Map<Setting, String> settings = Map.of(Setting.FOLLOW, "etcd://127.0.0.1:" + EtcdServers.port(etcd));

            assertThat(StartScreen.lines(servers.config(settings), servers.start(settings), "test", 1))
                    .anyMatch(line -> line.endsWith(" kube changes"))
                    .noneMatch(line -> line.contains(" set "));
        }
    }

    @Test
    void idOfAContainer_isNeverShown() {
        assertThat(StartScreen.shown(CONTAINER, List.of())).isEqualTo("localhost");
        assertThat(StartScreen.shown(CONTAINER, List.of("*.example.org", "db.example.org")))
                .isEqualTo("db.example.org");
        assertThat(StartScreen.shown(CONTAINER, List.of("2001:db8::1"))).isEqualTo("[2001:db8::1]");
    }

    @Test
    void nameOfAMachine_isShown() {
        assertThat(StartScreen.shown("db1", List.of("db.example.org"))).isEqualTo("db1");
    }
}
