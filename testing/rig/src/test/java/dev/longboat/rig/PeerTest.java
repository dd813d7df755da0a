package dev.longboat.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a peer is found where the scripts install it.
final class PeerTest {
    @Test
    void installedEtcd_isFoundBelowAHomeThatIsNotTheAccounts(@TempDir Path home) throws IOException {
        String etcd = install(home.resolve(".cache"));

        assertThat(Peer.ETCD.executable(Map.of("HOME", home.toString()))).isEqualTo(etcd);
        assertThat(Peer.ETCD.executable(Map.of("HOME", home.toString(), "XDG_CACHE_HOME", "")))
                .isEqualTo(etcd);
    }

    @Test
    void namedCache_goesBeforeTheHome(@TempDir Path home, @TempDir Path cache) throws IOException {
        install(home.resolve(".cache"));
        String etcd = install(cache);

        assertThat(Peer.ETCD.executable(Map.of("HOME", home.toString(), "XDG_CACHE_HOME", cache.toString())))
                .isEqualTo(etcd);
    }

    private static String install(Path cache) throws IOException {
        Path etcd = Files.createDirectories(cache.resolve("longboat/tools/etcd/bin"))
                .resolve("etcd");
        assertThat(Files.createFile(etcd).toFile().setExecutable(true)).isTrue();
        return etcd.toString();
    }
}
