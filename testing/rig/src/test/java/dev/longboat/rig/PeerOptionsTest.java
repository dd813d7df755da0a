package dev.longboat.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Tests that a load in transactions does not leave etcd more to replay than single puts would.
final class PeerOptionsTest {
    private static final Path DATA = Path.of("data");

    @Test
    void etcdWrittenInBatches_takesSnapshotsAfterAsManyPairsAsUsual() throws IOException {
        assertThat(Peer.ETCD.optionsForBatches(100, 1, DATA)).contains("--snapshot-count=1000");
    }

    @Test
    void singlePutsAndRedis_keepTheirOptions() throws IOException {
        assertThat(Peer.ETCD.optionsForBatches(1, 1, DATA)).noneMatch(option -> option.startsWith("--snapshot"));
        assertThat(Peer.REDIS.optionsForBatches(100, 1, DATA)).isEqualTo(Peer.REDIS.options(1, DATA));
    }
}
