package dev.longboat.bench.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.bench.Launcher;
import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the clients of `lab crash --against`. Our etcd API stands in for etcd.
@Tag("ci")
final class WorkerPoolTest {
    @Test
    void peer_isCheckedWithoutItsPast(@TempDir Path directory) throws Exception {
        Findings findings = new Findings();
        Tally tally = findings.tally();
        List<ClientMix> small = List.of(ClientMix.usual(0).large(1, 0, 8192));
        try (var _ = new Launcher(directory);
                WorkerPool pool = new WorkerPool(small, Optional.of(Peer.ETCD), new Random(1), tally)) {
            try (ServerProcess server = start(directory)) {
                WorkerPool.Shift shift = pool.work(server);
                shift.awaitWrites(30, 60);
                server.kill();
                shift.end();
            }
            try (ServerProcess server = start(directory)) {
                pool.verify(server);
            }
        }

        assertThat(tally.writes()).isGreaterThanOrEqualTo(30);
        assertThat(findings.isClean()).isTrue();
    }

    private static ServerProcess start(Path directory) throws IOException {
        return ServerProcess.launchEtcdApi(ServerSettings.below(directory))
                .awaited(Key.of("absent"), ServerProcess.START_MAX);
    }
}
