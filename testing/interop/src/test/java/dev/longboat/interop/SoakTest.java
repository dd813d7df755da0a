package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.etcdproto.KeyValue;
import dev.longboat.rig.ExitCleanup;
import dev.longboat.rig.LoopDisk;
import dev.longboat.testkit.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs all parts together, under load and faults: `make lab KIND=soak`. A violation is printed at
/// once, and fails the test at its end.
///
/// The soak test runs Kubernetes, by default for 30 minutes, on three nodes with TLS, users,
/// `--memory 128MiB`, a quota of 240 MiB and an encrypted backup to SeaweedFS every second. Other
/// clients compete for a lock, and aim at a day's changes, in Txns of 25 puts: 864,000 heartbeats,
/// 300,000 lock keys and 300,000 short-lived objects. Every second minute a node is killed, loses
/// its power, has a table or a segment damaged, or gets a slow disk. All nodes lose their power at
/// the end, and in a run of 12 minutes or more also near the start.
///
/// Nothing acknowledged may be lost, no lock may end early, and memory, disk space and the time of
/// a list must stop growing. In the end a deleted namespace is restored, all disks are wiped, and
/// the cluster is rebuilt from the bucket. It needs an idle machine, and so does `sites`.
final class SoakTest {
    private static final int MINUTES = Integer.getInteger("longboat.minutes", 30);

    /// The load fills it within the first third of the run.
    private static final int QUOTA_MIB = Math.clamp(8L * MINUTES, 64, 256);

    private final Violations violations = new Violations();

    @Test
    void busyDay_withFaultsOfNodesAndDisks_losesNothingAndLevelsOff(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        assertThat(LoopDisk.missing(LoopDisk.FileSystem.EXT4)).isEmpty();
        System.out.printf(
                "Starting for %d minutes, with a quota of %d MiB. The logs are in %s.%n",
                MINUTES, QUOTA_MIB, directory);
        try (ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"));
                SeaweedFs bucket = SeaweedFs.start(directory.resolve("seaweedfs"));
                SoakCluster cluster = new SoakCluster(directory)) {
            ExitCleanup.open(() -> bucket, _ -> bucket::close);
            cluster.found(bucket, QUOTA_MIB);
            SoakKubernetes kubernetes = new SoakKubernetes(plane, cluster.storageOptions());
            SoakNemesis nemesis = new SoakNemesis(cluster, violations);
            try (SoakLoad load = new SoakLoad(cluster, kubernetes, violations)) {
                soak(load, nemesis, new SoakSeries(cluster, nemesis.spared()));
                load.judgeRates();
                violations.attempt("the last power cut", nemesis::cutAllPower);
                violations.attempt("the load", load::finish);
                violations.attempt("the keys", load::verify);
                violations.attempt("Kubernetes", kubernetes::verify);
                violations.attempt("the namespace", () -> kubernetes.deleteAndRestore(cluster.lbclient()));
                plane.kill();
                violations.attempt("the rebuilt cluster", () -> {
                    rebuild(cluster, nemesis);
                    load.verify();
                    plane.startApiServer(cluster.storageOptions());
                    kubernetes.verify();
                });
            }
        }
        assertThat(violations.all()).isEmpty();
    }

    /// Begins every second minute with a fault, and ends each with a sample.
    private void soak(SoakLoad load, SoakNemesis nemesis, SoakSeries series) throws InterruptedException {
        System.out.println(SoakSeries.HEADING);
        long start = System.nanoTime();
        for (int minute = 1; minute <= MINUTES; minute++) {
            long end = start + TimeUnit.MINUTES.toNanos(minute);
            if (minute % 2 == 0 && end - System.nanoTime() > 0) {
                boolean isEarly = minute <= MINUTES / 3;
                violations.attempt("the fault of minute " + minute, () -> nemesis.strike(isEarly));
            }
            Thread.sleep(Duration.ofNanos(end - System.nanoTime())); // The load runs meanwhile.
            violations.attempt(
                    "the sample of minute " + minute,
                    () -> series.sample((System.nanoTime() - start) / 60e9, load.puts()));
        }
        if (nemesis.turns() < Math.min(MINUTES / 2, SoakNemesis.TURNS_FOR_ALL_KINDS)) {
            violations.add("the recoveries have left time for only " + nemesis.turns() + " faults");
        }
        violations.attempt("the series", () -> series.judge(QUOTA_MIB, violations));
    }

    /// Waits until the metric says that a backup has everything, and then relies on that.
    private static void rebuild(SoakCluster cluster, SoakNemesis nemesis) throws IOException {
        Server first = cluster.servers().getFirst();
        long quiet = System.nanoTime() + TimeUnit.SECONDS.toNanos(5); // Calls may be under way.
        await("a backup of the last change")
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> (System.nanoTime() - quiet) / 1e9
                        > cluster.metrics(first).applyAsDouble("longboat_backup_age_seconds"));
        Set<KeyValue> before = lastingKeys(cluster, first);
        requireEverywhere(before, cluster, "before");
        nemesis.loseAllDisks();
        requireEverywhere(before, cluster, "after");
        System.out.println("Rebuilt from the bucket: every node has the same " + before.size()
                + " keys, values and revisions as before.");
    }

    private static void requireEverywhere(Set<KeyValue> expected, SoakCluster cluster, String when) {
        for (Server server : cluster.servers()) {
            Set<KeyValue> found = lastingKeys(cluster, server);
            assertThat(Stream.concat(expected.stream(), found.stream())
                            .filter(pair -> expected.contains(pair) != found.contains(pair))
                            .map(pair -> pair.getKey().toStringUtf8() + "@" + pair.getModRevision()))
                    .as("keys that differ at %s %s the loss", server, when)
                    .isEmpty();
        }
    }

    /// Leaves out the keys with leases, which may end at any time.
    private static Set<KeyValue> lastingKeys(SoakCluster cluster, Server server) {
        return cluster.list(server, "").stream()
                .filter(pair -> pair.getLease() == 0)
                .collect(Collectors.toSet());
    }
}
