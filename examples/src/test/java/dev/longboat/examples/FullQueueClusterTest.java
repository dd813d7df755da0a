package dev.longboat.examples;

import static dev.longboat.examples.SerializableClusterTest.launcher;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.Node;
import dev.longboat.testkit.HangTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A queue fills the quota of three real nodes, and workers at each of them empty it.
@Tag("ci")
final class FullQueueClusterTest {
    private static final byte[] JOB = new byte[900_000];

    /// It goes to the leader in pieces, ahead of its transaction.
    private static final byte[] LARGE_RESULT = new byte[1_200_000];

    @Test
    void producersAreRefused_whileWorkersFinishJobs_atTheLeaderAndAtFollowers(@TempDir Path directory)
            throws Exception {
        Path server = launcher(directory, "dev.longboat.server.LbServer");
        try (Cluster cluster = Cluster.found(
                        directory,
                        usual -> usual.launcher(server).arguments("--quota", "32MiB", "--deleted-keys", "drop"));
                LongboatClient client = JobQueueClusterTest.Worker.connect(cluster.endpoints())) {
            Set<String> added = new HashSet<>();
            for (Node node : cluster.nodes()) {
                try (LongboatClient here = connect(node)) {
                    assertThatThrownBy(() -> IntStream.range(0, 100)
                                    .forEach(_ -> added.add(jobs(here).add(JOB))))
                            .hasMessageContaining("has reached its quota");
                    finishOne(here, LARGE_RESULT);
                    finishOne(here, new byte[10]);
                }
            }
            Node leader = cluster.awaitWhole();
            leader.process().kill();
            try (LongboatClient survivor = connect(cluster.others(leader).getFirst())) {
                while (jobs(survivor).size() > 0) {
                    finishOne(survivor, new byte[10]);
                }
                assertThat(Set.copyOf(
                                survivor.map("result/", Codec.TEXT, Codec.BYTES).keySet()))
                        .isEqualTo(added);
                survivor.trimTo(survivor.stat().revision());
            }
            await().atMost(HangTimeout.DURATION)
                    .ignoreExceptionsInstanceOf(LongboatException.class)
                    .untilAsserted(() -> jobs(client).add(JOB));
        }
    }

    /// A full leader keeps a short backlog, so a slow follower fetches a snapshot and refuses calls
    /// meanwhile. This client has no other node to turn to, and tries until its deadline.
    private static LongboatClient connect(Node node) {
        ClientOptions patient =
                ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(1)).retryAttemptsMax(100);
        return LongboatClient.connect(node.endpoint(), patient);
    }

    private static JobQueue<byte[]> jobs(LongboatClient client) {
        return client.queue("mail/", Codec.BYTES);
    }

    private static void finishOne(LongboatClient client, byte[] result) throws InterruptedException {
        try (ClaimedJob<byte[]> job = jobs(client).claim(Duration.ofMinutes(1)).orElseThrow()) {
            job.finish(() -> client.map("result/", Codec.TEXT, Codec.BYTES).set(job.id(), result));
        }
    }
}
